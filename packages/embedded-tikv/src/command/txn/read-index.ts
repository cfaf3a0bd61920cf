import type { kvrpcpb } from '@tikv-client/kvproto';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byKey, inRegionError } from '../rejection.js';
import type { Rejection, RejectionReporter } from '../rejection.js';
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
  reject,
) => {
  const { context, startTs } = request;
  const rejection = checkBusy(store, context) ?? (startTs === 0n ? undefined : lockedBy(store, request));
  if (rejection !== undefined) return reject(rejection);
  readRegion(
    store,
    context,
    ({ replica }) => done({ regionError: undefined, readIndex: BigInt(replica.commitIndex), locked: undefined }),
    reject,
  );
};

function lockedBy(store: Store, { context, startTs, ranges }: kvrpcpb.ReadIndexRequest): Rejection | undefined {
  const rejection = raiseMaxTs(store, 'ReadIndex', startTs, context);
  if (rejection !== undefined) return rejection;
  const scope = scopeOf(context, startTs);
  for (const { startKey, endKey } of ranges) {
    const conflict = store.txn.guarded.conflictInRange(startKey, endKey, scope);
    if (conflict !== undefined) return byKey(conflict);
  }
  return undefined;
}

/** The response has no key error field, so a conflict is reported in `locked`. */
export const inLocked: RejectionReporter<kvrpcpb.ReadIndexRequest, kvrpcpb.ReadIndexResponse> = (rejection, request) =>
  rejection.by === 'key' ? { locked: rejection.error.locked } : inRegionError(rejection, request);
