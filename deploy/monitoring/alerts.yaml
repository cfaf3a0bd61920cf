groups:
  - name: etcd-raft and etcd-tikv
    rules:
      - alert: EtcdClusterDown
        # The range also finds a job whose targets have left service discovery.
        expr: group by (job) (last_over_time(up{job=~"etcd-(raft|tikv).*"}[1h])) unless on (job) up == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No server of {{ $labels.job }} can be scraped.
          description: >-
            Run "etcdctl endpoint health" to rule out a fault between Prometheus and the servers. Then read the last
            lines of their logs: "failed to verify flags" and "failed to start the etcd server" name the cause. A front
            end of etcd-tikv cannot start while PD or TiKV is down. Do not delete a data directory of etcd-raft.

      - alert: EtcdServerDown
        expr: up{job=~"etcd-(raft|tikv).*"} == 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} cannot be scraped.'
          description: >-
            Read the server's log, and check whether it ran out of memory. Postpone maintenance of the other servers,
            because three members of etcd-raft tolerate only one failure. If a member reports a StorageError or has lost
            its disk, run "etcdctl member remove", delete its data, and only then run "etcdctl member add". A front end
            of etcd-tikv has no data, so start another anywhere.

      - alert: EtcdNoLeader
        expr: etcd_server_has_leader{job=~"etcd-(raft|tikv).*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.job }} has no leader, and cannot serve writes.'
          description: >-
            If only this server is affected, search its log for "cannot connect to a peer" or "cannot reach the
            sequencer", and check the peer port and the certificates. Its /health also reports a failed disk. If all
            servers are affected, etcd-raft has lost its quorum, so bring a majority back. Restore a backup only if their
            data is gone. For etcd-tikv, check PD and TiKV. It resumes by itself when they do, unless it logs
            ClusterMismatchError: its PD addresses then lead to another cluster.

      - alert: EtcdLeaderUnstable
        # A rolling restart of three servers stays below this.
        expr: max by (job) (increase(etcd_server_leader_changes_seen_total{job=~"etcd-(raft|tikv).*"}[15m])) > 5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The leader of {{ $labels.job }} keeps changing.
          description: >-
            Each change delays writes. Look for restarts, and compare the times of the changes with event loop lag, WAL
            sync latency and TiKV batch latency on the dashboard. Remove CPU limits. Raise --election-timeout only if
            the network between the servers is slow.

      - alert: EtcdRequestsTimingOut
        expr: >-
          sum by (job) (rate(etcd_server_proposals_failed_total{job=~"etcd-(raft|tikv).*"}[2m]) + rate(etcd_server_read_indexes_failed_total[2m]))
          / sum by (job) (rate(grpc_server_handled_total{job=~"etcd-(raft|tikv).*", grpc_type="unary"}[2m])) > 0.05
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: More than 5 % of the requests to {{ $labels.job }} time out.
          description: >-
            A write that timed out may still have been applied. Check first that every server has a leader. Then look
            for a slow disk under etcd-raft, or a TiKV store that is down under etcd-tikv. Calls that clients cancel
            count too: the "request stats" lines in the log show slow calls with their keys and callers.

      - alert: EtcdAlarmActive
        expr: max by (job, alarm_type) (etcd_debugging_server_alarms{job=~"etcd-(raft|tikv).*"}) == 1
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.job }} has a {{ $labels.alarm_type }} alarm, and rejects writes.'
          description: >-
            For NOSPACE, delete keys and run "etcdctl compact" and "etcdctl defrag", or raise the limit that the log
            line "raising NOSPACE" names: --quota-backend-bytes, the heap or the memory limit. For CORRUPT, "etcdctl
            alarm list" names the member whose data differs. Keep a copy of its data directory, and replace the member.
            In both cases, finish with "etcdctl alarm disarm".

      - alert: EtcdQuotaNearlyFull
        expr: max by (job) (etcd_mvcc_db_total_size_in_bytes{job=~"etcd-(raft|tikv).*"} / etcd_server_quota_backend_bytes) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} has used more than 80 % of its quota.'
          description: >-
            At the quota, writes are rejected. If the number of keys is steady, the history is too long: shorten
            --auto-compaction-retention, then run "etcdctl defrag" on one member at a time. Otherwise delete keys, or
            raise --quota-backend-bytes together with the memory and disk of the servers.

      - alert: EtcdMemoryNearLimit
        # The heap includes garbage, so it counts only if no collection brings it down for the whole duration.
        expr: >-
          nodejs_heap_size_used_bytes{job=~"etcd-(raft|tikv).*"} / ignoring (memory) group_right etcd_server_memory_limit_bytes{memory="heap"} > 0.85
          or process_resident_memory_bytes{job=~"etcd-(raft|tikv).*"} / ignoring (memory) group_right etcd_server_memory_limit_bytes{memory="process"} > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} is near the limit of its {{ $labels.memory }} memory.'
          description: >-
            At the limit, the server is killed. Look for many watchers on the dashboard, and for large ranges in the
            "request stats" lines of the log. For the heap, raise --max-old-space-size in NODE_OPTIONS. For the process,
            raise the container's limit or lower --max-read-bytes. Keep the heap at about half of that limit.

      - alert: EtcdCertificateExpiring
        # Shorten this if your certificates are renewed later than a week before they expire.
        expr: etcd_server_certificate_expiry_timestamp_seconds{job=~"etcd-(raft|tikv).*"} - time() < 7 * 86400
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.side }} {{ $labels.file }} file of {{ $labels.instance }} expires within a week.
          description: >-
            Once it has expired, new connections fail, and the servers lose each other at their next restart. Replace the
            file or its Secret. The server reads it for each connection, so it needs no restart. For trusted-ca, add the
            new CA to the file on every server before you replace any certificate.

      - alert: EtcdEventLoopBlocked
        expr: nodejs_eventloop_lag_p99_seconds{job=~"etcd-(raft|tikv).*"} > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The event loop of {{ $labels.instance }} lags by more than 100 ms.
          description: >-
            Requests and heartbeats share one thread. If the server uses a whole core, spread clients over more servers,
            and look for large ranges in the "request stats" lines of the log. If its heap is near --max-old-space-size,
            garbage collection is the cause, so raise that. If neither is true, other processes or a CPU limit starve it.

      - alert: EtcdFileDescriptorsLow
        expr: process_open_fds{job=~"etcd-(raft|tikv).*"} / process_max_fds > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has used more than 80 % of its file descriptors.'
          description: >-
            Near the limit, the server rejects new client connections. Use "ss -tn" to find a client that leaks
            connections. If the number is legitimate, raise LimitNOFILE or the container runtime's limit.

  - name: etcd-raft
    rules:
      - alert: EtcdRaftMemberUnreachable
        # The second metric leaves out members that have been removed.
        expr: group by (job, Remote) (etcd_network_active_peers{job=~"etcd-raft.*"} == 0 and etcd_network_known_peers)
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: Member {{ $labels.Remote }} of {{ $labels.job }} is not connected to all other members.
          description: >-
            One more failure may cost the quorum. "etcdctl member list" gives the member's name. If it is running, the
            other members log "cannot connect to a peer" with the cause, such as DNS, a firewall or an expired
            certificate. If it is gone for good, remove it before you add its replacement.

      - alert: EtcdRaftMemoryBudgetNearlyFull
        expr: max by (job, memory) (etcd_server_memory_needed_bytes{job=~"etcd-raft.*"} / etcd_server_memory_budget_bytes) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The data of {{ $labels.job }} needs more than 80 % of its budget of {{ $labels.memory }} memory.
          description: >-
            At the budget, the cluster raises NOSPACE and rejects writes, even far below its quota. If the number of keys
            is steady, shorten --auto-compaction-retention. Otherwise delete keys, or raise --max-old-space-size in
            NODE_OPTIONS together with the memory limit. With --engine=rocksdb, values take no memory.

      - alert: EtcdRaftDiskNearlyFull
        expr: min without (dir) (etcd_disk_available_bytes{job=~"etcd-raft.*"} / etcd_disk_size_bytes) < 0.15
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A disk of {{ $labels.instance }} has less than 15 % free.
          description: >-
            On a full disk, the member exits and cannot start. The dashboard shows whether the data or the WAL directory
            is affected. Expand the volume, or remove old backups and the data.TIMESTAMP folders of restores. Then run
            "etcdctl compact" and "etcdctl defrag". Do not delete files inside the data directory.

      - alert: EtcdRaftDiskSlow
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~"etcd-raft.*"}[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: WAL syncs on {{ $labels.instance }} take more than 100 ms at the 99th percentile.
          description: >-
            Every write waits for the disks of a quorum. Look for other users of the disk and for exhausted IOPS. If this
            member is the leader, run "etcdctl move-leader". For a lasting fix, put --wal-dir on a dedicated SSD.

  - name: etcd-tikv
    rules:
      - alert: EtcdTikvFrontEndsMissing
        # A deleted pod leaves service discovery and the member list, so only the earlier count shows that it is missing.
        expr: >-
          count by (job) (up{job=~"etcd-tikv.*"} == 1) < max_over_time(count by (job) (up{job=~"etcd-tikv.*"} == 1)[1h:1m])
          or count by (job) (up{job=~"etcd-tikv.*"} == 1) == 1 < max_over_time(count by (job) (up{job=~"etcd-tikv.*"} == 1)[1d:5m])
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} has only {{ $value }} front ends, which is fewer than before.'
          description: >-
            The others serve all clients, with less capacity and redundancy. Run "kubectl describe" on the StatefulSet
            and its pods, and look for a pod that cannot be scheduled or cannot pull its image. A front end has no data,
            so start another anywhere. If you scaled down on purpose, this alert ends after an hour, or after a day
            if only one is left.

      - alert: EtcdTikvBatchesFailing
        expr: sum by (job) (rate(etcd_tikv_batch_failures_total{job=~"etcd-tikv.*"}[2m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: TiKV keeps failing the write batches of {{ $labels.job }}.
          description: >-
            Batches are retried, and all writes wait meanwhile. The log of the sequencer, which has
            etcd_server_is_leader set, has the error. Run "tikv health", and look for a store that is down or
            unreachable from the front ends.

      - alert: EtcdTikvDisksFull
        expr: sum by (job) (rate(etcd_tikv_disk_full_rejections_total{job=~"etcd-tikv.*"}[5m])) > 0
        labels: { severity: critical }
        annotations:
          summary: TiKV has no disk space for the writes of {{ $labels.job }}.
          description: >-
            Puts fail with "database space exceeded". Run "tikv health" to find the full stores. Add space to them, or
            delete keys and compact.

      - alert: EtcdTikvHoldsBackGc
        # Keep this well above twice --auto-compaction-retention.
        expr: time() - max by (job) (etcd_tikv_gc_barrier_timestamp_seconds{job=~"etcd-tikv.*"}) > 6 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} holds back garbage collection in TiKV by more than 6 hours.'
          description: >-
            Old versions accumulate for every user of the TiKV cluster. The hold follows the compact revision, so run
            "etcdctl compact" with a recent revision. Then check that automatic compaction is periodic and not turned
            off, and read the sequencer's log for errors. "tikv holds" lists all holds.
