import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor, TikvClient, TikvClientOptions } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { expectSuccess, expectTypedFailure, Simulated, textOf } from '../hostile/simulated.js';
import type { Outcome } from '../hostile/simulated.js';

/** A small write to three replicas costs about 5.1 units, so the group allows about 20 writes a second. */
const unitsPerSecond = 100;
const twentySeconds = 400;

interface Setup {
  readonly on: Simulated;
  /** Outside the group. */
  readonly other: TikvClient;
  readonly client: TikvClient;
  /** The requests of `client` that were sent. */
  readonly sent: { readonly command: string; readonly request: unknown }[];
}

async function start(options: Partial<TikvClientOptions> = {}): Promise<Setup> {
  const on = await Simulated.start();
  const other = await on.client();
  await on.run(other.pd.resourceGroups.put({ name: 'batch', unitsPerSecond }));
  const sent: Setup['sent'] = [];
  const spy: RpcInterceptor = {
    name: 'spy',
    intercept: async (call, next) => {
      sent.push({ command: call.command.name, request: call.request });
      return next(call);
    },
  };
  const metered = { resourceControl: true, resourceGroup: 'batch', timeoutMs: 60_000, ...options };
  const client = await on.client(metered, 'metered', [spy]);
  await on.run(client.runTransaction(async (txn) => Promise.resolve(txn.put('warm', 'up'))));
  await on.run(on.clock.sleep(500));
  return { on, other, client, sent };
}

/** Fills the group's queue with new work. Resolves once it is queued. */
async function backlog({ on, client }: Setup, count = twentySeconds): Promise<{ done: Promise<Outcome<void>[]> }> {
  const puts = Array.from({ length: count }, async (_, i) => on.outcome(async () => client.raw.put(`raw/${i}`, 'x')));
  await on.run(on.clock.sleep(2000));
  return { done: Promise.all(puts) };
}

/** Runs `work` while another client reads, which keeps the stores' `max_ts` current. */
async function whileReading<T>({ on, other }: Setup, keys: string[], work: Promise<T>): Promise<T> {
  const state = { done: false };
  const reader = async (): Promise<void> => {
    while (!state.done) {
      await (await other.snapshot()).batchGet(keys);
      await on.clock.sleep(500);
    }
  };
  const [result] = await on.run(Promise.all([work.finally(() => (state.done = true)), reader()]));
  return result;
}

function writeUnits(client: TikvClient): number {
  return client.debugSnapshot().resourceGroups?.['batch']?.writeUnits ?? 0;
}

