# What a node answers over HTTP. OpenApiTest holds this document against a running node: paths, methods, statuses, fields,
# types, and the examples against their schemas.
openapi: 3.1.0
info:
  title: Election
  description: >-
    Who leads a cluster of Election nodes, what changes, and steering. Every endpoint answers from memory.
    The fields of an answer are always all there; those that may be null say so. A node answers 400 to a command with an unknown
    field, and ignores unknown fields in the messages of other members. Of the routes below /raft/v1, a member without Quarkus
    serves only stream and last-words, and answers 426 to the others. It answers 404 to any other route that it lacks.
    Answers to clients have the header X-Election-Cluster-Identity once the cluster's founding is committed.
    A request with another identity there, or another cluster id in X-Election-Cluster-Id, gets 421 with the reason OTHER_CLUSTER.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
# Who has to log in depends on the configuration: docs/clusters/secure.md. So nobody has to by this document.
security:
  - {}
  - user: []
  - token: []
  - certificate: []
  - signature: []
servers:
  - url: /
# The order is by caller: operators, programs, and last what only the client library and the nodes call.
tags:
  - name: status
    description: "For operators and load balancers: who leads."
  - name: events
    description: "For operators and programs: what changes, as server-sent events and as a list."
  - name: steering
    description: "For operators: hand leadership over, or keep a node from campaigning. A request that is not exactly right changes nothing."
  - name: members
    description: "For operators: who votes, and how that changes while the cluster runs."
  - name: operations
    description: "For monitoring: the health checks and metrics of Quarkus."
  - name: elections
    description: "For programs: named elections. The leader of the cluster decides them, and any other node says where it is."
  - name: sessions
    description: "For client libraries only: take part in many named elections at once."
  - name: peers
    description: "For the nodes of a cluster only: votes, heartbeats and hand-overs. Do not call these routes."

