import type { TxnPair } from 'tikv-client';
import { CommandError } from '../command-error.js';
import { maxPairBytes } from '../context/client-options.js';
import { escapeBytes } from '../format/escape.js';
import { formatSize } from '../format/quantities.js';

/**
 * A block is a group of pairs that forms one line of a dump, and one step of a restore. It is full when it reaches
 * either of these limits.
 */
const blockKeys = 1024;
const blockBytes = 2 ** 20;

/** Groups pairs into blocks. The boundaries depend only on the pairs, so a resumed dump equals an uninterrupted one. */
export async function* inBlocks<P extends TxnPair>(pairs: AsyncIterable<P>): AsyncGenerator<P[], void> {
  let block: P[] = [];
  let bytes = 0;
  for await (const pair of pairs) {
    const size = pair.key.length + pair.value.length;
    if (size > maxPairBytes) {
      const limit = formatSize(maxPairBytes);
      throw new CommandError('failed', `the value of ${escapeBytes(pair.key)} is larger than the limit of ${limit}`);
    }
    block.push(pair);
    bytes += size;
    if (block.length < blockKeys && bytes < blockBytes) continue;
    yield block;
    [block, bytes] = [[], 0];
  }
  if (block.length > 0) yield block;
}

/**
 * Splits a block into transactions, in key order. A large pair gets a separate transaction, because it may fit in a
 * Raft entry only alone.
 */
export function isolateLargePairs(block: readonly TxnPair[]): TxnPair[][] {
  const groups: TxnPair[][] = [[]];
  for (const pair of block) {
    if (pair.key.length + pair.value.length < blockBytes) groups.at(-1)!.push(pair);
    else groups.push([pair], []);
  }
  return groups.filter(({ length }) => length > 0);
}
