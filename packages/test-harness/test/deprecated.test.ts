import { HistoryRecorder } from '@tikv-client/checkers';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryTarget, MemoryTxnStore } from '@tikv-client/workloads/internal';
import { describe, expect, onTestFinished, test } from 'vitest';
import { completeClient } from '../src/deprecated/minimal-client.js';
import { planDemo } from './cli/plan-of.js';
import * as harness from '../src/index.js';
import type { FaultAction, Format1Result, MinimalClient, MinimalTarget } from '../src/index.js';
import { sampleResult, sampleWorkload } from './sample-result.js';

const { bytesOf, textOf } = harness;
const everything = new Uint8Array(0);

/** A client without `delete`, `reverseScan`, `batchGetForUpdate`, or `rollback` inside `runTransaction`. */
function minimalClient(store: MemoryTarget, transactions: MemoryTxnStore): MinimalClient {
  const txn = transactions.client();
  const without = <T extends object>(value: T, ...names: string[]): T =>
    new Proxy(value, {
      get(target, name) {
        const member: unknown = names.includes(String(name)) ? undefined : Reflect.get(target, name);
        return typeof member === 'function' ? (member.bind(target) as unknown) : member;
      },
    });
  return {
    raw: without(store, 'delete', 'reverseScan'),
    txn: {
      snapshot: (timestamp) => txn.snapshot(timestamp),
      begin: async (mode) => without(await txn.begin(mode), 'batchGetForUpdate'),
      runTransaction: (mode, work) =>
        txn.runTransaction(mode, (body) => work(without(body, 'batchGetForUpdate', 'rollback'))),
    },
    rawWirePrefix: everything,
    backoffs: () => ({}),
    close: async () => undefined,
  };
}

function memoryStores() {
  const clock = new SimulatedClock();
  const store = new MemoryTarget();
  const transactions = new MemoryTxnStore(clock, new SeededRandom(1), 'none', 0);
  return { clock, store, transactions, client: minimalClient(store, transactions) };
}

describe('faults', () => {
  test('--faults kill-store means stop-store', async () => {
    expect(await planDemo('--faults split,kill-store,stop-store')).toMatchObject({
      options: { faults: ['split', 'stop-store'] },
    });
  });

  test('planFaults plans actions for a list of names', () => {
    const faults = harness.parseFaults('kill-store,pd-leaderless');
    const plan = harness.planFaults({ faults, durationMs: 10_000, stores: 1 }, new SeededRandom(1));
    expect(plan.map(({ action }) => harness.describeFault(action)).sort()).toEqual([
      'PD has a leader again',
      'PD loses its leader',
      'store 1 dies',
      'store 1 returns',
    ]);
    expect(harness.parseFaults('all')).toEqual(harness.faultNames);
    expect(() => harness.parseFaults('flood')).toThrow(TypeError);
  });
});

