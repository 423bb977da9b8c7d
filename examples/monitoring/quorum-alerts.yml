# Alert rules for quorum mode, in addition to alerts.yml. quorum-alerts-test.yml unit-tests them.
groups:
  - name: vedette-quorum
    rules:
      - alert: QuorumWritesBlocked
        expr: vedette_quorum_writes_blocked == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot commit writes. quorum_blocked_advice in its INFO replication says what to do."

      # Also fires when the master is down, and so exports nothing.
      - alert: QuorumGroupBlocked
        expr: vedette_voter_status{state="blocked"} == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.master_name }} cannot commit writes. Run SENTINEL QUORUM STATUS on {{ $labels.instance }}."

      - alert: QuorumReplicaOutOfSync
        expr: vedette_quorum_in_sync_self == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not in the in-sync set, so it cannot be promoted. Check its link to the master."

      - alert: QuorumNoSpareCopy
        expr: vedette_quorum_in_sync_count <= vedette_quorum_min_in_sync and vedette_quorum_writes_blocked == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value }} in-sync copies; losing one more blocks writes. Restore or add a replica."

      - alert: QuorumNotActive
        expr: vedette_quorum_status{status="activating"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} still replicates asynchronously. Quorum mode needs three sentinels and enough replicas."

      - alert: VoterMajorityLost
        expr: vedette_voter_majority == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no Raft majority for {{ $labels.master_name }}. Run SENTINEL QUORUM STATUS on it."

      - alert: VoterUnreachable
        expr: vedette_voter_group_size - vedette_voter_group_reachable > 0 and vedette_voter_majority == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $value }} of the voters of {{ $labels.master_name }}. Restart or replace them."
