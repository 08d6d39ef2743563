# Alerts on the metrics of Election. What each one means and what to do stands in docs/applications/monitor.md,
# or for Raft in docs/clusters/monitor.md, under the heading with its name.
#
# One Prometheus job for each cluster, its name beginning with "election". Thresholds in seconds suit the default timings
# (a heartbeat of 100 ms, timeouts of 500 ms to 1 s); change them together with the timings.
groups:
  - name: election
    rules:
      # Nobody leads

      - alert: ElectionNoLeader
        expr: sum by (job) (election_leader) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Nobody leads the cluster {{ $labels.job }}"
          description: "No node that answers holds a lease. Whatever only the leader does stands still."
          runbook: docs/applications/monitor.md#electionnoleader

      - alert: ElectionMajorityDown
        # Targets may be learners or former members. A lease shows that a majority of the voters is up.
        expr: >-
          sum by (job) (up{job=~"election.*"}) <= count by (job) (up{job=~"election.*"}) / 2
          unless on (job) election_leader == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ $labels.job }} that answer: {{ $value }}, which is not a majority"
          description: "No majority answers Prometheus. If it is really down, nobody can be elected."
          runbook: docs/clusters/monitor.md#electionmajoritydown

      # More than one

      - alert: ElectionTwoLeaders
        expr: sum by (job) (election_leader) > 1
        # Nodes are not scraped at the same instant: a hand-over between two scrapes looks like two leaders once.
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} nodes of {{ $labels.job }} say that they lead"
          description: "Either two clusters share a job or a promise of the project is broken."
          runbook: docs/applications/monitor.md#electiontwoleaders

      # Led, but not well

      - alert: ElectionUnstable
        # Terms of nodes rise by one with each election; a forced cluster or a token floor makes them leap without one.
        # Tokens of other engines always leap, so only their changes are counted.
        expr: >-
          (max by (job) (election_term) - max by (job) (election_term offset 15m) > 5
          and sum by (job) (increase(election_elections_total[15m])) > 5)
          or changes(max by (job) (election_term > 0)[15m:15s]) > 5
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} new terms in {{ $labels.job }} within 15 minutes"
          description: "Leaders are replaced again and again."
          runbook: docs/applications/monitor.md#electionunstable

      - alert: ElectionFailoverSlow
        # A follower that was away during a change of leader reports its whole absence. Its report does not count
        # if the leader took over quickly, or if the term is not new.
        expr: >-
          max by (job) (election_failover_seconds_max) > 5
          unless on (job) (election_leader == 1 and election_failover_seconds_max > 0 <= 5)
          unless max by (job) (election_term) == max by (job) (election_term offset 90s)
        labels:
          severity: warning
        annotations:
          summary: "A fail-over in {{ $labels.job }} took {{ $value | humanizeDuration }}"
          description: "Many rounds were needed to elect a leader, or no majority could."
          runbook: docs/clusters/monitor.md#electionfailoverslow

      - alert: ElectionListenerFailing
        expr: increase(election_listener_failures_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A listener on node {{ $labels.node }} of {{ $labels.job }} failed"
          description: "Code of the application threw or hung. It may not know that it leads, or that it leads no longer."
          runbook: docs/clusters/monitor.md#electionlistenerfailing

      - alert: ElectionTaskMissing
        expr: election_tasks_missing > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} leads without its work"
          description: "A task of runAsLeader keeps failing. It is tried again about once a minute."
          runbook: docs/clusters/monitor.md#electiontaskmissing

      # Named elections

      - alert: ElectionNameWithoutLeader
        # The replicas of the application report this.
        expr: max by (job, name) (election_name_has_leader) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Nobody leads {{ $labels.name }} in {{ $labels.job }}"
          description: "The jobs and tasks of this name do not run. The replicas' logs say why."
          runbook: docs/applications/monitor.md#electionnamewithoutleader

      - alert: ElectionNameDisputed
        expr: sum by (job) (increase(election_named_conflicts_total[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "Two clients of {{ $labels.job }} led the same name"
          description: "A client went on after its lease was over. The log of the cluster's leader has the name."
          runbook: docs/clusters/monitor.md#electionnamedisputed

      - alert: ElectionNamesNearLimit
        # A cluster holds 100,000 names of 20,000 clients, or as many as fit into the heap, and refuses more.
        expr: >-
          max by (job) (election_named_names) / 100000 > 0.8
          or max by (job) (election_named_sessions) / 20000 > 0.8
          or max by (job) (election_named_memory_usage) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} holds {{ $value | humanizePercentage }} of the names or clients that it can"
          description: "At 100% it refuses whoever wants to lead another name."
          runbook: docs/clusters/monitor.md#electionnamesnearlimit

      # One node

      - alert: ElectionNodeDown
        expr: up{job=~"election.*"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} does not answer"
          description: "The others go on as long as they are a majority."
          runbook: docs/clusters/monitor.md#electionnodedown

      - alert: ElectionNodeWithoutLeader
        # Only where somebody leads; where nobody does, ElectionNoLeader tells.
        # A node that cannot store a new term follows nobody, and ElectionStoreFailing gives that cause.
        expr: >-
          election_has_leader == 0 and on (job) sum by (job) (election_leader) > 0
          unless on (job, node) election_store_failing == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} does not hear the leader"
          description: "It answers Prometheus, but is cut off from the leader."
          runbook: docs/applications/monitor.md#electionnodewithoutleader

      - alert: ElectionPeerUnreachable
        # A node learns of other followers from its leader, which it cannot follow with a failing store.
        expr: election_peer_reachable == 0 unless on (job, node) election_store_failing == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} does not hear node {{ $labels.peer }}"
          description: "The peer is down, or the network between the two is."
          runbook: docs/clusters/monitor.md#electionpeerunreachable

      - alert: ElectionPeerSlow
        # Half of the default election.rpc-timeout of 250 ms: calls begin to be given up.
        expr: >-
          sum by (job, node, peer) (rate(election_peer_rpc_seconds_sum{rpc!="pre-vote", outcome="success"}[5m]))
          / sum by (job, node, peer) (rate(election_peer_rpc_seconds_count{rpc!="pre-vote", outcome="success"}[5m])) > 0.125
        # Longer than the window, which a follower's few calls in one election would fill.
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.peer }} of {{ $labels.job }} answers node {{ $labels.node }} in {{ $value | humanizeDuration }} on average"
          description: "Heartbeats that take this long leave little of the lease."
          runbook: docs/clusters/monitor.md#electionpeerslow

      - alert: ElectionPeerCallsLost
        # Only of a peer that is heard; of one that is not, ElectionPeerUnreachable tells.
        # Followers ask for pre-votes so seldom that a single lost one would count.
        expr: >-
          sum by (job, node, peer) (rate(election_peer_rpc_seconds_count{rpc!="pre-vote", outcome="timeout"}[5m]))
          / sum by (job, node, peer) (rate(election_peer_rpc_seconds_count{rpc!="pre-vote"}[5m])) > 0.05
          and on (job, node, peer) election_peer_reachable == 1
        # Longer than the window, as above.
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls of node {{ $labels.node }} of {{ $labels.job }} to node {{ $labels.peer }} get no answer in time"
          description: "The network loses or delays packets, or the peer stands still now and then."
          runbook: docs/clusters/monitor.md#electionpeercallslost

      - alert: ElectionNodeTakesNoPart
        # To be admitted is no fault.
        expr: max by (job, node, kind) (election_impediment{kind!="learning"}) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} {{ if eq $labels.kind `no-stable-leader` }}has no stable leader{{ else }}takes no part in elections: {{ $labels.kind }}{{ end }}"
          description: "It runs, but cannot lead. Its status says why, and what to do."
          runbook: docs/applications/monitor.md#electionnodetakesnopart

      - alert: ElectionVoterNeverJoined
        # The members of a new cluster need not start together.
        expr: max by (job) (election_members_unjoined) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Voters of {{ $labels.job }} that have never joined: {{ $value }}"
          description: "Until they join or are removed, one lost data directory could cause two leaders."
          runbook: docs/clusters/monitor.md#electionvoterneverjoined

      - alert: ElectionWarning
        # Members differ for a while during a rolling change.
        expr: max by (job) (election_warnings) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A node of {{ $labels.job }} has a warning"
          description: "Something works now, but may fail at the next change of leader or at a known time."
          runbook: docs/clusters/monitor.md#electionwarning

      - alert: ElectionMessagesRefused
        # One refusal is enough, except for those that a change of the members causes. A node that is being added, removed
        # or given a new data directory is refused for a while, so these must go on for minutes. A new directory has also
        # forgotten its term.
        expr: >-
          sum by (job, node, reason) (
          increase(election_messages_refused_total{reason!~"unavailable|not-a-member|other-directory|forgotten-term"}[5m]) > 0
          or count_over_time((increase(election_messages_refused_total{reason=~"not-a-member|other-directory"}[2m]) > 0)[5m:1m]) >= 5
          or (increase(election_messages_refused_total{reason="forgotten-term"}[5m]) > 0
          unless on (job) increase(election_messages_refused_total{reason="other-directory"}[10m]) > 0))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} refuses messages: {{ $labels.reason }}"
          description: "A node is set up wrongly, or a stranger knows the port. Terms and votes are not touched."
          runbook: docs/clusters/monitor.md#electionmessagesrefused

      - alert: ElectionStoreFailing
        # A node repeats a failed test within seconds, so a single late write is no alarm.
        expr: max by (job, node) (election_store_failing) == 1
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of {{ $labels.job }} cannot write to its store"
          description: "Its disk is full, fails, hangs or is too slow. The node can neither vote nor lead."
          runbook: docs/clusters/monitor.md#electionstorefailing

      - alert: ElectionStoreSlow
        # Half of the default election.timeout.min: a vote takes so long that its election is nearly over.
        expr: max by (job, node) (election_store_write_seconds_max) > 0.25
        # The maximum shows a single write for up to three minutes.
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Writes of node {{ $labels.node }} of {{ $labels.job }} keep taking up to {{ $value | humanizeDuration }}"
          description: "A vote is on disk before it is given, so a slow disk makes elections slow."
          runbook: docs/clusters/monitor.md#electionstoreslow

      - alert: ElectionPartitionsUnowned
        # The workers report this, so it needs the job of the application.
        expr: max by (job, group) (election_partitions_unowned) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.group }} in {{ $labels.job }} have no known owner"
          description: "Nobody works on them, or a worker cannot read the owners. The workers' logs say why."
          runbook: docs/applications/monitor.md#electionpartitionsunowned

      # Scheduled jobs. The replicas of the application report these.

      - alert: ElectionJobOverdue
        expr: max by (job, method) (election_schedule_overdue) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} is overdue"
          description: "The log of each replica says why."
          runbook: docs/applications/monitor.md#electionjoboverdue

      - alert: ElectionJobFailed
        # The second part finds a replica that has counted before its first scrape.
        expr: >-
          sum by (job, method) (increase(election_schedule_failed_total[15m]) > 0
          or (election_schedule_failed_total > 0 unless last_over_time(election_schedule_failed_total[1h] offset 15m)))
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} has failed"
          description: "A run threw. It is repeated only if the job has retries and a retryDelay."
          runbook: docs/applications/monitor.md#electionjobfailed

      - alert: ElectionJobAbandoned
        expr: >-
          sum by (job, method) (increase(election_schedule_abandoned_total[15m]) > 0
          or (election_schedule_abandoned_total > 0 unless last_over_time(election_schedule_abandoned_total[1h] offset 15m)))
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} has an abandoned run"
          description: "Its work may be half done."
          runbook: docs/applications/monitor.md#electionjobabandoned

      - alert: ElectionJobMissed
        expr: >-
          sum by (job, method) (increase(election_schedule_missed_total[15m]) > 0
          or (election_schedule_missed_total > 0 unless last_over_time(election_schedule_missed_total[1h] offset 15m)))
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} has missed a firing"
          description: "The firing is not caught up."
          runbook: docs/applications/monitor.md#electionjobmissed

      - alert: ElectionJobSkipped
        # Some jobs are meant to outlast their interval.
        expr: >-
          sum by (job, method) (increase(election_schedule_skipped_total[15m]) > 0
          or (election_schedule_skipped_total > 0 unless last_over_time(election_schedule_skipped_total[1h] offset 15m)))
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} has skipped a firing"
          description: "A run has lasted past the next due time."
          runbook: docs/applications/monitor.md#electionjobskipped

      - alert: ElectionJobPaused
        expr: max by (job, method) (election_schedule_paused) > 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.method }} in {{ $labels.job }} has been paused for two hours"
          description: "A paused job is never overdue."
          runbook: docs/applications/monitor.md#electionjobpaused

      - alert: ElectionLockHeldLong
        expr: election_lock_oldest_hold_seconds > 300
        labels:
          severity: warning
        annotations:
          summary: "A call on {{ $labels.instance }} has held its lock for five minutes"
          description: "Other calls of that lock or key wait, or are refused."
          runbook: docs/applications/monitor.md#electionlockheldlong
