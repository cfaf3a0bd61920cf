import { encodeBytes } from '@tikv-client/codec';
import { WriteBatch } from '@tikv-client/engine';
import { kvrpcpb } from '@tikv-client/kvproto';
import { checkBusy, checkTxnKeyMode } from '../admission.js';
import type { CommandHandler } from '../read-region.js';
import { byPanic, byRegion } from '../rejection.js';
import { columnFamilies, checkBatch, tombstoneFamily } from '../../region/region-command.js';
import { RegionPeer } from '../../region/region-peer.js';

/**
 * Deletes a range in all column families, ignoring locks. The bounds are user keys and are encoded first, so an empty
 * end is the lowest key and not an open bound. With `notifyOnly`, the command goes through the log but deletes nothing.
 * In-memory pessimistic locks stay, here and in `unsafeDestroyRange`: only transactional commands remove them.
 */
export const kvDeleteRange: CommandHandler<kvrpcpb.DeleteRangeRequest, kvrpcpb.DeleteRangeResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context, startKey, endKey } = request;
  const range = { start: startKey, end: endKey };
  const rejection =
    checkTxnKeyMode(store.options.mode, context?.apiVersion ?? 0, range, 'delete_range') ?? checkBusy(store, context);
  if (rejection !== undefined) return reject(rejection);
  const found = store.locate(context, 'regionFirst');
  if (!(found instanceof RegionPeer)) return reject(byRegion(found));
  const deletion = rangeDeletion(startKey, endKey);
  const invalid = request.notifyOnly ? checkBatch(deletion, found.region) : undefined;
  if (invalid !== undefined) return reject(byRegion(invalid));
  const batch = request.notifyOnly ? new WriteBatch() : deletion;
  found.write(batch, kvrpcpb.DiskFullOpt.AllowedOnAlmostFull, (regionError) => {
    if (regionError === undefined) done({ regionError: undefined, error: '' });
    else reject(byRegion(regionError));
  });
};

/**
 * Deletes a range on this store only, bypassing regions and their logs. The caller must ensure that the range is no
 * longer in use. The bounds are transactional user keys.
 */
export const unsafeDestroyRange: CommandHandler<
  kvrpcpb.UnsafeDestroyRangeRequest,
  kvrpcpb.UnsafeDestroyRangeResponse
> = (store, { startKey, endKey }, done, reject) => {
  if (startKey.length === 0 || endKey.length === 0) {
    return reject(byPanic('a range to destroy needs a start and an end'));
  }
  const batch = rangeDeletion(startKey, endKey);
  for (const peer of store.peers) peer.data.write(batch);
  done({ regionError: undefined, error: '' });
};

function rangeDeletion(startKey: Uint8Array, endKey: Uint8Array): WriteBatch {
  const batch = new WriteBatch();
  for (const family of [...columnFamilies, tombstoneFamily])
    batch.deleteRange(encodeBytes(startKey), encodeBytes(endKey), family);
  return batch;
}
