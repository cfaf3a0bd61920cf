import { describe, expect, test } from 'vitest';
import { attemptsOf, entriesOf } from './attempt.js';
import { formatHistory, mergeHistories, parseHistory, parseTransactions } from './json-lines.js';
import { HistoryRecorder } from './recorder.js';
import type { TransactionEntry, TransactionStep } from './transaction/entry.js';
import { TransactionRecorder } from './transaction/recorder.js';
import type { RecordedTransaction } from './transaction/recorder.js';
import { transactionEntriesOf, transactionsOf } from './transaction/transaction.js';
import type { Transaction } from './transaction/transaction.js';
import { keyOf, valueOf } from './value.js';

function recorderAt(options: { maxAttempts?: number } = {}): { recorder: HistoryRecorder; tick: () => void } {
  let now = 0;
  return { recorder: new HistoryRecorder({ time: () => now, ...options }), tick: () => void (now += 1) };
}

describe('recorder', () => {
  test('records successful, failed and open attempts', () => {
    const { recorder, tick } = recorderAt();
    const put = recorder.invoke('a', 'put', 'k', { value: '1' });
    tick();
    const get = recorder.invoke('b', 'get', 'k');
    put.ok();
    get.ok({ value: '1' });
    recorder.invoke('a', 'delete', 'k').fail();
    recorder.invoke('a', 'delete', 'k').info();
    recorder.invoke('a', 'delete', 'k');
    expect(
      recorder.history().map((entry) => `${entry.index} ${entry.time} ${entry.attempt} ${entry.kind} ${entry.op}`),
    ).toEqual([
      '0 0 0 invoke put',
      '1 1 1 invoke get',
      '2 1 0 ok put',
      '3 1 1 ok get',
      '4 1 2 invoke delete',
      '5 1 2 fail delete',
      '6 1 3 invoke delete',
      '7 1 4 invoke delete',
    ]);
    expect(attemptsOf(recorder.history()).map((attempt) => attempt.outcome)).toEqual([
      'ok',
      'ok',
      'fail',
      'info',
      'info',
    ]);
    expect(entriesOf(attemptsOf(recorder.history()))).toEqual(recorder.history());
  });

  test('a second completion is ignored', () => {
    const { recorder } = recorderAt();
    const attempt = recorder.invoke('a', 'get', 'k');
    attempt.ok({ value: '1' });
    attempt.fail();
    const unknown = recorder.invoke('a', 'get', 'k');
    unknown.info();
    unknown.ok({ value: '2' });
    expect(attemptsOf(recorder.history())).toMatchObject([
      { outcome: 'ok', output: { value: '1' } },
      { outcome: 'info', output: undefined, completed: Infinity },
    ]);
  });

  test('an attempt that is given a mark counts as invoked at that mark', () => {
    const { recorder } = recorderAt();
    const mark = recorder.mark();
    recorder.invoke('a', 'put', 'k', { value: '1' }).ok();
    recorder.invoke('b', 'get', 'k', {}, mark).ok({ value: null });
    expect(attemptsOf(recorder.history()).map((attempt) => attempt.op)).toEqual(['get', 'put']);
    expect(recorder.byKey().get('k')).toEqual(attemptsOf(recorder.history()));
  });

  test('beyond its limit it drops whole keys and reports the coverage', () => {
    const { recorder } = recorderAt({ maxAttempts: 1000 });
    for (let i = 0; i < 10_000; i++) recorder.invoke('a', 'put', `key${i % 200}`, { value: String(i) }).ok();
    const coverage = recorder.coverage();
    expect(coverage).toMatchObject({ keys: 200, attempts: 10_000 });
    expect(coverage.keptAttempts).toBeLessThanOrEqual(1000);
    expect(coverage.keptKeys).toBeGreaterThan(5);
    const kept = recorder.byKey();
    expect(kept.size).toBe(coverage.keptKeys);
    for (const attempts of kept.values()) expect(attempts).toHaveLength(50);
    expect(coverage.keptAttempts).toBe(50 * kept.size);
    for (let i = 0; i < 200; i++) expect(recorder.tracks(`key${i}`)).toBe(kept.has(`key${i}`));
  });
});

