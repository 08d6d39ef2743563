# promtool test rules distribution/operations/prometheus/alerts-test.yml
#
# For each alert: when it fires, what it says, and the nearest case in which it does not.
rule_files:
  - alerts.yml

evaluation_interval: 5s

tests:
  - name: Nobody leads for half a minute
    interval: 5s
    input_series:
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x6 0x20"
      - series: 'election_leader{job="election", instance="b", node="2"}'
        values: "0x27"
      - series: 'election_leader{job="election-calm", instance="c", node="1"}'
        values: "1x27"
    alert_rule_test:
      - eval_time: 60s
        alertname: ElectionNoLeader
        exp_alerts: []
      - eval_time: 70s
        alertname: ElectionNoLeader
        exp_alerts:
          - exp_labels: {job: election, severity: critical}
            exp_annotations:
              summary: Nobody leads the cluster election
              description: No node that answers holds a lease. Whatever only the leader does stands still.
              runbook: docs/applications/monitor.md#electionnoleader

  - name: A voter never joins, and one of another cluster joins late
    interval: 1m
    input_series:
      - series: 'election_members_unjoined{job="election", instance="a", node="1"}'
        values: "1x12"
      - series: 'election_members_unjoined{job="election", instance="b", node="2"}'
        values: "1x12"
      - series: 'election_members_unjoined{job="election-late", instance="c", node="1"}'
        values: "1x8 0x3"
    alert_rule_test:
      - eval_time: 8m
        alertname: ElectionVoterNeverJoined
        exp_alerts: []
      - eval_time: 11m
        alertname: ElectionVoterNeverJoined
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: "Voters of election that have never joined: 1"
              description: Until they join or are removed, one lost data directory could cause two leaders.
              runbook: docs/clusters/monitor.md#electionvoterneverjoined

  - name: A warning lasts, and one of another cluster ends with a rolling change
    interval: 1m
    input_series:
      - series: 'election_warnings{job="election", instance="a", node="1"}'
        values: "1x17"
      - series: 'election_warnings{job="election-rolling", instance="c", node="1"}'
        values: "1x12 0x4"
    alert_rule_test:
      - eval_time: 12m
        alertname: ElectionWarning
        exp_alerts: []
      - eval_time: 16m
        alertname: ElectionWarning
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: A node of election has a warning
              description: Something works now, but may fail at the next change of leader or at a known time.
              runbook: docs/clusters/monitor.md#electionwarning

  - name: A fail-over between two scrapes is no alarm
    interval: 5s
    input_series:
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x6 0x40"
      - series: 'election_leader{job="election", instance="b", node="2"}'
        values: "0x7 1x39"
    alert_rule_test:
      - eval_time: 120s
        alertname: ElectionNoLeader
        exp_alerts: []
      - eval_time: 120s
        alertname: ElectionTwoLeaders
        exp_alerts: []

  - name: One of an application's names has no leader
    interval: 5s
    input_series:
      - series: 'election_name_has_leader{job="shop", instance="a", name="billing"}'
        values: "1x6 0x40"
      - series: 'election_name_has_leader{job="shop", instance="a", name="reports"}'
        values: "0x47"
      - series: 'election_name_has_leader{job="shop", instance="b", name="reports"}'
        values: "1x47"
    alert_rule_test:
      - eval_time: 150s
        alertname: ElectionNameWithoutLeader
        exp_alerts: []
      - eval_time: 160s
        alertname: ElectionNoLeader
        exp_alerts: []
      - eval_time: 160s
        alertname: ElectionNameWithoutLeader
        exp_alerts:
          - exp_labels: {job: shop, name: billing, severity: critical}
            exp_annotations:
              summary: Nobody leads billing in shop
              description: The jobs and tasks of this name do not run. The replicas' logs say why.
              runbook: docs/applications/monitor.md#electionnamewithoutleader

  - name: Two of three are down
    interval: 5s
    input_series:
      - series: 'up{job="election", instance="a"}'
        values: "1x30"
      - series: 'up{job="election", instance="b"}'
        values: "0x30"
      - series: 'up{job="election", instance="c"}'
        values: "1x3 0x27"
    alert_rule_test:
      - eval_time: 40s
        alertname: ElectionMajorityDown
        exp_alerts: []
      - eval_time: 60s
        alertname: ElectionMajorityDown
        exp_alerts:
          - exp_labels: {job: election, severity: critical}
            exp_annotations:
              summary: "Members of election that answer: 1, which is not a majority"
              description: No majority answers Prometheus. If it is really down, nobody can be elected.
              runbook: docs/clusters/monitor.md#electionmajoritydown

  - name: One of three is down, and a job of another name does not matter
    interval: 5s
    input_series:
      - series: 'up{job="election", instance="a"}'
        values: "1x30"
      - series: 'up{job="election", instance="b"}'
        values: "1x30"
      - series: 'up{job="election", instance="c"}'
        values: "0x30"
      - series: 'up{job="database", instance="d"}'
        values: "0x30"
    alert_rule_test:
      - eval_time: 120s
        alertname: ElectionMajorityDown
        exp_alerts: []
      - eval_time: 50s
        alertname: ElectionNodeDown
        exp_alerts: []
      - eval_time: 120s
        alertname: ElectionNodeDown
        exp_alerts:
          - exp_labels: {job: election, instance: c, severity: warning}
            exp_annotations:
              summary: c of election does not answer
              description: The others go on as long as they are a majority.
              runbook: docs/clusters/monitor.md#electionnodedown

  - name: Two of four are down, which is not a majority either
    interval: 5s
    input_series:
      - series: 'up{job="election-even", instance="a"}'
        values: "1x30"
      - series: 'up{job="election-even", instance="b"}'
        values: "1x30"
      - series: 'up{job="election-even", instance="c"}'
        values: "0x30"
      - series: 'up{job="election-even", instance="d"}'
        values: "0x30"
    alert_rule_test:
      - eval_time: 60s
        alertname: ElectionMajorityDown
        exp_alerts:
          - exp_labels: {job: election-even, severity: critical}
            exp_annotations:
              summary: "Members of election-even that answer: 2, which is not a majority"
              description: No majority answers Prometheus. If it is really down, nobody can be elected.
              runbook: docs/clusters/monitor.md#electionmajoritydown

  - name: Two of three targets are down, but they are no voters, and the third leads
    interval: 5s
    input_series:
      - series: 'up{job="election", instance="a"}'
        values: "1x30"
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x30"
      - series: 'up{job="election", instance="b"}'
        values: "0x30"
      - series: 'up{job="election", instance="c"}'
        values: "0x30"
    alert_rule_test:
      - eval_time: 60s
        alertname: ElectionMajorityDown
        exp_alerts: []

  - name: Two nodes lead for more than a minute
    interval: 5s
    input_series:
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x30"
      - series: 'election_leader{job="election", instance="b", node="2"}'
        values: "0x2 1x28"
    alert_rule_test:
      - eval_time: 60s
        alertname: ElectionTwoLeaders
        exp_alerts: []
      - eval_time: 90s
        alertname: ElectionTwoLeaders
        exp_alerts:
          - exp_labels: {job: election, severity: critical}
            exp_annotations:
              summary: 2 nodes of election say that they lead
              description: Either two clusters share a job or a promise of the project is broken.
              runbook: docs/applications/monitor.md#electiontwoleaders

  - name: Six terms in a quarter of an hour are too many, five are a rolling restart
    interval: 1m
    input_series:
      - series: 'election_term{job="election", instance="a", node="1"}'
        values: "7x15 8 9 10 11 12 12x5 13x20"
      - series: 'election_term{job="election", instance="b", node="2"}'
        values: "7x40"
    alert_rule_test:
      - eval_time: 22m
        alertname: ElectionUnstable
        exp_alerts: []
      - eval_time: 27m
        alertname: ElectionUnstable
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: 6 new terms in election within 15 minutes
              description: Leaders are replaced again and again.
              runbook: docs/applications/monitor.md#electionunstable
      - eval_time: 40m
        alertname: ElectionUnstable
        exp_alerts: []

  - name: On etcd a token leaps with each hand-over, and a replica that starts shows 0
    interval: 1m
    input_series:
      - series: 'election_term{job="election", instance="a", node="0"}'
        values: "7x20 0 950x20 1200 1300 1400 1500 1600 1700x5"
      - series: 'election_term{job="election", instance="b", node="0"}'
        values: "7x20 950 0 950 0 950 0 950x30"
    alert_rule_test:
      - eval_time: 30m
        alertname: ElectionUnstable
        exp_alerts: []
      - eval_time: 50m
        alertname: ElectionUnstable
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: 6 new terms in election within 15 minutes
              description: Leaders are replaced again and again.
              runbook: docs/applications/monitor.md#electionunstable

  - name: Among nodes, terms count that pass between two scrapes
    interval: 1m
    input_series:
      - series: 'election_term{job="election", instance="a", node="1"}'
        values: "7x20 11 15x10"
      - series: 'election_elections_total{job="election", instance="a", node="1", outcome="timed-out"}'
        values: "0x20 4 8x10"
    alert_rule_test:
      - eval_time: 25m
        alertname: ElectionUnstable
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: 8 new terms in election within 15 minutes
              description: Leaders are replaced again and again.
              runbook: docs/applications/monitor.md#electionunstable

  - name: The term of a forced cluster leaps, which takes one election
    interval: 1m
    input_series:
      - series: 'election_term{job="election", instance="a", node="1"}'
        values: "7x20 _ 1048584x10"
      - series: 'election_elections_total{job="election", instance="a", node="1", outcome="won"}'
        values: "3x20 _ 1x10"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="4"}'
        values: "_x22 1x8"
    alert_rule_test:
      - eval_time: 25m
        alertname: ElectionUnstable
        exp_alerts: []

  - name: A follower misses a quick fail-over and returns soon, or much later; in a third cluster nobody led
    interval: 10s
    input_series:
      - series: 'election_leader{job="election-soon", instance="a", node="1"}'
        values: "0x26 1x10"
      - series: 'election_term{job="election-soon", instance="a", node="1"}'
        values: "7x26 8x10"
      - series: 'election_failover_seconds_max{job="election-soon", instance="a", node="1"}'
        values: "0x26 0.7x10"
      - series: 'election_failover_seconds_max{job="election-soon", instance="b", node="2"}'
        values: "0x29 40x7"
      - series: 'election_leader{job="election-later", instance="c", node="1"}'
        values: "0x2 1x34"
      - series: 'election_term{job="election-later", instance="c", node="1"}'
        values: "7x2 8x34"
      - series: 'election_failover_seconds_max{job="election-later", instance="c", node="1"}'
        values: "0x2 0.7x12 0x21"
      - series: 'election_term{job="election-later", instance="d", node="2"}'
        values: "7x29 8x7"
      - series: 'election_failover_seconds_max{job="election-later", instance="d", node="2"}'
        values: "0x29 280x7"
      - series: 'election_leader{job="election", instance="e", node="1"}'
        values: "_x30 1x7"
      - series: 'election_term{job="election", instance="e", node="1"}'
        values: "_x30 8x7"
      - series: 'election_failover_seconds_max{job="election", instance="e", node="1"}'
        values: "_x30 0x7"
      - series: 'election_term{job="election", instance="f", node="2"}'
        values: "7x29 8x7"
      - series: 'election_failover_seconds_max{job="election", instance="f", node="2"}'
        values: "0x29 280x7"
    alert_rule_test:
      - eval_time: 330s
        alertname: ElectionFailoverSlow
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: A fail-over in election took 4m 40s
              description: Many rounds were needed to elect a leader, or no majority could.
              runbook: docs/clusters/monitor.md#electionfailoverslow

  - name: A slow fail-over, and a usual one
    interval: 5s
    input_series:
      - series: 'election_failover_seconds_max{job="election", instance="a", node="1"}'
        values: "0.8x10 7.5x10"
      - series: 'election_failover_seconds_max{job="election", instance="b", node="2"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 40s
        alertname: ElectionFailoverSlow
        exp_alerts: []
      - eval_time: 80s
        alertname: ElectionFailoverSlow
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: A fail-over in election took 7.5s
              description: Many rounds were needed to elect a leader, or no majority could.
              runbook: docs/clusters/monitor.md#electionfailoverslow

  - name: A listener threw
    interval: 5s
    input_series:
      - series: 'election_listener_failures_total{job="election", instance="a", node="1"}'
        values: "3x12 4x200"
      - series: 'election_listener_failures_total{job="election", instance="b", node="2"}'
        values: "3x200"
    alert_rule_test:
      - eval_time: 50s
        alertname: ElectionListenerFailing
        exp_alerts: []
      - eval_time: 2m
        alertname: ElectionListenerFailing
        exp_alerts:
          - exp_labels: {job: election, instance: a, node: "1", severity: warning}
            exp_annotations:
              summary: A listener on node 1 of election failed
              description: Code of the application threw or hung. It may not know that it leads, or that it leads no longer.
              runbook: docs/clusters/monitor.md#electionlistenerfailing
      - eval_time: 14m
        alertname: ElectionListenerFailing
        exp_alerts: []

  - name: A task keeps failing, another failed once
    interval: 5s
    input_series:
      - series: 'election_tasks_missing{job="election", instance="a", node="1"}'
        values: "0x2 1x60"
      - series: 'election_tasks_missing{job="election", instance="b", node="2"}'
        values: "0x2 1x6 0x54"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionTaskMissing
        exp_alerts: []
      - eval_time: 4m
        alertname: ElectionTaskMissing
        exp_alerts:
          - exp_labels: {job: election, instance: a, node: "1", severity: critical}
            exp_annotations:
              summary: Node 1 of election leads without its work
              description: A task of runAsLeader keeps failing. It is tried again about once a minute.
              runbook: docs/clusters/monitor.md#electiontaskmissing

  - name: Two clients led one name, which is told for ten minutes
    interval: 15s
    input_series:
      - series: 'election_named_conflicts_total{job="election", instance="a", node="1"}'
        values: "0x4 1x80"
      - series: 'election_named_conflicts_total{job="election-calm", instance="b", node="1"}'
        values: "2x84"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionNameDisputed
        exp_alerts: []
      - eval_time: 2m
        alertname: ElectionNameDisputed
        exp_alerts:
          - exp_labels: {job: election, severity: critical}
            exp_annotations:
              summary: Two clients of election led the same name
              description: A client went on after its lease was over. The log of the cluster's leader has the name.
              runbook: docs/clusters/monitor.md#electionnamedisputed
      - eval_time: 15m
        alertname: ElectionNameDisputed
        exp_alerts: []

  - name: Many names, many clients, and a cluster that has room for both
    interval: 1m
    input_series:
      - series: 'election_named_names{job="election", instance="a", node="1"}'
        values: "90000x10"
      - series: 'election_named_names{job="election", instance="b", node="2"}'
        values: "0x10"
      - series: 'election_named_sessions{job="election", instance="a", node="1"}'
        values: "300x10"
      - series: 'election_named_names{job="election-clients", instance="c", node="1"}'
        values: "19000x10"
      - series: 'election_named_sessions{job="election-clients", instance="c", node="1"}'
        values: "19000x10"
      - series: 'election_named_names{job="election-roomy", instance="d", node="1"}'
        values: "70000x10"
      - series: 'election_named_sessions{job="election-roomy", instance="d", node="1"}'
        values: "15000x10"
    alert_rule_test:
      - eval_time: 4m
        alertname: ElectionNamesNearLimit
        exp_alerts: []
      - eval_time: 6m
        alertname: ElectionNamesNearLimit
        exp_alerts:
          - exp_labels: {job: election, severity: warning}
            exp_annotations:
              summary: election holds 90% of the names or clients that it can
              description: At 100% it refuses whoever wants to lead another name.
              runbook: docs/clusters/monitor.md#electionnamesnearlimit
          - exp_labels: {job: election-clients, severity: warning}
            exp_annotations:
              summary: election-clients holds 95% of the names or clients that it can
              description: At 100% it refuses whoever wants to lead another name.
              runbook: docs/clusters/monitor.md#electionnamesnearlimit

  - name: One node does not hear the leader
    interval: 5s
    input_series:
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x40"
      - series: 'election_leader{job="election", instance="b", node="2"}'
        values: "0x40"
      - series: 'election_has_leader{job="election", instance="a", node="1"}'
        values: "1x40"
      - series: 'election_has_leader{job="election", instance="b", node="2"}'
        values: "1x2 0x38"
      - series: 'election_leader{job="election-leaderless", instance="c", node="1"}'
        values: "0x40"
      - series: 'election_has_leader{job="election-leaderless", instance="c", node="1"}'
        values: "0x40"
    alert_rule_test:
      - eval_time: 60s
        alertname: ElectionNodeWithoutLeader
        exp_alerts: []
      - eval_time: 120s
        alertname: ElectionNodeWithoutLeader
        exp_alerts:
          - exp_labels: {job: election, instance: b, node: "2", severity: warning}
            exp_annotations:
              summary: Node 2 of election does not hear the leader
              description: It answers Prometheus, but is cut off from the leader.
              runbook: docs/applications/monitor.md#electionnodewithoutleader

  - name: A peer is not heard
    interval: 5s
    input_series:
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="2"}'
        values: "1x50"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="3"}'
        values: "1x2 0x48"
    alert_rule_test:
      - eval_time: 2m
        alertname: ElectionPeerUnreachable
        exp_alerts: []
      - eval_time: 3m
        alertname: ElectionPeerUnreachable
        exp_alerts:
          - exp_labels: {job: election, instance: a, node: "1", peer: "3", severity: warning}
            exp_annotations:
              summary: Node 1 of election does not hear node 3
              description: The peer is down, or the network between the two is.
              runbook: docs/clusters/monitor.md#electionpeerunreachable

  - name: A dead peer, whose calls take until they time out, is not called slow
    interval: 1m
    input_series:
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="timeout"}'
        values: "0+150x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="timeout"}'
        values: "0+600x20"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="2"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: ElectionPeerSlow
        exp_alerts: []
      - eval_time: 15m
        alertname: ElectionPeerCallsLost
        exp_alerts: []

  - name: One call of ten to a living peer is lost, one of a hundred to another
    interval: 1m
    input_series:
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="success"}'
        values: "0+540x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="timeout"}'
        values: "0+60x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="3", rpc="append-entries", outcome="success"}'
        values: "0+594x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="3", rpc="append-entries", outcome="timeout"}'
        values: "0+6x20"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="2"}'
        values: "1x20"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="3"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 4m
        alertname: ElectionPeerCallsLost
        exp_alerts: []
      - eval_time: 12m
        alertname: ElectionPeerCallsLost
        exp_alerts:
          - exp_labels: {job: election, node: "1", peer: "2", severity: warning}
            exp_annotations:
              summary: 10% of the calls of node 1 of election to node 2 get no answer in time
              description: The network loses or delays packets, or the peer stands still now and then.
              runbook: docs/clusters/monitor.md#electionpeercallslost

  - name: A twin was told to stop; a node that is being admitted is no alarm
    interval: 15s
    input_series:
      - series: 'election_impediment{job="election", instance="a", node="1", kind="told-to-stop"}'
        values: "1x20"
      - series: 'election_impediment{job="election", instance="b", node="2", kind="learning"}'
        values: "1x20"
      - series: 'election_impediment{job="election", instance="c", node="3", kind="no-stable-leader"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionNodeTakesNoPart
        exp_alerts: []
      - eval_time: 4m
        alertname: ElectionNodeTakesNoPart
        exp_alerts:
          - exp_labels: {job: election, node: "1", kind: told-to-stop, severity: warning}
            exp_annotations:
              summary: "Node 1 of election takes no part in elections: told-to-stop"
              description: It runs, but cannot lead. Its status says why, and what to do.
              runbook: docs/applications/monitor.md#electionnodetakesnopart
          - exp_labels: {job: election, node: "3", kind: no-stable-leader, severity: warning}
            exp_annotations:
              summary: "Node 3 of election has no stable leader"
              description: It runs, but cannot lead. Its status says why, and what to do.
              runbook: docs/applications/monitor.md#electionnodetakesnopart

  - name: Messages with an id that two processes use; a busy node is no alarm
    interval: 15s
    input_series:
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="duplicate-id"}'
        values: "0x4 1+1x20"
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="unavailable"}'
        values: "0+3x24"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionMessagesRefused
        exp_alerts: []
      - eval_time: 4m
        alertname: ElectionMessagesRefused
        exp_alerts:
          - exp_labels: {job: election, node: "1", reason: duplicate-id, severity: warning}
            exp_annotations:
              summary: "Node 1 of election refuses messages: duplicate-id"
              description: A node is set up wrongly, or a stranger knows the port. Terms and votes are not touched.
              runbook: docs/clusters/monitor.md#electionmessagesrefused

  - name: A lost disk is replaced, and a removed node is stopped a minute later
    interval: 15s
    input_series:
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="other-directory"}'
        values: "0x4 9x40"
      - series: 'election_messages_refused_total{job="election", instance="c", node="3", reason="forgotten-term"}'
        values: "0x3 1x41"
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="not-a-member"}'
        values: "0x4 150+150x3 600x36"
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="ElectionMessagesRefused", alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []

  - name: A removed node keeps running, and a directory is restored from an old copy
    interval: 15s
    input_series:
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="not-a-member"}'
        values: "0x4 150+150x40"
      - series: 'election_messages_refused_total{job="election", instance="a", node="1", reason="other-directory"}'
        values: "0x44"
      - series: 'election_messages_refused_total{job="election", instance="c", node="3", reason="forgotten-term"}'
        values: "0x20 1x24"
    alert_rule_test:
      - eval_time: 8m
        alertname: ElectionMessagesRefused
        exp_alerts:
          - exp_labels: {job: election, node: "1", reason: not-a-member, severity: warning}
            exp_annotations:
              summary: "Node 1 of election refuses messages: not-a-member"
              description: A node is set up wrongly, or a stranger knows the port. Terms and votes are not touched.
              runbook: docs/clusters/monitor.md#electionmessagesrefused
          - exp_labels: {job: election, node: "3", reason: forgotten-term, severity: warning}
            exp_annotations:
              summary: "Node 3 of election refuses messages: forgotten-term"
              description: A node is set up wrongly, or a stranger knows the port. Terms and votes are not touched.
              runbook: docs/clusters/monitor.md#electionmessagesrefused

  - name: A peer answers in 200 ms, another in 2 ms, and a third is not called at all
    interval: 1m
    input_series:
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="success"}'
        values: "0+120x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="append-entries", outcome="success"}'
        values: "0+600x20"
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="a", node="1", peer="3", rpc="append-entries", outcome="success"}'
        values: "0+1.2x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="3", rpc="append-entries", outcome="success"}'
        values: "0+600x20"
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="a", node="1", peer="3", rpc="timeout-now", outcome="success"}'
        values: "0x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="3", rpc="timeout-now", outcome="success"}'
        values: "0x20"
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="b", node="2", peer="1", rpc="append-entries", outcome="success"}'
        values: "0x20"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="b", node="2", peer="1", rpc="append-entries", outcome="success"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 4m
        alertname: ElectionPeerSlow
        exp_alerts: []
      - eval_time: 12m
        alertname: ElectionPeerSlow
        exp_alerts:
          - exp_labels: {job: election, node: "1", peer: "2", severity: warning}
            exp_annotations:
              summary: Node 2 of election answers node 1 in 200ms on average
              description: Heartbeats that take this long leave little of the lease.
              runbook: docs/clusters/monitor.md#electionpeerslow

  - name: One store keeps failing, and another is late once
    interval: 5s
    input_series:
      - series: 'election_store_failing{job="election", instance="a", node="1"}'
        values: "0 1x10"
      - series: 'election_store_failing{job="election", instance="b", node="2"}'
        values: "0x2 1 1 0x6"
    alert_rule_test:
      - eval_time: 15s
        alertname: ElectionStoreFailing
        exp_alerts: []
      - eval_time: 20s
        alertname: ElectionStoreFailing
        exp_alerts:
          - exp_labels: {job: election, node: "1", severity: warning}
            exp_annotations:
              summary: Node 1 of election cannot write to its store
              description: Its disk is full, fails, hangs or is too slow. The node can neither vote nor lead.
              runbook: docs/clusters/monitor.md#electionstorefailing

  - name: A former leader with a failing store follows nobody, but is not cut off
    interval: 15s
    input_series:
      - series: 'election_leader{job="election", instance="a", node="1"}'
        values: "1x12"
      - series: 'election_store_failing{job="election", instance="c", node="3"}'
        values: "1x12"
      - series: 'election_has_leader{job="election", instance="c", node="3"}'
        values: "0x12"
      - series: 'election_peer_reachable{job="election", instance="c", node="3", peer="2"}'
        values: "0x12"
    alert_rule_test:
      - eval_time: 3m
        alertname: ElectionNodeWithoutLeader
        exp_alerts: []
      - eval_time: 3m
        alertname: ElectionPeerUnreachable
        exp_alerts: []

  - name: A disk that stays slow, and a single slow write, which the maximum shows for three minutes
    interval: 15s
    input_series:
      - series: 'election_store_write_seconds_max{job="election", instance="a", node="1"}'
        values: "0.004x3 0.4x30"
      - series: 'election_store_write_seconds_max{job="election", instance="b", node="2"}'
        values: "0.004x3 0.3x11 0.004x18"
    alert_rule_test:
      - eval_time: 3m
        alertname: ElectionStoreSlow
        exp_alerts: []
      - eval_time: 7m
        alertname: ElectionStoreSlow
        exp_alerts:
          - exp_labels: {job: election, node: "1", severity: warning}
            exp_annotations:
              summary: Writes of node 1 of election keep taking up to 400ms
              description: A vote is on disk before it is given, so a slow disk makes elections slow.
              runbook: docs/clusters/monitor.md#electionstoreslow

  - name: The only calls of a follower are the slow and lost ones of one troubled election
    interval: 15s
    input_series:
      - series: 'election_peer_rpc_seconds_sum{job="election", instance="a", node="1", peer="2", rpc="request-vote", outcome="success"}'
        values: "0x3 0.2 0.4 0.6x50"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="request-vote", outcome="success"}'
        values: "0x3 1 2 3x50"
      - series: 'election_peer_rpc_seconds_count{job="election", instance="a", node="1", peer="2", rpc="request-vote", outcome="timeout"}'
        values: "0x3 1 2 3x50"
      - series: 'election_peer_reachable{job="election", instance="a", node="1", peer="2"}'
        values: "1x56"
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[14m])
        eval_time: 14m
        exp_samples: []

  - name: Partitions that move, and partitions that stay without an owner
    interval: 15s
    input_series:
      - series: 'election_partitions_unowned{job="shop", instance="a", group="orders"}'
        values: "0 8 0x10 8x20"
      - series: 'election_partitions_unowned{job="shop", instance="a", group="prices"}'
        values: "0x33"
    alert_rule_test:
      - eval_time: 3m
        alertname: ElectionPartitionsUnowned
        exp_alerts: []
      - eval_time: 7m
        alertname: ElectionPartitionsUnowned
        exp_alerts:
          - exp_labels: {job: shop, group: orders, severity: critical}
            exp_annotations:
              summary: 8 partitions of orders in shop have no known owner
              description: Nobody works on them, or a worker cannot read the owners. The workers' logs say why.
              runbook: docs/applications/monitor.md#electionpartitionsunowned

  - name: A job is overdue
    interval: 1m
    input_series:
      - series: 'election_schedule_overdue{job="shop", instance="a", method="send"}'
        values: "0 1x4"
    alert_rule_test:
      - eval_time: 90s
        alertname: ElectionJobOverdue
        exp_alerts: []
      - eval_time: 3m
        alertname: ElectionJobOverdue
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: critical}
            exp_annotations:
              summary: send in shop is overdue
              description: The log of each replica says why.
              runbook: docs/applications/monitor.md#electionjoboverdue

  - name: A job has failed
    interval: 1m
    input_series:
      - series: 'election_schedule_failed_total{job="shop", instance="a", method="send"}'
        values: "1x20 2x4"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionJobFailed
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has failed
              description: A run threw. It is repeated only if the job has retries and a retryDelay.
              runbook: docs/applications/monitor.md#electionjobfailed
      - eval_time: 18m
        alertname: ElectionJobFailed
        exp_alerts: []
      - eval_time: 23m
        alertname: ElectionJobFailed
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has failed
              description: A run threw. It is repeated only if the job has retries and a retryDelay.
              runbook: docs/applications/monitor.md#electionjobfailed

  - name: A job has an abandoned run
    interval: 1m
    input_series:
      - series: 'election_schedule_abandoned_total{job="shop", instance="a", method="send"}'
        values: "1x20 2x4"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionJobAbandoned
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has an abandoned run
              description: Its work may be half done.
              runbook: docs/applications/monitor.md#electionjobabandoned
      - eval_time: 18m
        alertname: ElectionJobAbandoned
        exp_alerts: []
      - eval_time: 23m
        alertname: ElectionJobAbandoned
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has an abandoned run
              description: Its work may be half done.
              runbook: docs/applications/monitor.md#electionjobabandoned

  - name: A job has missed a firing
    interval: 1m
    input_series:
      - series: 'election_schedule_missed_total{job="shop", instance="a", method="send"}'
        values: "1x20 2x4"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionJobMissed
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has missed a firing
              description: The firing is not caught up.
              runbook: docs/applications/monitor.md#electionjobmissed
      - eval_time: 18m
        alertname: ElectionJobMissed
        exp_alerts: []
      - eval_time: 23m
        alertname: ElectionJobMissed
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has missed a firing
              description: The firing is not caught up.
              runbook: docs/applications/monitor.md#electionjobmissed

  - name: A job has skipped a firing
    interval: 1m
    input_series:
      - series: 'election_schedule_skipped_total{job="shop", instance="a", method="send"}'
        values: "9x20 18x4"
    alert_rule_test:
      - eval_time: 1m
        alertname: ElectionJobSkipped
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: info}
            exp_annotations:
              summary: send in shop has skipped a firing
              description: A run has lasted past the next due time.
              runbook: docs/applications/monitor.md#electionjobskipped
      - eval_time: 18m
        alertname: ElectionJobSkipped
        exp_alerts: []
      - eval_time: 23m
        alertname: ElectionJobSkipped
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: info}
            exp_annotations:
              summary: send in shop has skipped a firing
              description: A run has lasted past the next due time.
              runbook: docs/applications/monitor.md#electionjobskipped

  - name: A job has been paused for two hours
    interval: 1m
    input_series:
      - series: 'election_schedule_paused{job="shop", instance="a", method="send"}'
        values: "1x125"
    alert_rule_test:
      - eval_time: 119m
        alertname: ElectionJobPaused
        exp_alerts: []
      - eval_time: 121m
        alertname: ElectionJobPaused
        exp_alerts:
          - exp_labels: {job: shop, method: send, severity: warning}
            exp_annotations:
              summary: send in shop has been paused for two hours
              description: A paused job is never overdue.
              runbook: docs/applications/monitor.md#electionjobpaused

  - name: A call hangs under a lock, and is released
    interval: 1m
    input_series:
      - series: 'election_lock_oldest_hold_seconds{job="shop", instance="a"}'
        values: "0+60x7 0x2"
    alert_rule_test:
      - eval_time: 5m
        alertname: ElectionLockHeldLong
        exp_alerts: []
      - eval_time: 6m
        alertname: ElectionLockHeldLong
        exp_alerts:
          - exp_labels: {job: shop, instance: a, severity: warning}
            exp_annotations:
              summary: A call on a has held its lock for five minutes
              description: Other calls of that lock or key wait, or are refused.
              runbook: docs/applications/monitor.md#electionlockheldlong
      - eval_time: 9m
        alertname: ElectionLockHeldLong
        exp_alerts: []
