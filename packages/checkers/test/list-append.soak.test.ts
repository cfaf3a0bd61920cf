import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AnomalyKind } from '../src/index.js';
import { checkListAppend, formatHistory, parseTransactions, transactionEntriesOf } from '../src/index.js';
import type { ListBug } from './list-store.js';
import { runListStore } from './list-store.js';
import { written } from './written-lists.js';

const cases: ReadonlyArray<readonly [name: string, wanted: readonly AnomalyKind[], history: string]> = [
  ['a serial history', [], 'A x+1\nB x=1 x+2\nC x=1,2 y+1\nD y=1'],
  ['nothing at all', [], 'A x='],
  ['own appends are read', [], 'A x+1 x=1 x+2 x=1,2'],
  ['an undetermined append that is never read', [], 'A ? x+1\nB x='],
  ['an undetermined append that is read', [], 'A ? x+1\nB x=1'],
  ['a failed append that is never read', [], 'A ! x+1\nB x='],
  ['write skew: two anti-dependencies, allowed', [], 'A x= y+1\nB y= x+1\nC x=1 y=1'],
  ['a read-only anomaly: allowed', [], 'A x= y= x+1\nB y= y+1\nC x= y=1\nD x=1 y=1'],
  ['internal: own append is missing', ['internal'], 'A x+1 x='],
  ['internal: two states of one list', ['internal'], 'A x=1 x=1,2\nB x+1\nC x+2'],
  ['internal: own append and another state', ['internal'], 'A x= x+1 x=2,1\nB x+2'],
  ['a locking read may see more than the snapshot', [], 'A p x= x~1 x+2\nB x+1\nC x=1,2'],
  ['internal: own append is read before it is made', ['internal'], 'A x=1 x+1'],
  ['internal: own append after that of another one, too early', ['internal'], 'A x=1,2 x+2\nB x+1'],
  ['internal: too early, and there twice later', ['internal'], 'A x=1 x+1 x=1,1'],
  [
    'internal: the second own append is read before it is made, and stands before the first',
    ['G0', 'internal'],
    'A x+1 x=2,1 x+2',
  ],
  ['own append is there twice', ['duplicate element'], 'A x+1 x=1,1'],
  ['G1a', ['G1a'], 'A ! x+1\nB x=1'],
  ['G1a and a dirty update', ['G1a', 'dirty update'], 'A ! x+1\nB x+2\nC x=1,2'],
  ['G1b, and half of what one transaction wrote', ['G-single', 'G1b'], 'A x+1 x+2\nB x=1\nC x=1,2'],
  ['garbage', ['garbage read'], 'A x=9'],
  ['twice', ['duplicate element'], 'A x+1\nB x=1,1'],
  ['incompatible orders', ['incompatible orders'], 'A x+1\nB x+2\nC x=1,2\nD x=2,1'],
  ['G0', ['G0'], 'A x+1 y+1\nB x+2 y+2\nC x=1,2 y=2,1'],
  ['G1c: each reads the other', ['G1c'], 'A x+1 y=2\nB x=1 y+2'],
  ['G1c of three', ['G1c'], 'A x+1 z=3\nB x=1 y+2\nC y=2 z+3'],
  ['G-single: read skew', ['G-single'], 'A x+1 y+1\nB x= y=1'],
  ['G-single over a third transaction', ['G-single'], 'A x+1\nB x=1 y+2\nC x= y=2'],
  ['a long fork: two reads see two appends in opposite orders', ['G-nonadjacent'], 'A x+1\nB y+1\nC x=1 y=\nD x= y=1'],
  ['a long fork of pessimistic transactions', ['G-nonadjacent'], 'A p x+1\nB p y+1\nC p x=1 y= z+1\nD p x= y=1'],
  ['lost update, one append gone', ['G-single', 'lost update'], 'A x= x+1\nB x= x+2\nC x=1'],
  ['lost update, both there', ['G-single', 'lost update'], 'A x= x+1\nB x= x+2\nC x=1,2'],
  [
    'a plain read of a pessimistic transaction may be older than its lock',
    [],
    'A x+1 y+1\nB p x= y~1 y+2\nC x=1 y=1,2',
  ],
  ['read skew in locking reads', ['G-single'], 'A x+1 y+1\nB p x~ y~1'],
  ['read skew in plain reads of a pessimistic transaction', ['G-single'], 'A x+1 y+1\nB p x= y=1 z+1'],
  ['what a failed transaction read', [], 'A ! x=9'],
  ['a cycle through an undetermined transaction that was read', ['G-single'], 'A ? x+1 y+1\nB x=1 y='],
  ['pessimistic transactions that locked after their snapshot', [], 'A p x= x+1\nB p x= x+2\nC x=1,2'],
  ['a lost update of locking reads', ['G-single', 'lost update'], 'A p x~ x+1\nB p x~ x+2\nC x=1,2'],
  ['own appends of a pessimistic transaction extend the state that it locked', [], 'A x+1\nB p x= x+2 x=1,2'],
  ['by timestamps: a read at the commit', [], 'A @1-5 x+1\nB @5-6 x=1'],
  ['by timestamps: an acknowledged append is missing', ['G-single'], 'A @1-2 x+1\nB @3-4 x='],
  ['by timestamps: concurrent, so nothing is wrong', [], 'A @1-5 x+1\nB @3-4 x='],
  ['by timestamps: appends in the wrong order', ['G0'], 'A @1-2 x+1\nB @3-4 x+2\nC x=2,1'],
  ['by timestamps: a read of the future', ['timestamp order'], 'A @4-5 x+1\nB @3-6 x=1'],
  ['by timestamps: a locking read may see a later commit', [], 'A @4-5 x+1\nB p @3-6 x~1 x+2'],
  ['by timestamps: a commit before the start', ['timestamp order'], 'A @4-3 x+1'],
];

