# promtool test rules alerts.test.yaml
#
# Series have one sample a minute. Each check lists all firing alerts.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a restart is quiet, and a server that stays down is not
    interval: 1m
    input_series:
      - { series: 'up{job="etcd-raft", instance="a"}', values: 1x20 }
      - { series: 'up{job="etcd-raft", instance="b"}', values: 1 0 0 1 1 0x15 }
      - { series: 'up{job="other", instance="a"}', values: 0x20 }
    promql_expr_test:
      - eval_time: 2m
        expr: &firing count by (alertname, job) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 9m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdServerDown", job="etcd-raft"}', value: 1 }

  - name: all targets leave service discovery
    interval: 1m
    input_series:
      - { series: 'up{job="etcd-tikv", instance="a"}', values: 1 1 stale }
      - { series: 'up{job="etcd-raft", instance="a"}', values: 1x20 }
    promql_expr_test:
      - eval_time: 2m
        expr: *firing
        exp_samples: []
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdClusterDown", job="etcd-tikv"}', value: 1 }

  - name: an election is quiet, and a lost quorum is not
    interval: 1m
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd-raft", instance="a"}', values: 1 0 1 0x5 }
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples: []
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdNoLeader", job="etcd-raft"}', value: 1 }

  - name: a rolling restart is quiet, and a change every minute is not
    interval: 1m
    input_series:
      - { series: 'etcd_server_leader_changes_seen_total{job="etcd-raft", instance="a"}', values: 1x10 2 3 1 2x10 }
      - { series: 'etcd_server_leader_changes_seen_total{job="etcd-tikv", instance="a"}', values: 0+1x25 }
    promql_expr_test:
      - eval_time: 20m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdLeaderUnstable", job="etcd-tikv"}', value: 1 }

  - name: 1 % of timeouts is quiet, and 8 % is not
    interval: 1m
    input_series:
      - { series: 'grpc_server_handled_total{job="etcd-raft", instance="a", grpc_type="unary"}', values: 0+100x10 }
      - { series: 'grpc_server_handled_total{job="etcd-tikv", instance="a", grpc_type="unary"}', values: 0+100x10 }
      - { series: 'etcd_server_proposals_failed_total{job="etcd-raft", instance="a"}', values: 0+1x10 }
      - { series: 'etcd_server_read_indexes_failed_total{job="etcd-raft", instance="a"}', values: 0x10 }
      - { series: 'etcd_server_proposals_failed_total{job="etcd-tikv", instance="a"}', values: 0+4x10 }
      - { series: 'etcd_server_read_indexes_failed_total{job="etcd-tikv", instance="a"}', values: 0+4x10 }
    promql_expr_test:
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdRequestsTimingOut", job="etcd-tikv"}', value: 1 }

  - name: all members report one alarm
    interval: 1m
    input_series:
      - {
          series: 'etcd_debugging_server_alarms{job="etcd-raft", instance="a", alarm_type="NOSPACE"}',
          values: _ 1 stale,
        }
      - {
          series: 'etcd_debugging_server_alarms{job="etcd-raft", instance="b", alarm_type="NOSPACE"}',
          values: _ 1 stale,
        }
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdAlarmActive", job="etcd-raft"}', value: 1 }
      - eval_time: 2m
        expr: *firing
        exp_samples: []

  - name: the data approaches the quota, if there is one
    interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd-raft", instance="a"}', values: 70+1x30 }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd-tikv", instance="a"}', values: 70+1x30 }
      - { series: 'etcd_server_quota_backend_bytes{job="etcd-raft", instance="a"}', values: 100x30 }
      - { series: 'etcd_server_quota_backend_bytes{job="etcd-tikv", instance="a"}', values: '+Inf+0x30' }
    promql_expr_test:
      - eval_time: 15m
        expr: *firing
        exp_samples: []
      - eval_time: 25m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdQuotaNearlyFull", job="etcd-raft"}', value: 1 }

  - name: one process of two is overloaded
    interval: 1m
    input_series:
      - { series: 'nodejs_eventloop_lag_p99_seconds{job="etcd-raft", instance="a"}', values: 0.2x15 }
      - { series: 'nodejs_eventloop_lag_p99_seconds{job="etcd-tikv", instance="a"}', values: 0.02x15 }
      - { series: 'process_open_fds{job="etcd-raft", instance="a"}', values: 900x15 }
      - { series: 'process_open_fds{job="etcd-tikv", instance="a"}', values: 700x15 }
      - { series: 'process_max_fds{job="etcd-raft", instance="a"}', values: 1000x15 }
      - { series: 'process_max_fds{job="etcd-tikv", instance="a"}', values: 1000x15 }
    promql_expr_test:
      - eval_time: 5m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdEventLoopBlocked", job="etcd-raft"}', value: 1 }
          - { labels: '{alertname="EtcdFileDescriptorsLow", job="etcd-raft"}', value: 1 }

  - name: a removed member is quiet, and an unreachable one is not
    interval: 1m
    input_series:
      - { series: 'etcd_network_active_peers{job="etcd-raft", instance="a", Remote="removed"}', values: 0x10 }
      - { series: 'etcd_network_active_peers{job="etcd-raft", instance="a", Remote="b"}', values: 1x4 0x5 }
      - { series: 'etcd_network_known_peers{job="etcd-raft", instance="a", Remote="b"}', values: 1x10 }
    promql_expr_test:
      - eval_time: 6m
        expr: *firing
        exp_samples: []
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdRaftMemberUnreachable", job="etcd-raft"}', value: 1 }

  - name: one disk of two is slow
    interval: 1m
    input_series:
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-raft", instance="a", le="0.064"}',
          values: 0+100x15,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-raft", instance="a", le="+Inf"}',
          values: 0+100x15,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-raft", instance="b", le="0.064"}',
          values: 0+90x15,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-raft", instance="b", le="0.256"}',
          values: 0+100x15,
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd-raft", instance="b", le="+Inf"}',
          values: 0+100x15,
        }
    promql_expr_test:
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdRaftDiskSlow", job="etcd-raft"}', value: 1 }

  - name: one failed batch is quiet, and a series is not
    interval: 1m
    input_series:
      - { series: 'etcd_tikv_batch_failures_total{job="etcd-tikv", instance="a"}', values: 0 1x8 2+1x10 }
    promql_expr_test:
      - eval_time: 7m
        expr: *firing
        exp_samples: []
      - eval_time: 18m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdTikvBatchesFailing", job="etcd-tikv"}', value: 1 }

  - name: TiKV runs out of disk space
    interval: 1m
    input_series:
      - { series: 'etcd_tikv_disk_full_rejections_total{job="etcd-tikv", instance="a"}', values: 0x5 1x5 }
    promql_expr_test:
      - eval_time: 5m
        expr: *firing
        exp_samples: []
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdTikvDisksFull", job="etcd-tikv"}', value: 1 }

  - name: the hold on garbage collection stops moving
    interval: 1m
    input_series:
      - { series: 'etcd_tikv_gc_barrier_timestamp_seconds{job="etcd-tikv", instance="a"}', values: 0x400 }
    promql_expr_test:
      - eval_time: 6h
        expr: *firing
        exp_samples: []
      - eval_time: 6h20m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdTikvHoldsBackGc", job="etcd-tikv"}', value: 1 }

  - name: garbage in the heap is quiet, and memory that stays near either limit is not
    interval: 1m
    input_series:
      - { series: 'etcd_server_memory_limit_bytes{job="etcd-raft", instance="a", memory="heap"}', values: 100x20 }
      - { series: 'etcd_server_memory_limit_bytes{job="etcd-raft", instance="a", memory="process"}', values: 200x20 }
      - { series: 'etcd_server_memory_limit_bytes{job="etcd-tikv", instance="a", memory="heap"}', values: 100x20 }
      - { series: 'etcd_server_memory_limit_bytes{job="etcd-tikv", instance="a", memory="process"}', values: 200x20 }
      - { series: 'nodejs_heap_size_used_bytes{job="etcd-raft", instance="a"}', values: 95 95 95 40 95 95 95 40 95x12 }
      - { series: 'process_resident_memory_bytes{job="etcd-raft", instance="a"}', values: 150x20 }
      - { series: 'nodejs_heap_size_used_bytes{job="etcd-tikv", instance="a"}', values: 40x20 }
      - { series: 'process_resident_memory_bytes{job="etcd-tikv", instance="a"}', values: 150x7 190x12 }
    promql_expr_test:
      - eval_time: 7m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdMemoryNearLimit", job="etcd-raft"}', value: 1 }
          - { labels: '{alertname="EtcdMemoryNearLimit", job="etcd-tikv"}', value: 1 }

  - name: the data grows towards its memory budget
    interval: 1m
    input_series:
      - { series: 'etcd_server_memory_budget_bytes{job="etcd-raft", instance="a", memory="heap"}', values: 100x30 }
      - { series: 'etcd_server_memory_needed_bytes{job="etcd-raft", instance="a", memory="heap"}', values: 75x12 85x17 }
      - { series: 'etcd_server_memory_budget_bytes{job="etcd-raft", instance="a", memory="process"}', values: 200x30 }
      - { series: 'etcd_server_memory_needed_bytes{job="etcd-raft", instance="a", memory="process"}', values: 85x30 }
    promql_expr_test:
      - eval_time: 12m
        expr: *firing
        exp_samples: []
      - eval_time: 25m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdRaftMemoryBudgetNearlyFull", job="etcd-raft"}', value: 1 }

  - name: the disk of the WAL fills
    interval: 1m
    input_series:
      - { series: 'etcd_disk_size_bytes{job="etcd-raft", instance="a", dir="data"}', values: 100x20 }
      - { series: 'etcd_disk_available_bytes{job="etcd-raft", instance="a", dir="data"}', values: 50x20 }
      - { series: 'etcd_disk_size_bytes{job="etcd-raft", instance="a", dir="wal"}', values: 100x20 }
      - { series: 'etcd_disk_available_bytes{job="etcd-raft", instance="a", dir="wal"}', values: 20x7 10x12 }
    promql_expr_test:
      - eval_time: 7m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdRaftDiskNearlyFull", job="etcd-raft"}', value: 1 }

  - name: a certificate with six days left alerts until it is replaced
    interval: 1m
    input_series:
      - {
          series: 'etcd_server_certificate_expiry_timestamp_seconds{job="etcd-tikv", instance="a", side="peer", file="cert"}',
          values: 518400x15 7776000x5,
        }
      - {
          series: 'etcd_server_certificate_expiry_timestamp_seconds{job="etcd-tikv", instance="a", side="peer", file="trusted-ca"}',
          values: 691200x21,
        }
    promql_expr_test:
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdCertificateExpiring", job="etcd-tikv"}', value: 1 }
      - eval_time: 18m
        expr: *firing
        exp_samples: []

  - name: a rollout of front ends is quiet, a missing one is not, and a last one keeps alerting
    interval: 1m
    input_series:
      - { series: 'up{job="etcd-tikv", instance="a"}', values: 1x120 }
      - { series: 'up{job="etcd-tikv", instance="b"}', values: 1x29 stale }
      - { series: 'up{job="etcd-tikv", instance="c"}', values: 1x4 stale }
      - { series: 'up{job="etcd-tikv", instance="new-c"}', values: _x7 1x7 stale }
    promql_expr_test:
      - eval_time: 13m
        expr: *firing
        exp_samples: []
      - eval_time: 25m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdTikvFrontEndsMissing", job="etcd-tikv"}', value: 1 }
      - eval_time: 115m
        expr: *firing
        exp_samples:
          - { labels: '{alertname="EtcdTikvFrontEndsMissing", job="etcd-tikv"}', value: 1 }

  - name: a front end that has always been alone is quiet
    interval: 1m
    input_series:
      - { series: 'up{job="etcd-tikv", instance="a"}', values: 1x30 }
    promql_expr_test:
      - eval_time: 25m
        expr: *firing
        exp_samples: []
