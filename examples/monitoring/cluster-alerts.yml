# Alert rules for cluster mode, in addition to alerts.yml. cluster-alerts-test.yml unit-tests them.
groups:
  - name: vedette-cluster
    rules:
      - alert: ClusterDown
        expr: redis_cluster_state == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reports that the cluster is down. Run vedette cluster status."

      - alert: ClusterSlotsUnavailable
        expr: 16384 - max by (job) (redis_cluster_slots_ok) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} slots of {{ $labels.job }} have no working master."

      - alert: ClusterMapOutdated
        expr: vedette_cluster_map_version < on (job) group_left max by (job) (vedette_cluster_map_version offset 1m)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not receive the cluster's map. Check that the voters can reach it."

      - alert: ClusterMigrationSlow
        expr: max by (job) (vedette_cluster_migrations) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.job }} has been migrating slots for an hour. Run vedette cluster status."