describe('known histories', () => {
  test.each(cases)('%s: %j', (_name, wanted, history) => {
    const verdict = checkListAppend(written(history));
    expect(Object.keys(verdict.counts).sort()).toEqual([...wanted].sort());
    expect(verdict.ok).toBe(wanted.length === 0);
  });

  test.each<readonly [name: string, wanted: readonly AnomalyKind[], history: string]>([
    ['write skew', ['G2'], 'A x= y+1\nB y= x+1\nC x=1 y=1'],
    ['a read-only anomaly', ['G2'], 'A x= y= x+1\nB y= y+1\nC x= y=1\nD x=1 y=1'],
    ['write skew of pessimistic transactions', ['G2'], 'A p x= y+1\nB p y= x+1\nC x=1 y=1'],
    ['read skew has its own name', ['G-single'], 'A x+1 y+1\nB x= y=1'],
    ['one after the other', [], 'A x= y+1\nB y=1 x+1\nC x=1 y=1'],
  ])('under serializability: %s', (_name, wanted, history) => {
    const { counts, anomalies } = checkListAppend(written(history), { level: 'serializable' });
    expect(Object.keys(counts)).toEqual(wanted);
    if (wanted[0] === 'G2') expect(anomalies[0]?.text.split('\n')[0]).toMatch(/form a cycle: write skew$/);
  });

  test.each<readonly [history: string, ids: string, text: string]>([
    ['A x+1 x=', 'A', 'A appended [1] to x, then read []'],
    ['A x=1 x=1,2\nB x+1\nC x+2', 'A', 'A read x as [1], then as [1 2]'],
    ['A ! x+1\nB x=1', 'B A', 'B read 1 from x, which A appended, and that transaction failed'],
    ['A x=9', 'A', 'A read 9 from x, which no transaction appended'],
    ['A x+1\nB x=1,1', 'B A', 'B read 1 from x twice'],
    ['A x=1 x+1', 'A', 'A read 1 from x before appending it'],
    ['A x+1 x=1,1', 'A', 'A read 1 from x twice, but appended it once'],
    ['A x=9,9', 'A', 'A read 9 from x, which no transaction appended'],
    ['A x+1\nB x+2\nC x=1,2\nD x=2,1', 'C D', 'C read x as [1 2], D as [2 1]: neither is a prefix of the other'],
    ['A @4-5 x+1\nB @3-6 x=1', 'B A', 'B read "x" at 3 and saw a write that A committed at 5'],
    ['A @4-4 x+1', 'A', 'A began at 4 and committed at 4'],
    ['A x+1 x+2 x+3 x+4 x+5 x+6 x+7 x=', 'A', 'A appended [… 2 3 4 5 6 7] to x, then read []'],
    ['A x+1 x+2 x+3 x+4 x+5 x+6 x=', 'A', 'A appended [1 2 3 4 5 6] to x, then read []'],
  ])('%j has a description', (history, ids, text) => {
    const { anomalies } = checkListAppend(written(history));
    expect(anomalies[0]).toMatchObject({ transactions: ids.split(' '), text });
  });

  test('the verdict counts lists and transactions by outcome, and puts the simplest anomaly first', () => {
    expect(checkListAppend(written('A x= x+1\nB ? x+2\nC ! y+3\nD x=1,2'))).toEqual({
      ok: true,
      result: 'ok',
      transactions: { committed: 2, failed: 1, undetermined: 1 },
      lists: 2,
      dependencies: 2,
      counts: {},
      anomalies: [],
    });
    // Two reads miss the same transaction: that is one anomaly.
    expect(checkListAppend(written('A x+1 y+1 z+1\nB x= y= z=1')).counts).toEqual({ 'G-single': 1 });
    const { anomalies } = checkListAppend(written('A ! x+1\nB x=1\nC y=9'));
    expect(anomalies.map(({ transactions }) => transactions.length)).toEqual([1, 2]);
  });

  test('the shortest cycle is described step by step, without helper nodes', () => {
    const { anomalies } = checkListAppend(written('A x+1\nB x=1 y+2\nC x= y=2\nD y=2 z+4\nE z=4 x='));
    expect(anomalies[0]).toMatchObject({ kind: 'G-single', transactions: ['C', 'A', 'B'] });
    expect(anomalies[0]?.text).toBe(
      [
        'C, A, B form a cycle: read skew',
        '  C -rw-> A: C read x without 1, which A appended',
        '  A -wr-> B: A appended 1 to x, which B read',
        '  B -wr-> C: B appended 2 to y, which C read',
      ].join('\n'),
    );
  });

  test('a time dependency in a cycle is labelled as such', () => {
    const { anomalies } = checkListAppend(written('A @1-2 x+1\nB @3-4 x= y+1'));
    expect(anomalies[0]?.cycle?.map(({ text }) => text)).toEqual([
      'B read x without the elements appended after the start of the list',
      'A committed at 2 before B began',
    ]);
  });

  test('realTime detects a stale read without timestamps', () => {
    const history = written('A x+1\nB x=');
    expect(checkListAppend(history).ok).toBe(true);
    expect(checkListAppend(history, { realTime: true }).counts).toEqual({ 'G-single': 1 });
  });

  test('an element that is appended twice is rejected', () => {
    expect(() => checkListAppend(written('A x+1\nB x+1'))).toThrow('appended twice');
  });

  test('findings are bounded for each kind, counts are not', () => {
    const many = Array.from({ length: 30 }, (_, at) => `T${at} x=${100 + at}`).join('\n');
    const verdict = checkListAppend(written(many), { maxAnomalies: 3 });
    expect(verdict.counts['incompatible orders']).toBe(29);
    expect(verdict.anomalies.filter(({ kind }) => kind === 'incompatible orders')).toHaveLength(3);
  });
});