describe('attempts', () => {
  const base = { time: 0, process: 1, op: 'get', key: 'k', input: {} } as const;
  test.each([
    ['completes without an invocation', [{ ...base, index: 0, attempt: 1, kind: 'ok' as const }]],
    [
      'invoked twice',
      [
        { ...base, index: 0, attempt: 1, kind: 'invoke' as const },
        { ...base, index: 1, attempt: 1, kind: 'invoke' as const },
      ],
    ],
    [
      'completes before',
      [
        { ...base, index: 1, attempt: 1, kind: 'invoke' as const },
        { ...base, index: 0, attempt: 1, kind: 'ok' as const },
      ],
    ],
    [
      'on another key',
      [
        { ...base, index: 0, attempt: 1, kind: 'invoke' as const },
        { ...base, index: 1, attempt: 1, kind: 'ok' as const, key: 'other' },
      ],
    ],
    [
      'completes twice',
      [
        { ...base, index: 0, attempt: 1, kind: 'invoke' as const },
        { ...base, index: 1, attempt: 1, kind: 'ok' as const },
        { ...base, index: 2, attempt: 1, kind: 'ok' as const },
      ],
    ],
    [
      'completes before',
      [
        { ...base, index: 1, attempt: 1, kind: 'invoke' as const },
        { ...base, index: 1, attempt: 1, kind: 'ok' as const },
      ],
    ],
  ])('a malformed history is rejected: %s', (message, history) => {
    expect(() => attemptsOf(history)).toThrow(message);
  });

  test('lines may come in any order; an attempt that ended with `info` is open', () => {
    const history = [
      { ...base, index: 3, attempt: 2, kind: 'info' as const, output: { value: '1' } },
      { ...base, index: 2, attempt: 2, kind: 'invoke' as const },
      { ...base, index: 1, attempt: 1, kind: 'fail' as const },
      { ...base, index: 0, attempt: 1, kind: 'invoke' as const },
    ];
    expect(attemptsOf(history)).toMatchObject([
      { id: 1, outcome: 'fail', completed: 1 },
      { id: 2, outcome: 'info', completed: Infinity, output: undefined },
    ]);
  });
});

describe('JSON lines', () => {
  test('survive a round trip', () => {
    const { recorder } = recorderAt();
    recorder
      .invoke('a', 'compareAndSwap', 'k\u0000\n', { expected: null, value: 'é' })
      .ok({ swapped: false, value: null });
    expect(parseHistory(formatHistory(recorder.history()))).toEqual(JSON.parse(JSON.stringify(recorder.history())));
  });

  test.each([
    ['{', 'line 2: not JSON'],
    ['{"index":0}', 'line 2: "time" is not a number'],
    ['{"index":1e999}', 'line 2: "index" is not a number'],
    ['{"index":0,"time":0,"attempt":0,"kind":"done"}', 'line 2: unknown kind "done"'],
    ['{"index":0,"time":0,"attempt":0,"kind":"ok","op":"scan"}', 'line 2: unknown op "scan"'],
    ['5', 'line 2: not an object'],
    ['null', 'line 2: not an object'],
    ['{"index":0,"time":0,"attempt":0,"kind":"ok","op":"get"}', 'line 2: "key" is not a string'],
    [
      '{"index":0,"time":0,"attempt":0,"kind":"ok","op":"get","key":"k","input":null}',
      'line 2: "input" is not an object',
    ],
    ['{"index":0,"time":0,"attempt":0,"kind":"ok","op":"transaction"}', 'line 2: "input.steps" is not an array'],
    ['{"index":0,"time":0,"attempt":0,"kind":"ok","op":"transaction","input":{}}', '"input.steps" is not an array'],
  ])('%s is rejected', (line, message) => {
    expect(() => parseHistory(` \r\n${line}`)).toThrow(message);
  });

  test('merging orders by time, and treats simultaneous entries as concurrent', () => {
    const one = recorderAt();
    one.recorder.invoke('a', 'put', 'k', { value: '1' }).ok();
    const two = recorderAt();
    two.recorder.invoke('a', 'get', 'k').ok({ value: null });
    const merged = mergeHistories(one.recorder.history(), two.recorder.history());
    expect(merged.map((entry) => `${entry.index} ${entry.process} ${entry.attempt} ${entry.kind}`)).toEqual([
      '0 0/a 0 invoke',
      '1 1/a 1 invoke',
      '2 0/a 0 ok',
      '3 1/a 1 ok',
    ]);
  });
});

