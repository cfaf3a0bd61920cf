import type { NodeStats, Replicator } from '@tikv-client/raft-node';
import type { Clock } from '@tikv-client/runtime';
import { Counter, exponentialBuckets, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';
import { clusterVersion, withoutPatch } from '../server/cluster-version.js';
import type { ServiceTallies } from '../server/etcd-services.js';
import { etcdVersion } from '../server/server-options.js';
import type { EtcdStore } from '../store/etcd-store.js';
import { keyToString } from '../store/key-string.js';
import { readCounter } from './read-counter.js';
import { TalliedCounter } from './tallied-counter.js';

export interface MemberMetricsDeps {
  readonly store: EtcdStore;
  readonly replicator: Pick<Replicator<unknown>, 'members' | 'onLeaderChange' | 'status'>;
  readonly node: NodeStats;
  readonly services: ServiceTallies;
  readonly clock: Pick<Clock, 'now'>;
  readonly quotaBytes: number;
  /** What the metrics are added to. */
  readonly registry: Registry;
}

/** What a member tells of its data and its place in the cluster, for Prometheus: under etcd's names wherever it means the same. */
export class MemberMetrics {
  readonly #stop: () => void;

  constructor(deps: MemberMetricsDeps) {
    const { clock, store, registry, replicator } = deps;
    const registers = [registry];
    for (const [name, help, read] of gaugesOf(deps)) {
      const gauge: Gauge = new Gauge({ name, help, registers, collect: () => gauge.set(Number(read())) });
    }
    for (const [name, help, read] of countersOf(deps)) readCounter(registry, name, help, read);
    const { memberId } = replicator.status;
    const local = memberId.toString(16);
    for (const [name, label, value] of [
      ['etcd_server_id', 'server_id', local],
      ['etcd_server_version', 'server_version', etcdVersion],
    ] as const) {
      new Gauge({ name, help: 'Always 1; what it says is the label.', labelNames: [label], registers }).set(
        { [label]: value },
        1,
      );
    }
    const version: Gauge<'cluster_version'> = new Gauge({
      name: 'etcd_cluster_version',
      help: 'Always 1; what it says is the label.',
      labelNames: ['cluster_version'],
      registers,
      collect: () => {
        version.reset();
        version.set({ cluster_version: withoutPatch(clusterVersion(store)) }, 1);
      },
    });
    const peers: Gauge<'Local' | 'Remote'> = new Gauge({
      name: 'etcd_network_known_peers',
      help: 'Members of the cluster, this one among them.',
      labelNames: ['Local', 'Remote'],
      registers,
      collect: () => {
        peers.reset();
        for (const { id } of replicator.members) peers.set({ Local: local, Remote: id.toString(16) }, 1);
      },
    });
    const alarms: Gauge<'server_id' | 'alarm_type'> = new Gauge({
      name: 'etcd_debugging_server_alarms',
      help: 'Alarms that are on, by who has raised them.',
      labelNames: ['server_id', 'alarm_type'],
      registers,
      collect: () => {
        alarms.reset();
        for (const { alarm, memberID } of store.state.alarms.list()) {
          alarms.set({ server_id: memberID.toString(16), alarm_type: alarmNames[alarm] ?? 'UNKNOWN' }, 1);
        }
      },
    });
    const lifetimes = new Histogram({
      name: 'etcd_debugging_lease_ttl_total',
      help: 'Seconds for which leases were granted.',
      buckets: exponentialBuckets(1, 2, 24),
      registers,
    });
    const compactedAt = new Gauge({
      name: 'etcd_debugging_mvcc_db_compaction_last',
      help: 'When the last compaction since the start was, in seconds since 1970.',
      registers,
    });
    const counter = (name: string, help: string): Counter => new Counter({ name, help, registers });
    const leaders = counter('etcd_server_leader_changes_seen_total', 'Leaders that followed one another.');
    const granted = counter('etcd_debugging_lease_granted_total', 'Leases granted, as this member saw it.');
    const revoked = counter('etcd_debugging_lease_revoked_total', 'Leases ended, as this member saw it.');
    const tallied = (name: string, help: string) => new TalliedCounter({ name, help, registry }).of();
    const puts = tallied('etcd_mvcc_put_total', 'Keys written, as this member saw it.');
    const deletions = tallied('etcd_mvcc_delete_total', 'Keys deleted, as this member saw it.');
    const txns = tallied('etcd_mvcc_txn_total', 'Transactions that changed several keys, as this member saw it.');
    const unlisten = replicator.onLeaderChange((leader) => {
      if (leader !== undefined) leaders.inc();
    });
    const countKeys = (): number => {
      const { keys: stored } = store.state;
      return stored.index.count(
        { single: false, start: keyToString(new Uint8Array()), end: undefined },
        stored.revision,
      );
    };
    let keys = countKeys();
    const name = 'etcd_debugging_mvcc_keys_total';
    const present: Gauge = new Gauge({
      name,
      help: 'Keys that there are.',
      registers,
      collect: () => present.set(keys),
    });
    const ignore = (): void => undefined;
    const unobserve = store.observe({
      changed: (_revision, changes) => {
        if (changes.length > 1) txns.add();
        for (const { created, deleted, main } of changes) {
          (deleted ? deletions : puts).add();
          if (deleted) keys -= 1;
          else if (created === main) keys += 1;
        }
      },
      compacted: () => compactedAt.set(Math.trunc(clock.now() / 1_000)),
      leaseGranted: ({ ttl }) => {
        granted.inc();
        lifetimes.observe(Number(ttl));
      },
      leaseRevoked: () => revoked.inc(),
      assigned: ignore,
      revoked: ignore,
      restored: () => (keys = countKeys()),
    });
    this.#stop = () => {
      unlisten();
      unobserve();
    };
  }

  close(): void {
    this.#stop();
  }
}

