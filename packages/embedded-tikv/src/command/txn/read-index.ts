import type { kvrpcpb } from '@tikv-client/kvproto';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byKey, inRegionError } from '../refusal.js';
import type { Refusal, Telling } from '../refusal.js';
import type { Store } from '../../store/store.js';
import { raiseMaxTs } from './raise-max-ts.js';
import { scopeOf } from './txn-request.js';

/**
 * How far the region's log is: who has applied as much may read at `start_ts`. As any read it raises `max_ts`, and commits under way
 * in its ranges stand in its way.
 */
export const readIndex: CommandHandler<kvrpcpb.ReadIndexRequest, kvrpcpb.ReadIndexResponse> = (
  store,
  request,
  done,
  refuse,
) => {
  const { context, startTs } = request;
  const refused = checkBusy(store, context) ?? (startTs === 0n ? undefined : lockedBy(store, request));
  if (refused !== undefined) return refuse(refused);
  readRegion(
    store,
    context,
    ({ replica }) => done({ regionError: undefined, readIndex: BigInt(replica.commitIndex), locked: undefined }),
    refuse,
  );
};

function lockedBy(store: Store, { context, startTs, ranges }: kvrpcpb.ReadIndexRequest): Refusal | undefined {
  const refused = raiseMaxTs(store, 'ReadIndex', startTs, context);
  if (refused !== undefined) return refused;
  const scope = scopeOf(context, startTs);
  for (const { startKey, endKey } of ranges) {
    const conflict = store.txn.guarded.conflictInRange(startKey, endKey, scope);
    if (conflict !== undefined) return byKey(conflict);
  }
  return undefined;
}

/** The reply has no error: it has the lock. */
export const inLocked: Telling<kvrpcpb.ReadIndexRequest, kvrpcpb.ReadIndexResponse> = (refusal, request) =>
  refusal.by === 'key' ? { locked: refusal.error.locked } : inRegionError(refusal, request);
