import { describe, expect, test } from 'vitest';
import type { BankFindingKind, BankOptions, Transaction, TransactionStep } from '../src/index.js';
import { checkBank } from '../src/index.js';

describe('small banks, transaction by transaction', () => {
  const add = (key: string, amount: number, found: number): TransactionStep => ({ op: 'add', key, amount, found });
  const balance = (key: string, found: number): TransactionStep => ({ op: 'balance', key, found });
  const committed = (
    id: string,
    startTs: bigint,
    commitTs: bigint | undefined,
    steps: TransactionStep[],
  ): Transaction => {
    const [invoked, completed] = [Number(startTs) * 2, Number(startTs) * 2 + 1];
    const times = { invoked, completed, invokedTime: invoked, completedTime: completed };
    return { attempt: invoked, id, process: 1, mode: 'optimistic', outcome: 'ok', startTs, commitTs, steps, ...times };
  };
  /** Accounts `a` and `b` open with 10 each: `t1` moves 3 at timestamp 2, and `t2` moves 4 at timestamp 4. */
  const transfers = [
    committed('t1', 1n, 2n, [add('a', -3, 10), add('b', 3, 10)]),
    committed('t2', 3n, 4n, [add('a', -4, 7), add('b', 4, 13)]),
  ];
  const first = ['t1', { a: -3, b: 3 }] as const;
  const second = ['t2', { a: -4, b: 4 }] as const;

  interface Small {
    readonly more?: readonly Transaction[];
    readonly records?: BankOptions['final']['records'];
    readonly balances?: Readonly<Record<string, number>>;
    readonly truth?: BankOptions['truth'];
    readonly maxFindings?: number;
  }
  const judgeSmall = ({ more = [], records, balances, ...options }: Small): ReturnType<typeof checkBank> =>
    checkBank([...transfers, ...more], {
      opening: new Map(Object.entries({ a: 10, b: 10 })),
      final: { balances: new Map(Object.entries(balances ?? { a: 3, b: 17 })), records: records ?? [first, second] },
      ...options,
    });

  test.each<[string, Small, readonly BankFindingKind[]]>([
    ['records may come in any order', { records: [second, first] }, []],
    ['a transaction may read one account only', { more: [committed('r', 5n, undefined, [balance('a', 3)])] }, []],
    [
      'a snapshot sees what was committed at its own timestamp',
      { more: [committed('r', 4n, undefined, [balance('a', 3), balance('b', 17)])] },
      [],
    ],
    [
      'a snapshot that misses what was committed at its own timestamp',
      { more: [committed('r', 4n, undefined, [balance('a', 7), balance('b', 13)])] },
      ['read differs from its timestamp'],
    ],
    [
      'one account, read as it was: found by the timestamps that clients reported',
      { more: [committed('r', 5n, undefined, [balance('a', 7)])] },
      ['read differs from its timestamp'],
    ],
    ['the truth may know some transfers only', { truth: new Map([['t2', { committed: true, commitTs: 4n }]]) }, []],
    ['the truth may not know the time', { truth: new Map([['t1', { committed: true }]]) }, []],
    [
      'a transfer may change an account twice, and open one',
      {
        more: [committed('t3', 5n, 6n, [add('b', -1, 17), add('b', -1, 17), add('c', 2, 0)])],
        records: [first, second, ['t3', { b: -2, c: 2 }]],
        balances: { a: 3, b: 15, c: 2 },
      },
      [],
    ],
    [
      'a transfer may read as well',
      {
        more: [committed('t3', 5n, 6n, [balance('a', 3), add('a', -1, 3), add('b', 1, 17)])],
        records: [first, second, ['t3', { a: -1, b: 1 }]],
        balances: { a: 2, b: 18 },
      },
      [],
    ],
    [
      'what a failed transaction read is ignored',
      { more: [{ ...committed('r', 5n, undefined, [balance('a', 1), balance('b', 1)]), outcome: 'fail' }] },
      [],
    ],
    [
      'a read without a timestamp is not placed',
      { more: [{ ...committed('r', 5n, undefined, [balance('a', 7)]), startTs: undefined }] },
      [],
    ],
    [
      'a transfer that found an older balance',
      {
        more: [committed('t3', 5n, 6n, [add('a', -1, 7), add('b', 1, 17)])],
        records: [first, second, ['t3', { a: -1, b: 1 }]],
        balances: { a: 2, b: 18 },
      },
      ['read differs from its timestamp'],
    ],
    [
      'an acknowledged transfer that is missing',
      { records: [first], balances: { a: 7, b: 13 } },
      ['acknowledged transfer missing'],
    ],
    [
      'a transfer reported as committed, which was rolled back',
      { truth: new Map([['t1', { committed: false }]]) },
      ['outcome differs from truth', 'record differs from truth'],
    ],
    [
      'a transfer reported as committed at another time',
      { truth: new Map([['t2', { committed: true, commitTs: 5n }]]) },
      ['outcome differs from truth'],
    ],
    [
      'a transfer reported as failed, which was committed',
      {
        more: [{ ...committed('t3', 5n, undefined, [add('a', -1, 3), add('b', 1, 17)]), outcome: 'fail' }],
        truth: new Map([['t3', { committed: true }]]),
      },
      ['outcome differs from truth', 'record differs from truth'],
    ],
    [
      'a transfer sees what is committed when it gets its locks, and need not report it',
      {
        more: [committed('t3', 2n, 6n, [add('a', -1, 3), { op: 'add', key: 'b', amount: 1 }])],
        records: [first, second, ['t3', { a: -1, b: 1 }]],
        balances: { a: 2, b: 18 },
      },
      [],
    ],
    [
      'a transfer reported as failed, which took place',
      {
        more: [{ ...committed('t3', 5n, 6n, [add('a', -1, 3), add('b', 1, 17)]), outcome: 'fail' }],
        records: [first, second, ['t3', { a: -1, b: 1 }]],
        balances: { a: 2, b: 18 },
      },
      ['failed transfer present'],
    ],
    ['a record twice', { records: [first, second, second] }, ['transfer present twice']],
    ['a record without a transfer', { records: [first, second, ['t3', { a: 0 }]] }, ['unknown transfer']],
    ['a record with another amount', { records: [first, ['t2', { a: -4, b: 5 }]] }, ['record differs']],
    ['a record with an account too many', { records: [first, ['t2', { a: -4, b: 4, c: 0 }]] }, ['record differs']],
    ['a record with an account too few', { records: [first, ['t2', { a: -4 }]] }, ['record differs']],
    ['an account that is gone, and its money on another', { balances: { b: 20 } }, ['balance differs from transfers']],
    ['an account that was never opened', { balances: { a: 3, b: 17, c: 0 } }, ['balance differs from transfers']],
  ])('%s', (_name, small, kinds) => {
    const { ok, counts } = judgeSmall(small);
    expect(Object.keys(counts)).toEqual(kinds);
    expect(ok).toBe(kinds.length === 0);
  });

  test('the verdict counts what was checked', () => {
    const open = { outcome: 'info', completed: Infinity, commitTs: undefined } as const;
    const steps: TransactionStep[] = [
      { op: 'add', key: 'a', amount: -1 },
      { op: 'add', key: 'b', amount: 1 },
    ];
    const small: Small = {
      more: [
        committed('r', 5n, undefined, [balance('a', 3), balance('b', 17)]),
        { ...committed('failed', 6n, undefined, steps), outcome: 'fail' },
        { ...committed('came', 7n, undefined, steps), ...open },
        { ...committed('never came', 9n, undefined, steps), ...open },
        committed('late', 20n, undefined, [balance('a', 2)]),
      ],
      records: [first, second, ['came', { a: -1, b: 1 }]],
      balances: { a: 2, b: 18 },
    };
    const transfersSeen = { acknowledged: 2, failed: 1, undetermined: 2 };
    const told = { ok: true, transfers: transfersSeen, undeterminedPresent: 1, snapshots: 1, counts: {}, findings: [] };
    // The commit timestamp of `came` is unknown, so no read can be replayed.
    expect(judgeSmall(small)).toEqual({ ...told, compared: 0, replayed: 0 });
    const truth = new Map([['came', { committed: true, commitTs: 8n }]]);
    expect(judgeSmall({ ...small, truth })).toEqual({ ...told, compared: 1, replayed: 7 });
  });

  test('all findings are counted, the first are kept', () => {
    const verdict = judgeSmall({ balances: { a: 4, b: 18 }, maxFindings: 2 });
    expect(verdict.counts).toEqual({ 'money not conserved': 1, 'balance differs from transfers': 2 });
    expect(verdict.findings).toHaveLength(2);
  });

  test('a malformed history is rejected', () => {
    expect(() => judgeSmall({ more: transfers })).toThrow('two transfers are named t1');
    const unfair = committed('unfair', 5n, 6n, [add('a', 1, 3)]);
    expect(() => judgeSmall({ more: [unfair] })).toThrow('do not sum to zero');
  });

  test('balances are whole numbers', () => {
    expect(() => judgeSmall({ balances: { a: 3.5, b: 16.5 } })).toThrow('3.5 is not an integer');
  });
});
