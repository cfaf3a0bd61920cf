import { inspect } from 'node:util';
import { metrics, trace } from '@opentelemetry/api';
import { NestedTransactionError, UndeterminedError, bigint, createTikvClient } from 'tikv-client';
import type { TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { ForeignTxn } from './foreign-txn.js';
import { failure, put, values, withTxn } from './txn-setup.js';

async function add(txn: Transaction, key = 'n'): Promise<void> {
  const counters = txn.prefix('a/', bigint());
  counters.put(key, ((await counters.get(key)) ?? 0n) + 1n);
}
const count = async (client: TikvClient, key = 'n') => (await client.snapshot()).prefix('a/', bigint()).get(key);

describe('a callback that returns with calls in flight', () => {
  test.for<[string, (txn: Transaction) => Promise<unknown>]>([
    ['get', (txn) => txn.get('b')],
    ['two gets', (txn) => txn.get('b').then(() => txn.get('c'))],
    [
      'reads that need no request',
      async (txn) => {
        for (let i = 0; i < 50; i += 1) await txn.get('debit');
      },
    ],
    [
      'other writes, without any read',
      async (txn) => {
        for (let i = 0; i < 50; i += 1) await Promise.resolve(txn.put(`item/${i}`, '1'));
      },
    ],
    ['batchGet', (txn) => txn.batchGet(['b'])],
    ['scan', (txn) => txn.scan({})],
    ['count', (txn) => txn.prefix('b').count()],
    ['reverseScanIterator', (txn) => txn.reverseScanIterator({}).next()],
    ['getForUpdate', (txn) => txn.getForUpdate('b')],
    ['lockKeys', (txn) => txn.lockKeys(['b'], { returnValues: true })],
  ])('commits nothing if a write follows %s', async ([, read]) =>
    withTxn(async ({ client, setup }) => {
      setup.hold = () => setup.sleep(20);
      let runs = 0;
      const call = client.runTransaction(async (txn) => {
        runs += 1;
        txn.put('debit', '5');
        void read(txn).then(() => txn.put('credit', '5'));
      });
      expect((await failure(call)).message).toContain('missing await');
      expect([runs, ...(await values(client, 'debit', 'credit'))]).toEqual([1, undefined, undefined]);
    }),
  );

  test.for([
    { delayMs: 10, state: 'committing' },
    { delayMs: 1000, state: 'committed' },
  ])('suggests a missing await to a write after a timer, once it is $state', async ({ delayMs, state }) =>
    withTxn(async ({ client, setup }) => {
      setup.hold = () => setup.sleep(20);
      const { late } = await client.runTransaction(async (txn) => {
        txn.put('debit', '5');
        return { late: failure(setup.sleep(delayMs).then(() => txn.put('credit', '5'))) };
      });
      expect((await late).message).toContain(`${state}; look for a missing await`);
    }),
  );

  test('commits nothing if it has not seen the result of a pessimistic lock', async () =>
    withTxn(async ({ client, setup }) => {
      const call = client.runTransaction(async (txn) => void txn.lockKeys(['a']), { mode: 'pessimistic' });
      expect((await failure(call)).message).toContain('missing await');
      expect(setup.locks()).toEqual([]);
    }));

  test.for([
    { readMs: 100, timeoutMs: 10_000, waitMs: 100 },
    { readMs: 5000, timeoutMs: 10_000, waitMs: 1000 },
    { readMs: 5000, timeoutMs: 600, waitMs: 300 },
  ])('commits after $waitMs ms beside the loser of a race', async ({ readMs, timeoutMs, waitMs }) =>
    withTxn(async ({ client, setup }) => {
      setup.hold = ({ command }) => (command.name === 'KvGet' ? setup.sleep(readMs) : undefined);
      const start = setup.sim.clock.monotonic();
      const race = async (txn: Transaction): Promise<void> => {
        await Promise.race([txn.get('b'), setup.sleep(1)]);
        txn.put('a', '1');
      };
      await client.runTransaction(race, { timeoutMs });
      expect(setup.sim.clock.monotonic() - start).toBeCloseTo(waitMs, -2);
      expect(await values(client, 'a')).toEqual(['1']);
    }),
  );

  test('reports the failure of its own commit, unless it has handled that', async () =>
    withTxn(async ({ client }) => {
      await put(client, { a: 'taken' });
      const insert = async (txn: Transaction): Promise<unknown> => {
        txn.insert('a', 'mine');
        return txn.commit().catch(() => 'handled');
      };
      expect((await failure(client.runTransaction(async (txn) => void insert(txn)))).code).toBe('KEY_EXISTS');
      expect(await client.runTransaction(insert)).toBe('handled');
    }));
});

describe('nested transactions', () => {
  const nestings: Record<string, (client: TikvClient) => Promise<unknown>> = {
    runTransaction: (client) => client.runTransaction((txn) => add(txn)),
    'Promise.all': (client) => Promise.all(['n', 'm'].map((key) => client.runTransaction((txn) => add(txn, key)))),
    'two levels': (client) => client.runTransaction(() => client.runTransaction((txn) => add(txn))),
    begin: async (client) => {
      const txn = await client.begin();
      await add(txn);
      await txn.commit();
    },
  };

  test.for(['plain', 'latches', 'telemetry'])('stop after three runs that conflict: %s client', async (kind) =>
    withTxn(async ({ setup, cluster }) => {
      const { clock, network, random } = setup.sim;
      const telemetry =
        kind === 'telemetry' ? { meter: metrics.getMeter('test'), tracer: trace.getTracer('test') } : {};
      await using client = await createTikvClient(
        { pd: cluster.pdEndpoints, txn: { localLatches: kind === 'latches' } },
        { clock, random, transport: network.from('nested'), ...telemetry },
      );
      for (const inner of Object.values(nestings)) {
        const before = (await count(client)) ?? 0n;
        const error = await failure(client.runTransaction((txn) => add(txn).then(() => inner(client))));
        expect(error).toBeInstanceOf(NestedTransactionError);
        expect(error).toMatchObject({ runs: 3, committedAt: [expect.any(BigInt), expect.any(BigInt)] });
        expect(await count(client)).toBe(before + 3n);
      }
    }),
  );

  test('are not confused with other requests of the same client, and may conflict once', async () =>
    withTxn(async ({ client, setup }) => {
      let runs = 0;
      const rival = async (): Promise<void> => {
        for (const run of [1, 2, 4, 5]) {
          await setup.until(() => runs === run);
          await client.runTransaction((txn) => add(txn));
        }
      };
      const slow = client.runTransaction(async (txn) => {
        runs += 1;
        await add(txn);
        await client.runTransaction((inner) => add(inner, runs === 3 ? 'n' : 'audit'));
        await setup.sleep(200);
      });
      await Promise.all([slow, rival()]);
      expect([runs, await count(client)]).toEqual([6, 6n]);
    }));
});

describe('the end of runTransaction', () => {
  test.for([
    { on: 'reply', kind: 'committed', ownCommit: false },
    { on: 'reply', kind: 'committed', ownCommit: true },
    { on: 'request', kind: 'rolledBack', ownCommit: false },
  ] as const)('an UndeterminedError leads to the outcome: %o', async ({ on, kind, ownCommit }) =>
    withTxn(
      async ({ client, other, cluster }) => {
        const fault = cluster.addFault({ method: 'KvCommit', on, action: 'drop' });
        const write = async (txn: Transaction): Promise<void> => {
          txn.put('a', '1');
          if (ownCommit) await txn.commit();
        };
        const error = await failure(client.runTransaction(write, { timeoutMs: 1000 }));
        fault.remove();
        if (!(error instanceof UndeterminedError) || error.transaction === undefined) throw error;
        expect(await other.txn.getOutcome(error.transaction)).toMatchObject({ kind });
        expect(await error.transaction.outcome()).toMatchObject({ kind });
        expect(inspect(error.transaction)).toBe(`{ startTs: ${error.transaction.startTs}n }`);
        expect(JSON.stringify(error.transaction)).toBe(`{"startTs":"${error.transaction.startTs}"}`);
      },
      { redactKeys: 'on' },
    ),
  );

  test('a call counts as in flight between its attempts, and so does a read that waits for a lock', async () =>
    withTxn(async ({ client, setup }) => {
      const calls = Promise.all(Array.from({ length: 20 }, () => client.runTransaction((txn) => add(txn))));
      await setup.until(() => client.txn.inFlight === 0);
      expect(await count(client)).toBe(20n);
      await calls;
      await (await ForeignTxn.begin(setup, client, 'b')).prewrite({ b: '1' }, { minCommitTs: 0n });
      const read = values(client, 'b');
      await setup.sleep(1000);
      expect(client.txn.inFlight).toBe(1);
      await read;
      expect(client.txn.inFlight).toBe(0);
    }));

  test('waitForBackground waits for earlier commits and not for later ones', async () =>
    withTxn(async ({ client, setup }) => {
      setup.hold = ({ command }) => (command.name === 'KvCommit' ? setup.sleep(500) : undefined);
      await client.runTransaction(async (txn) => txn.put('a', '1'), { asyncCommit: true });
      const waiting = client.txn.waitForBackground();
      await setup.sleep(250);
      await client.runTransaction(async (txn) => txn.put('b', '1'), { asyncCommit: true });
      await waiting;
      expect(setup.locks()).toEqual(['b']);
    }));
});
