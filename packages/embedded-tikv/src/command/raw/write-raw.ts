import type { WriteBatch } from '@tikv-client/engine';
import { kvrpcpb } from '@tikv-client/kvproto';
import { tombstoneFamily } from '../../region/region-command.js';
import type { CommandDone } from '../../region/region-command.js';
import type { RegionPeer } from '../../region/region-peer.js';
import { encodeTombstone, setRawTimestamp } from '../../store/raw-value.js';
import type { Store } from '../../store/store.js';

const { AllowedOnAlmostFull } = kvrpcpb.DiskFullOpt;

/**
 * Proposes a batch of raw writes. Under API v2 it first gives all the writes one timestamp and adds a tombstone for
 * each deleted key, which the CDC service needs. A range deletion also deletes the tombstones in its range.
 */
export function writeRaw(
  store: Store,
  peer: RegionPeer,
  batch: WriteBatch,
  done: CommandDone,
  lost?: () => void,
): void {
  if (store.options.mode !== 'V2') return peer.write(batch, AllowedOnAlmostFull, done, lost);
  const { rawTimestamps } = store.txn;
  const ts = rawTimestamps.begin();
  for (const operation of batch.operations.slice()) {
    if (operation.kind === 'put') setRawTimestamp(operation.value, ts);
    else if (operation.kind === 'delete') batch.put(operation.key, encodeTombstone(ts), tombstoneFamily);
    else batch.deleteRange(operation.start, operation.end, tombstoneFamily);
  }
  peer.write(
    batch,
    AllowedOnAlmostFull,
    (rejection) => {
      rawTimestamps.finish(ts);
      done(rejection);
    },
    () => {
      rawTimestamps.finish(ts);
      lost?.();
    },
  );
}