describe('transactions behind a backlog', () => {
  test.each([
    { mode: 'optimistic', asyncCommit: true },
    { mode: 'optimistic', asyncCommit: false },
    { mode: 'pessimistic', asyncCommit: true },
  ] as const)('one that times out before any request is sent rolls nothing back: %o', async (options) => {
    const setup = await start();
    const { on, client, sent } = setup;
    await on.run(client.admin.splitRegions(['m'], { data: 'txn' }));
    const txn = await on.run(client.begin(options));
    const { done } = await backlog(setup);
    txn.put('a', 'x');
    txn.put('z', 'x');
    sent.length = 0;
    await expect(on.run(txn.commit({ timeoutMs: 500 }))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await on.run(done);
    expect(sent.map(({ command }) => command).filter((command) => command !== 'RawPut')).toEqual([]);
  });

  test.each([
    { mode: '1pc', count: twentySeconds, keys: ['a'], options: {} },
    { mode: 'async', count: twentySeconds / 4, keys: ['a', 'z'], options: {} },
    { mode: '2pc', count: twentySeconds / 4, keys: ['a', 'z'], options: { asyncCommit: false } },
  ])(
    '$count commits at once all succeed as $mode, at the rate of the group',
    async ({ mode, count, keys, options }) => {
      const setup = await start();
      const { on, client } = setup;
      await on.run(client.admin.splitRegions(['m'], { data: 'txn' }));
      const txns = await on.run(Promise.all(Array.from({ length: count }, async () => client.begin(options))));
      const commits = txns.map(async (txn, i) => {
        for (const key of keys) txn.put(`${key}/${i}`, 'x');
        return on.outcome(async () => txn.commit());
      });
      // The reader meets the locks of the last transaction, and would roll it back if they had expired.
      const read = keys.map((key) => `${key}/${count - 1}`);
      const outcomes = await whileReading(setup, read, Promise.all(commits));
      expect(new Set(outcomes.map(({ value, error }) => error ?? value?.mode))).toEqual(new Set([mode]));
      const longestMs = Math.max(...outcomes.map(({ tookMs }) => tookMs));
      expect(longestMs).toBeGreaterThan(15_000);
      expect(longestMs).toBeLessThan(24_000);
      await on.run(on.clock.sleep(100));
      expect(on.cluster.locks()).toEqual([]);
    },
  );

  test('a wait does not extend the window of a schema check: the commit takes two phases', async () => {
    const setup = await start();
    const txn = await setup.on.run(setup.client.begin());
    txn.put('a', 'x');
    await backlog(setup);
    const checks: bigint[] = [];
    const commit = txn.commit({ checkSchema: (timestamp) => void checks.push(timestamp) });
    const { mode, commitTs } = await whileReading(setup, ['elsewhere'], commit);
    expect(mode).toBe('2pc');
    expect(checks.at(-1)).toBe(commitTs);
  });

  test('a lock that waited for units gets its full TTL', async () => {
    const setup = await start();
    const { on, client, sent } = setup;
    const txn = await on.run(client.begin({ mode: 'pessimistic' }));
    await backlog(setup);
    const { tookMs } = await on.timed(async () => txn.lockKeys(['a']));
    expect(tookMs).toBeGreaterThan(15_000);
    const lock = sent.find(({ command }) => command === 'KvPessimisticLock')?.request;
    expect(Number((lock as kvrpcpb.PessimisticLockRequest).lockTtl)).toBeGreaterThan(tookMs + 5000);
  });

  test('a transaction that holds locks reads, locks and commits ahead of new work, and pays for it', async () => {
    const setup = await start();
    const { on, client, other } = setup;
    const txn = await on.run(client.begin({ mode: 'pessimistic', onePhaseCommit: false, asyncCommit: false }));
    await on.run(txn.lockKeys(['a']));
    await backlog(setup);
    expectSuccess(await on.timed(async () => txn.get('b')), 200);
    expectSuccess(await on.timed(async () => txn.lockKeys(['b'])), 200);
    txn.put('a', 'x');
    const before = writeUnits(client);
    expectSuccess(await on.timed(async () => txn.commit()), 300);
    expect(writeUnits(client) - before).toBeGreaterThan(2 * 5.1);
    expect(textOf(await on.run((await on.run(other.snapshot())).get('a')))).toBe('x');
  });

  test('heartbeats keep a lock alive, and a rollback does not wait', async () => {
    const setup = await start({ txn: { managedLockTtlMs: 4000 } });
    const { on, client, other } = setup;
    const txn = await on.run(client.begin({ mode: 'pessimistic' }));
    await on.run(txn.lockKeys(['a']));
    await backlog(setup);
    await on.run(on.clock.sleep(8000));
    const rival = await on.run(other.begin({ mode: 'pessimistic' }));
    const { error } = await on.timed(async () => rival.lockKeys(['a'], { noWait: true }));
    expect(error).toMatchObject({ name: 'KeyLockedError' });
    expectSuccess(await on.timed(async () => txn.rollback()), 50);
    expect(on.cluster.locks()).toEqual([]);
  });

  test('closing the client releases locks and fails the waiting calls', async () => {
    const setup = await start();
    const { on, client } = setup;
    const txn = await on.run(client.begin({ mode: 'pessimistic' }));
    await on.run(txn.lockKeys(['a', 'b']));
    const { done } = await backlog(setup);
    expectSuccess(await on.timed(async () => client.close()), 100);
    expect(on.cluster.locks()).toEqual([]);
    expect((await on.run(done)).at(-1)?.error).toMatchObject({ code: 'CLOSED' });
  });

  test('a large transaction is paced by the rate, and new work still gets a share', async () => {
    const setup = await start();
    const { on, client } = setup;
    const txn = await on.run(client.begin());
    // About 50 units for each request, 30 s in all.
    for (let i = 0; i < 64; i += 1) txn.put(`big/${i}`, new Uint8Array(16 * 1024));
    const commit = on.outcome(async () => txn.commit());
    await on.run(on.clock.sleep(5000));
    expectSuccess(await on.timed(async () => client.raw.get('k')), 1500);
    const { error, tookMs } = await on.run(commit);
    expect(error).toBeUndefined();
    expect(tookMs).toBeGreaterThan(25_000);
  });
});

describe('calls that give up while they wait for units', () => {
  test('timed-out calls cost nothing and leave no backlog', async () => {
    const { on, client, sent } = await start();
    const [unitsBefore, sentBefore] = [writeUnits(client), sent.length];
    const puts = Array.from({ length: twentySeconds }, async (_, i) =>
      on.outcome(async () => client.raw.put(`k${i}`, 'x', { timeoutMs: 1000 })),
    );
    const failed = (await on.run(Promise.all(puts))).filter(({ error }) => error !== undefined);
    expect(failed.length).toBeGreaterThan(300);
    for (const outcome of failed) expectTypedFailure(outcome, 1000, 'DEADLINE_EXCEEDED');
    expect(String(failed.at(-1)?.error)).toContain('waiting for request units');
    expect((writeUnits(client) - unitsBefore) / (sent.length - sentBefore)).toBeCloseTo(5.1, 1);
    expectSuccess(await on.timed(async () => client.raw.get('k')), 100);
  });

  test('under sustained overload the calls that succeed use the rate of the group', async () => {
    const { on, client } = await start();
    const puts: Promise<unknown>[] = [];
    const overload = async (seconds: number): Promise<void> => {
      for (let step = 0; step < 4 * seconds; step += 1) {
        for (let i = 0; i < 10; i += 1)
          puts.push(on.outcome(async () => client.raw.put('k', 'x', { timeoutMs: 1000 })));
        await on.clock.sleep(250);
      }
    };
    await on.run(overload(10));
    const before = writeUnits(client);
    await on.run(overload(30));
    const perSecond = (writeUnits(client) - before) / 30;
    expect(perSecond).toBeGreaterThan(0.9 * unitsPerSecond);
    expect(perSecond).toBeLessThan(1.1 * unitsPerSecond);
    await on.run(Promise.all(puts));
  });

  test('the waiters behind cancelled calls move up', async () => {
    const { on, client } = await start();
    const abort = new AbortController();
    const { signal } = abort;
    const ahead = Array.from({ length: twentySeconds }, async () =>
      on.outcome(async () => client.raw.put('k', 'x', { signal })),
    );
    await on.run(on.clock.sleep(1000));
    const last = on.outcome(async () => client.raw.put('last', 'x'));
    await on.run(on.clock.sleep(1000));
    abort.abort(new Error('cancelled'));
    expectSuccess(await on.run(last), 1100);
    expect((await on.run(Promise.all(ahead))).at(-1)?.error).toBe(signal.reason);
  });

  test('a commit that times out in the queue is rolled back, not undetermined', async () => {
    const setup = await start();
    const { on, client, sent } = setup;
    const txn = await on.run(client.begin());
    txn.put('a', 'x');
    const { done } = await backlog(setup);
    sent.length = 0;
    expectTypedFailure(await on.timed(async () => txn.commit({ timeoutMs: 3000 })), 3000, 'DEADLINE_EXCEEDED');
    await on.run(done);
    expect(new Set(sent.map(({ command }) => command))).toEqual(new Set(['RawPut']));
    expect(client.debugSnapshot().retries).toEqual({ regionErrors: {}, backoffs: {} });
  });

  test('a wait is not counted as latency of the store', async () => {
    const setup = await start();
    const { on, client } = setup;
    const snapshot = await on.run(client.snapshot({ replicaRead: 'preferLeader' }));
    // The first measurement of a store only sets its baseline.
    await on.run(snapshot.get('first'));
    await backlog(setup);
    const read = on.outcome(async () => snapshot.get('a'));
    // A response that takes 30 s marks its store as slow. Lowering the rate makes the wait that long.
    await on.run(on.clock.sleep(2000));
    await on.run(setup.other.pd.resourceGroups.put({ name: 'batch', unitsPerSecond: 40 }));
    const { error, tookMs } = await on.run(read);
    expect(error).toBeUndefined();
    expect(tookMs).toBeGreaterThan(30_000);
    expect(client.debugSnapshot().txn?.regions.stores.map(({ slow }) => slow)).toEqual([false, false, false]);
  });
});
