import { kvrpcpb } from '@tikv-client/kvproto';
import { byRegion } from '../rejection.js';
import type { Rejection } from '../rejection.js';
import { regionErrors } from '../../region/region-errors.js';
import type { Store } from '../../store/store.js';
import { newestTs } from '../../store/txn/concurrency/max-ts.js';

/**
 * The commands that raise `max_ts`, and how far a timestamp may be ahead of PD. With `drift` it may be ahead by
 * `driftAllowance`. With `exact` it may not be ahead at all, unless the request comes from TiDB.
 */
const limits = {
  KvGet: 'drift',
  KvBatchGet: 'drift',
  KvBufferBatchGet: 'drift',
  KvScan: 'drift',
  ReadIndex: 'drift',
  KvPessimisticLock: 'drift',
  KvPrewrite: 'drift',
  KvFlush: 'drift',
  KvCheckTxnStatus: 'exact',
  KvCheckSecondaryLocks: 'exact',
  KvCleanup: 'exact',
  KvScanLock: 'exact',
} as const;

export type MaxTsCommand = keyof typeof limits;

/** `storage.max-ts.max-drift`, 60 s, as a difference of timestamps. */
const driftAllowance = 60_000n << 18n;

/**
 * Raises the store's `max_ts` to `ts`. If `ts` is too far ahead of PD and the imitated TiKV version checks that,
 * returns a region error instead. On every version, a timestamp that PD has not issued is recorded in
 * `cluster.violations()`.
 */
export function raiseMaxTs(
  store: Store,
  command: MaxTsCommand,
  ts: bigint,
  context: kvrpcpb.Context | undefined,
): Rejection | undefined {
  const { txn } = store;
  if (ts === newestTs || txn.options.seededBugs.maxTsNotRaisedByRead === true) return undefined;
  const rejection = store.violations.isIssued(ts) ? undefined : checkUnissued(store, command, ts, context);
  if (rejection === undefined) txn.maxTs.raise(ts);
  return rejection;
}

function checkUnissued(
  store: Store,
  command: MaxTsCommand,
  ts: bigint,
  context: kvrpcpb.Context | undefined,
): Rejection | undefined {
  store.violations.timestampAhead(command, ts);
  const action = store.options.release.onInvalidMaxTs;
  if (action === 'none') return undefined;
  const isExact = limits[command] === 'exact' && context?.requestOrigin !== kvrpcpb.RequestOrigin.RequestOriginTiDB;
  const allowance = isExact ? 0n : driftAllowance;
  if (ts <= store.violations.highestIssued + allowance) return undefined;
  // TiKV confirms with a fresh timestamp, and accepts the request if it cannot get one.
  const fresh = store.timestamp();
  if (fresh === undefined || ts <= fresh + allowance) return undefined;
  const message = `invalid max_ts update: ${ts} exceeds the limit ${fresh + allowance}`;
  if (action === 'error') return byRegion(regionErrors.message(message));
  return byRegion(regionErrors.message(store.violations.panic(command, message)));
}