test('merged histories follow the common clock, not the recording order', () => {
  const [one, two] = [recorderAt(), recorderAt()];
  const put = one.recorder.invoke('a', 'put', 'k', { value: '1' });
  for (const { tick } of [one, two, two, two]) tick();
  put.ok();
  two.recorder.invoke('a', 'get', 'k').ok({ value: '1' });
  for (const { tick } of [one, one, one, one]) tick();
  one.recorder.invoke('a', 'delete', 'k').ok();
  const merged = mergeHistories(two.recorder.history(), one.recorder.history().toReversed());
  expect(merged.map(({ time, kind, op, attempt }) => `${time} ${kind} ${op} ${attempt}`)).toEqual([
    '0 invoke put 1',
    '1 ok put 1',
    '3 invoke get 0',
    '3 ok get 0',
    '5 invoke delete 2',
    '5 ok delete 2',
  ]);
});

describe('text forms of bytes', () => {
  const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
  test('short printable values are shown, all others as length and hash', () => {
    expect(valueOf(bytes('value-1'))).toBe('value-1');
    expect(valueOf(bytes(''))).toBe('');
    expect(valueOf(bytes('#x'))).toMatch(/^#2:[0-9a-f]{16}$/);
    expect(valueOf(new Uint8Array([0, 1]))).toMatch(/^#2:/);
    expect(valueOf(bytes('x'.repeat(33)))).toMatch(/^#33:/);
  });

  test('values that differ in one byte, or in length, get different texts', () => {
    const texts = new Set<string>();
    for (let at = 0; at < 200; at++) {
      const value = new Uint8Array(200).fill(7);
      value[at] = 8;
      texts.add(valueOf(value));
      texts.add(valueOf(new Uint8Array(at).fill(0)));
    }
    expect(texts.size).toBe(400);
  });

  test('keys keep every byte, and their order', () => {
    expect(keyOf(new Uint8Array([0, 255, 65]))).toBe('\u0000\u00ffA');
    expect(keyOf(new Uint8Array(10_000).fill(65))).toHaveLength(10_000);
  });
});

describe('transactions', () => {
  const steps: readonly TransactionStep[] = [
    { op: 'get', key: 'a', value: '1' },
    { op: 'get', key: 'a', value: null, current: true },
    { op: 'put', key: 'a', value: '2' },
    { op: 'scan', start: 'a', end: '', limit: 2, pairs: [['a', '2']] },
    { op: 'list', key: 'l', elements: [1] },
    { op: 'list', key: 'l', elements: [], current: true },
    { op: 'append', key: 'l', element: 2 },
    { op: 'add', key: 'x', amount: 3, found: 4 },
    { op: 'balance', key: 'x', found: 7 },
  ];
  const times = { invokedTime: 1, completedTime: 2, startTs: 5n };
  const committed: Transaction = {
    ...times,
    attempt: 1,
    id: 'mine',
    process: 'p',
    mode: 'pessimistic',
    steps,
    outcome: 'ok',
    commitTs: 6n,
    invoked: 3,
    completed: 4,
  };

  test('round-trip through JSON lines in invocation order, without read results in invocations', () => {
    const open: Transaction = {
      ...times,
      attempt: 0,
      id: 'T0',
      process: 'q',
      mode: 'optimistic',
      steps: [],
      outcome: 'info',
      commitTs: undefined,
      invoked: 1,
      completed: Infinity,
      completedTime: Infinity,
    };
    const entries = transactionEntriesOf([committed, open]);
    expect(entries.map(({ index, kind }) => `${index} ${kind}`)).toEqual(['1 invoke', '3 invoke', '4 ok']);
    expect(entries[1]?.input.steps).toEqual([
      { op: 'get', key: 'a' },
      { op: 'get', key: 'a', current: true },
      { op: 'put', key: 'a', value: '2' },
      { op: 'scan', start: 'a', end: '', limit: 2 },
      { op: 'list', key: 'l' },
      { op: 'list', key: 'l', current: true },
      { op: 'append', key: 'l', element: 2 },
      { op: 'add', key: 'x', amount: 3 },
      { op: 'balance', key: 'x' },
    ]);
    const text = formatHistory(entries);
    expect(transactionsOf(parseTransactions(text).toReversed())).toEqual([open, committed]);
    expect(parseHistory(text)).toEqual([]);
  });

  test.each<[string, Partial<Transaction>]>([
    ['with timestamps of a cluster', { startTs: 450_000_000_000_000_001n, commitTs: 450_000_000_000_000_002n }],
    ['without timestamps', { startTs: undefined, commitTs: undefined }],
    ['failed', { outcome: 'fail', steps: [], commitTs: undefined }],
  ])('a transaction %s round-trips through JSON lines mixed with register operations', (_name, how) => {
    const { recorder } = recorderAt();
    recorder.invoke('a', 'get', 'k').ok({ value: null });
    const text = formatHistory([...recorder.history(), ...transactionEntriesOf([{ ...committed, ...how }])]);
    expect(transactionsOf(parseTransactions(text))).toEqual([{ ...committed, ...how }]);
    expect(parseHistory(text)).toHaveLength(2);
  });

  test('a transaction that ended with `info` is open', () => {
    const [begin, end] = transactionEntriesOf([committed]) as [TransactionEntry, TransactionEntry];
    expect(transactionsOf([begin, { ...end, kind: 'info' }])).toMatchObject([
      { outcome: 'info', completed: Infinity, completedTime: Infinity, commitTs: undefined },
    ]);
  });

  test('a malformed history is rejected', () => {
    const [begin, end] = transactionEntriesOf([committed]) as [TransactionEntry, TransactionEntry];
    const words =
      (...entries: TransactionEntry[]): (() => unknown) =>
      () =>
        transactionsOf(entries);
    expect(words(end)).toThrow('attempt 1 completes without an invocation');
    expect(words(begin, begin)).toThrow('attempt 1 is invoked twice');
    expect(words(begin, end, end)).toThrow('attempt 1 completes twice');
    expect(words(begin, { ...end, index: begin.index })).toThrow('attempt 1 completes before its invocation');
    for (const startTs of ['x1', '1x', '', '1'.repeat(21)])
      expect(words({ ...begin, input: { steps: [], startTs } })).toThrow('is not a decimal timestamp');
  });
});

describe('transaction recorder', () => {
  const planned: readonly TransactionStep[] = [{ op: 'get', key: 'a' }];
  const read: readonly TransactionStep[] = [{ op: 'get', key: 'a', value: '1' }];

  test.each<[string, (one: RecordedTransaction) => void, Partial<Transaction>]>([
    ['never ended', () => undefined, { outcome: 'info', steps: planned, completed: Infinity }],
    [
      'committed',
      (one) => one.ok({ steps: read, startTs: 1n, commitTs: 2n }),
      { outcome: 'ok', steps: read, startTs: 1n, commitTs: 2n, completed: 1, completedTime: 7 },
    ],
    ['failed', (one) => one.fail({ startTs: 1n }), { outcome: 'fail', steps: planned, startTs: 1n, completed: 1 }],
    [
      'undetermined',
      (one) => one.info({ steps: read, startTs: 1n }),
      { outcome: 'info', steps: read, startTs: 1n, completed: Infinity, completedTime: Infinity },
    ],
    [
      'undetermined, whatever is reported later',
      (one) => {
        one.info();
        one.ok({ commitTs: 2n });
      },
      { outcome: 'info', commitTs: undefined, completed: Infinity },
    ],
  ])('%s', (_name, end, expected) => {
    const recorder = new TransactionRecorder({ time: () => 7 });
    end(recorder.begin('p', planned));
    expect(recorder.transactions()).toMatchObject([{ id: 'T0', invoked: 0, invokedTime: 7, ...expected }]);
  });

  test('each invocation and completion has a unique index', () => {
    const recorder = new TransactionRecorder({ time: () => 0 });
    recorder.begin('p', planned, { id: 'mine', mode: 'pessimistic' }).ok();
    recorder.begin('p', planned).fail();
    expect(recorder.transactions()).toMatchObject([
      { id: 'mine', mode: 'pessimistic', invoked: 0, completed: 1 },
      { id: 'T1', mode: 'optimistic', invoked: 2, completed: 3 },
    ]);
    expect(transactionsOf(recorder.history())).toEqual(recorder.transactions());
  });

  test('it is full when the steps and their read results reach the limit', () => {
    const recorder = new TransactionRecorder({ time: () => 0, maxSteps: 6 });
    const scan = { op: 'scan', start: '', end: '', limit: 9 } as const;
    const one = recorder.begin('p', [scan, { op: 'list', key: 'l' }]);
    one.ok({
      steps: [
        { ...scan, pairs: [['a', '1']] },
        { op: 'list', key: 'l', elements: [1, 2] },
      ],
    });
    expect(recorder.full).toBe(false);
    recorder.begin('p', planned);
    expect(recorder.full).toBe(true);
    expect(() => recorder.begin('p', planned)).toThrow('maxSteps: more than 6 steps');
  });
});
