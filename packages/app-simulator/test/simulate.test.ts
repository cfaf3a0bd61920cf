// @module-tag slow
import assert from 'node:assert/strict';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { ConfigError, createTikvClient, UndeterminedError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { simulateEtcd, simulateTikv, SimulationError } from '../src/index.js';
import type { EtcdSimulationOptions, ProcessMain, SetupContext, TikvSimulationOptions } from '../src/index.js';

async function failureOf(simulation: Promise<unknown>): Promise<SimulationError> {
  const error = await simulation.catch((thrown: unknown) => thrown);
  assert.ok(error instanceof SimulationError, String(error));
  return error;
}

const small = { processes: 1, cluster: { members: 1 } };
const put = { ...small, run: ({ client }) => client.put('k', 'v') } satisfies EtcdSimulationOptions;

describe('a fault at a write', () => {
  const cases = [
    ['crash:before', [], false],
    ['crash:after', [], true],
    ['restart:before', ['ok after 1 restarts'], true],
    ['lost-request:before', ['UndeterminedError'], false],
    ['lost-response:after', ['UndeterminedError'], true],
    ['pause:before', ['ok after 0 restarts'], true],
    ['leader-change:before', ['ok after 0 restarts'], true],
  ] as const;

  const report = (writing: Promise<unknown>, restarts: number): Promise<string> =>
    writing.then(
      () => `ok after ${restarts} restarts`,
      (error: Error) => error.name,
    );

  test.each(cases)('TiKV, %s', async (fault, seen, isApplied) => {
    const { faults } = await simulateTikv({
      processes: 1,
      replay: `0 p0:${fault}-write-1`,
      setup: (): string[] => [],
      async run({ client, state, restarts }) {
        await client.raw.get('k');
        state.push(await report(client.raw.compareAndSwap('k', { previous: undefined, value: 'v' }), restarts));
      },
      client: { raw: { atomic: true } },
      check: async ({ client, state }) =>
        expect([state, Boolean(await client.raw.get('k'))]).toEqual([seen, isApplied]),
    });
    expect(Object.entries(faults).filter(([, count]) => count > 0)).toEqual([[fault.split(':')[0], 1]]);
  });

  test.each(cases)('etcd, %s', async (fault, seen, isApplied) => {
    const { faults } = await simulateEtcd({
      processes: 1,
      replay: `0 p0:${fault}-write-1`,
      setup: (): string[] => [],
      async run({ client, state, restarts }) {
        await client.get('k');
        state.push(await report(client.put('k', 'v'), restarts));
      },
      check: async ({ client, state }) => expect([state, Boolean(await client.get('k'))]).toEqual([seen, isApplied]),
    });
    expect(Object.entries(faults).filter(([, count]) => count > 0)).toEqual([[fault.split(':')[0], 1]]);
  });

  test('a pause outlasts a lease that is longer than faultMs', async () => {
    await simulateEtcd({
      ...small,
      replay: '0 p0:pause:after-write-2',
      async run({ client }) {
        await client.put('k', 'v', { lease: (await client.leases.grant(40)).id });
      },
      check: async ({ client }) => expect(await client.get('k')).toBeUndefined(),
    });
  });

  test('a transaction survives a short pause', async () => {
    await simulateTikv({
      processes: 1,
      replay: '0 p0:pause:before-write-1:short',
      setup: (): number[] => [],
      async run({ client, clock, state }) {
        const start = clock.now();
        await client.runTransaction(async (txn) => txn.put('k', 'v'));
        state.push(Math.floor((clock.now() - start) / 1_000));
      },
      check: ({ state }) => expect(state).toEqual([24]),
    });
  });

  test('a split strikes a client that the process created, and the story omits the keyspace', async () => {
    const { message } = await failureOf(
      simulateTikv({
        processes: 1,
        cluster: { apiVersion: 2 },
        replay: '0 p0:split:before-write-1',
        async run({ endpoints, deps }) {
          const own = await createTikvClient({ pd: endpoints }, deps);
          await own.runTransaction(async (txn) => txn.put('k', 'v'));
          await own.close();
        },
        check: () => false,
      }),
    );
    expect(message).toMatch(/commit k=v -> epochNotMatch.*FAULT: a region splits.*commit k=v -> ok/s);
  });
});

describe('a failure', () => {
  test('is shrunk to the fault that it needs, and replays', { tags: 'quick' }, async () => {
    const options = {
      ...small,
      processes: 8,
      faults: ['lost-response'],
      run: ({ client, id }) => client.put(`k${id}`, 'v').catch(() => (id === 5 ? client.put('k5', 'v') : undefined)),
      check: async ({ client }) => assert.equal((await client.get('k5'))?.version, 1n, 'written twice'),
    } satisfies EtcdSimulationOptions;
    const error = await failureOf(simulateEtcd(options));
    expect(error).toMatchObject({ kind: 'check', cause: { name: 'AssertionError' } });
    expect(error.replay).toMatch(/^\d+ p5:lost-response:after-write-1$/);
    expect(error.message).toMatch(
      /written twice.*put k5=v -> ok.*p5 {2}FAULT: the put response is lost.*put k5=v -> ok/s,
    );
    expect((await failureOf(simulateEtcd({ ...options, replay: error.replay }))).message).toBe(error.message);
  });

  const lose = { ...small, replay: '0 p0:lost-response:after-write-1' };
  const rethrow = (wrap: (error: Error) => Error): EtcdSimulationOptions => ({
    ...lose,
    run: ({ client }) => client.put('k', 'v').catch((error: Error) => Promise.reject(wrap(error))),
  });

  test.each<[string, (error: Error) => Error]>([
    ['as it is', (error) => error],
    ['as a cause', (cause) => new Error('cannot save', { cause })],
  ])('is not caused by an error that a fault explains, %s', async (_, wrap) => {
    expect(await simulateEtcd(rethrow(wrap))).toMatchObject({ runs: 1, requests: 1, explainedErrors: 1 });
  });

  test.each<[string, EtcdSimulationOptions, string]>([
    ['an error in setup', { ...put, setup: () => assert.fail() }, 'setup'],
    ['a bug in an error handler', rethrow(() => new TypeError('bug')), 'process'],
    [
      'a bug beside an explained error',
      rethrow((error) => new AggregateError([error, new TypeError('bug')])),
      'process',
    ],
    ['a misuse after a fault', { ...lose, run: (p) => put.run(p).catch(() => p.client.put('', '')) }, 'process'],
    ['a client error without a fault', { ...small, run: () => Promise.reject(new UndeterminedError('x')) }, 'process'],
    ['a timer that throws', { ...small, run: async ({ clock }) => clock.setTimer(1, () => assert.fail()) }, 'process'],
    ['a check that hangs', { ...put, limitMs: 1_000, check: () => new Promise(() => undefined) }, 'unfinished'],
    ['faults that cannot strike', { ...put, seeds: 1, faults: ['leader-change'] }, 'untested'],
    ['a replay that cannot strike', { ...put, replay: '1 p0:leader-change:before-write-1' }, 'untested'],
    ['an outdated replay', { ...put, replay: '1 p0:crash:after-write-2' }, 'untested'],
  ])('is caused by %s', async (_, options, kind) => {
    expect((await failureOf(simulateEtcd(options))).kind).toBe(kind);
  });

  test('is caused by processes that only connect', async () => {
    const error = await failureOf(
      simulateTikv({ processes: 1, cluster: { apiVersion: 2 }, run: async () => undefined }),
    );
    expect(error.message).toMatch(/^no process read or wrote/);
  });

  test('shows notes of any type, and a thrown value that is not an error', async () => {
    const simulation = simulateEtcd({
      ...small,
      async run({ note }) {
        for (const value of [undefined, { order: 1 }, 'text']) note(value as string);
        AbortSignal.abort(42).throwIfAborted();
      },
    });
    expect((await failureOf(simulation)).message).toMatch(/\n42\n.*undefined\n.*\{ order: 1 \}\n.* text\n/s);
  });

  test.each<unknown>(['5s', undefined, NaN])('is caused by a sleep of %s', async (ms) => {
    const { cause } = await failureOf(simulateEtcd({ ...small, run: ({ clock }) => clock.sleep(ms as number) }));
    expect(cause).toMatchObject({ name: 'InvalidArgumentError', field: 'ms' });
  });

  test('shows a read that returned only a count', async () => {
    const simulation = simulateEtcd({
      ...small,
      setup: ({ client }) => client.put('k', 'v'),
      run: ({ client }) => client.range('k', { countOnly: true }),
      check: () => false,
    });
    expect((await failureOf(simulation)).message).toContain('get k -> no key returned (1 in the range)');
  });

  test('names the unfinished processes', async () => {
    const run = { quick: put.run, stuck: () => new Promise(() => undefined) };
    const { message } = await failureOf(simulateEtcd({ cluster: small.cluster, run, limitMs: 1_000 }));
    expect(message).toMatch(/^stuck did not finish within 1 s.*real timer/s);
  });

  test('shows where two runs without faults differ', async () => {
    let runs = 0;
    const error = await failureOf(simulateEtcd({ ...small, run: ({ client }) => client.put('k', String(++runs)) }));
    expect(error.kind).toBe('nondeterministic');
    expect(error.message).toMatch(/First run: .* put k=1 -> ok\nSecond run: .* put k=2 -> ok/);
  });

  test('that does not repeat is reported as such', async () => {
    let runs = 0;
    const error = await failureOf(simulateEtcd({ ...put, check: () => assert.ok(++runs !== 3, 'the third run') }));
    expect(error).toMatchObject({ kind: 'nondeterministic', cause: { message: 'the third run' } });
  });
});

describe('a forgotten await', () => {
  test.each([
    ['setup', 'setup'],
    ['run', 'p0'],
    ['check', 'check'],
  ])('in %s is reported', async (step, actor) => {
    const onEtcd: ProcessMain<EtcdClient> = async ({ client }) => void client.get('k').then(() => assert.fail());
    const onTikv: ProcessMain<TikvClient> = async ({ client }) =>
      void client.runTransaction((txn) => txn.get('k')).then(() => assert.fail());
    const expected = `${actor} returned before its request "get k" completed`;
    await expect(simulateEtcd({ ...put, [step]: onEtcd })).rejects.toThrow(expected);
    await expect(
      simulateTikv({ processes: 1, run: ({ client }) => client.raw.get('k'), [step]: onTikv }),
    ).rejects.toThrow(expected);
  });

  test('is not confused with the commit of secondary keys', async () => {
    const write = ({ client }: { client: TikvClient }) =>
      client.runTransaction(async (txn) => ['a', 'z'].forEach((key) => txn.put(key, 'v')));
    const { runs } = await simulateTikv({
      seeds: 0,
      setup: ({ client }) => client.admin.splitRegions(['m'], { scatter: false }),
      run: write,
      check: write,
    });
    expect(runs).toBe(1);
  });

  test('is not confused with an iterator that reads ahead', async () => {
    const { runs } = await simulateTikv({
      processes: 1,
      seeds: 0,
      setup: ({ client }) =>
        client.runTransaction(async (txn) => {
          for (let at = 100; at < 700; at += 1) txn.put(`k${at}`, 'v');
        }),
      run: ({ client }) =>
        client.runTransaction(async (txn) => {
          const pairs: unknown[] = [];
          for await (const pair of txn.scanIterator({ prefix: 'k' })) if (pairs.push(pair) > 300) break;
        }),
    });
    expect(runs).toBe(1);
  });

  test('is not confused with a lock or a watch that stays open', async () => {
    const hold = async ({ client, random }: SetupContext<EtcdClient>): Promise<void> => {
      await client.watch({ prefix: 'lock' });
      await client.lock(`lock${random.next()}`);
    };
    expect((await simulateEtcd({ seeds: 0, setup: hold, run: hold, check: hold })).runs).toBe(1);
  });
});

describe('a worker', () => {
  test('is counted if the signal stops it, even while it polls without a delay', async () => {
    const { stoppedProcesses } = await simulateEtcd({
      cluster: small.cluster,
      seeds: 0,
      stopAfterMs: 500,
      run: {
        quick: put.run,
        sleeper: ({ clock, signal }) => clock.sleep(120_000, signal),
        async poller({ clock, signal }) {
          while (!signal.aborted) await clock.sleep(0);
        },
      },
    });
    expect(stoppedProcesses).toBe(2);
  });

  test('that ignores its signal fails after a bounded number of requests', async () => {
    const simulation = simulateEtcd({
      ...small,
      replay: '0',
      stopAfterRequests: 10,
      async run({ client }) {
        for (;;) await client.get('k');
      },
    });
    await expect(simulation).rejects.toThrow(/^p0 did not finish within 1000 requests/);
  });

  test('runs until a while after the last fault has healed', async () => {
    let seconds = 0;
    await simulateEtcd({
      cluster: small.cluster,
      replay: '0 p0:pause:after-write-1',
      run: {
        paused: ({ endpoints, deps }) => createEtcdClient({ endpoints }, deps).put('k', 'v'),
        async worker({ clock, signal }) {
          for (; ; seconds += 1) await clock.sleep(1_000, signal);
        },
      },
    });
    expect(seconds).toBe(12 + 5);
  });

  test('that never sleeps stops after stopAfterRequests', async () => {
    const { requests } = await simulateEtcd({
      ...small,
      seeds: 0,
      stopAfterRequests: 10,
      async run({ client, signal }) {
        while (!signal.aborted) await client.put('k', 'v', { signal });
      },
    });
    expect(requests).toBe(10);
  });
});

test('the signal stops a run in progress', async () => {
  const stop = new AbortController();
  let steps = 0;
  const simulation = simulateEtcd({
    ...small,
    signal: stop.signal,
    async run({ clock }) {
      for (;;) {
        if (++steps === 3) stop.abort(new Error('enough'));
        await clock.sleep(1_000);
      }
    },
  });
  await expect(simulation).rejects.toThrow(/^enough$/);
  expect(steps).toBe(3);
});

test('fake timers are rejected', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  await expect(simulateEtcd(put)).rejects.toThrow('fake timers');
});

test.each<[string, object]>([
  ['chek', { chek: 1 }],
  ['check', { check: 1 }],
  ['run', { run: undefined }],
  ['processes', { processes: 0 }],
  ['processes', { processes: 2, run: { only: put.run } }],
  ['seeds', { seeds: 1.5 }],
  ['faults', { faults: ['flood'] }],
  ['signal', { signal: {} }],
  ['replay', { replay: 7 }],
  ['replay', { replay: '1 p3:crash:after-write-1' }],
  ['client.pd', { client: { pd: 'pd:2379' } }],
  ['timeout', { client: { timeout: 1 } }],
  ['stores', { cluster: { stores: 0 } }],
])('an invalid %s is rejected: %j', async (field, options) => {
  const valid: TikvSimulationOptions = { run: ({ client }) => client.raw.get('k') };
  const simulation = simulateTikv({ ...valid, ...options });
  await expect(simulation).rejects.toThrow(ConfigError);
  await expect(simulation).rejects.toMatchObject({ field });
});
