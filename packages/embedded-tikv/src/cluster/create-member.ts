import type { Clock, Random } from '@tikv-client/runtime';
import type { Listener } from '@tikv-client/transport';
import type { FaultTable } from '../faults/fault-table.js';
import { FaultyListener } from '../faults/faulty-listener.js';
import type { StorageMode } from '../store/storage-mode.js';
import type { PeerSeededBugs } from '../region/peer-options.js';
import { Store } from '../store/store.js';
import type { TxnSeededBugs } from '../store/txn/txn-seeded-bugs.js';
import type { ViolationLog } from '../store/violations.js';
import { storeAddresses } from './addresses.js';
import type { ClusterMembers, Member } from './cluster-members.js';
import type { ResolvedClusterOptions } from './cluster-options.js';
import { StoreFront } from './front/store-front.js';
import type { StoreLinks } from '../store/store-links.js';
import type { StoreReports } from './store-reports.js';

/** Deliberate bugs that can be enabled in the stores, to verify that a test finds them. */
export interface SeededBugs extends PeerSeededBugs, TxnSeededBugs {}

/** What all stores of a cluster share. */
export interface MemberDeps {
  readonly clusterId: bigint;
  readonly clock: Clock;
  readonly random: Random;
  readonly links: StoreLinks;
  readonly faults: FaultTable;
  readonly listener: Listener;
  readonly members: ClusterMembers;
  readonly seededBugs: SeededBugs;
  readonly violations: ViolationLog;
  readonly allocId: () => bigint;
  /**
   * Returns the object through which the store reports to PD and queries it, or undefined while the cluster is
   * starting.
   */
  readonly reports: () => StoreReports | undefined;
}

const maxEntryBytes = 8 * 1024 * 1024;

/** Creates a store and its ports, without starting the store or opening the ports. */
export function createMember(id: bigint, resolved: ResolvedClusterOptions, deps: MemberDeps): Member {
  const { clusterId, clock, random, links, faults, listener, members, seededBugs, allocId, reports } = deps;
  const mode: StorageMode = resolved.apiVersion === 2 ? 'V2' : resolved.enableTtl ? 'V1ttl' : 'V1';
  const store = new Store(
    {
      id,
      clusterId,
      mode,
      release: resolved.release,
      splitKeys: resolved.splitKeys,
      labels: resolved.storeLabels[Number(id) - 1] ?? {},
      safeTsIntervalMs: resolved.safeTsIntervalMs,
      cdc: { resolvedTsIntervalMs: resolved.cdcResolvedTsIntervalMs, memoryQuotaBytes: resolved.cdcMemoryQuotaBytes },
      peers: {
        electionTimeoutMs: resolved.electionTimeoutMs,
        maxEntryBytes,
        maxPendingWriteBytes: resolved.maxPendingWriteBytes,
        maxParkedReads: 65_536,
        replica: { maxLogEntries: resolved.maxLogEntries, maxLogBytes: 64 * 1024 * 1024, maxAppendEntries: 256 },
        seededBugs,
      },
      txn: {
        waitForLockTimeoutMs: resolved.waitForLockTimeoutMs,
        wakeUpDelayMs: resolved.wakeUpDelayMs,
        maxLockWaiters: resolved.maxLockWaiters,
        maxPeerMemoryLockBytes: resolved.maxMemoryLockBytes,
        maxStoreMemoryLockBytes: 100 * 1024 * 1024,
        rawTimestampLagMs: resolved.rawTimestampLagMs,
        seededBugs,
      },
    },
    {
      clock,
      random,
      links,
      allocId,
      onChanged: (peer) => reports()?.reportRegion(peer),
      timestamp: () => reports()?.timestampFor(id),
      highestIssuedTs: () => reports()?.highestIssuedTs() ?? 0n,
      violations: deps.violations,
      onSafeTs: (safeTs) => reports()?.reportSafeTs(id, safeTs),
      gcSafePoint: () => reports()?.gcSafePointsFor(id)?.common,
      detector: () => {
        const first = members.leaderOfFirstRegion();
        return first === undefined || links.reach(id, first.storeId) === undefined ? undefined : first.txn.ownDetector;
      },
    },
  );
  links.add(store);
  const gate = {
    faults,
    clock,
    storeId: id,
    isCutOff: () => links.isCutOff(id),
    onHealed: (listener: () => void) => links.onHealed(id, listener),
    slowMs: () => links.slowMs(id),
  };
  const front = new StoreFront(
    store,
    {
      apiVersion: resolved.apiVersion,
      enableTtl: resolved.enableTtl,
      addressesOf: (generation) => storeAddresses(resolved, id, generation),
    },
    {
      listener: new FaultyListener(listener, gate),
      faults,
      findNeighbour: (address) => {
        const found = members.all().find((one) => one.front.address === address)?.store;
        return found === undefined || links.reach(id, found.storeId) === undefined ? undefined : found;
      },
    },
  );
  return { store, front };
}