describe('targets', () => {
  test('runDemo prepares a DemoTarget, performs its faults and heals it', async () => {
    const { clock, client } = memoryStores();
    const calls: Array<string | FaultAction> = [];
    const target: MinimalTarget = {
      description: 'a map',
      prefix: bytesOf('test/'),
      stores: 1,
      connect: async () => client,
      prepare: async (mode, prefix) => void calls.push(`${mode} ${textOf(prefix)}`),
      perform: async (action) => void calls.push(action),
      heal: async () => void calls.push('heal'),
      close: async () => undefined,
    };
    const input = { mode: 'txn', workloads: ['bank'], faults: ['kill-store'], durationMs: 300, concurrency: 4 };
    const ignore = (): void => undefined;
    const { signal } = new AbortController();
    const result = await clock.runUntil(
      harness.runDemo(harness.demoOptionsSchema.parse({ ...input, accounts: 10 }), {
        clock,
        signal,
        openTarget: async () => target,
        onProgress: ignore,
        onWorkload: ignore,
      }),
    );
    expect(result).toMatchObject({ ok: true, settings: { mode: 'txn' }, workloads: [{ workload: 'bank' }] });
    expect(calls).toEqual([
      'txn test/txn/bank/',
      { fault: 'kill-store', store: 0 },
      { fault: 'start-store', store: 0 },
      'heal',
    ]);
  });

  test('without delete and reverseScan, deletes fail and reverse scans read forwards', async () => {
    const { raw } = completeClient(memoryStores().client);
    const keys = Array.from({ length: 1030 }, (_, at) => bytesOf(String(at).padStart(4, '0')));
    await raw.batchPut(keys.map((key) => ({ key, value: key })));
    await expect(raw.delete(bytesOf('1028'))).rejects.toThrow('does not implement delete');
    const pairs = await raw.reverseScan(everything, everything, 7);
    expect(pairs.map(({ key }) => textOf(key)).join()).toBe('1029,1028,1027,1026,1025,1024,1023');
  });

  test('batchGetForUpdate and rollback are derived from the other transaction methods', async () => {
    const { clock, client, transactions } = memoryStores();
    const { txn } = completeClient(client);
    await clock.runUntil(txn.runTransaction('optimistic', async (body) => body.put(bytesOf('a'), bytesOf('1'))));
    const found = await clock.runUntil(
      txn.runTransaction('pessimistic', async (body) => {
        const pairs = await body.batchGetForUpdate([bytesOf('a'), bytesOf('b')]);
        body.put(bytesOf('b'), bytesOf('2'));
        await body.rollback();
        return pairs.map(({ key }) => textOf(key));
      }),
    );
    expect(found).toEqual(['a']);
    expect(transactions.keys()).toEqual(['a']);
  });

  test('openClusterTarget cleans up the key space that mode names', async () => {
    const { store, client } = memoryStores();
    const address = { pd: ['pd:2379'], apiVersion: 1, keyspace: undefined, mode: 'raw', timeoutMs: 100 } as const;
    const target = await harness.openClusterTarget(address, async () => client);
    await store.put(Buffer.concat([target.prefix, bytesOf('k')]), bytesOf('v'));
    await target.close();
    expect([store.keys(), target.stores]).toEqual([[], 0]);
  });

  test('an embedded target performs actions and heals', async () => {
    const target = await harness.openEmbeddedTarget({ apiVersion: 1, stores: 1, regions: 1, seed: 1 });
    onTestFinished(() => target.close());
    const connect = async (timeoutMs: number) => {
      const client = await target.connect({ interceptors: [], atomic: false, timeoutMs });
      onTestFinished(() => client.close());
      return client;
    };
    const key = bytesOf('demo/raw/a/user3');
    await target.prepare?.('raw', bytesOf('demo/raw/a/'));
    await target.perform?.({ fault: 'split' }, 'raw', key);
    await target.perform?.({ fault: 'kill-store', store: 0 }, 'raw', key);
    await expect((await connect(200)).raw.get(key)).rejects.toThrow(Error);
    await target.heal?.();
    expect(await (await connect(30_000)).raw.get(key)).toBeUndefined();
  });
});

test('modeOf names the modes that run', () => {
  expect([{}, { apiVersion: 1 } as const, { mode: 'txn' } as const].map(harness.modeOf)).toEqual([
    'both',
    'raw',
    'txn',
  ]);
});

test('a result in format 1 is summarised and rendered', () => {
  const { name: _name, stall: _stall, ...row } = sampleWorkload();
  const { replay: _replay, ...rest } = sampleResult();
  const timeline = [0, 750].map((atMs) => ({ atMs, operations: 1, errors: 0, p50Ms: 1, p99Ms: 1 }));
  const result: Format1Result = { ...rest, format: 1, workloads: [{ ...row, workload: 'F', timeline }] };
  expect(harness.formatSummary(result)).toContain('0.50 s without a successful call, in raw F after 0.25 s');
  expect(harness.renderReport(result, { chartScript: '', chartStyle: '' })).toContain('raw F');
});

test('the YCSB building blocks run and verify a transactional workload', async () => {
  const { clock, transactions } = memoryStores();
  const target = transactions.client();
  const journal = new harness.TransactionJournal({ time: () => clock.monotonic(), maxSteps: 10_000 });
  const source = new harness.OperationSource(harness.workloads.A, 10, new SeededRandom(1));
  const statistics = new harness.RunStatistics(0);
  const options = { records: 10, valueBytes: 16, concurrency: 2, operations: 50, signal: new AbortController().signal };
  let stamp = 0;
  const nextStamp = (): number => stamp++;
  const run = async () => {
    const perform = harness.performTransaction(target, journal, new SeededRandom(2), () => undefined);
    await harness.runWorkload(source, perform, options, { clock, statistics, nextStamp });
    return harness.verifyTransactions(target, journal, { records: source.inserted, truth: undefined });
  };
  const invariants = await clock.runUntil(run());
  expect(statistics.operations).toBe(50);
  expect(new Set(invariants?.map(({ result }) => result))).toEqual(new Set(['held']));
  statistics.endedAt = 5;
  expect(statistics.endedAt).toBe(5);
});

test('verifyRun finds an acknowledged write that is missing', async () => {
  const recorder = new HistoryRecorder({ time: () => 0 });
  recorder.invoke('writer', 'put', textOf(harness.recordKey(0)), { value: 'lost' }).ok();
  const [finalState] = await harness.verifyRun(new MemoryTarget(), recorder, { records: 1, prefix: everything });
  expect(finalState?.result).toBe('violated');
});
