// @module-tag slow
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryTarget, MemoryTxnStore } from '@tikv-client/workloads/internal';
import type { TxnBug } from '@tikv-client/workloads/internal';
import { describe, expect, test } from 'vitest';
import { demoOptionsSchema, formatSummary, openClusterTarget, runDemo } from '../src/index.js';
import type {
  AttemptInterceptor,
  DemoInput,
  DemoResult,
  OpenedClient,
  RawTarget,
  Target,
  TargetFaults,
} from '../src/index.js';

/** The bugs that can be seeded in the fake store. */
type Bug = 'none' | 'loses a write' | 'reads old values' | 'cannot read back A' | 'cannot clean up';

/**
 * A client of an in-memory store. Each call is one attempt that takes a few simulated milliseconds, and passes through
 * the interceptors as on a real cluster.
 */
function clientOn(
  store: MemoryTarget,
  clock: SimulatedClock,
  bug: Bug,
  interceptors: readonly AttemptInterceptor[],
  transactions: MemoryTxnStore,
): OpenedClient {
  const random = new SeededRandom(9);
  const old = new Map<string, Uint8Array>();
  let puts = 0;
  const attempt = async <T extends object>(name: string, request: object, work: () => Promise<T>): Promise<T> => {
    const call = { target: { storeId: 1n, regionId: 1n, address: 's' }, command: { name }, request, attempt: 1 };
    let next: (one: typeof call) => Promise<unknown> = async () => {
      await clock.sleep(1 + random.next() * 3);
      const reply = await work();
      await clock.sleep(1 + random.next() * 3);
      return reply;
    };
    for (const interceptor of interceptors.toReversed()) {
      const inner = next;
      next = (one) => interceptor.intercept(one, inner);
    }
    return (await next(call)) as T;
  };
  const raw: RawTarget = {
    async get(key) {
      const { value, notFound } = await attempt('RawGet', { key }, async () => {
        const name = Buffer.from(key).toString();
        const found = (bug === 'reads old values' ? old.get(name) : undefined) ?? (await store.get(key));
        return { value: found ?? new Uint8Array(0), notFound: found === undefined };
      });
      return notFound ? undefined : value;
    },
    async put(key, value) {
      await attempt('RawPut', { key, value }, async () => {
        puts += 1;
        const before = await store.get(key);
        if (before !== undefined) old.set(Buffer.from(key).toString(), before);
        if (bug !== 'loses a write' || puts % 10 !== 0) await store.put(key, value);
        return {};
      });
    },
    async delete(key) {
      await attempt('RawDelete', { key }, async () => {
        await store.delete(key);
        return {};
      });
    },
    async compareAndSwap(key, expected, value) {
      const request = {
        key,
        value,
        previousNotExist: expected === undefined,
        previousValue: expected ?? new Uint8Array(0),
      };
      const reply = await attempt('RawCompareAndSwap', request, async () => {
        const found = await store.get(key);
        const { swapped } = await store.compareAndSwap(key, expected, value);
        return { succeed: swapped, previousNotExist: found === undefined, previousValue: found ?? new Uint8Array(0) };
      });
      return { swapped: reply.succeed, found: reply.previousNotExist ? undefined : reply.previousValue };
    },
    reverseScan: async (start, end, limit) =>
      (
        await attempt('RawScan', { startKey: end, endKey: start, limit, reverse: true }, async () => ({
          kvs: await store.reverseScan(start, end, limit),
        }))
      ).kvs,
    scan: async (start, end, limit) =>
      (
        await attempt('RawScan', { startKey: start, endKey: end, limit }, async () => ({
          kvs: await store.scan(start, end, limit),
        }))
      ).kvs,
    async batchGet(keys) {
      if (bug === 'cannot read back A' && Buffer.from(keys[0]!).includes('/a/')) throw new Error('no answer');
      return (await attempt('RawBatchGet', { keys }, async () => ({ pairs: await store.batchGet(keys) }))).pairs;
    },
    async batchPut(pairs) {
      await attempt('RawBatchPut', { pairs }, async () => {
        await store.batchPut(pairs);
        return {};
      });
    },
    deleteRange: (start, end) => store.deleteRange(start, end),
  };
  const rawWirePrefix = new Uint8Array(0);
  return { raw, txn: transactions.client(), rawWirePrefix, backoffs: () => ({}), close: async () => undefined };
}