paths:
  /election:
    get:
      tags: [status]
      operationId: status
      summary: The state of this node, whatever it is.
      responses:
        "200":
          description: What this node knows at this instant.
          headers:
            X-Election-Uptime-Nanos:
              description: How long this node has run, in nanoseconds, by the clock that decides its election; it never goes back.
              schema: {type: integer, format: int64, minimum: 0}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Status"}
              examples:
                follower:
                  value:
                    clusterId: local
                    nodeId: 1
                    role: FOLLOWER
                    term: 8
                    votedFor: 2
                    leaderId: 2
                    leaderAddress: 127.0.0.1:7102
                    isLeader: false
                    leaseRemainingMs: 0
                    paused: false
                    storage: file
                    version: 3.0.0
                    engine: raft
                    configuration: {term: 7, version: 0, committed: true}
                    impediment: null
                    members:
                      - {id: 1, address: "127.0.0.1:7101", kind: VOTER, becomes: null, self: true, reachable: true, lastContactMs: 0}
                      - {id: 2, address: "127.0.0.1:7102", kind: VOTER, becomes: null, self: false, reachable: true, lastContactMs: 41}
                      - {id: 3, address: "127.0.0.1:7103", kind: VOTER, becomes: null, self: false, reachable: false, lastContactMs: null}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
  /leader:
    get:
      tags: [status]
      operationId: leader
      summary: 200 if and only if this node leads and its lease is valid at this instant.
      description: For load balancers. HEAD and OPTIONS answer with the same status and headers.
      responses:
        "200": {$ref: "#/components/responses/InThisRole"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/NotInThisRole"}
    head:
      tags: [status]
      operationId: leaderHead
      summary: The same without a body.
      responses:
        "200": {description: "This node leads."}
        "401": {description: "The caller must log in."}
        "403": {description: "The caller is a web page of another origin."}
        "503": {description: "This node does not lead."}
    options:
      tags: [status]
      operationId: leaderOptions
      summary: The same as GET.
      responses:
        "200": {$ref: "#/components/responses/InThisRole"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/NotInThisRole"}
  /follower:
    get:
      tags: [status]
      operationId: follower
      summary: 200 if this node follows a leader that it has heard within election.timeout.max.
      description: For load balancers. HEAD and OPTIONS answer with the same status and headers.
      responses:
        "200": {$ref: "#/components/responses/InThisRole"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/NotInThisRole"}
    head:
      tags: [status]
      operationId: followerHead
      summary: The same without a body.
      responses:
        "200": {description: "This node follows a live leader."}
        "401": {description: "The caller must log in."}
        "403": {description: "The caller is a web page of another origin."}
        "503": {description: "This node follows nobody that it hears."}
    options:
      tags: [status]
      operationId: followerOptions
      summary: The same as GET.
      responses:
        "200": {$ref: "#/components/responses/InThisRole"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/NotInThisRole"}
  /election/history:
    get:
      tags: [events]
      operationId: history
      summary: The last 100 events of this node, oldest first.
      responses:
        "200":
          description: All events since the process started, or the last 100 of them.
          content:
            application/json:
              schema:
                type: array
                maxItems: 100
                items: {$ref: "#/components/schemas/HistoryEntry"}
              examples:
                failover:
                  value:
                    - {id: "7.16", event: leader-lost, term: 7, leaderId: null, role: PRE_CANDIDATE, reason: node 1 was not heard for 612 ms, at: "2026-01-02T03:04:05.600Z"}
                    - {id: "8.17", event: leader-changed, term: 8, leaderId: 2, role: FOLLOWER, reason: its heartbeat was heard, at: "2026-01-02T03:04:05.642Z"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
  /election/events:
    get:
      tags: [events]
      operationId: events
      summary: The present state and then each change, as server-sent events, for as long as the connection lasts.
      description: >-
        The events are leader-changed, leader-lost, leadership-acquired, leadership-lost and members-changed. The id is
        TERM.SEQUENCE, and the data is an Event in JSON. In leadership-lost, term is the term of the leadership that has ended. A
        comment every 15 seconds keeps the connection alive. The node disconnects a slow reader. It ignores Last-Event-ID, so a
        reader that reconnects starts with the present state. Events can be late; for example, a disconnected follower reports its
        old leader until its election timeout.
      responses:
        "200":
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
              examples:
                leader:
                  value: |+
                    retry: 2000

                    id: 8.17
                    event: leader-changed
                    data: {"term":8,"leaderId":2,"role":"LEADER","reason":"elected by a majority","at":"2026-01-02T03:04:05.642Z"}

                    id: 8.18
                    event: leadership-acquired
                    data: {"term":8,"leaderId":2,"role":"LEADER","reason":"a majority answered its heartbeats","at":"2026-01-02T03:04:05.643Z"}

        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/TooMany"}
  /election/work:
    get:
      tags: [events]
      operationId: work
      summary: Tells a program beside this node when to start its work and when to stop, as server-sent events.
      description: >-
        The event start comes when this node leads; its data are term, nodeId, leaderAddress and workId. The event stop comes at a
        hand-over, or when the lease is about to run out. A program opens one stream for each leadership, and follows these rules:

        1. Start the work on the event start. On the event stop, end the work within that event's withinMs. If the connection
        breaks, end it at once.

        2. When the work has ended, send DELETE /election/work/{workId}, and then close the connection. Otherwise the next
        hand-over waits until the lease has run out.

        3. If the work has failed by itself, add failedAfterMs to that request, so that the node can hand over after repeated
        failures.

        4. A frozen node sends no events, so also poll GET /election. Count its leaseRemainingMs from the time at which you sent
        the request, and end the work before that time is over.

        While no such stream is open, a crash notification can end the lease early, so the status reports a leaseRemainingMs of 0.
        election.last-words=off turns crash notifications off.

        A program on the node's machine needs no login, and any other needs the role worker or admin. A web page may not open this
        stream, take part in elections, or use cookies.
      parameters:
        - name: leaseMs
          in: query
          description: While the stream is open, the node as a leader asks its followers for promises of at least this length. A fail-over then takes as long.
          schema: {type: integer, minimum: 0, maximum: 10000}
      responses:
        "200":
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
              examples:
                leadership:
                  value: |+
                    event: start
                    data: {"term":8,"nodeId":2,"leaderAddress":"127.0.0.1:7102","workId":"0b5e6c0e-3f0b-4c55-9d5e-6a1f1d2c7b90"}

                    event: stop
                    data: {"term":8,"withinMs":213}

        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "503": {$ref: "#/components/responses/TooMany"}
  /election/work/{workId}:
    delete:
      tags: [events]
      operationId: workHasStopped
      summary: A program beside this node says that its work has stopped, so a hand-over need not wait for the lease.
      parameters:
        - {name: workId, in: path, required: true, description: From the start event., schema: {type: string}}
        - {name: failedAfterMs, in: query, description: "How long the work ran, if it has failed by itself. After three failures in a row, each within 30 s, the node hands over.", schema: {type: integer, minimum: 0}}
        - {name: counted, in: query, description: "false: this end neither counts as a failure nor ends a row of failures.", schema: {type: boolean, default: true}}
      responses:
        "204": {description: "The node no longer waits for this work. An unknown id changes nothing."}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
  /election/transfer:
    post:
      tags: [steering]
      operationId: transfer
      summary: Hands leadership to one member, or to the best follower.
      description: >-
        The leader first waits for its running work, and then answers within about election.timeout.max. A second request during a
        hand-over joins that hand-over.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Transfer"}
            examples:
              one member: {value: {to: 3}}
              the best follower: {value: {}}
      responses:
        "200": {$ref: "#/components/responses/HandedOver"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404":
          description: There is no such member.
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {status: 404, title: Not Found, detail: "node 9 is not a member; the members are 1, 2, 3"}
        "409": {$ref: "#/components/responses/NotLeading"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "504": {$ref: "#/components/responses/NotHandedOver"}
  /election/resign:
    post:
      tags: [steering]
      operationId: resign
      summary: Hands leadership to the best follower.
      requestBody: {$ref: "#/components/requestBodies/Nothing"}
      responses:
        "200": {$ref: "#/components/responses/HandedOver"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "409": {$ref: "#/components/responses/NotLeading"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "504": {$ref: "#/components/responses/NotHandedOver"}
  /election/members:
    get:
      tags: [members]
      operationId: members
      summary: Who the members are, as this node knows it.
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
    post:
      tags: [members]
      operationId: addMember
      summary: Adds a member. It learns first, and votes as soon as it has caught up.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, address]
              properties:
                id: {type: integer, minimum: 1}
                address: {type: string, description: "host:port"}
                learner: {type: boolean, description: "It stays a learner."}
                witness: {type: boolean, description: "It votes and never leads."}
            example: {id: 4, address: "10.0.0.4:7101"}
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "412": {$ref: "#/components/responses/MembersStay"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "504": {$ref: "#/components/responses/MembersStay"}
  /election/members/{id}:
    put:
      tags: [members]
      operationId: moveMember
      parameters:
        - {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
      summary: Says where a member listens from now on.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [address]
              properties:
                address: {type: string, description: "host:port"}
            example: {address: "10.0.0.9:7101"}
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/MembersStay"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "412": {$ref: "#/components/responses/MembersStay"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "504": {$ref: "#/components/responses/MembersStay"}
    delete:
      tags: [members]
      operationId: removeMember
      parameters:
        - {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
      summary: Takes a member off the list. The leader hands over first.
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/MembersStay"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "412": {$ref: "#/components/responses/MembersStay"}
        "504": {$ref: "#/components/responses/MembersStay"}
  /election/challenge:
    get:
      tags: [steering]
      operationId: challenge
      summary: A challenge for one request that is signed with the members' secret. It is valid at this node, for 30 s.
      responses:
        "200":
          description: The challenge.
          content:
            application/json:
              schema:
                type: object
                required: [challenge]
                properties:
                  challenge: {type: string}
              example: {challenge: 0f1e2d3c4b5a69788796a5b4c3d2e1f0}
        "403": {$ref: "#/components/responses/OtherPage"}
  /election/login:
    get:
      tags: [steering]
      operationId: checkLogin
      summary: Tells whether the caller may control the election, and changes nothing.
      responses:
        "200":
          description: The caller may.
          content:
            application/json:
              schema: {type: object}
              example: {}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
  /election/members/init:
    post:
      tags: [members]
      operationId: initCluster
      summary: Founds a cluster of the members that this node lists.
      description: For nodes that wait with election.bootstrap=false. Every listed member has to answer, and none may belong to a cluster.
      requestBody: {$ref: "#/components/requestBodies/Nothing"}
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
  /election/members/{id}/promote:
    post:
      tags: [members]
      operationId: promoteMember
      parameters:
        - {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
      summary: Lets a learner or a witness vote and lead.
      requestBody: {$ref: "#/components/requestBodies/Nothing"}
      responses:
        "200": {$ref: "#/components/responses/TheMembers"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "404": {$ref: "#/components/responses/MembersStay"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "412": {$ref: "#/components/responses/MembersStay"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "504": {$ref: "#/components/responses/MembersStay"}
  /election/pause:
    post:
      tags: [steering]
      operationId: pause
      summary: From now on this node does not stand for election, until it is resumed or restarted.
      description: It still votes, and goes on leading if it leads.
      requestBody: {$ref: "#/components/requestBodies/Nothing"}
      responses:
        "200":
          description: Done.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Paused"}
              example: {paused: true}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
  /election/resume:
    post:
      tags: [steering]
      operationId: resume
      summary: From now on this node stands for election again.
      requestBody: {$ref: "#/components/requestBodies/Nothing"}
      responses:
        "200":
          description: Done.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Paused"}
              example: {paused: false}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
  /elections:
    get:
      tags: [elections]
      operationId: elections
      summary: The names that somebody leads or wants, in the order of their characters. Beyond loopback, it omits the keys that the caller may not lock.
      parameters:
        - {name: prefix, in: query, description: "How the names begin.", schema: {type: string}}
        - {name: after, in: query, description: "Only names after this one: next of the page before.", schema: {type: string}}
        - {name: limit, in: query, description: "At most so many.", schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NamedElections"}
              example:
                elections:
                  - {name: billing, state: HELD, holder: {name: builder-2, address: 10.0.0.5}, token: "30064771075", since: "2026-01-02T03:04:05.642Z", waiting: 2}
                next: null
                names: 1
                inheritingMs: 0
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "429": {$ref: "#/components/responses/LimitReached"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /elections/events:
    get:
      tags: [elections]
      operationId: electionsEvents
      summary: Who leads which name, and then each change, as server-sent events.
      description: >-
        First come events named elections, each with a page as GET /elections gives it; the last one has next null. Then comes
        election-changed for each name that has another holder, or none. The stream ends when this node leads the cluster no more.
      parameters:
        - {name: prefix, in: query, description: "How the names begin.", schema: {type: string}}
      responses:
        "200":
          description: The stream.
          content:
            text/event-stream:
              schema: {type: string}
              examples:
                one name:
                  value: |+
                    retry: 2000

                    event: elections
                    data: {"elections":[],"next":null,"names":0,"inheritingMs":0}

                    event: election-changed
                    data: {"name":"billing","state":"HELD","holder":{"name":"builder-2","address":"10.0.0.5"},"token":"30064771075"}

        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "429": {$ref: "#/components/responses/LimitReached"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /elections/{name}:
    get:
      tags: [elections]
      operationId: namedElection
      summary: Who leads a name.
      parameters:
        - {$ref: "#/components/parameters/ElectionName"}
      responses:
        "200": {$ref: "#/components/responses/TheElection"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/OtherPage"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /elections/{name}/release:
    post:
      tags: [elections]
      operationId: releaseElection
      summary: Takes a name from its holder.
      description: >-
        The next in the queue leads as soon as the holder has said that it stopped, or its lease is over. With a token, only that hold
        ends, and never its successor.
      parameters:
        - {$ref: "#/components/parameters/ElectionName"}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReleasedHold"}
            examples:
              any holder: {value: {}}
              one hold: {value: {token: "30064771075"}}
      responses:
        "200": {$ref: "#/components/responses/TheElection"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "409":
          description: Nothing was done, because the name is not known to be held with this token. The reason is NOT_THAT_HOLD.
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/NamedRefusal"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /elections/{name}/candidates/{id}:
    put:
      tags: [elections]
      operationId: stand
      summary: Enters an election, or renews the lease. Repeat it each third of ttlMs.
      parameters:
        - {$ref: "#/components/parameters/ElectionName"}
        - {$ref: "#/components/parameters/CandidateId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Candidacy"}
            examples:
              first: {value: {instance: 5f1c0e9ab2d84c77, seq: 1}}
              while it leads: {value: {instance: 5f1c0e9ab2d84c77, seq: 8, ttlMs: 5000, term: 7, token: "30064771075", ticket: 9d0c41}}
      responses:
        "200":
          description: How the candidacy stands.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Candidature"}
              examples:
                leads: {value: {name: billing, isLeader: true, term: 7, token: "30064771075", ticket: 9d0c41, leaseMs: 4750, position: 0, holder: {id: builder-2, address: 10.0.0.5}}}
                waits: {value: {name: billing, isLeader: false, term: 7, token: null, ticket: null, leaseMs: 0, position: 1, holder: {id: builder-2, address: 10.0.0.5}}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "409": {$ref: "#/components/responses/SayItAgain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "429": {$ref: "#/components/responses/LimitReached"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
    delete:
      tags: [elections]
      operationId: giveUp
      summary: Leaves the election. Stop the work first.
      parameters:
        - {$ref: "#/components/parameters/ElectionName"}
        - {$ref: "#/components/parameters/CandidateId"}
        - {name: instance, in: query, description: "As in the candidacy. It may stand in the body instead.", schema: {type: string}}
        - {name: seq, in: query, description: "The next number of its calls. Without it the name may stay taken until the lease is over.", schema: {type: integer, format: int64, minimum: 1}}
      responses:
        "200": {$ref: "#/components/responses/Ended"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /named/v1/sessions/{id}:
    delete:
      tags: [sessions]
      operationId: detach
      summary: The session is over, and whatever it led is free.
      parameters:
        - {$ref: "#/components/parameters/SessionId"}
        - {name: incarnation, in: query, description: "The incarnation that ends. A client that attaches with this id again must say it.", schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/Ended"}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NotAllowed"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /named/v1/sessions/{id}/attach:
    post:
      tags: [sessions]
      operationId: attach
      summary: Begins an incarnation of a session.
      description: What comes with it, holds and wishes, is its first keep-alive, with the operations 1, 2, and so on, the holds first. A name that an earlier incarnation led and that is not in holds is free when that lease is over.
      parameters:
        - {$ref: "#/components/parameters/SessionId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Attach"}
            example: {op: 1, ttlMs: 5000, client: {name: worker-4, address: 10.0.0.9}}
      responses:
        "200":
          description: It lives.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Attached"}
              example: {term: 7, incarnation: "30064771073", leaseMs: 4750, phase: SERVING, inheritingMs: 0, kept: [], refused: [], event: 0}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NameNotAllowed"}
        "409": {$ref: "#/components/responses/SayItAgain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "429": {$ref: "#/components/responses/LimitReached"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /named/v1/sessions/{id}/keep-alive:
    post:
      tags: [sessions]
      operationId: keepAlive
      summary: Renews all that a session leads, changes what it wants, and tells it what is new.
      description: The answer waits until there is something new, for up to waitMs, and never longer than a third of the ttl.
      parameters:
        - {$ref: "#/components/parameters/SessionId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/KeepAlive"}
            example: {incarnation: "30064771073", op: 1, ops: [{op: WISH, wish: 1, name: billing}], ackEvent: 0, waitMs: 1500}
      responses:
        "200":
          description: It is renewed.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/KeptAlive"}
              example: {op: 1, event: 1, events: [{event: GRANTED, name: billing, token: "30064771075", wish: 1, ticket: 9d0c41}]}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NameNotAllowed"}
        "409": {$ref: "#/components/responses/SayItAgain"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "421": {$ref: "#/components/responses/AskTheLeader"}
        "429": {$ref: "#/components/responses/LimitReached"}
        "503": {$ref: "#/components/responses/NobodyDecides"}
  /named/v1/sessions/{id}/stream:
    get:
      tags: [sessions]
      operationId: sessionStream
      summary: Opens a WebSocket for the keep-alives of a session.
      description: >-
        The client sends a KeepAlive without ops as one text frame of at most 1 KiB, and reads a KeptAlive before it sends the next.
        The node closes the stream after a minute, at any other frame, and when it refuses a keep-alive.
        The client then sends that keep-alive as a request. A handshake that offers extensions is refused.
      parameters:
        - {$ref: "#/components/parameters/SessionId"}
      responses:
        "101": {description: The connection is a WebSocket.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/WhoAsks"}
        "403": {$ref: "#/components/responses/NameNotAllowed"}
  /q/health/live:
    get:
      tags: [operations]
      operationId: live
      summary: Whether the process works.
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "503": {$ref: "#/components/responses/Health"}
  /q/health/ready:
    get:
      tags: [operations]
      operationId: ready
      summary: Whether this node can take part in elections, whether or not it leads.
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "503": {$ref: "#/components/responses/Health"}
  /q/health/started:
    get:
      tags: [operations]
      operationId: started
      summary: Whether this node has started.
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "503": {$ref: "#/components/responses/Health"}
  /q/metrics:
    get:
      tags: [operations]
      operationId: metrics
      summary: Metrics for Prometheus.
      responses:
        "200":
          description: In the text format of OpenMetrics or, if Accept asks for text/plain, in the older one of Prometheus.
          content:
            application/openmetrics-text:
              schema: {type: string}
            text/plain:
              schema: {type: string}
              example: |
                # HELP election_leader Whether this node leads: 1 or 0
                # TYPE election_leader gauge
                election_leader{node="2"} 1.0
        "401": {$ref: "#/components/responses/WhoAsks"}
  /raft/v1/request-vote:
    post:
      tags: [peers]
      operationId: requestVote
      summary: RequestVote, and the pre-vote that comes before it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/VoteRequest"}
            example: {clusterId: local, protocolVersion: 3, senderId: 2, incarnation: {directory: 4711, starts: 3, nonce: 42}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, round: 3, preVote: true}
      responses:
        "200":
          description: The vote.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VoteResponse"}
              example: {clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 8, granted: true, promiseLeftNanos: 0}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/NotProven"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /raft/v1/append-entries:
    post:
      tags: [peers]
      operationId: appendEntries
      summary: The heartbeat of a leader.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HeartbeatRequest"}
            example: {clusterId: local, protocolVersion: 3, senderId: 2, incarnation: {directory: 4711, starts: 3, nonce: 42}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, round: 34, reachable: [1, 2], transferSeal: "3f2a9c0d5e6b7a8190a1b2c3d4e5f607", promise: {lengthNanos: 500000000, spreadNanos: 500000000, intervalNanos: 100000000}}
      responses:
        "200":
          description: Whether the follower follows.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HeartbeatResponse"}
              example: {clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, accepted: true, priority: 1, promisedNanos: 500000000}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/NotProven"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /raft/v1/named-table:
    post:
      tags: [peers]
      operationId: namedTable
      summary: A leader that is about to hand over tells this node what it knows of named elections.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TableRequest"}
            example: {clusterId: local, protocolVersion: 3, senderId: 2, incarnation: {directory: 4711, starts: 3, nonce: 42}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, round: 35, part: 1, last: true, text: ["1 0 8123456789012 0 -2039914840885289964 "]}
      responses:
        "200":
          description: How many parts this node has.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TableResponse"}
              example: {clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, parts: 1}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/NotProven"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /raft/v1/timeout-now:
    post:
      tags: [peers]
      operationId: timeoutNow
      summary: A leader hands over and lets this node stand at once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TimeoutNowRequest"}
            example: {clusterId: local, protocolVersion: 3, senderId: 2, incarnation: {directory: 4711, starts: 3, nonce: 42}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, round: 35, number: "0c9e1f7a5b3d28460c9e1f7a5b3d2846"}
      responses:
        "200":
          description: Whether this node stands.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TimeoutNowResponse"}
              example: {clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007", term: 9, accepted: true}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/NotProven"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
        "503": {$ref: "#/components/responses/Unavailable"}
  /raft/v1/logins:
    post:
      tags: [peers]
      operationId: compareLogins
      summary: Another member asks whether this node admits the same clients and operators.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LoginDigest"}
            example: {senderId: 2, digest: "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}
      responses:
        "200":
          description: Whether this node has the same digest.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LoginComparison"}
              example: {same: true}
        "400": {$ref: "#/components/responses/BadRequest"}
        "401": {$ref: "#/components/responses/NotProven"}
        "403": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}
  /raft/v1/stream:
    get:
      tags: [peers]
      operationId: upgradeToStream
      summary: Another member opens a lasting connection for binary frames.
      description: >-
        The request needs the headers `Upgrade: election-stream/1` and `X-Election-Stream`. A refusal names its cause in `X-Election-Stream`.
      responses:
        "101":
          description: The connection carries frames from now on.
  /raft/v1/last-words:
    post:
      tags: [peers]
      operationId: lastWords
      summary: A leader has died, and this node may stand at once.
      description: >-
        A process beside the leader says so. Only that one knew the leader's number, so it needs no login, no signature and no certificate.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LastWords"}
            example: {leaderId: 2, term: 9, number: "0c9e1f7a5b3d28460c9e1f7a5b3d2846"}
      responses:
        "200":
          description: This node stands for election.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LastWordsAccepted"}
              example: {accepted: true}
        "400": {$ref: "#/components/responses/BadRequest"}
        "409":
          description: It does not. Nothing has changed.
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {status: 409, title: Conflict, detail: "this node does not stand for election: it does not follow that leader in that term, the transfer secret is not the leader's, or it may not lead"}
        "413":
          description: The body is longer than 1 KiB. Nothing has changed.
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {status: 413, title: Request Entity Too Large, detail: "the body is longer than 1024 bytes (1 KiB)"}
        "415": {$ref: "#/components/responses/UnsupportedMediaType"}

components:
  parameters:
    ElectionName:
      name: name
      in: path
      required: true
      description: 1 to 255 bytes of UTF-8, percent-encoded, slashes included. A name has no control characters, and is neither one dot nor two. Its last segment is not events, candidates or release. Names are compared byte by byte.
      schema: {type: string, minLength: 1}
    CandidateId:
      name: id
      in: path
      required: true
      description: What the candidate calls itself, percent-encoded.
      schema: {type: string, minLength: 1, maxLength: 255}
    SessionId:
      name: id
      in: path
      required: true
      description: Drawn by the client when it starts.
      schema: {type: string, format: uuid}
  requestBodies:
    Nothing:
      required: false
      content:
        application/json:
          schema: {$ref: "#/components/schemas/NoFields"}
          example: {}
  securitySchemes:
    user:
      description: A user of the configuration, quarkus.security.users.embedded.
      type: http
      scheme: basic
    token:
      description: A token of an OpenID Connect provider, if quarkus.oidc is configured.
      type: http
      scheme: bearer
    certificate:
      description: A client certificate, where the node speaks TLS.
      type: mutualTLS
    signature:
      description: >-
        A signature with the members' secret. Take the field `challenge` from the answer to `GET /election/challenge`.
        It is valid once, for 30 s, and only at that node, so do not go through a load balancer. Compute the
        HMAC-SHA256 of `election-operator/1 CHALLENGE METHOD PATH`, followed by a line feed and the body. `PATH` is
        what follows the node's URL, including the query. Send `CHALLENGE MAC` in this header, with the MAC in
        hexadecimal. The node's answer is not signed.
      type: apiKey
      in: header
      name: X-Election-Operator
  responses:
    TheElection:
      description: Who leads the name now.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/NamedElection"}
          examples:
            held: {value: {name: billing, state: HELD, holder: {name: builder-2, address: 10.0.0.5}, token: "30064771075", since: "2026-01-02T03:04:05.642Z", waiting: 2}}
            free: {value: {name: billing, state: FREE, holder: null, token: null, since: null, waiting: 0}}
    Ended:
      description: It is over.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/NoFields"}
          example: {}
    AskTheLeader:
      description: This node does not lead the cluster. Ask the one that does.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NamedRefusal"}
          example: {status: 421, title: Misdirected Request, detail: "node 1 does not lead; node 2 at 127.0.0.1:7102 does", reason: NOT_LEADING, leaderId: 2, leaderAddress: "127.0.0.1:7102"}
    NobodyDecides:
      description: Nobody leads the cluster at present, or its new leader still waits for those who lead names since the time of the old one. Or there are too many streams.
      headers:
        Retry-After: {$ref: "#/components/headers/Retry-After"}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NamedRefusal"}
          example: {status: 503, title: Service Unavailable, detail: "holders from an earlier term may still reconnect", reason: INHERITING, retryMs: 3200}
    SayItAgain:
      description: >-
        Nothing was done. WRONG_TERM: repeat it with this term. ID_IN_USE: another live instance goes by this id. SESSION_ENDED: attach
        again.
      headers:
        Retry-After: {$ref: "#/components/headers/Retry-After"}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NamedRefusal"}
          example: {status: 409, title: Conflict, detail: "this is the leader of term 8; repeat the request with that term", reason: WRONG_TERM, term: 8}
    LimitReached:
      description: A limit of the cluster, the session or the node is reached; the detail names it. Without a reason, ask again in a moment.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NamedRefusal"}
          example: {status: 429, title: Too Many Requests, detail: "there would be more than 100000 names, the limit of a cluster", reason: LIMIT}
    NameNotAllowed:
      description: The caller lacks the role elect, may not lead this name or is a browser. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NameRefusal"}
          example: {status: 403, title: Forbidden, detail: "user eli may not lead this name, only shards/* (election.security.elect.eli)", name: billing}
    TheMembers:
      description: The list of members as this node knows it now.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Members"}
    MembersStay:
      description: The members were not changed, and the detail says why. A change gets 409 during a hand-over or another change, and 412 if too few members would answer. After 504, the next leader may or may not have the new list.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/MembersRefusal"}
    InThisRole:
      description: This node is what the path says.
      headers:
        X-Election-Leader: {$ref: "#/components/headers/X-Election-Leader"}
        X-Election-Term: {$ref: "#/components/headers/X-Election-Term"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/KnownLeader"}
          example: {leaderId: 2, leaderAddress: "127.0.0.1:7102", term: 8}
    NotInThisRole:
      description: This node is not what the path says.
      headers:
        X-Election-Leader: {$ref: "#/components/headers/X-Election-Leader"}
        X-Election-Term: {$ref: "#/components/headers/X-Election-Term"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/KnownLeader"}
          examples:
            leader known: {value: {leaderId: 1, leaderAddress: "127.0.0.1:7101", term: 8}}
            no leader: {value: {leaderId: null, leaderAddress: null, term: 8}}
    HandedOver:
      description: The new leader is known.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/HandedOver"}
          example: {leaderId: 3, term: 9}
    NotLeading:
      description: This node does not lead, or is already handing over. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/NotLeading"}
          examples:
            leader known:
              value: {status: 409, title: Conflict, detail: "node 2 does not lead; node 1 at 127.0.0.1:7101 does", leaderId: 1, leaderAddress: "127.0.0.1:7101"}
            no leader:
              value: {status: 409, title: Conflict, detail: "node 2 does not lead, or is already handing over", leaderId: null, leaderAddress: null}
    NotHandedOver:
      description: The hand-over failed. This node goes on leading, or the cluster elects a new leader.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 504, title: Gateway Timeout, detail: "node 3 was not elected in time"}
    BadRequest:
      description: The body is not exactly right, or its protocol version is not spoken here. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 400, title: Bad Request, detail: "\"to\" must be a whole number from 1 to 2147483647"}
    OtherPage:
      description: The caller is a web page that no member serves, or a web page on a route that is only for programs. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 403, title: Forbidden, detail: "a page from https://example.com may not call this node; only pages that a member serves may"}
    WhoAsks:
      description: >-
        The caller must log in: to control a cluster that has logins, to work from another machine, or to read if election.security.protect-reads is true. Or the login is
        not accepted. Nothing has changed.
      headers:
        WWW-Authenticate:
          description: How to log in.
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 401, title: Unauthorized, detail: "to control the election, log in with the role admin"}
    NotAllowed:
      description: The caller lacks the role admin, or is not on this machine while nobody can log in, or is a page that no member serves. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 403, title: Forbidden, detail: "user ben needs the role admin to control the election"}
    TooLarge:
      description: The body is longer than 64 KiB. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 413, title: Request Entity Too Large, detail: "the body is longer than 65536 bytes (64 KiB)"}
    UnsupportedMediaType:
      description: The Content-Type is not JSON. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 415, title: Unsupported Media Type, detail: "the body must come with Content-Type: application/json"}
    TooMany:
      description: This node serves as many of these connections as it can.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {status: 503, title: Service Unavailable, detail: "this node serves at most 100 streams at once; ask another node"}
    NotProven:
      description: The sender has not proven to be a member, with a certificate or a signature, or the message was seen before. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Refusal"}
          example: {status: 401, title: Unauthorized, detail: "a message from 10.0.0.9 is not signed with the secret of this cluster", reason: NOT_AUTHENTICATED, clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007"}
    Refusal:
      description: The message comes from another cluster or from no member. Nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Refusal"}
          example: {status: 403, title: Forbidden, detail: "node 7 is not among the members that node 1 knows", reason: NOT_A_MEMBER, clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007"}
    Conflict:
      description: >-
        Another process goes by the sender's id, it counts others as members, its term is impossibly far ahead, or this node has just
        learned that it forgot a term. Otherwise nothing has changed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Refusal"}
          example: {status: 409, title: Conflict, detail: "two processes run as node 2, on copies of one data directory; start only one of them again", reason: DUPLICATE_ID, clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007"}
    Unavailable:
      description: This node is stopping, or is overloaded.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Refusal"}
          example: {status: 503, title: Service Unavailable, detail: "node 1 is stopping or is overloaded", reason: UNAVAILABLE, clusterId: local, protocolVersion: 3, senderId: 1, incarnation: {directory: 815, starts: 1, nonce: 99}, configuration: "birth 5f3ac1d20b7e4a11 term 3 version 0 settled members 1/10.0.0.1:7101/voter/-/000000000000032f 2/10.0.0.2:7101/voter/-/0000000000001267 3/10.0.0.3:7101/voter/-/0000000000000007"}
    Health:
      description: UP with 200, DOWN with 503.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Health"}
          examples:
            ready: {value: {status: UP, checks: [{name: election, status: UP}]}}
            not ready:
              value: {status: DOWN, checks: [{name: election, status: DOWN, data: {kind: STORE, detail: "data/node-1/election.record cannot be written (IOException: No space left on device); check that its disk works, has space and may be written"}}]}
  headers:
    Retry-After:
      description: When to ask again, in whole seconds.
      schema: {type: integer, minimum: 1}
    X-Election-Leader:
      description: The id of the leader that this node knows; absent if it knows none.
      schema: {type: integer, minimum: 1}
    X-Election-Term:
      description: The term of this node.
      schema: {type: integer, format: int64, minimum: 0}
  schemas:
    Status:
      type: object
      required: [clusterId, nodeId, role, term, votedFor, leaderId, leaderAddress, isLeader, leaseRemainingMs, paused, storage, version, engine, configuration, impediment, members]
      properties:
        clusterId: {type: string}
        nodeId: {type: integer, minimum: 1}
        role: {$ref: "#/components/schemas/Role"}
        term: {type: integer, format: int64, minimum: 0, description: "The term on disk; the fencing token while this node leads."}
        votedFor: {type: [integer, "null"], description: "Whom this node voted for in this term."}
        leaderId: {type: [integer, "null"], description: "The leader that this node knows."}
        leaderAddress: {type: [string, "null"]}
        isLeader: {type: boolean, description: "Exactly when /leader would answer 200."}
        leaseRemainingMs: {type: integer, format: int64, minimum: 0, description: "0 unless isLeader, and while a crash notification could end the lease."}
        paused: {type: boolean, description: "Whether it has been told not to stand for election."}
        storage: {type: string}
        version: {type: string}
        engine: {type: string, enum: [raft]}
        configuration: {$ref: "#/components/schemas/Configuration"}
        impediment:
          type: [object, "null"]
          description: What keeps this node from taking part in elections; null if nothing does.
          required: [kind, detail]
          properties:
            kind: {type: string, enum: [TOLD_TO_STOP, OTHER_DIRECTORY, LEARNING, NO_MEMBER, STORE, STALL, OTHER_MEMBERS, NO_MAJORITY, ENGINE, NOT_FOUNDED, SUPERSEDED, NO_STABLE_LEADER]}
            detail: {type: string}
        ownLeaseMs:
          type: integer
          format: int64
          minimum: 0
          description: The rest of a lease that a crash notification could end, for display only. Left out otherwise.
        draining:
          type: boolean
          description: True while the leader waits for its work to end before it hands over. Left out otherwise.
        uncompared:
          type: array
          description: The ids of members that were just added, until the leader has compared their logins with its own. Left out if there are none.
          items: {type: integer}
        warnings:
          type: array
          description: Problems that may do harm later, each with its remedy. Left out if there are none. They concern different logins among the members, a voter that this node cannot call, a follower's failing store, a certificate or CA that expires within 30 days and has less than a tenth of its lifetime left, two keys of one algorithm in a key store, unusable renewed credentials, clients that depend on an earlier shared secret, too many TLS clients for their ttl, and a cluster that could found itself again.
          items: {type: string}
        members:
          type: array
          description: All members by ascending id.
          items: {$ref: "#/components/schemas/Member"}
    Configuration:
      type: object
      description: Which list of members this node knows. The one with the later term counts, of one term the one with the higher version.
      required: [term, version, committed]
      properties:
        term: {type: integer, format: int64, minimum: 0}
        version: {type: integer, format: int64, minimum: 0, description: "How many changes led to it."}
        committed: {type: boolean, description: "Whether a majority is known to have it on disk."}
    Members:
      type: object
      required: [term, version, committed, members]
      properties:
        term: {type: integer, format: int64, minimum: 0}
        version: {type: integer, format: int64, minimum: 0}
        committed: {type: boolean}
        members:
          type: array
          items: {$ref: "#/components/schemas/Member"}
    Member:
      type: object
      required: [id, address, kind, becomes, self, reachable, lastContactMs]
      properties:
        id: {type: integer, minimum: 1}
        address: {type: string}
        kind: {type: string, enum: [VOTER, WITNESS, LEARNER], description: "A witness votes and never leads; a learner counts for nothing."}
        becomes: {type: [string, "null"], description: "What a learner is as soon as it has caught up; null if it stays what it is."}
        self: {type: boolean}
        reachable: {type: boolean, description: "This node, or the leader that it follows, has heard it within election.timeout.max."}
        lastContactMs: {type: [integer, "null"], format: int64, minimum: 0, description: "How long ago this node heard it; null if never."}
    Role:
      type: string
      enum: [FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER]
    KnownLeader:
      type: object
      required: [leaderId, leaderAddress, term]
      properties:
        leaderId: {type: [integer, "null"]}
        leaderAddress: {type: [string, "null"]}
        term: {type: integer, format: int64, minimum: 0}
    Event:
      type: object
      required: [term, leaderId, role, reason, at]
      properties:
        term: {type: integer, format: int64, minimum: 0}
        leaderId: {type: [integer, "null"], description: "Who leads after the change; null if nobody does, or this node no more."}
        role: {$ref: "#/components/schemas/Role"}
        reason: {type: string, description: "One of HIGHER_TERM, LOST_MAJORITY, TRANSFERRED, RESIGNED, STORE_FAILED, SUSPENDED, STOPPED for leadership-lost; else words for people."}
        at: {type: string, format: date-time, description: "By the wall clock of this node."}
    HistoryEntry:
      type: object
      required: [id, event, term, leaderId, role, reason, at]
      properties:
        id: {type: string, pattern: '^\d+\.\d+$', description: "TERM.SEQUENCE; the sequence counts the events of this process from 1."}
        event: {type: string, enum: [leader-changed, leader-lost, leadership-acquired, leadership-lost, members-changed]}
        term: {type: integer, format: int64, minimum: 0}
        leaderId: {type: [integer, "null"]}
        role: {$ref: "#/components/schemas/Role"}
        reason: {type: string}
        at: {type: string, format: date-time}
    Transfer:
      type: object
      additionalProperties: false
      properties:
        to: {type: integer, format: int32, minimum: 1, description: "Who is to lead; left out, the best follower."}
    NoFields:
      type: object
      additionalProperties: false
    ReleasedHold:
      type: object
      additionalProperties: false
      properties:
        token: {$ref: "#/components/schemas/Token"}
    HandedOver:
      type: object
      required: [leaderId, term]
      properties:
        leaderId: {type: integer, minimum: 1}
        term: {type: integer, format: int64, minimum: 1}
    Paused:
      type: object
      required: [paused]
      properties:
        paused: {type: boolean}
    Problem:
      type: object
      description: RFC 9457.
      required: [status, title, detail]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string, description: "One line that names the cause and the remedy."}
        reason: {type: string, description: "NOT_READY if the successor of a transfer answers, but cannot lead at present."}
    MembersRefusal:
      type: object
      required: [status, title, detail]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        reason: {type: string, enum: [CHANGE_IN_PROGRESS, WOULD_LOSE_MAJORITY, IMPOSSIBLE, UNKNOWN], description: "Left out if this node does not lead, or knows no such member."}
        leaderId: {type: [integer, "null"], description: "There if this node does not lead."}
        leaderAddress: {type: [string, "null"]}
    NotLeading:
      type: object
      required: [status, title, detail, leaderId, leaderAddress]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        leaderId: {type: [integer, "null"]}
        leaderAddress: {type: [string, "null"]}
    Refusal:
      type: object
      required: [status, title, detail, reason, clusterId, protocolVersion, senderId, incarnation, configuration]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        reason: {type: string, enum: [OTHER_CLUSTER, UNKNOWN_PROTOCOL, NOT_A_MEMBER, NOT_AUTHENTICATED, IMPERSONATION, REPLAYED, DUPLICATE_ID, OLD_INCARNATION, OTHER_DIRECTORY, OTHER_MEMBERS, TERM_TOO_FAR, FORGOTTEN_TERM, UNAVAILABLE]}
        starts: {type: integer, format: int64, minimum: 1, description: "With OLD_INCARNATION: how often a node was started on the sender's data directory."}
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
    NamedElection:
      type: object
      required: [name, state, holder, token, since, waiting]
      properties:
        name: {type: string}
        state: {type: string, enum: [HELD, FREE, UNKNOWN], description: "UNKNOWN: somebody may lead it since the time of an earlier leader of the cluster."}
        holder:
          type: [object, "null"]
          required: [name, address]
          properties:
            name: {type: string}
            address: {type: string}
        token: {$ref: "#/components/schemas/TokenIfHeld"}
        since: {type: [string, "null"], description: "When the holder got the name, by the wall clock of the cluster's leader. After a fail-over, it is the time at which the holder reconnected."}
        waiting: {type: integer, minimum: 0, description: "How many others want it."}
    NamedElections:
      type: object
      required: [elections, next, names, inheritingMs]
      properties:
        elections:
          type: array
          items: {$ref: "#/components/schemas/NamedElection"}
        next: {type: [string, "null"], description: "after of the next page; null if this is the last."}
        names: {type: integer, minimum: 0, description: "How many there are in the whole cluster."}
        inheritingMs: {type: integer, minimum: 0, description: "How long some may still be missing, since the cluster has a new leader that only hears of them from who led them before."}
    Token:
      type: string
      description: The fencing token. Each later one of a name is a higher number. A text, since JavaScript and jq lose digits of such numbers.
      pattern: '^[1-9]\d*$'
    TokenIfHeld:
      type: [string, "null"]
      description: The fencing token; null if there is none.
    Candidacy:
      type: object
      additionalProperties: false
      required: [instance, seq]
      properties:
        instance: {type: string, maxLength: 255, description: "Drawn at random when the script starts."}
        seq: {type: integer, format: int64, minimum: 1, description: "Higher with each call."}
        ttlMs: {type: [integer, "null"], minimum: 1000, default: 5000, description: "How long the name stays its own after a call."}
        address: {type: [string, "null"], maxLength: 255, description: "Where it is reached, for people. Left out: where the call comes from."}
        term: {type: [integer, "null"], format: int64, minimum: 1, description: "As the last answer said."}
        token: {type: [string, "null"], description: "As the last answer said, and only while that lease runs."}
        ticket: {type: [string, "null"], description: "The same."}
    Candidature:
      type: object
      required: [name, isLeader, term, token, ticket, leaseMs, position, holder]
      properties:
        name: {type: string}
        isLeader: {type: boolean}
        term: {type: integer, format: int64, minimum: 1, description: "The term of the cluster's leader."}
        token: {$ref: "#/components/schemas/TokenIfHeld"}
        ticket: {type: [string, "null"], description: "Proves to the next leader of the cluster that the name was given to this candidate."}
        leaseMs: {type: integer, format: int64, minimum: 0, description: "How long it leads, counted from before it sent the request; 0 if it waits."}
        position: {type: integer, minimum: 0, description: "How many come before it; 0 if it leads."}
        holder:
          type: [object, "null"]
          required: [id, address]
          properties:
            id: {type: string}
            address: {type: string}
    Hold:
      type: object
      required: [name, wish, token, ticket]
      properties:
        name: {type: string}
        wish: {type: integer, format: int64, minimum: 1}
        token: {$ref: "#/components/schemas/Token"}
        ticket: {type: string}
    Wish:
      type: object
      required: [wish, name]
      properties:
        wish: {type: integer, format: int64, minimum: 1, description: "The session's own number of it."}
        name: {type: string}
        priority: {type: integer, format: int32, default: 0, description: "The highest goes first."}
        ageMs: {type: integer, format: int64, minimum: 0, default: 0, description: "How long ago it was made: of equal priority, the oldest goes first."}
    Attach:
      type: object
      required: [op]
      properties:
        op: {type: integer, format: int64, minimum: 1, description: "Higher with each attach of the session. The same again is the same attach."}
        ttlMs: {type: integer, minimum: 1000, default: 5000}
        client:
          type: object
          properties:
            name: {type: string, maxLength: 255}
            address: {type: string, maxLength: 255}
        term: {type: integer, format: int64, minimum: 1, description: "With holds: the leader that they are told, by its own word."}
        holds:
          type: array
          description: What the session leads since an earlier leader's time, by a lease that is valid at this moment.
          items: {$ref: "#/components/schemas/Hold"}
        wishes:
          type: array
          items: {$ref: "#/components/schemas/Wish"}
        pendingNames: {type: integer, format: int32, minimum: 0, default: 0, description: "Asks for extensionMs: the number of all names that the session still holds, including those in holds. Too low a number is unsafe."}
    Attached:
      type: object
      required: [term, incarnation, leaseMs, phase, inheritingMs, kept, refused, event]
      properties:
        term: {type: integer, format: int64, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Token"}
        leaseMs: {type: integer, format: int64, minimum: 0, description: "What each answered request is worth, counted from before it was sent."}
        phase: {type: string, enum: [INHERITING, SERVING], description: "While it inherits, the leader waits for holders of an earlier time and grants nothing."}
        inheritingMs: {type: integer, format: int64, minimum: 0}
        kept: {type: array, description: "Names that the session leads on.", items: {type: string}}
        refused: {type: array, description: "Names that it leads no more.", items: {type: string}}
        event: {type: integer, format: int64, minimum: 0, description: "ackEvent of the next keep-alive."}
        extensionMs: {type: integer, format: int64, minimum: 1, description: "Each name that is still valid when this answer arrives, and is not refused, stays valid for at least so long, counted from before the attach was sent. Absent if there is no extension."}
    KeepAlive:
      type: object
      required: [incarnation]
      properties:
        incarnation: {$ref: "#/components/schemas/Token"}
        op: {type: integer, format: int64, minimum: 1, description: "The number of the first of ops. They are numbered from 1 in each incarnation."}
        ops:
          type: array
          description: >-
            At most 1,000. WISH has the fields of a Wish, REASSERT those of a Hold, WITHDRAW a wish, RELEASE a name and a token.
          items:
            type: object
            required: [op]
            properties:
              op: {type: string, enum: [WISH, WITHDRAW, REASSERT, RELEASE]}
              wish: {type: integer, format: int64, minimum: 1}
              name: {type: string}
              priority: {type: integer, format: int32}
              ageMs: {type: integer, format: int64, minimum: 0}
              token: {$ref: "#/components/schemas/Token"}
              ticket: {type: string}
        ackEvent: {type: integer, format: int64, minimum: 0, default: 0, description: "The number of the last event that was taken in."}
        waitMs: {type: integer, format: int64, minimum: 0, default: 0}
    KeptAlive:
      type: object
      required: [op, event, events]
      properties:
        op: {type: integer, format: int64, minimum: 0, description: "The number of the last operation that was applied."}
        event: {type: integer, format: int64, minimum: 0, description: "The number of the first of events."}
        events:
          type: array
          items:
            type: object
            required: [event, name, token]
            properties:
              event: {type: string, enum: [GRANTED, KEPT, LOST]}
              name: {type: string}
              token: {$ref: "#/components/schemas/Token"}
              wish: {type: integer, format: int64, minimum: 1, description: "With GRANTED."}
              ticket: {type: string, description: "With GRANTED."}
        members: {type: string, description: "Changes whenever the list of members does. Before 1.1, only answers on a stream have it."}
    NamedRefusal:
      type: object
      required: [status, title, detail]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        reason: {type: string, enum: [NOT_LEADING, INHERITING, SESSION_ENDED, WRONG_TERM, ID_IN_USE, LIMIT, NOT_THAT_HOLD]}
        leaderId: {type: integer, minimum: 1, description: "With 421."}
        leaderAddress: {type: string, description: "With 421."}
        term: {type: integer, format: int64, minimum: 1, description: "With WRONG_TERM: the term of the leader that answers."}
        retryMs: {type: integer, format: int64, minimum: 1, description: "When to ask again, if that depends on time."}
    NameRefusal:
      type: object
      required: [status, title, detail]
      properties:
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
        name: {type: string, description: "The first name that the user may not lead."}
    Health:
      type: object
      required: [status, checks]
      properties:
        status: {type: string, enum: [UP, DOWN]}
        checks:
          type: array
          items:
            type: object
            required: [name, status]
            properties:
              name: {type: string}
              status: {type: string, enum: [UP, DOWN]}
              data: {type: object}
    Incarnation:
      type: object
      description: Which life of a node this is.
      required: [directory, starts, nonce]
      properties:
        directory: {type: integer, format: int64, description: "A random number that its data directory got when it was made."}
        starts: {type: integer, format: int64, minimum: 1, description: "How often a node was started on it, this time included."}
        nonce: {type: integer, format: int64, description: "A random number of the process."}
    ClusterReport:
      type: object
      description: What the sender knows of its cluster, for a meeting of two clusters with one id. Most messages have none.
      required: [leased]
      properties:
        leased: {type: boolean, description: "Whether the sender knows of a leader with a lease."}
        supersededBy: {$ref: "#/components/schemas/ListOfMembers"}
    ListOfMembers:
      type: string
      description: >-
        Who the members are, as the sender knows it: which list it is, and of each member its id, address, kind, what it becomes
        and its data directory.
    Recipient:
      type: object
      description: What the sender has heard of its recipient; left out if nothing.
      required: [term]
      properties:
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806, description: "The highest term that its record is known to have held."}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
    VoteRequest:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, round, preVote]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
        round: {type: integer, format: int64, minimum: 0}
        recipient: {$ref: "#/components/schemas/Recipient"}
        preVote: {type: boolean}
        transfer:
          type: object
          description: By which leader's word this candidate stands; left out if it waited for a timeout.
          required: [leaderId, term, number, died]
          properties:
            leaderId: {type: integer, minimum: 1}
            term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
            number: {type: string, minLength: 1, maxLength: 64}
            died: {type: boolean, description: "Whether that leader has died; otherwise it handed over."}
    LastWords:
      type: object
      required: [leaderId, term, number]
      properties:
        leaderId: {type: integer, minimum: 1}
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
        number: {type: string, minLength: 1, maxLength: 64}
    LoginDigest:
      type: object
      required: [senderId, digest]
      properties:
        senderId: {type: integer, minimum: 1}
        digest: {type: string, description: "An HMAC of the sender's users, roles and access keys."}
    LoginComparison:
      type: object
      required: [same]
      properties:
        same: {type: boolean}
    LastWordsAccepted:
      type: object
      required: [accepted]
      properties:
        accepted: {type: boolean}
    VoteResponse:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, granted, promiseLeftNanos]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0}
        granted: {type: boolean}
        promiseLeftNanos: {type: integer, format: int64, minimum: 0, description: "How long a promise still runs that forbids it; 0 if none does."}
    HeartbeatRequest:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, round, reachable, transferSeal, promise]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
        round: {type: integer, format: int64, minimum: 0}
        recipient: {$ref: "#/components/schemas/Recipient"}
        reachable: {type: array, items: {type: integer, minimum: 1}}
        transferSeal: {type: string, minLength: 1}
        promise:
          type: object
          description: What the leader asks for, and how it goes on.
          required: [lengthNanos, spreadNanos, intervalNanos]
          properties:
            lengthNanos: {type: integer, format: int64, minimum: 1, maximum: 10000000000, description: "So long is the follower to help nobody else to lead."}
            spreadNanos: {type: integer, format: int64, minimum: 1, maximum: 86400000000000, description: "Within this time after the end of its promise a follower stands."}
            intervalNanos: {type: integer, format: int64, minimum: 1, maximum: 86400000000000, description: "The time to the leader's next heartbeat."}
        heir: {type: boolean, default: false, description: "Whether this follower is the first who should lead if the leader dies."}
    HeartbeatResponse:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, accepted, priority, promisedNanos]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0}
        accepted: {type: boolean}
        priority: {type: integer, minimum: 0, maximum: 100}
        promisedNanos: {type: integer, format: int64, minimum: 0, description: "So long the follower helps nobody else to lead; 0 if it did not accept."}
        neededNanos: {type: integer, format: int64, minimum: 0, description: "With election.timings=auto: how long a promise the follower should be asked for."}
    TableRequest:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, round, part, last, text]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
        round: {type: integer, format: int64, minimum: 0}
        recipient: {$ref: "#/components/schemas/Recipient"}
        part: {type: integer, minimum: 1}
        last: {type: boolean}
        text: {type: array, items: {type: string}}
    TableResponse:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, parts]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0}
        parts: {type: integer, minimum: 0}
    TimeoutNowRequest:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, round, number]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0, maximum: 9223372036854775806}
        round: {type: integer, format: int64, minimum: 0}
        recipient: {$ref: "#/components/schemas/Recipient"}
        number: {type: string, minLength: 1, maxLength: 64}
    TimeoutNowResponse:
      type: object
      required: [clusterId, protocolVersion, senderId, incarnation, configuration, term, accepted]
      properties:
        clusterId: {type: string}
        protocolVersion: {type: integer, minimum: 1}
        senderId: {type: integer, minimum: 1}
        incarnation: {$ref: "#/components/schemas/Incarnation"}
        configuration: {$ref: "#/components/schemas/ListOfMembers"}
        report: {$ref: "#/components/schemas/ClusterReport"}
        term: {type: integer, format: int64, minimum: 0}
        accepted: {type: boolean}
