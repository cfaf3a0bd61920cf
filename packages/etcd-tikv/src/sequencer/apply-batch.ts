import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { Refusal, TurnBudget } from '@tikv-client/etcd-server/internal';
import type { Command, NextTurn } from '@tikv-client/etcd-server/internal';
import { partialState, planBatch } from '@tikv-client/etcd-server/internal/state';
import type { Footprint } from '@tikv-client/etcd-server/internal/state';
import type { Random } from '@tikv-client/runtime';
import type { Head } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import type { LeaseRow } from '../format/lease-row.js';
import { Budget, costPerTurn, OverLimitError } from '../read/budget.js';
import type { RowReader } from '../read/tikv-access.js';
import { loadKeys, loadUnwritableKeys } from '../state/load-keys.js';
import { SmallTables } from '../state/small-tables.js';
import type { TikvStore } from '../store/tikv-store.js';
import { Ledger } from './ledger.js';

export interface ApplyBatchDeps {
  /** The store, in the state just before this batch. */
  readonly store: Pick<TikvStore, 'leases' | 'reader' | 'tables'>;
  readonly layout: Layout;
  readonly random: Random;
  readonly nextTurn: NextTurn;
  readonly maxCommandBytes: number;
}

/** A batch that has been applied in memory. None of it may become visible before it is committed. */
export interface AppliedBatch {
  /** For each command, its response or the error that rejected it. */
  readonly results: readonly object[];
  readonly head: Head;
  readonly ledger: Ledger;
  /** The changed lease rows. `undefined` marks a revoked lease. */
  readonly leases: ReadonlyMap<bigint, LeaseRow | undefined>;
  /** The users, roles, alarms and other tables that every front end holds in memory, if they changed. */
  readonly tables: SmallTables | undefined;
}

export const secretBytes = 32;

/**
 * Loads what the commands can touch from `reader`, and applies the commands in order. `costs` receives the bytes that
 * each command has loaded, even if the batch turns out to be too large.
 * @throws OverLimitError if the commands together exceed `maxCommandBytes`
 */
export async function applyBatch(
  { store, layout, random, nextTurn, maxCommandBytes }: ApplyBatchDeps,
  reader: RowReader,
  commands: readonly Command[],
  costs: number[],
): Promise<AppliedBatch> {
  const { reader: history, leases } = store;
  const before = history.position;
  const isExternal = ({ revision }: etcdserverpb.RangeRequest): boolean =>
    revision > 0n && revision < BigInt(before.revision);
  const { footprints, leaseChecks, mayChangeTables } = planBatch(commands, store.tables, isExternal);
  const tables = mayChangeTables ? new SmallTables(store.tables.rows) : store.tables;

  const budget = new Budget('command', maxCommandBytes);
  // A command that loads only one lease's keys is exempt from the limit, because a revocation must never be rejected.
  // The size of a lease is limited when keys are attached to it instead.
  const isLeaseExempt = commands.length === 1 && new Set(footprints[0]!.leasesWithKeys).size === 1;
  const keys = await loadKeys(reader, layout, footprints, (cost, at, source) => {
    if (source === 'lease' && isLeaseExempt) return;
    costs[at] = (costs[at] ?? 0) + cost;
    budget.charge(cost);
  });
  await loadUnwritableKeys(reader, layout, { auth: store.tables.auth, checks: leaseChecks }, keys);
  const leaseIds = new Set(footprints.flatMap((footprint) => footprint.leases));
  for (const { lease } of keys.values()) if (lease !== 0n) leaseIds.add(lease);
  // A range read at an old revision blocks all writes, so rows that it scans but does not return count towards the
  // limit too.
  const limits = { budget, nextTurn: async () => budget.charge(costPerTurn) };
  const turns = new TurnBudget(nextTurn);
  const state = await partialState(
    {
      revisions: before,
      keys,
      leases: [...leaseIds].flatMap((id) => leases.get(id) ?? []),
      tables,
      readElsewhere: (range) => (isExternal(range) ? history.range(range, limits) : undefined),
    },
    turns,
  );

  const ledger = new Ledger(keys, leases);
  const position = { index: BigInt(before.batch + 1), term: before.epoch };
  const results: object[] = [];
  for (const [at, command] of commands.entries()) {
    const overLimit = checkLimits(footprints[at]!, ledger, layout, maxCommandBytes);
    try {
      const result = overLimit ?? state.apply(command, position, ledger);
      results.push(result instanceof Promise ? await result : result);
    } catch (error) {
      // Only a `Refusal` (an etcd error for the client) is known to have left the state unchanged.
      if (!(error instanceof Refusal)) throw error;
      results.push(error);
    }
    await ledger.settle(turns);
  }
  if (ledger.hasRevokedTokens) tables.setTokenSecret(random.bytes(secretBytes));
  return {
    results,
    head: nextHead(before, state.keys, ledger),
    ledger,
    leases: ledger.leaseRows(leaseIds, state.leases),
    tables: tables.changed.size > 0 ? tables : undefined,
  };
}

function checkLimits({ puts }: Footprint, ledger: Ledger, { maxKeyBytes }: Layout, maxCost: number): Error | undefined {
  const long = puts.find(({ key }) => key.length > maxKeyBytes);
  if (long !== undefined) {
    return new OverLimitError(`a key has ${long.key.length} bytes, and TiKV allows ${maxKeyBytes}`);
  }
  const lease = ledger.overfullLease(puts, maxCost);
  if (lease === undefined) return undefined;
  const limit = `${maxCost} bytes (--max-command-bytes)`;
  return new OverLimitError(`revoking lease ${lease.toString(16)} would need more than ${limit}; use another lease`);
}

function nextHead(
  { clusterId, epoch, batch, keyCount, bytes }: Head,
  { revision, compactRevision }: Pick<Head, 'compactRevision' | 'revision'>,
  { before, after }: Ledger,
): Head {
  for (const [key, next] of after) {
    const old = before.get(key);
    keyCount += Number(next !== undefined) - Number(old !== undefined);
    bytes += (next?.bytes ?? 0) - (old?.bytes ?? 0);
  }
  return { clusterId, epoch, batch: batch + 1, revision, compactRevision, keyCount, bytes };
}