const usual = ['split', 'transfer-leader', 'stop-store', 'pd-leaderless'];
const letters = ['A', 'B', 'C', 'D', 'E', 'F'];

interface Run {
  readonly result: DemoResult;
  readonly store: MemoryTarget;
  readonly transactions: MemoryTxnStore;
  /** The names of the injected faults. `undone` counts those that were healed. */
  readonly begun: readonly string[];
  readonly undone: number;
}

async function run(
  input: DemoInput,
  bug: Bug = 'none',
  signal = new AbortController().signal,
  txnBug: TxnBug = 'none',
  truth = true,
  preparationMs = 0,
): Promise<Run> {
  const clock = new SimulatedClock();
  const store = new MemoryTarget();
  const transactions = new MemoryTxnStore(clock, new SeededRandom(11), txnBug);
  const begun: string[] = [];
  let undone = 0;
  const faults: TargetFaults = {
    names: usual,
    draw: (name) => ({
      name,
      text: name,
      lasts: true,
      perform: async () => {
        begun.push(name);
        return () => void (undone += 1);
      },
    }),
  };
  const target: Target = {
    description: 'a map',
    prefix: Buffer.from('test/'),
    connect: async ({ interceptors }) => clientOn(store, clock, bug, interceptors, transactions),
    ...(truth ? { truth: (key) => transactions.truth(key) } : {}),
    split: () => clock.sleep(preparationMs),
    faults,
    async close() {
      if (bug === 'cannot clean up') throw new Error('deadline exceeded');
    },
  };
  const options = demoOptionsSchema.parse({ mode: 'raw', records: 100, concurrency: 8, durationMs: 2000, ...input });
  const demo = runDemo(options, {
    clock,
    openTarget: async () => target,
    signal,
    onProgress: () => undefined,
    onWorkload: () => undefined,
  });
  const result = await clock.runUntil(demo);
  if (result === undefined) throw new Error('no result');
  return { result, store, transactions, begun, undone };
}

