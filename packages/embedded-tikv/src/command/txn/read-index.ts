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
 * Returns the region's commit index. A replica that has applied up to it may read at `start_ts`. Like any read, it
 * raises `max_ts` and is blocked by in-flight commits in its ranges.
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

/** The response has no key error field, so a conflict is reported in `locked`. */
export const inLocked: Telling<kvrpcpb.ReadIndexRequest, kvrpcpb.ReadIndexResponse> = (refusal, request) =>
  refusal.by === 'key' ? { locked: refusal.error.locked } : inRegionError(refusal, request);
