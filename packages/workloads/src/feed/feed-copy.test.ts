import { expect, test } from 'vitest';
import type { FeedBatch, FeedChange } from '../target/feed-target.js';
import { bytesOf } from '../target/text.js';
import { FeedCopy } from './feed-copy.js';
import type { KnownWrite } from './feed-copy.js';

function change(key: string, commitTs: bigint, value: string | undefined, previous?: string): FeedChange {
  const [bytes, old] = [value, previous].map((text) => (text === undefined ? undefined : bytesOf(text)));
  return { key: bytesOf(key), startTs: commitTs - 1n, commitTs, value: bytes, previous: old };
}

const putA = change('a', 20n, '1', '0');
const putB = change('b', 20n, '1');
const deleteA = change('a', 30n, undefined, '1');
const writes = [putA, putB, deleteA].map((one): KnownWrite => ({
  ...one,
  kind: one.value === undefined ? 'delete' : 'put',
}));
const batch = (timestamp: bigint, ...changes: FeedChange[]): FeedBatch => ({ timestamp, changes });

/** The first words of the invariants that these batches violate. */
function violated(batches: readonly FeedBatch[], isComplete = true): string[] {
  const copy = new FeedCopy(10n, [{ key: bytesOf('a'), value: bytesOf('0') }]);
  for (const one of batches) copy.apply(one);
  const snapshots = [{ timestamp: 40n, copy: copy.state(), pairs: [{ key: bytesOf('b'), value: bytesOf('1') }] }];
  return copy
    .check({ snapshots, writes, isComplete })
    .filter(({ result }) => result !== 'held')
    .map(({ name }) => name.split(' ').slice(0, 2).join(' '));
}

test.each<[string, FeedBatch[], string[]]>([
  ['a correct feed', [batch(25n, putA, putB), batch(26n), batch(40n, deleteA)], []],
  ['a lost deletion', [batch(40n, putA, putB)], ['a snapshot', 'every committed']],
  ['a lost write that is overwritten', [batch(40n, putB, deleteA)], ['every committed', 'every previous']],
  ['a duplicate', [batch(40n, putA, putB, { ...putB, previous: putB.value }, deleteA)], ['every committed']],
  ['a split transaction', [batch(20n, putA), batch(40n, putB, deleteA)], ['changes arrive']],
  ['a change above its batch', [batch(25n, putA, putB, deleteA), batch(40n)], ['changes arrive']],
  ['keys out of order', [batch(40n, putB, putA, deleteA)], ['changes arrive']],
  ['a timestamp that does not rise', [batch(40n, putA, putB, deleteA), batch(40n)], ['changes arrive']],
  ['a wrong value', [batch(40n, putA, { ...putB, value: bytesOf('2') }, deleteA)], ['a snapshot']],
])('%s', (_name, batches, expected) => {
  expect(violated(batches)).toEqual(expected);
});

test('an unknown change is a violation only if all writes are known', () => {
  const batches = [batch(40n, putA, putB, deleteA, change('c', 35n, undefined))];
  expect([violated(batches), violated(batches, false)]).toEqual([['every committed'], []]);
});