describe('the demo', () => {
  test('a failed clean-up is a warning that names the prefix, and the verdict stands', async () => {
    const { result } = await run({ durationMs: 100, workloads: ['A'] }, 'cannot clean up');
    expect(result).toMatchObject({ ok: true, failure: undefined });
    expect(formatSummary(result)).toContain(
      'warning: the clean-up failed, so keys may remain below test/ (Error: deadline exceeded)',
    );
  });

  test(
    'all six workloads on a correct store: every invariant holds, and faults are planned, injected and healed',
    { tags: 'quick' },
    async () => {
      const { result, begun, undone, store } = await run({ durationMs: 500, workloads: letters });
      expect(result).toMatchObject({ ok: true, interrupted: false, failure: undefined });
      expect(result.workloads.map(({ name }) => name)).toEqual(letters);
      for (const row of result.workloads) {
        expect(row.operations).toBeGreaterThan(120);
        expect(row.loadSeconds).toBeGreaterThanOrEqual(0.5);
        expect(row.seconds).toBeGreaterThan(row.loadSeconds!);
        expect(row.invariants.map((invariant) => invariant.result)).toEqual(['held', 'held']);
        expect(row.faults).toHaveLength(8);
        expect(row.timeline.reduce((sum, point) => sum + point.operations, 0)).toBe(row.operations);
      }
      expect(begun).toHaveLength(48);
      expect(undone).toBe(48);
      expect(store.keys().every((key) => key.startsWith('test/'))).toBe(true);
    },
  );

  test('--operations limits a workload without a duration', async () => {
    const { result } = await run({ workloads: ['B'], durationMs: undefined, operations: 300 });
    expect(result.workloads).toMatchObject([{ operations: 300 }]);
  });

  test.each<[Bug, string]>([
    ['loses a write', 'acknowledged writes are in the final state or overwritten'],
    ['reads old values', 'the history of every key is linearizable'],
  ])('a store that %s is detected', async (bug, invariant) => {
    const { result } = await run({ workloads: ['A'] }, bug);
    expect(result.ok).toBe(false);
    const broken = result.workloads[0]?.invariants.find(({ name }) => name === invariant);
    expect(broken?.result).toBe('violated');
    expect(broken?.findings.length).toBeGreaterThan(0);
  });

  test('a bounded history checks a sample of the keys, and reports that', async () => {
    const { result } = await run({ workloads: ['A'], maxHistory: 1000, durationMs: 4000 });
    expect(result.ok).toBe(true);
    expect(result.workloads[0]?.invariants[1]?.detail).toMatch(/a random \d+ of 100 keys \(\d+ of \d+ attempts\)/);
  });

  test('a run that is interrupted before it starts returns an empty result, not a failure', async () => {
    const abort = new AbortController();
    abort.abort(new Error('interrupted'));
    const { result } = await run({}, 'none', abort.signal);
    expect(result).toMatchObject({ interrupted: true, workloads: [], failure: undefined });
  });

  test('data that cannot be read back is inconclusive, and the counts and later workloads are still reported', async () => {
    const { result } = await run({ workloads: ['A', 'B'] }, 'cannot read back A');
    expect(result).toMatchObject({ ok: false, failure: undefined });
    const [first, second] = result.workloads;
    expect(first!.operations).toBeGreaterThan(120);
    expect(first!.faults).toHaveLength(8);
    expect(first!.invariants).toEqual([
      {
        name: 'what was written can be read back',
        title: 'the data can be read back',
        result: 'unknown',
        detail: 'Error: no answer',
        findings: [],
      },
    ]);
    expect(second!.invariants.map((invariant) => invariant.result)).toEqual(['held', 'held']);
  });

  test('a target that cannot be opened is a failure in the result', async () => {
    const result = await runDemo(demoOptionsSchema.parse({}), {
      clock: new SimulatedClock(),
      openTarget: () => Promise.reject(new Error('nobody there')),
      signal: new AbortController().signal,
      onProgress: () => undefined,
      onWorkload: () => undefined,
    });
    expect(result).toMatchObject({ ok: false, failure: 'Error: nobody there' });
  });
});

