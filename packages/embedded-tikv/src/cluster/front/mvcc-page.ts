import type { HttpResponse } from '@tikv-client/transport';
import type { Store } from '../../store/store.js';
import { keysOf, peerOfKey } from '../../store/inspect/keys-view.js';

const maxKeys = 1000;

/**
 * Handles `GET /debug/mvcc?key=TEXT&limit=N` (or `key_hex=HEX`). Returns this store's locks, write records and values
 * for up to N keys, starting at the given key. Bytes are shown in hex, and 64-bit numbers as strings.
 */
export function mvccPage(store: Store, url: string): HttpResponse {
  const { searchParams } = new URL(url, 'http://store');
  const limit = Number(searchParams.get('limit') ?? '1');
  const key = keyIn(searchParams);
  if (key === undefined) return jsonResponse(400, { error: 'expected key=TEXT or key_hex=HEX' });
  if (!Number.isInteger(limit) || limit < 1 || limit > maxKeys) {
    return jsonResponse(400, { error: `limit: must be an integer from 1 to ${maxKeys}` });
  }
  const peer = peerOfKey(store, key);
  if (peer === undefined) return jsonResponse(404, { error: 'this store has no replica of the region of the key' });
  return jsonResponse(200, {
    region_id: peer.region.id,
    is_leader: peer.replica.isLeader,
    keys: keysOf(store, peer, key, limit).map(({ key: found, lock, sharedLocks, isLockInMemory, writes, values }) => ({
      key: found,
      lock: lock === undefined ? null : { ...lock, isInMemory: isLockInMemory },
      shared_locks:
        sharedLocks === undefined ? null : { shrink_only: sharedLocks.shrinkOnly, locks: sharedLocks.locks },
      writes: writes.map(({ commitTs, record }) => ({ commitTs, ...record })),
      values,
    })),
  });
}

function keyIn(parameters: URLSearchParams): Uint8Array | undefined {
  const hex = parameters.get('key_hex');
  if (hex !== null) return /^(?:[0-9a-f]{2})*$/i.test(hex) ? Buffer.from(hex, 'hex') : undefined;
  const text = parameters.get('key');
  return text === null ? undefined : Buffer.from(text);
}

function jsonResponse(status: number, body: object): HttpResponse {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(plain(body)) };
}

/** Converts bigints and bytes to strings, recursively, so that the value can be serialized as JSON. */
function plain(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex').toUpperCase();
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}
