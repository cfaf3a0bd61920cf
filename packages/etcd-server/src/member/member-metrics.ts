import type { Backend } from '../server/backend.js';
import type { Clock } from '@tikv-client/runtime';
import { Counter, exponentialBuckets, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';
import { clusterVersion, withoutPatch } from '../server/cluster-version.js';
import type { ServiceStats } from '../server/etcd-services.js';
import { etcdVersion } from '../server/server-options.js';
import { addMemoryMetrics } from './memory-metrics.js';
import { readCounter } from './read-counter.js';
import { BufferedCounter } from './buffered-counter.js';

export interface MemberMetricsDeps {
  readonly backend: Pick<Backend, 'members' | 'onLeaderChange' | 'status' | 'store'>;
  readonly services: ServiceStats;
  readonly clock: Pick<Clock, 'now'>;
  readonly quotaBytes: number;
  /** The registry to add the metrics to. */
  readonly registry: Registry;
}

/**
 * Prometheus metrics of a member's data and its role in the cluster. They have etcd's names where the meaning is the
 * same.
 */
export class MemberMetrics {
  readonly #stop: () => void;

  constructor(deps: MemberMetricsDeps) {
    const { clock, registry, backend } = deps;
    const { store } = backend;
    const registers = [registry];
    for (const [name, help, read] of gaugesOf(deps)) {
      const gauge: Gauge = new Gauge({ name, help, registers, collect: () => gauge.set(Number(read())) });
    }
    for (const [name, help, read] of countersOf(deps)) readCounter(registry, name, help, read);
    addMemoryMetrics(registry, deps.services.memoryLimits, store);
    const { memberId } = backend.status;
    const local = memberId.toString(16);
    for (const [name, label, value] of [
      ['etcd_server_id', 'server_id', local],
      ['etcd_server_version', 'server_version', etcdVersion],
    ] as const) {
      new Gauge({ name, help: 'Always 1. The information is in the label.', labelNames: [label], registers }).set(
        { [label]: value },
        1,
      );
    }
    const version: Gauge<'cluster_version'> = new Gauge({
      name: 'etcd_cluster_version',
      help: 'Always 1. The information is in the label.',
      labelNames: ['cluster_version'],
      registers,
      collect: () => {
        version.reset();
        version.set({ cluster_version: withoutPatch(clusterVersion(store)) }, 1);
      },
    });
    const peers: Gauge<'Local' | 'Remote'> = new Gauge({
      name: 'etcd_network_known_peers',
      help: 'Members of the cluster, including this one.',
      labelNames: ['Local', 'Remote'],
      registers,
      collect: () => {
        peers.reset();
        for (const { id } of backend.members) peers.set({ Local: local, Remote: id.toString(16) }, 1);
      },
    });
    const alarms: Gauge<'server_id' | 'alarm_type'> = new Gauge({
      name: 'etcd_debugging_server_alarms',
      help: 'Active alarms, by member and type.',
      labelNames: ['server_id', 'alarm_type'],
      registers,
      collect: () => {
        alarms.reset();
        for (const { alarm, memberID } of store.state.alarms.list()) {
          alarms.set({ server_id: memberID.toString(16), alarm_type: alarmNames[alarm] ?? 'UNKNOWN' }, 1);
        }
      },
    });
    const ttls = new Histogram({
      name: 'etcd_debugging_lease_ttl_total',
      help: 'TTLs of granted leases, in seconds.',
      buckets: exponentialBuckets(1, 2, 24),
      registers,
    });
    const compactedAt = new Gauge({
      name: 'etcd_debugging_mvcc_db_compaction_last',
      help: 'Unix time of the last compaction since the member started.',
      registers,
    });
    const counter = (name: string, help: string): Counter => new Counter({ name, help, registers });
    const leaders = counter('etcd_server_leader_changes_seen_total', 'Leader changes seen by this member.');
    const granted = counter('etcd_debugging_lease_granted_total', 'Leases granted on this member.');
    const revoked = counter('etcd_debugging_lease_revoked_total', 'Leases revoked on this member.');
    const buffered = (name: string, help: string) => new BufferedCounter({ name, help, registry }).of();
    const puts = buffered('etcd_mvcc_put_total', 'Keys written on this member.');
    const deletions = buffered('etcd_mvcc_delete_total', 'Keys deleted on this member.');
    const txns = buffered('etcd_mvcc_txn_total', 'Transactions that changed several keys on this member.');
    let known: { readonly leader: bigint | undefined; readonly term: bigint } | undefined;
    const unlisten = backend.onLeaderChange((leader, term) => {
      // A backend may also report a new connection to the same leader.
      if (leader !== undefined && (leader !== known?.leader || term !== known.term)) leaders.inc();
      known = { leader, term };
    });
    let keys = store.countKeys();
    const name = 'etcd_debugging_mvcc_keys_total';
    const present: Gauge = new Gauge({
      name,
      help: 'Live keys.',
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
        ttls.observe(Number(ttl));
      },
      leaseRevoked: () => revoked.inc(),
      assigned: ignore,
      revoked: ignore,
      restored: () => (keys = store.countKeys()),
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

function countersOf({ services }: MemberMetricsDeps) {
  const { leases, watches } = services;
  return [
    ['etcd_debugging_server_lease_expired_total', 'Leases that expired.', () => leases.expirations],
    ['etcd_debugging_lease_renewed_total', 'Renewals of leases by this member as leader.', () => leases.renewals],
    ['etcd_debugging_mvcc_events_total', 'Events sent to watchers.', () => watches.sentEvents],
  ] as const satisfies readonly (readonly [string, string, () => number])[];
}

function gaugesOf({ services, backend, quotaBytes }: MemberMetricsDeps) {
  const { store } = backend;
  const { watches } = services;
  const status = () => backend.status;
  return [
    ['etcd_server_has_leader', 'Whether there is a leader.', () => status().leader !== undefined],
    ['etcd_server_is_leader', 'Whether this member is the leader.', () => status().leader === status().memberId],
    ['etcd_server_is_learner', 'Whether this member is a learner.', () => status().isLearner],
    ['etcd_server_proposals_committed_total', 'Entries of the log that are committed.', () => status().committedIndex],
    ['etcd_server_proposals_applied_total', 'Entries of the log that are applied.', () => status().appliedIndex],
    ['etcd_server_quota_backend_bytes', 'Size of the data above which writes are rejected.', () => quotaBytes],
    ['etcd_mvcc_db_total_size_in_bytes', 'Size of the data, in bytes.', () => store.bytes],
    ['etcd_mvcc_db_total_size_in_use_in_bytes', 'Bytes of the data that are in use.', () => store.bytesInUse],
    ['etcd_debugging_mvcc_current_revision', 'The newest revision.', () => store.state.keys.revision],
    [
      'etcd_debugging_mvcc_compact_revision',
      'The revision of the last compaction.',
      () => Math.max(store.state.keys.compactRevision, 0),
    ],
    ['etcd_debugging_mvcc_watcher_total', 'Open watchers.', () => watches.watcherCount],
    ['etcd_debugging_mvcc_slow_watcher_total', 'Watchers that are behind.', () => watches.unsyncedCount],
    ['etcd_debugging_auth_revision', 'Revision of users and roles.', () => store.state.auth.revision],
  ] as const satisfies readonly (readonly [string, string, () => bigint | boolean | number])[];
}