describe('transactions in the demo', () => {
  test('both modes on a correct store: every invariant holds, and each mode uses separate keys', async () => {
    const { result, transactions, store } = await run({
      mode: 'both',
      workloads: ['A', 'E', 'F', 'registers', 'bank', 'append'],
      durationMs: 300,
    });
    expect(result).toMatchObject({ ok: true, failure: undefined, settings: { modes: ['raw', 'txn'], apiVersion: 2 } });
    expect(result.workloads.map(({ mode, name }) => `${mode} ${name}`)).toEqual([
      'raw A',
      'raw E',
      'raw F',
      'raw registers',
      'txn bank',
      'txn append',
      'txn registers',
      'txn A',
      'txn E',
      'txn F',
    ]);
    for (const { mode, invariants, operations, faults, undetermined } of result.workloads) {
      expect(invariants.length).toBeGreaterThanOrEqual(2);
      expect(invariants.filter((invariant) => invariant.result !== 'held')).toEqual([]);
      expect(operations).toBeGreaterThan(80);
      expect(faults).toHaveLength(8);
      if (mode === 'raw') expect(undetermined).toBe(0);
    }
    expect(result.workloads[4]?.undetermined).toBeGreaterThan(0);
    expect(result.workloads[4]?.conflicts).toBeGreaterThan(0);
    expect(transactions.keys().some((key) => key.startsWith('test/txn/bank/transfer/'))).toBe(true);
    expect(transactions.keys().every((key) => key.startsWith('test/txn/'))).toBe(true);
    expect(store.keys().every((key) => key.startsWith('test/raw/'))).toBe(true);
  });

  const bankBugs: ReadonlyArray<readonly [TxnBug, readonly string[]]> = [
    ['drops an acknowledged commit', ['every acknowledged', 'every outcome told']],
    ['drops half of a commit', ['money', 'every acknowledged']],
    ['reads the newest version', ['money']],
    ['checks no conflicts', ['money', 'every acknowledged']],
    ['calls a commit failed', ['every acknowledged', 'every outcome told']],
    ['calls a failure committed', ['every acknowledged', 'every outcome told']],
    ['runs a commit of unknown outcome again', ['every acknowledged', 'every outcome told']],
  ];
  const small = {
    mode: 'txn',
    workloads: ['bank'],
    operations: 500,
    durationMs: undefined,
    concurrency: 16,
    accounts: 20,
    records: 1,
  } as const;
  test.each([
    ...bankBugs.map(([bug, names]) => [bug, names, true] as const),
    ['drops an acknowledged commit', ['every acknowledged'], false] as const,
    ['runs a commit of unknown outcome again', ['every acknowledged'], false] as const,
  ])('the bank workload detects a store that %s: %j, with ground truth: %s', async (bug, names, truth) => {
    const { result } = await run({ ...small, workloads: ['bank'] }, 'none', undefined, bug, truth);
    expect(result.ok).toBe(false);
    const broken = result.workloads[0]?.invariants.filter((invariant) => invariant.result === 'violated') ?? [];
    for (const name of names) expect(broken.map((invariant) => invariant.name).join()).toContain(name);
    for (const { findings } of broken) expect(findings.length).toBeGreaterThan(0);
  });

  test.each<[string, TxnBug, string]>([
    ['D', 'drops an acknowledged commit', 'acknowledged writes are in the final snapshot'],
    ['F', 'drops an acknowledged commit', 'every read is the one of its timestamp'],
    ['F', 'reads the newest version', 'every read is the one of its timestamp'],
    ['F', 'checks no conflicts', 'every read is the one of its timestamp'],
    ['F', 'calls a commit failed', 'every outcome told agrees with the versions in the store'],
    ['append', 'drops an acknowledged commit', 'appends and reads of lists are those of snapshot isolation'],
    ['append', 'reads the newest version', 'appends and reads of lists are those of snapshot isolation'],
    ['append', 'checks no conflicts', 'appends and reads of lists are those of snapshot isolation'],
    ['append', 'drops half of a commit', 'on all keys alike'],
    ['rw-register', 'checks no conflicts', 'reads and writes of registers are those of snapshot isolation'],
    ['rw-register', 'reads the newest version', 'reads and writes of registers are those of snapshot isolation'],
    ['set', 'drops an acknowledged commit', 'every acknowledged row is there'],
    ['sequential', 'drops an acknowledged commit', 'whoever sees a write sees those before it'],
    ['long-fork', 'reads the newest version', 'no two reads see lists grow in different orders'],
    ['monotonic', 'reads the newest version', 'no two reads see lists grow in different orders'],
    ['counter', 'checks no conflicts', 'every sum is possible'],
    ['registers', 'reads the newest version', 'every read and scan of registers'],
    ['registers', 'checks no conflicts', 'every read and scan of registers'],
    ['registers', 'calls a failure committed', 'every outcome told agrees with the versions in the store'],
  ])('workload %s detects a store that %s: %s', async (workload, bug, name) => {
    const { result } = await run(
      { ...small, records: 20, operations: 600, workloads: [workload] },
      'none',
      undefined,
      bug,
    );
    const [row] = result.workloads;
    const broken = row?.invariants.filter((invariant) => invariant.result === 'violated') ?? [];
    expect(broken.map((invariant) => invariant.name).join()).toContain(name);
  });

  test('no workload reports a violation on a correct store', async () => {
    const workloads = ['rw-register', 'set', 'sequential', 'long-fork', 'monotonic', 'counter'];
    const { result } = await run({ ...small, operations: 600, workloads });
    expect(result.workloads.map(({ name }) => name)).toEqual(workloads);
    expect(result.workloads.flatMap(({ invariants }) => invariants.flatMap(({ findings }) => findings))).toEqual([]);
    expect(result.ok).toBe(true);
  });

  test('without limits the demo finishes within a minute, even if the workloads are slow to start', async () => {
    const input = { mode: 'both', durationMs: undefined, concurrency: 2, accounts: 10, records: 10 } as const;
    const lengths = async (preparationMs: number): Promise<readonly number[]> => {
      const { result } = await run(input, 'none', undefined, 'none', true, preparationMs);
      expect(result).toMatchObject({ ok: true });
      expect(result.seconds).toBeLessThan(60);
      return result.workloads.map(({ seconds }) => Math.round(seconds));
    };
    expect(await lengths(100)).toEqual(Array(8).fill(5));
    expect(await lengths(4000)).toEqual([5, 2, 2, 2, 2, 2, 2, 2]);
  });

  test('a full journal checks the recorded transactions, and reports the rest', async () => {
    const { result } = await run({
      mode: 'txn',
      workloads: ['A'],
      maxHistory: 1000,
      durationMs: undefined,
      operations: 1500,
    });
    expect(result.ok).toBe(true);
    expect(result.workloads[0]?.invariants[0]?.detail).toMatch(/\d+ more were not recorded/);
  });
});

