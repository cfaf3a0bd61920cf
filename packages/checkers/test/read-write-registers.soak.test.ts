import { describe, expect, test } from 'vitest';
import { checkReadWriteRegisters, TransactionRecorder } from '../src/index.js';
import type { Transaction, TransactionStep, Value } from '../src/index.js';
import { runListStore } from './list-store.js';
import type { ListBug } from './list-store.js';

const get = (key: string, value: Value): TransactionStep => ({ op: 'get', key, value });
/** A locking read of a pessimistic transaction, which sees the data committed when the lock is granted. */
const lock = (key: string, value: Value): TransactionStep => ({ op: 'get', key, value, current: true });
const put = (key: string, value: string): TransactionStep => ({ op: 'put', key, value });

/**
 * Checks fully concurrent transactions, whose order only their reads reveal. A leading `undefined` marks a failed one.
 */
function kindsOf(...list: readonly (readonly (TransactionStep | undefined)[])[]): string[] {
  const recorder = new TransactionRecorder({ time: () => 0 });
  const begun = list.map((steps, at) =>
    recorder.begin(
      `c${at}`,
      steps.filter((step) => step !== undefined),
      { mode: steps.some((step) => step?.op === 'get' && step.current) ? 'pessimistic' : 'optimistic' },
    ),
  );
  for (const [at, one] of begun.entries())
    if (list[at]![0] === undefined) one.fail();
    else one.ok({ steps: list[at] as readonly TransactionStep[] });
  return Object.keys(checkReadWriteRegisters(recorder.transactions()).counts).toSorted();
}

describe('reads and writes of registers', () => {
  test.each<[string, readonly (readonly (TransactionStep | undefined)[])[], string | undefined]>([
    [
      'a history in order',
      [[get('x', null), put('x', '1')], [get('x', '1'), put('x', '2')], [get('x', '2')]],
      undefined,
    ],
    [
      'write skew, which is allowed',
      [
        [get('x', null), get('y', null), put('y', '1')],
        [get('x', null), get('y', null), put('x', '2')],
      ],
      undefined,
    ],
    [
      'blind writes, whose order is unknown',
      [[put('x', '1')], [put('x', '2')], [get('x', '1')], [get('x', '2')], [get('x', '1')]],
      undefined,
    ],
    [
      'a lost update',
      [[get('x', null), put('x', '1')], [get('x', null), put('x', '2')], [get('x', '2')]],
      'lost update',
    ],
    ['an aborted read', [[undefined, put('x', '1')], [get('x', '1')]], 'G1a'],
    ['an intermediate read', [[put('x', '1'), put('x', '2')], [get('x', '1')]], 'G1b'],
    ['a value from nowhere', [[get('x', '9')]], 'garbage read'],
    ['a non-repeatable read', [[get('x', null), get('x', '1')], [put('x', '1')]], 'internal'],
    [
      'a locking read, which sees more than the snapshot',
      [
        [get('x', null), lock('x', '1'), get('x', null), put('x', '2')],
        [get('x', null), put('x', '1')],
      ],
      undefined,
    ],
    ['a non-repeatable locking read', [[lock('x', null), lock('x', '1')], [put('x', '1')]], 'internal'],
    [
      'scans, and reads without a reported result',
      [
        [
          { op: 'scan', start: '', end: '', limit: 9, pairs: [['x', '9']] },
          { op: 'get', key: 'x' },
        ],
        [put('x', '1')],
      ],
      undefined,
    ],
    ['own writes that are forgotten', [[put('x', '1'), get('x', null)]], 'internal'],
    ['an own write that is read before it is made', [[get('x', '1'), put('x', '1')]], 'internal'],
    ['the last of two own writes, read before both', [[get('x', '2'), put('x', '1'), put('x', '2')]], 'internal'],
    [
      'transactions that read each other',
      [
        [get('x', '1'), put('y', '2')],
        [get('y', '2'), put('x', '1')],
      ],
      'G1c',
    ],
    [
      'read skew',
      [
        [get('x', null), put('x', '1'), get('y', null), put('y', '1')],
        [get('x', '1'), get('y', null)],
      ],
      'G-single',
    ],
    [
      'a lost update over two registers',
      [
        [get('x', null), put('x', '1'), get('y', null)],
        [get('y', null), put('y', '2'), get('x', '1')],
        [get('y', '2'), put('y', '3')],
        [get('y', '3'), get('x', null)],
      ],
      'G-single',
    ],
  ])('%s', (_, history, kind) => {
    const found = kindsOf(...history);
    if (kind === undefined) expect(found).toEqual([]);
    else expect(found).toContain(kind);
  });

  test('duplicate values and deletions are rejected', () => {
    expect(() => kindsOf([put('x', '1')], [put('x', '1')])).toThrow('"1" is written twice to register "x"');
    expect(() => kindsOf([{ op: 'put', key: 'x', value: null }])).toThrow('does not support deletes');
  });

  /** Lists of which only the last element is seen. */
  function asRegisters(transactions: readonly Transaction[]): Transaction[] {
    const valueOf = (elements: readonly unknown[]): Value => (elements.length === 0 ? null : String(elements.at(-1)));
    return transactions.map((one) => {
      const steps = one.steps.flatMap((step): TransactionStep[] => {
        if (step.op === 'list') {
          return [
            {
              op: 'get',
              key: step.key,
              value: valueOf(step.elements ?? []),
              ...(step.current ? { current: true } : {}),
            },
          ];
        }
        return step.op === 'append' ? [put(step.key, String(step.element))] : [];
      });
      return { ...one, steps };
    });
  }

  test.each<[ListBug, boolean]>([
    ['none', true],
    ['no conflict check', false],
    ['reads the latest state', false],
    ['stale snapshots', false],
    ['commits halves apart', false],
  ])('a store with the bug %j passes: %s', (bug, isRight) => {
    const verdicts = [1, 2, 3, 4, 5].map((seed) => {
      const history = asRegisters(runListStore({ seed, transactions: 400, bug, pessimistic: 0, timestamps: true }));
      return checkReadWriteRegisters(history).ok;
    });
    if (isRight) expect(verdicts).toEqual(verdicts.map(() => true));
    else expect(verdicts).toContain(false);
  });
});