const alarmNames: Readonly<Record<number, string>> = { 1: 'NOSPACE', 2: 'CORRUPT' };

function countersOf({ node, services }: MemberMetricsDeps) {
  const { leases, watches } = services;
  return [
    ['etcd_server_slow_apply_total', 'Times that writes took too long to apply.', () => node.slowApplies],
    ['etcd_server_slow_read_indexes_total', 'Reads that members were asked for again.', () => node.slowReads],
    ['etcd_server_heartbeat_send_failures_total', 'Heartbeats that left too late.', () => node.lateHeartbeats],
    ['etcd_debugging_server_lease_expired_total', 'Leases that ended unrenewed.', () => leases.expirations],
    ['etcd_debugging_lease_renewed_total', 'Renewals of leases by this member as leader.', () => leases.renewals],
    ['etcd_debugging_mvcc_events_total', 'Events sent to watchers.', () => watches.sentEvents],
  ] as const satisfies readonly (readonly [string, string, () => number])[];
}

function gaugesOf({ node, services, store, replicator, quotaBytes }: MemberMetricsDeps) {
  const { watches } = services;
  const status = () => replicator.status;
  return [
    ['etcd_server_has_leader', 'Whether there is a leader.', () => status().leader !== undefined],
    ['etcd_server_is_leader', 'Whether this member leads.', () => status().leader === status().memberId],
    ['etcd_server_is_learner', 'Whether this member is a learner.', () => status().isLearner],
    ['etcd_server_proposals_committed_total', 'Entries of the log that are committed.', () => status().committedIndex],
    ['etcd_server_proposals_applied_total', 'Entries of the log that are applied.', () => status().appliedIndex],
    ['etcd_server_quota_backend_bytes', 'Size of the data after which writes are refused.', () => quotaBytes],
    ['etcd_mvcc_db_total_size_in_bytes', 'Bytes that the data takes.', () => store.bytes],
    ['etcd_mvcc_db_total_size_in_use_in_bytes', 'Bytes of the data that are in use.', () => store.bytesInUse],
    ['etcd_debugging_mvcc_current_revision', 'The newest revision.', () => store.state.keys.revision],
    [
      'etcd_debugging_mvcc_compact_revision',
      'The revision of the last compaction.',
      () => Math.max(store.state.keys.compactRevision, 0),
    ],
    ['etcd_debugging_mvcc_watcher_total', 'Watchers that there are.', () => watches.watcherCount],
    ['etcd_debugging_mvcc_slow_watcher_total', 'Watchers that are behind.', () => watches.unsyncedCount],
    [
      'etcd_server_snapshot_apply_in_progress_total',
      'Whether a snapshot of another member takes the place of the data.',
      () => node.isInstalling,
    ],
    ['etcd_debugging_auth_revision', 'Revision of users and roles.', () => store.state.auth.revision],
  ] as const satisfies readonly (readonly [string, string, () => bigint | boolean | number])[];
}
