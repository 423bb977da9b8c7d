# Alert rules for a Prometheus that scrapes the nodes' metrics ports, or a console (see prometheus.yml). Copy this file and adjust the
# thresholds. alerts-test.yml unit-tests the rules; try-alerts.py triggers each condition and checks that its rule matches.
groups:
  - name: vedette
    rules:
      # Without these two, no rule fires when the console is down too. They expect "vedette" in the job's name.
      - alert: ScrapeFailed
        expr: up{job=~".*vedette.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}, so the state of its nodes is unknown."

      - alert: NoMetrics
        expr: absent(redis_up) unless on () (up{job=~".*vedette.*"} == 0)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No server or sentinel is being monitored: there is no scrape target, or the console knows no node."

      # A node reports the other members in vedette_member_up.
      - alert: NodeDown
        expr: |
          redis_up == 0
          or on (job, instance) max by (job, instance) (
            label_replace(max by (job, member) (vedette_member_up), "instance", "$1", "member", "(.*)")) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is unreachable."

      # One series for each replication group, so that one group's master cannot hide the absence of another's.
      # The parts: no sentinel reaches the master; its sentinels are down too; a master without sentinels has lost all
      # its replicas and sends no metrics.
      - record: vedette:group_without_master
        expr: |
          max by (job, master_name) (redis_sentinel_master_status) == 0
          or (
            max by (job, master_name) (last_over_time(redis_sentinel_master_status[1h]))
            unless max by (job, master_name) (redis_sentinel_master_status)
          ) and on (job) (redis_up == 0)
          or (
            max by (job, master_name) (label_join(redis_master_link_up, "master_name", ":", "master_host", "master_port")) == 0
            unless on (job, master_name) label_join(
              label_replace(redis_instance_info, "host", "$1", "instance", "(.*):[0-9]+"), "master_name", ":", "host", "tcp_port")
            unless on (job, master_name) label_join(
              max by (job, master_address) (last_over_time(redis_sentinel_master_status[1h])), "master_name", "", "master_address")
          )

      - alert: NoMaster
        expr: |
          vedette:group_without_master
          or on (job)
          label_replace(
            count by (job) (redis_up) unless count by (job) (redis_instance_info{role="master"}),
            "master_name", "$1", "job", "(.*)")
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.master_name }} has no master, so writes are unavailable."

      # The verdict of "vedette status". An isolated node does not count while another one finds the master writable.
      - alert: WritesUnavailable
        expr: max by (job, master_name) (vedette_shard_writable) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.master_name }} does not accept writes. Run vedette status for the cause and the remedy."

      - alert: ReplicaWithoutMaster
        expr: redis_master_link_up == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is disconnected from its master {{ $labels.master_host }}:{{ $labels.master_port }}."

      - alert: ReplicaLags
        expr: vedette_connected_slave_lag_bytes > 10e6
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.slave_ip }}:{{ $labels.slave_port }} is {{ $value | humanize1024 }}B behind its master."

      - alert: QuorumLost
        expr: redis_sentinel_master_ckquorum_status == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Sentinel {{ $labels.instance }} reports that {{ $labels.master_name }} cannot fail over: {{ $labels.message }}."

      - alert: SaveFailed
        expr: redis_rdb_last_bgsave_status == 0 or redis_aof_last_write_status == 0 or redis_aof_last_bgrewrite_status == 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot save its data; check its log for the cause."

      # Redis nodes have only maxmemory.
      - alert: MemoryNearLimit
        expr: redis_memory_used_bytes / (vedette_memory_limit_bytes > 0 or redis_memory_max_bytes > 0) > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit."

      - alert: LongGcPauses
        expr: rate(vedette_jvm_gc_pause_seconds_total[5m]) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is paused by the GC {{ $value | humanizePercentage }} of the time. Its heap may be too small."

      # The expression after "or" catches writes that were lost before the server's first scrape.
      - alert: WritesLost
        expr: increase(vedette_lost_writes_total[10m]) > 0 or (vedette_lost_writes_total > 0 unless vedette_lost_writes_total offset 10m)
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} lost writes that its new master never received. INFO replication shows the file they were saved to."

      # A quick resync can fall between two scrapes, so the rule also watches the counter.
      - alert: ReplicaApplyFailed
        expr: vedette_replica_apply_failed == 1 or increase(redis_unexpected_error_replies[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} could not apply a command from its master. Its log names the command."

      - alert: FailedOver
        expr: max by (job, master_name, outcome) (increase(vedette_failovers_total{outcome="done"}[10m])) > 0
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.master_name }} failed over to a new master."

      - alert: BusMembersMissing
        expr: vedette_bus_members_missing > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} Hazelcast cluster members are not reporting on the event bus."
