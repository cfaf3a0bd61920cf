import { nextKey } from '@tikv-client/codec';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TxnPair } from 'tikv-client';
import type { Context } from '../context/context.js';
import type { Range } from '../format/range.js';
import { inBlocks } from './blocks.js';

/** A scan fails once this many consecutive snapshots were garbage-collected before they yielded a block. */
const maxFruitlessSnapshots = 3;

/**
 * Scans transactional keys for a job that needs no single timestamp, and may outlast the GC life time. Pairs are
 * yielded only after a check that garbage collection had not passed their snapshot. If it has, the scan continues with
 * a new snapshot.
 */
export async function* scanCurrent(
  context: Context,
  { start, end }: Range,
  { keyOnly = false } = {},
): AsyncGenerator<TxnPair, void> {
  const { call } = context;
  const client = await context.connect();
  let next = start;
  for (let fruitless = 1; ; fruitless += 1) {
    const snapshot = await client.snapshot({ ...call, cache: false, notFillCache: true });
    try {
      for await (const block of inBlocks(snapshot.scanIterator({ start: next, end }, { ...call, keyOnly }))) {
        await client.admin.checkHistory(snapshot.timestamp, call);
        [next, fruitless] = [nextKey(block.at(-1)!.key), 0];
        yield* block;
      }
      return await client.admin.checkHistory(snapshot.timestamp, call);
    } catch (error) {
      if (!(error instanceof TxnAbortedByGcError) || fruitless === maxFruitlessSnapshots) throw error;
    }
  }
}
