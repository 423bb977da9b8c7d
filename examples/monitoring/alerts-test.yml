# Unit tests for the alert rules. Run with: promtool test rules alerts-test.yml
rule_files:
  - alerts.yml

evaluation_interval: 30s

tests:
  - name: A replica goes down while its master is close to maxmemory.
    interval: 30s
    input_series:
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x40
      - series: redis_up{job="vedette", instance="10.0.0.2:6379"}
        values: 1x9 0x30
      - series: redis_instance_info{job="vedette", instance="10.0.0.1:6379", role="master"}
        values: 1x40
      - series: redis_memory_used_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 95x40
      - series: redis_memory_max_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 100x40
      - series: redis_memory_used_bytes{job="vedette", instance="10.0.0.3:6379"}
        values: 95x40
      - series: redis_memory_max_bytes{job="vedette", instance="10.0.0.3:6379"}
        values: 0x40
    alert_rule_test:
      - alertname: NodeDown
        eval_time: 5m
        exp_alerts: []
      - alertname: NodeDown
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.2:6379", severity: critical }
            exp_annotations: { summary: "10.0.0.2:6379 is unreachable." }
      - alertname: NoMaster
        eval_time: 7m
        exp_alerts: []
      - alertname: MemoryNearLimit
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", severity: warning }
            exp_annotations: { summary: "10.0.0.1:6379 uses 95% of its memory limit." }

  - name: The master is down for three minutes and returns as a replica with lost writes.
    interval: 30s
    input_series:
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x4 0x6 1x30
      - series: redis_instance_info{job="vedette", instance="10.0.0.1:6379", role="master"}
        values: 1x4 stale
      - series: redis_instance_info{job="vedette", instance="10.0.0.2:6379", role="master"}
        values: _x10 1x30
      - series: vedette_failovers_total{job="vedette", master_name="m", outcome="done"}
        values: 0x10 1x30
      - series: vedette_lost_writes_total{job="vedette", instance="10.0.0.1:6379"}
        values: 0x4 stale _x6 7x29
      - series: redis_unexpected_error_replies{job="vedette", instance="10.0.0.3:6379"}
        values: 0x10 1x30
    alert_rule_test:
      - alertname: ReplicaApplyFailed
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.3:6379", severity: warning }
            exp_annotations: { summary: "10.0.0.3:6379 could not apply a command from its master. Its log names the command." }
      - alertname: NoMaster
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: vedette, master_name: vedette, severity: critical }
            exp_annotations: { summary: "vedette has no master, so writes are unavailable." }
      - alertname: NoMaster
        eval_time: 7m
        exp_alerts: []
      - alertname: FailedOver
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, master_name: m, outcome: done, severity: info }
            exp_annotations: { summary: "m failed over to a new master." }
      - alertname: WritesLost
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", severity: warning }
            exp_annotations:
              summary: "10.0.0.1:6379 lost writes that its new master never received. INFO replication shows the file they were saved to."

  - name: A healthy deployment with brief disturbances and old incidents raises nothing.
    interval: 30s
    input_series:
      - series: up{job="vedette", instance="10.0.0.9:8080"}
        values: 1x50 0 1x20
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x80
      - series: redis_up{job="vedette", instance="10.0.0.2:6379"}
        values: 1x50 0 1x20
      - series: redis_instance_info{job="vedette", instance="10.0.0.1:6379", role="master", tcp_port="6379"}
        values: 1x80
      - series: redis_sentinel_master_status{job="vedette", instance="10.0.0.9:26379", master_name="a", master_address="10.0.0.1:6379", master_status="ok"}
        values: 1x80
      - series: redis_master_link_up{job="vedette", instance="10.0.0.2:6379", master_host="10.0.0.1", master_port="6379"}
        values: 1x50 0 1x20
      - series: vedette_connected_slave_lag_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 100x50 50000000 100x20
      - series: redis_sentinel_master_ckquorum_status{job="vedette", instance="10.0.0.9:26379"}
        values: 1x50 0 1x20
      - series: redis_rdb_last_bgsave_status{job="vedette", instance="10.0.0.1:6379"}
        values: 0x4 1x70
      - series: redis_memory_used_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 80x48 99x3 80x20
      - series: vedette_memory_limit_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 100x80
      - series: redis_memory_max_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 0x80
      - series: vedette_jvm_gc_pause_seconds_total{job="vedette", instance="10.0.0.1:6379"}
        values: 0+1x80
      - series: vedette_lost_writes_total{job="vedette", instance="10.0.0.1:6379"}
        values: 7x80
      - series: vedette_replica_apply_failed{job="vedette", instance="10.0.0.2:6379"}
        values: 0x80
      - series: redis_unexpected_error_replies{job="vedette", instance="10.0.0.2:6379"}
        values: 3x80
      - series: vedette_failovers_total{job="vedette", master_name="a", outcome="done"}
        values: 2x80
      - series: vedette_failovers_total{job="vedette", master_name="a", outcome="aborted"}
        values: 0x45 1x30
      - series: vedette_bus_members_missing{job="vedette", instance="10.0.0.9:8080"}
        values: 0x50 1 0x20
    alert_rule_test:
      - { alertname: ScrapeFailed, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: NoMetrics, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: NodeDown, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: NoMaster, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: ReplicaWithoutMaster, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: ReplicaLags, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: QuorumLost, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: SaveFailed, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: MemoryNearLimit, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: LongGcPauses, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: WritesLost, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: ReplicaApplyFailed, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: FailedOver, eval_time: 25m30s, exp_alerts: [] }
      - { alertname: BusMembersMissing, eval_time: 25m30s, exp_alerts: [] }

  - name: Everything is down, including the console.
    interval: 30s
    input_series:
      - series: up{job="vedette", instance="10.0.0.9:8080"}
        values: 1x4 0x20
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x4 stale
    alert_rule_test:
      - alertname: ScrapeFailed
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.9:8080", severity: critical }
            exp_annotations: { summary: "Prometheus cannot scrape 10.0.0.9:8080, so the state of its nodes is unknown." }
      - { alertname: NoMetrics, eval_time: 8m, exp_alerts: [] }

  - name: The scrape targets disappear, as when all pods are deleted.
    interval: 30s
    input_series:
      - series: up{job="vedette", instance="10.0.0.9:8080"}
        values: 1x4 stale
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x4 stale
    alert_rule_test:
      - alertname: NoMetrics
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: "No server or sentinel is being monitored: there is no scrape target, or the console knows no node." }

  - name: Of three monitored groups, one loses its master, and one its master and its sentinels.
    interval: 30s
    input_series:
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x20
      - series: redis_instance_info{job="vedette", instance="10.0.0.1:6379", role="master", tcp_port="6379"}
        values: 1x20
      - series: redis_sentinel_master_status{job="vedette", instance="10.0.0.9:26379", master_name="a", master_address="10.0.0.1:6379", master_status="ok"}
        values: 1x20
      - series: redis_up{job="vedette", instance="10.0.0.2:6379"}
        values: 1x4 0x16
      - series: redis_sentinel_master_status{job="vedette", instance="10.0.0.9:26379", master_name="b", master_address="10.0.0.2:6379", master_status="ok"}
        values: 1x4 stale
      - series: redis_sentinel_master_status{job="vedette", instance="10.0.0.9:26379", master_name="b", master_address="10.0.0.2:6379", master_status="odown"}
        values: _x5 0x15
      - series: redis_master_link_up{job="vedette", instance="10.0.0.4:6379", master_host="10.0.0.2", master_port="6379"}
        values: 1x4 0x16
      - series: redis_up{job="vedette", instance="10.0.0.3:6379"}
        values: 1x4 0x16
      - series: redis_sentinel_master_status{job="vedette", instance="10.0.0.8:26379", master_name="c", master_address="10.0.0.3:6379", master_status="ok"}
        values: 1x4 stale
    alert_rule_test:
      - alertname: NoMaster
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: vedette, master_name: "b", severity: critical }
            exp_annotations: { summary: "b has no master, so writes are unavailable." }
          - exp_labels: { job: vedette, master_name: "c", severity: critical }
            exp_annotations: { summary: "c has no master, so writes are unavailable." }

  - name: Of two groups without sentinels, one loses its master. In the other, only the link breaks.
    interval: 30s
    input_series:
      - series: redis_up{job="vedette", instance="10.0.0.1:6379"}
        values: 1x20
      - series: redis_instance_info{job="vedette", instance="10.0.0.1:6379", role="master", tcp_port="6379"}
        values: 1x20
      - series: redis_master_link_up{job="vedette", instance="10.0.0.3:6379", master_host="10.0.0.1", master_port="6379"}
        values: 1x4 0x16
      - series: redis_up{job="vedette", instance="10.0.0.2:6379"}
        values: 1x4 0x16
      - series: redis_instance_info{job="vedette", instance="10.0.0.2:6379", role="master", tcp_port="6379"}
        values: 1x4 stale
      - series: redis_master_link_up{job="vedette", instance="10.0.0.4:6379", master_host="10.0.0.2", master_port="6379"}
        values: 1x4 0x16
    alert_rule_test:
      - alertname: NoMaster
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: vedette, master_name: "10.0.0.2:6379", severity: critical }
            exp_annotations: { summary: "10.0.0.2:6379 has no master, so writes are unavailable." }
      - alertname: ReplicaWithoutMaster
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.3:6379", master_host: 10.0.0.1, master_port: "6379", severity: warning }
            exp_annotations: { summary: "10.0.0.3:6379 is disconnected from its master 10.0.0.1:6379." }
          - exp_labels: { job: vedette, instance: "10.0.0.4:6379", master_host: 10.0.0.2, master_port: "6379", severity: warning }
            exp_annotations: { summary: "10.0.0.4:6379 is disconnected from its master 10.0.0.2:6379." }

  - name: A server without maxmemory fills its heap, and the GC thrashes.
    interval: 30s
    input_series:
      - series: redis_memory_used_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 95x40
      - series: redis_memory_max_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 0x40
      - series: vedette_memory_limit_bytes{job="vedette", instance="10.0.0.1:6379"}
        values: 100x40
      - series: vedette_jvm_gc_pause_seconds_total{job="vedette", instance="10.0.0.1:6379"}
        values: 0+6x40
    alert_rule_test:
      - alertname: MemoryNearLimit
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", severity: warning }
            exp_annotations: { summary: "10.0.0.1:6379 uses 95% of its memory limit." }
      - alertname: LongGcPauses
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", severity: warning }
            exp_annotations: { summary: "10.0.0.1:6379 is paused by the GC 20% of the time. Its heap may be too small." }

  - name: A replica lags, a save fails, and sentinels are missing.
    interval: 30s
    input_series:
      - series: vedette_connected_slave_lag_bytes{job="vedette", instance="10.0.0.1:6379", slave_ip="10.0.0.2", slave_port="6379"}
        values: 20971520x10
      - series: redis_rdb_last_bgsave_status{job="vedette", instance="10.0.0.1:6379"}
        values: 0x10
      - series: redis_aof_last_write_status{job="vedette", instance="10.0.0.2:6379"}
        values: 0x10
      - series: redis_sentinel_master_ckquorum_status{job="vedette", instance="10.0.0.9:26379", master_name="a", message="1 usable"}
        values: 0x10
      - series: vedette_bus_members_missing{job="vedette", instance="10.0.0.9:8080"}
        values: 2x10
    alert_rule_test:
      - alertname: ReplicaLags
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", slave_ip: 10.0.0.2, slave_port: "6379", severity: warning }
            exp_annotations: { summary: "10.0.0.2:6379 is 20MiB behind its master." }
      - alertname: SaveFailed
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.1:6379", severity: critical }
            exp_annotations: { summary: "10.0.0.1:6379 cannot save its data; check its log for the cause." }
          - exp_labels: { job: vedette, instance: "10.0.0.2:6379", severity: critical }
            exp_annotations: { summary: "10.0.0.2:6379 cannot save its data; check its log for the cause." }
      - alertname: QuorumLost
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.9:26379", master_name: a, message: 1 usable, severity: critical }
            exp_annotations: { summary: "Sentinel 10.0.0.9:26379 reports that a cannot fail over: 1 usable." }
      - alertname: BusMembersMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.9:8080", severity: warning }
            exp_annotations: { summary: "2 Hazelcast cluster members are not reporting on the event bus." }

  - name: Only nodes are scraped. One is isolated, and later no node finds a writable master.
    interval: 30s
    input_series:
      - series: vedette_shard_writable{job="vedette", instance="10.0.0.1:9121", master_name="m"}
        values: 1x10 0x10
      - series: vedette_shard_writable{job="vedette", instance="10.0.0.2:9121", master_name="m"}
        values: 0x21
      - series: vedette_member_up{job="vedette", instance="10.0.0.1:9121", member="10.0.0.3:6379"}
        values: 1x10 0x10
      - series: vedette_member_up{job="vedette", instance="10.0.0.2:9121", member="10.0.0.3:6379"}
        values: 0x21
    alert_rule_test:
      - { alertname: WritesUnavailable, eval_time: 4m, exp_alerts: [] }
      - { alertname: NodeDown, eval_time: 4m, exp_alerts: [] }
      - alertname: WritesUnavailable
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: vedette, master_name: m, severity: critical }
            exp_annotations: { summary: "m does not accept writes. Run vedette status for the cause and the remedy." }
      - alertname: NodeDown
        eval_time: 9m
        exp_alerts:
          - exp_labels: { job: vedette, instance: "10.0.0.3:6379", severity: critical }
            exp_annotations: { summary: "10.0.0.3:6379 is unreachable." }
