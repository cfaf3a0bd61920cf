import { SimulatedClock } from '@tikv-client/runtime';
import { OperationRecorder, TransactionRecorder } from '@tikv-client/checkers';
import type { TransactionStep } from '@tikv-client/checkers';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { BankPlan, checkAppends, checkCounter, checkGrowth, checkSet } from '@tikv-client/workloads/internal';
import type { CounterCall, SetCall } from '@tikv-client/workloads/internal';
import { describe, expect, it } from 'vitest';
import { sqlRegister } from './register.js';
import { runSqlWorkload } from './run-sql-workload.js';
import { checkChains } from './sequential.js';
import { sqlSet } from './set.js';

/** Builds a sequential history. An `undefined` output means that no response arrived. */
function operationsOf<Input, Output>(...list: readonly (readonly [Input, Output | undefined])[]) {
  const recorder = new OperationRecorder<Input, Output>();
  for (const [at, [input, output]] of list.entries()) {
    const recorded = recorder.begin(`c${at}`, input);
    if (output !== undefined) recorded.ok(output);
  }
  return recorder.operations();
}

function transactionsOf(...list: readonly (readonly TransactionStep[])[]) {
  const recorder = new TransactionRecorder({ time: () => 0 });
  // All transactions are concurrent, so only their reads determine their order.
  const begun = list.map((_, at) => recorder.begin(`c${at}`, []));
  for (const [at, recorded] of begun.entries()) recorded.ok({ steps: list[at] });
  return recorder.transactions();
}

const balances = (a: number, b: number): TransactionStep[] => [
  { op: 'balance', key: 'a', found: a },
  { op: 'balance', key: 'b', found: b },
];
const list = (key: string, ...elements: number[]): TransactionStep => ({ op: 'list', key, elements });
const append = (key: string, element: number): TransactionStep => ({ op: 'append', key, element });

describe('workload checkers', () => {
  it('for the bank detect missing money and overdrafts', () => {
    const accounts = { accounts: ['a', 'b'], openingBalance: 100, largestTransfer: 50 };
    const final = new Map([
      ['a', 100],
      ['b', 100],
    ]);
    const check = (a: number, b: number, overdraft = false): string[] =>
      new BankPlan({ ...accounts, overdraft })
        .check(transactionsOf(balances(a, b)), { balances: final, records: [] })
        .invariants.map(({ result }) => result);
    expect([check(120, 80), check(120, 70), check(220, -20), check(220, -20, true)]).toEqual([
      ['held', 'held', 'held'],
      ['violated', 'held', 'held'],
      ['held', 'held', 'violated'],
      ['held', 'held'],
    ]);
  });

  it('for lists detect a lost update, and allow write skew unless the level is serializable', () => {
    const check = (...history: readonly TransactionStep[][]): string =>
      checkAppends(transactionsOf(...history)).invariants[0]!.result;
    const skewed = transactionsOf(
      [list('x'), append('y', 1)],
      [list('y'), append('x', 2)],
      [list('x', 2), list('y', 1)],
    );
    expect(checkAppends(skewed, { level: 'serializable' }).invariants[0]).toMatchObject({
      name: 'appends and reads of lists are serializable',
      result: 'violated',
      findings: [expect.stringContaining('write skew')],
    });
    expect(check([list('x'), append('x', 1)], [list('x'), append('x', 2)], [list('x', 1, 2)])).toBe('violated');
    expect(check([list('x'), append('y', 1)], [list('y'), append('x', 2)], [list('x', 2), list('y', 1)])).toBe('held');
  });

  it('for growth detect a long fork', () => {
    const check = (...history: readonly TransactionStep[][]): string =>
      checkGrowth(transactionsOf([append('x', 1)], [append('y', 1)], ...history)).result;
    expect(check([list('x', 1), list('y')], [list('x', 1), list('y', 1)], [list('x'), list('y')])).toBe('held');
    expect(check([list('x', 1), list('y')], [list('x'), list('y', 1)])).toBe('violated');
  });

  it('for sets detect lost elements and elements that were never added', () => {
    const check = (...calls: readonly (readonly [SetCall, readonly number[] | undefined])[]): readonly string[] =>
      checkSet(operationsOf(...calls)).findings;
    expect(check([1, []], [2, undefined], ['read', [1]], ['read', [1, 2]])).toEqual([]);
    expect(check([1, []], [2, []], ['read', [1]])).toEqual(['1 acknowledged rows lost: 2']);
    expect(check([1, []], ['read', [1, 7]])).toEqual(['1 rows that were never added: 7']);
  });

  it('for counters and chains detect impossible reads', () => {
    const check = (...calls: readonly (readonly [CounterCall, number | undefined])[]): string =>
      checkCounter(operationsOf(...calls)).result;
    expect([
      check([2, 0], [3, undefined], ['read', 2], ['read', 5]),
      check([2, 0], ['read', 1]),
      check([2, 0], ['read', 3]),
    ]).toEqual(['held', 'violated', 'violated']);
    const chain = (...there: boolean[]): string => checkChains([{ chain: 1, there }]).result;
    expect([
      chain(false, true, true),
      chain(false, false),
      chain(true, false, true),
      chain(false, true, false),
    ]).toEqual(['held', 'held', 'violated', 'violated']);
  });
});

