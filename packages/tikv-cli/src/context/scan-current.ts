import { nextKey } from '@tikv-client/codec';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TxnPair } from 'tikv-client';
import type { Range } from '../format/range.js';
import type { Context } from './context.js';

/**
 * Scans transactional keys for a job that needs no single timestamp, and may outlast the GC life time. When garbage collection passes its
 * snapshot, it continues with a new one.
 */
export async function* scanCurrent(
  context: Context,
  range: Range,
  { keyOnly = false } = {},
): AsyncGenerator<TxnPair, void> {
  const client = await context.connect();
  for (let { start } = range; ;) {
    const snapshot = await client.snapshot({ ...context.call, cache: false, notFillCache: true });
    let lastKey: Uint8Array | undefined;
    try {
      for await (const pair of snapshot.scanIterator({ start, end: range.end }, { ...context.call, keyOnly })) {
        lastKey = pair.key;
        yield pair;
      }
      return;
    } catch (error) {
      if (!(error instanceof TxnAbortedByGcError) || lastKey === undefined) throw error;
      start = nextKey(lastKey);
    }
  }
}
