# Unit tests for the alert rules. Run with: promtool test rules cluster-alerts-test.yml
rule_files:
  - cluster-alerts.yml

evaluation_interval: 30s

tests:
  - name: A node reports that the cluster is down.
    interval: 1m
    input_series:
      - series: redis_cluster_state{job="v", instance="a:6379"}
        values: 1x9 0x9
    alert_rule_test:
      - alertname: ClusterDown
        eval_time: 9m
        exp_alerts: []
      - alertname: ClusterDown
        eval_time: 11m
        exp_alerts:
          - exp_labels: { job: v, instance: "a:6379", severity: critical }
            exp_annotations:
              summary: "a:6379 reports that the cluster is down. Run vedette cluster status."

  - name: One node is isolated, and later a shard fails.
    interval: 1m
    input_series:
      - series: redis_cluster_slots_ok{job="v", instance="a:6379"}
        values: 16384x9 10923x9
      - series: redis_cluster_slots_ok{job="v", instance="b:6379"}
        values: 5461x19
    alert_rule_test:
      - alertname: ClusterSlotsUnavailable
        eval_time: 9m
        exp_alerts: []
      - alertname: ClusterSlotsUnavailable
        eval_time: 12m
        exp_alerts:
          - exp_labels: { job: v, severity: critical }
            exp_annotations:
              summary: "5461 slots of v have no working master."

  - name: A node trails a changing map by one version, and later stops receiving it.
    interval: 1m
    input_series:
      - series: vedette_cluster_map_version{job="v", instance="a:6379"}
        values: 10+5x19
      - series: vedette_cluster_map_version{job="v", instance="b:6379"}
        values: 9+5x9 54x9
    alert_rule_test:
      - alertname: ClusterMapOutdated
        eval_time: 9m
        exp_alerts: []
      - alertname: ClusterMapOutdated
        eval_time: 13m
        exp_alerts:
          - exp_labels: { job: v, instance: "b:6379", severity: warning }
            exp_annotations:
              summary: "b:6379 does not receive the cluster's map. Check that the voters can reach it."

  - name: One migration takes 50 minutes, and the next never ends.
    interval: 1m
    input_series:
      - series: vedette_cluster_migrations{job="v", instance="a:6379"}
        values: 1x49 0x9 1x70
    alert_rule_test:
      - alertname: ClusterMigrationSlow
        eval_time: 65m
        exp_alerts: []
      - alertname: ClusterMigrationSlow
        eval_time: 125m
        exp_alerts:
          - exp_labels: { job: v, severity: warning }
            exp_annotations:
              summary: "v has been migrating slots for an hour. Run vedette cluster status."