const pinned = { seed: 20261, numRuns: 60 };

describe('histories of a store', () => {
  test('serial histories pass, also with realTime', () => {
    fc.assert(
      fc.property(fc.nat(1e6), fc.boolean(), (seed, timestamps) => {
        const history = runListStore({ seed, transactions: 120, processes: 1, timestamps });
        expect(checkListAppend(history, { realTime: true }).anomalies).toEqual([]);
      }),
      pinned,
    );
  });

  test('snapshot isolation histories pass, with lost responses and mixed locking modes', () => {
    fc.assert(
      fc.property(fc.nat(1e6), fc.constantFrom(0, 0.5, 1), fc.constantFrom(0, 0.2), (seed, pessimistic, open) => {
        const history = runListStore({ seed, transactions: 200, pessimistic, open, processes: 8 });
        const verdict = checkListAppend(history, { realTime: true });
        expect(verdict.anomalies).toEqual([]);
        expect(verdict.transactions.committed).toBeGreaterThan(20);
        const bare = history.map((one) => ({ ...one, startTs: undefined, commitTs: undefined }));
        expect(checkListAppend(bare).anomalies).toEqual([]);
      }),
      pinned,
    );
  });

  const bugs: ReadonlyArray<readonly [ListBug, readonly AnomalyKind[]]> = [
    ['no conflict check', ['G-single', 'lost update']],
    ['reads the latest state', ['G-single', 'internal', 'timestamp order']],
    ['reads of failed transactions', ['G1a']],
    ['reads while appending', ['G1a', 'G1b', 'G1c', 'timestamp order']],
    ['drops a committed append', ['G-single', 'lost update']],
    ['applies an append twice', ['duplicate element']],
    ['forgets own appends', ['internal']],
    ['commits halves apart', ['G-single']],
    ['stale snapshots', ['G-single', 'internal']],
  ];
  test.each(bugs)('a store with the bug "%s" is detected: %j', (bug, kinds) => {
    const found = new Set<AnomalyKind>();
    let broken = 0;
    for (let seed = 0; seed < 20; seed++) {
      const { ok, counts } = checkListAppend(runListStore({ seed, transactions: 200, processes: 8, bug, open: 0.05 }));
      if (!ok) broken += 1;
      for (const kind of Object.keys(counts) as AnomalyKind[]) found.add(kind);
    }
    expect(broken).toBeGreaterThan(15);
    expect([...found]).toEqual(expect.arrayContaining([...kinds]));
  });

  test('an incomplete cycle search gives the result unknown', () => {
    const skewed = written('A x+1\nB z= y+2\nC x=1 y= z+4\nD y=2 z=4');
    expect(checkListAppend(skewed).result).toBe('ok');
    expect(checkListAppend(skewed, { maxVisits: 0 })).toMatchObject({ result: 'unknown', ok: false, anomalies: [] });
  });

  test('JSON lines lose nothing', () => {
    const history = runListStore({ seed: 3, transactions: 100, open: 0.1 });
    const again = parseTransactions(formatHistory(transactionEntriesOf(history)));
    expect(again).toEqual(transactionEntriesOf(history));
    expect(checkListAppend(again)).toEqual(checkListAppend(history));
  });

  test('ten thousand transactions need a few dependencies and a few steps of search each', () => {
    const history = runListStore({ seed: 1, transactions: 10_000, processes: 32, lists: 20, maxLength: 100 });
    for (const realTime of [false, true]) {
      const verdict = checkListAppend(history, { realTime, maxVisits: 20_000 });
      expect(verdict).toMatchObject({ result: 'ok' });
      expect(verdict.dependencies).toBeLessThan(120_000);
    }
  });
});
