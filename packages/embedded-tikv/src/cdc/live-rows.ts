import type { SyncEngineReader, WriteBatch } from '@tikv-client/engine';
import { decodeBytes } from '@tikv-client/codec';
import type { cdcpb } from '@tikv-client/kvproto';
import { appliedChanges, changeRow } from '@tikv-client/percolator/internal';
import type { StorageMode } from '../store/storage-mode.js';
import type { Release } from '../version/release.js';
import { appliedRawChanges, rawKeyMark } from './raw-changes.js';

/**
 * The result of converting one applied batch to live rows. Live rows are the CDC rows that are sent as writes are
 * applied, as opposed to the rows of the incremental scan.
 */
export type LiveRows =
  | { readonly kind: 'rows'; readonly isRaw: boolean; readonly rows: readonly cdcpb.Event_Row[] }
  /** TiKV fails to decode the batch and ends all subscriptions to the region. */
  | { readonly kind: 'undecodable' }
  | { readonly kind: 'panic'; readonly cause: string };

const timestampBytes = 8;
/** A key with fewer bytes cannot have a keyspace prefix. */
const prefixBytes = 4;

/**
 * Converts a batch to live rows. `before` is the region's data before the batch is applied.
 *
 * TiKV classifies each key by its first byte as if the cluster ran API v2. Under API v1 it therefore decodes
 * transactional keys that begin with `r` as raw keys, and raw keys that do not begin with `r` as transactional keys.
 */
export function liveRows(before: SyncEngineReader, batch: WriteBatch, mode: StorageMode, release: Release): LiveRows {
  const puts = batch.operations.filter((one) => one.kind === 'put');
  if (puts.some(({ key }) => key[0] === rawKeyMark && key.length >= prefixBytes)) {
    return mode === 'V2' ? { kind: 'rows', isRaw: true, rows: appliedRawChanges(batch) } : { kind: 'undecodable' };
  }
  // A transaction never writes a value without a lock or a commit record, so puts only to `default` are raw writes.
  if (puts.every(({ family }) => family === 'default')) return misreadRawWrites(puts, release);
  try {
    const rows = appliedChanges(before, batch);
    return { kind: 'rows', isRaw: false, rows: release.sendsEmptyFeedRows ? rows : rows.filter(hasType) };
  } catch {
    return {
      kind: 'panic',
      cause: 'a raw write to the column family lock or write reached a region with a change feed',
    };
  }
}

function misreadRawWrites(
  puts: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[],
  release: Release,
): LiveRows {
  const fails = ({ key }: { readonly key: Uint8Array }): boolean =>
    key.length < timestampBytes || (!release.sendsEmptyFeedRows && !isEncoded(key.subarray(0, -timestampBytes)));
  if (puts.some(fails)) return { kind: 'panic', cause: 'a raw write under API v1 reached a region with a change feed' };
  return { kind: 'rows', isRaw: false, rows: puts.map(({ value }) => changeRow({ value })) };
}

function hasType({ type }: cdcpb.Event_Row): boolean {
  return type !== 0;
}

function isEncoded(key: Uint8Array): boolean {
  try {
    decodeBytes(key);
    return true;
  } catch {
    return false;
  }
}