describe('a workload run', () => {
  /** A server that stores rows, crashes once, and then loses the last `loses` of them. */
  function forgetful(loses: number): ScriptedServer {
    const kept = new Set<number>();
    let statements = 0;
    const server: ScriptedServer = new ScriptedServer((statement) => {
      const id = /^INSERT INTO numbers VALUES \((\d+)\)/.exec(statement)?.[1];
      if (++statements === 150) {
        for (const last of [...kept].slice(kept.size - loses)) kept.delete(last);
        return failure(2013);
      }
      if (id !== undefined) kept.add(Number(id));
      return statement.startsWith('SELECT')
        ? { columns: ['id'], rows: [...kept].map((one) => ({ id: one })) }
        : undefined;
    });
    return server;
  }

  it('detects rows that the server lost, and passes if none were lost', async () => {
    const clock = new SimulatedClock();
    const run = (loses: number) =>
      clock.runUntil(runSqlWorkload(forgetful(loses), sqlSet(), { clock, operations: 300 }));
    const good = await run(0);
    expect(good).toMatchObject({ ok: true, operations: { done: 299, failed: 0, unknown: 1 } });
    const bad = await run(3);
    expect(bad?.ok).toBe(false);
    expect(bad?.invariants[0]?.findings[0]).toMatch(/^3 acknowledged rows lost/);
  });

  it('checks the history so far when it is stopped early', async () => {
    const clock = new SimulatedClock();
    const early = new AbortController();
    const onProgress = (operations: number): void => void (operations === 100 && early.abort());
    const options = { clock, operations: 10_000, until: early.signal, onProgress };
    const result = await clock.runUntil(runSqlWorkload(forgetful(0), sqlSet(), options));
    expect(result?.ok).toBe(true);
    expect(result?.operations.done).toBeLessThan(120);
  });

  /** A server that stores registers. With `old`, every seventh read returns the previous value. */
  function registersOf(old: boolean): ScriptedServer {
    const rows = new Map<string, (string | null)[]>();
    let reads = 0;
    return new ScriptedServer((statement) => {
      const [, value, id = '', expected] =
        /^UPDATE registers SET v = (NULL|'\w+') WHERE id = (\d+)(?: AND v (.*))?/.exec(statement) ?? [];
      if (value !== undefined) {
        const values = rows.get(id) ?? [];
        const last = values.at(-1) ?? null;
        const isExpected = expected === undefined || expected === (last === null ? 'IS NULL' : `= '${last}'`);
        if (isExpected) rows.set(id, [...values, value === 'NULL' ? null : value.slice(1, -1)]);
        return { affectedRows: Number(isExpected) };
      }
      if (statement.startsWith('SELECT id'))
        return { rows: [...rows].map(([key, all]) => ({ id: key, v: all.at(-1) ?? null })) };
      const read = /^SELECT v FROM registers WHERE id = (\d+)/.exec(statement)?.[1];
      if (read === undefined) return undefined;
      return { rows: [{ v: rows.get(read)?.at(old && ++reads % 7 === 0 ? -2 : -1) ?? null }] };
    });
  }

  it('detects a stale read of a register, and passes on a correct server', async () => {
    const clock = new SimulatedClock();
    const run = (old: boolean) =>
      clock.runUntil(runSqlWorkload(registersOf(old), sqlRegister(), { clock, operations: 400 }));
    expect(await run(false)).toMatchObject({ ok: true, operations: { done: 400 } });
    expect((await run(true))?.invariants.map(({ result }) => result)).toEqual(['held', 'violated']);
  });
});