describe('on a real cluster', () => {
  test('the demo uses only keys with a random prefix, injects no faults, and leaves nothing behind', async () => {
    const clock = new SimulatedClock();
    const store = new MemoryTarget();
    const theirs = ['', 'harness-tikv-client', 'harness-tikv-client/', 'harness-tikv-client0', 't\u0001', '\u00ff'];
    for (const key of theirs) await store.put(Buffer.from(key, 'latin1'), Buffer.from('theirs'));
    const before = store.keys();
    store.touched.length = 0;
    const transactions = new MemoryTxnStore(clock, new SeededRandom(3));
    const options = demoOptionsSchema.parse({
      records: 50,
      concurrency: 4,
      durationMs: 200,
      pd: ['pd:2379'],
      apiVersion: 2,
    });
    const demo = runDemo(options, {
      clock,
      openTarget: () =>
        openClusterTarget(
          { pd: ['pd:2379'], apiVersion: 2, keyspace: 'DEFAULT', modes: ['raw', 'txn'], timeoutMs: 15_000 },
          async (_address, { interceptors }) => clientOn(store, clock, 'none', interceptors, transactions),
          new SeededRandom(5),
        ),
      signal: new AbortController().signal,
      onProgress: () => undefined,
      onWorkload: () => undefined,
    });
    const result = await clock.runUntil(demo);
    expect(result).toMatchObject({ ok: true, workloads: Array.from({ length: 8 }, () => ({ faults: [] })) });
    const touched = [...store.touched.map((key) => Buffer.from(key).toString('latin1')), ...transactions.touched];
    expect(transactions.touched.length).toBeGreaterThan(1000);
    const prefixes = new Set(touched.map((key) => key.slice(0, 37)));
    expect(prefixes.size).toBe(1);
    expect([...prefixes][0]).toMatch(/^harness-tikv-client\/[0-9a-f]{16}\/$/);
    expect(store.keys()).toEqual(before);
    expect(transactions.keys()).toEqual([]);
  });
});
