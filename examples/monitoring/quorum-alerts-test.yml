# Unit tests for the alert rules. Run with: promtool test rules quorum-alerts-test.yml
rule_files:
  - quorum-alerts.yml

evaluation_interval: 30s

tests:
  - name: A master becomes blocked.
    interval: 1m
    input_series:
      - series: vedette_quorum_writes_blocked{instance="a:6379"}
        values: 0x9 1x9
    alert_rule_test:
      - alertname: QuorumWritesBlocked
        eval_time: 9m
        exp_alerts: []
      - alertname: QuorumWritesBlocked
        eval_time: 11m
        exp_alerts:
          - exp_labels: { instance: "a:6379", severity: critical }
            exp_annotations:
              summary: "a:6379 cannot commit writes. quorum_blocked_advice in its INFO replication says what to do."

  - name: A replica resyncs for two minutes, and later stays out of the set.
    interval: 1m
    input_series:
      - series: vedette_quorum_in_sync_self{instance="b:6379"}
        values: 1x6 0 0 1 0x9
    alert_rule_test:
      - alertname: QuorumReplicaOutOfSync
        eval_time: 8m
        exp_alerts: []
      - alertname: QuorumReplicaOutOfSync
        eval_time: 16m
        exp_alerts:
          - exp_labels: { instance: "b:6379", severity: warning }
            exp_annotations:
              summary: "b:6379 is not in the in-sync set, so it cannot be promoted. Check its link to the master."

  - name: The in-sync set shrinks to its minimum. Only the master reports it.
    interval: 1m
    input_series:
      - series: vedette_quorum_in_sync_count{instance="a:6379"}
        values: 3x9 2x9
      - series: vedette_quorum_min_in_sync{instance="a:6379"}
        values: 2x19
      - series: vedette_quorum_writes_blocked{instance="a:6379"}
        values: 0x19
      - series: vedette_quorum_in_sync_count{instance="b:6379"}
        values: 3x9 2x9
      - series: vedette_quorum_min_in_sync{instance="b:6379"}
        values: 2x19
    alert_rule_test:
      - alertname: QuorumNoSpareCopy
        eval_time: 9m
        exp_alerts: []
      - alertname: QuorumNoSpareCopy
        eval_time: 16m
        exp_alerts:
          - exp_labels: { instance: "a:6379", severity: warning }
            exp_annotations:
              summary: "a:6379 has only 2 in-sync copies; losing one more blocks writes. Restore or add a replica."

  - name: One master activates the mode at once, and another never does.
    interval: 1m
    input_series:
      - series: vedette_quorum_status{instance="a:6379", status="ok"}
        values: 1x19
      - series: vedette_quorum_status{instance="b:6379", status="activating"}
        values: _x10 1x9
    alert_rule_test:
      - alertname: QuorumNotActive
        eval_time: 11m
        exp_alerts: []
      - alertname: QuorumNotActive
        eval_time: 16m
        exp_alerts:
          - exp_labels: { instance: "b:6379", status: activating, severity: warning }
            exp_annotations:
              summary: "b:6379 still replicates asynchronously. Quorum mode needs three sentinels and enough replicas."

  - name: A sentinel loses its majority.
    interval: 1m
    input_series:
      - series: vedette_voter_majority{instance="s:26379", master_name="m"}
        values: 1x9 0x9
    alert_rule_test:
      - alertname: VoterMajorityLost
        eval_time: 9m
        exp_alerts: []
      - alertname: VoterMajorityLost
        eval_time: 12m
        exp_alerts:
          - exp_labels: { instance: "s:26379", master_name: m, severity: critical }
            exp_annotations:
              summary: "s:26379 has no Raft majority for m. Run SENTINEL QUORUM STATUS on it."

  - name: One voter is isolated. Only the majority's side reports it as unreachable.
    interval: 1m
    input_series:
      - series: vedette_voter_group_size{instance="s:26379", master_name="m"}
        values: 3x19
      - series: vedette_voter_group_reachable{instance="s:26379", master_name="m"}
        values: 3x9 2x9
      - series: vedette_voter_majority{instance="s:26379", master_name="m"}
        values: 1x19
      - series: vedette_voter_group_size{instance="t:26379", master_name="m"}
        values: 3x19
      - series: vedette_voter_group_reachable{instance="t:26379", master_name="m"}
        values: 3x9 1x9
      - series: vedette_voter_majority{instance="t:26379", master_name="m"}
        values: 1x9 0x9
    alert_rule_test:
      - alertname: VoterUnreachable
        eval_time: 9m
        exp_alerts: []
      - alertname: VoterUnreachable
        eval_time: 16m
        exp_alerts:
          - exp_labels: { instance: "s:26379", master_name: m, severity: warning }
            exp_annotations:
              summary: "s:26379 cannot reach 1 of the voters of m. Restart or replace them."

  - name: a blocked group
    interval: 1m
    input_series:
      - series: vedette_voter_status{instance="s:26379", master_name="m", state="blocked", role="leader"}
        values: 1x2
      - series: vedette_voter_status{instance="s:26379", master_name="n", state="ok", role="leader"}
        values: 1x2
    alert_rule_test:
      - alertname: QuorumGroupBlocked
        eval_time: 2m
        exp_alerts:
          - exp_labels: { instance: "s:26379", master_name: m, state: blocked, role: leader, severity: critical }
            exp_annotations:
              summary: "m cannot commit writes. Run SENTINEL QUORUM STATUS on s:26379."
      - alertname: QuorumGroupBlocked
        eval_time: 0m
        exp_alerts: []
