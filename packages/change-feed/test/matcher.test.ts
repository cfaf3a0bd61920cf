import { cdcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { Matcher } from '../src/core/matcher.js';
import type { MatchScope } from '../src/core/matcher.js';
import { commit, committed, describeChange, initialized, prewrite, rollback } from './rows.js';

type Row = cdcpb.Event_Row;

function match(rows: readonly Row[], scope: Partial<MatchScope> = {}) {
  const changes: string[] = [];
  const sink = {
    ceiling: 100n,
    add: (change: Parameters<typeof describeChange>[0]) => changes.push(describeChange(change)),
  };
  const matcher = new Matcher({ start: '', end: '', prefix: new Uint8Array(), checkpointTs: 10n, ...scope }, sink);
  for (const row of rows) matcher.accept(row);
  return { changes, matcher, sink };
}

const generation = (row: Row, number: bigint): Row => ({ ...row, generation: number });

describe('Matcher', () => {
  test.each<[string, Row[], string[]]>([
    [
      'a long value comes from the prewrite',
      [initialized, prewrite('k', 11, 'v', 'old'), commit('k', 11, 12, '')],
      ['k=v (old)'],
    ],
    ['a deletion', [initialized, prewrite('k', 11, undefined, 'old'), commit('k', 11, 12)], ['k deleted (old)']],
    ['an empty value is a put', [initialized, committed('k', 11, 11, '')], ['k=']],
    ['a rollback', [initialized, prewrite('k', 11, 'v'), rollback('k', 11)], []],
    ['a rollback without a prewrite', [initialized, rollback('k', 11)], []],
    [
      "another transaction's rollback leaves the prewrite",
      [initialized, prewrite('k', 11, 'v'), rollback('k', 9), commit('k', 11, 12, '')],
      ['k=v'],
    ],
    [
      'a prewrite replaces one whose rollback was not reported',
      [initialized, prewrite('k', 12, 'lost'), prewrite('k', 11, 'v'), commit('k', 11, 13, '')],
      ['k=v'],
    ],
    [
      'a prewrite replaces such a one that the scan brings later',
      [prewrite('k', 12, 'v'), prewrite('k', 11, 'lost'), initialized, commit('k', 12, 13, '')],
      ['k=v'],
    ],
    ['an empty row', [initialized, cdcpb.Event_Row.fromPartial({})], []],
    [
      'a repeated prewrite replaces the value',
      [initialized, prewrite('k', 11, '1', 'old'), prewrite('k', 11, '2'), commit('k', 11, 12, '')],
      ['k=2 (old)'],
    ],
    [
      'a repeated prewrite with an empty value does too',
      [initialized, prewrite('k', 11, '1'), prewrite('k', 11, ''), commit('k', 11, 12, '')],
      ['k='],
    ],
    [
      'a commit keeps its own operation',
      [initialized, prewrite('k', 11, '1'), prewrite('k', 11), commit('k', 11, 12)],
      ['k deleted'],
    ],
    [
      'the higher generation wins in either order',
      [
        generation(prewrite('k', 11, '2'), 2n),
        generation(prewrite('k', 11, '1'), 1n),
        initialized,
        commit('k', 11, 12, ''),
      ],
      ['k=2'],
    ],
    [
      'a higher generation is not ambiguous',
      [
        generation(prewrite('k', 11, '1'), 1n),
        generation(prewrite('k', 11, '2'), 2n),
        initialized,
        commit('k', 11, 12, ''),
      ],
      ['k=2'],
    ],
    ['a commit overtakes the scan', [commit('k', 11, 12, ''), prewrite('k', 11, 'v'), initialized], ['k=v']],
    ['a rollback overtakes the scan', [rollback('k', 11), prewrite('k', 11, 'v'), initialized], []],
    ['the scan has the commit', [commit('k', 11, 12, ''), committed('k', 11, 12, 'v'), initialized], ['k=v']],
    [
      'the scan repeats a prewrite that is committed already',
      [prewrite('k', 11, 'v'), commit('k', 11, 12, ''), prewrite('k', 11, 'v'), initialized],
      ['k=v'],
    ],
    [
      'an empty value overtakes the older one of the scan',
      [prewrite('k', 11, ''), commit('k', 11, 12, ''), prewrite('k', 11, 'v'), initialized],
      ['k='],
    ],
    [
      'a short value in the commit settles two prewrites',
      [prewrite('k', 11, '2'), prewrite('k', 11, '1'), initialized, commit('k', 11, 12, '2')],
      ['k=2'],
    ],
    [
      'a later prewrite settles two prewrites',
      [prewrite('k', 11, '2'), prewrite('k', 11, '1'), initialized, prewrite('k', 11, '3'), commit('k', 11, 12, '')],
      ['k=3'],
    ],
    [
      'changes up to the checkpoint are dropped',
      [initialized, prewrite('a', 5, 'v'), commit('a', 5, 10, 'v'), committed('b', 5, 10, 'v'), commit('c', 5, 9, 'v')],
      [],
    ],
    [
      'changes above the ceiling are dropped',
      [
        initialized,
        prewrite('a', 99, 'v'),
        commit('a', 99, 101, 'v'),
        prewrite('b', 100, 'v'),
        committed('c', 99, 100, 'v'),
      ],
      ['c=v'],
    ],
  ])('%s', (_, rows, expected) => {
    const { changes, matcher } = match(rows);
    expect(changes).toEqual(expected);
    expect([matcher.bytes, matcher.isIncomplete, matcher.isInitialized]).toEqual([0, false, true]);
  });

  test.each<[string, Row[]]>([
    ['has no prewrite', [initialized, commit('k', 11, 12, 'v')]],
    [
      'has two prewrites of unknown order',
      [prewrite('k', 11, '2'), prewrite('k', 11, '1'), initialized, commit('k', 11, 12, '')],
    ],
    [
      'has an empty and a long prewrite of unknown order',
      [prewrite('k', 11, ''), prewrite('k', 11, '1'), initialized, commit('k', 11, 12, '')],
    ],
    [
      'was held and has two such prewrites',
      [commit('k', 11, 12, ''), prewrite('k', 11, '2'), prewrite('k', 11, '1'), initialized],
    ],
  ])('needs a new registration if a commit %s', (_, rows) => {
    const { changes, matcher } = match(rows);
    expect([changes, matcher.isIncomplete]).toEqual([[], true]);
  });

  test('filters by keyspace and range', () => {
    const rows = ['x1a', 'x1b', 'x1c', 'x1d', 'x2b', 'x'].map((key) => committed(key, 11, 12, 'v'));
    expect(match(rows, { prefix: Buffer.from('x1'), start: 'b', end: 'd' }).changes).toEqual(['b=v', 'c=v']);
  });

  test('trim forgets only what cannot commit up to the ceiling', () => {
    const { matcher, sink, changes } = match([prewrite('a', 19, 'v'), prewrite('b', 20, 'v'), rollback('c', 20)]);
    sink.ceiling = 20n;
    matcher.trim();
    expect(matcher.bytes).toBe(match([prewrite('a', 19, 'v')]).matcher.bytes);
    for (const row of [initialized, commit('a', 19, 20, ''), commit('b', 20, 21, '')]) matcher.accept(row);
    expect([changes, matcher.bytes, matcher.isIncomplete]).toEqual([['a=v'], 0, false]);
  });
});

test('an outcome above the ceiling is not held for the end of the scan', () => {
  expect(match([rollback('k', 100)]).matcher.bytes).toBe(0);
});

test('the key of a commit that waits for the end of the scan counts against the buffer', () => {
  expect(match([commit('k'.repeat(4_000), 11, 12, 'v')]).matcher.bytes).toBeGreaterThan(4_000);
});
