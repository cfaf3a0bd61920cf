import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { Simulated, expectSuccess, expectTypedFailure } from './simulated.js';
import type { Outcome } from './simulated.js';

const timeoutMs = 3000;

/** A fault and its recovery. */
interface Event {
  readonly begin: (cluster: EmbeddedCluster) => Promise<unknown>;
  readonly end: (cluster: EmbeddedCluster) => Promise<unknown>;
  /** The cause that errors must report during the fault. */
  readonly waitsFor: RegExp;
}

const storeIds = (cluster: EmbeddedCluster): bigint[] => cluster.stores.map(({ id }) => id);
const eachStore = async (cluster: EmbeddedCluster, work: (id: bigint) => Promise<unknown>): Promise<unknown> =>
  Promise.all(storeIds(cluster).map(work));
const eachPd = async (cluster: EmbeddedCluster, work: (index: number) => Promise<void>): Promise<unknown> =>
  Promise.all([...cluster.pdEndpoints.keys()].map(work));

const events: Readonly<Record<string, Event>> = {
  'all stores restart': {
    begin: async (cluster) => eachStore(cluster, async (id) => cluster.stopStore(id)),
    end: async (cluster) => eachStore(cluster, async (id) => cluster.startStore(id)),
    waitsFor: /store/,
  },
  'all stores come back at other addresses': {
    begin: async (cluster) => eachStore(cluster, async (id) => cluster.stopStore(id)),
    end: async (cluster) =>
      eachStore(cluster, async (id) => {
        await cluster.startStore(id);
        await cluster.moveStoreAddress(id);
      }),
    waitsFor: /store/,
  },
  'all stores come back, two at the address of the other': {
    begin: async (cluster) => eachStore(cluster, async (id) => cluster.stopStore(id)),
    end: async (cluster) => {
      await eachStore(cluster, async (id) => cluster.startStore(id));
      await cluster.exchangeStoreAddresses(1n, 2n);
    },
    waitsFor: /store/,
  },
  'PD has no leader': {
    begin: async (cluster) => Promise.resolve(cluster.setPdLeaderless(true)),
    end: async (cluster) => Promise.resolve(cluster.setPdLeaderless(false)),
    waitsFor: /PD.*leader/,
  },
  'all of PD restarts': {
    begin: async (cluster) => eachPd(cluster, async (index) => cluster.stopPd(index)),
    end: async (cluster) => eachPd(cluster, async (index) => cluster.startPd(index)),
    waitsFor: /PD/,
  },
  'everything restarts': {
    begin: async (cluster) => {
      await eachStore(cluster, async (id) => cluster.stopStore(id));
      await eachPd(cluster, async (index) => cluster.stopPd(index));
    },
    end: async (cluster) => {
      await eachPd(cluster, async (index) => cluster.startPd(index));
      await eachStore(cluster, async (id) => cluster.startStore(id));
    },
    waitsFor: /PD|store/,
  },
};

const keys = ['a', 'm', 'z'];
const options = { timeoutMs };

type Commit = { readonly mode?: 'pessimistic'; readonly asyncCommit?: boolean; readonly onePhaseCommit?: boolean };

function committed(settings: Commit) {
  return async (client: TikvClient): Promise<unknown> =>
    client.runTransaction(
      async (txn) => {
        await txn.batchGet(keys);
        for (const key of keys) txn.put(key, 'v');
      },
      { ...settings, timeoutMs },
    );
}

const calls: Readonly<Record<string, (client: TikvClient) => Promise<unknown>>> = {
  'a commit in two phases': committed({ asyncCommit: false, onePhaseCommit: false }),
  'an async commit': committed({ onePhaseCommit: false }),
  'a pessimistic transaction': committed({ mode: 'pessimistic' }),
  'a pipelined transaction': async (client) => {
    const txn = await client.beginPipelined(options);
    for (const key of keys) await txn.put(`pipelined ${key}`, 'v');
    await txn.commit(options);
  },
  'a snapshot': async (client) => (await client.snapshot(options)).batchGet(keys, options),
  'a raw write': async (client) => client.raw.put('raw', 'v', options),
};

test("while all stores are down, a transaction's background work queries PD for regions at a bounded rate", async () => {
  const on = await Simulated.start({ regions: 4 });
  const client = await on.client();
  const use = committed({ asyncCommit: false, onePhaseCommit: false });
  await on.run(use(client));
  await on.run(eachStore(on.cluster, async (id) => on.cluster.stopStore(id)));
  expectTypedFailure(await on.timed(async () => use(client)), timeoutMs, 'DEADLINE_EXCEEDED');
  on.tap.reset();
  await on.run(on.clock.sleep(10_000));
  expect(on.tap.regionLookups).toBeLessThan(100);
  await on.run(eachStore(on.cluster, async (id) => on.cluster.startStore(id)));
});

test.each(Object.entries(events))(
  '%s (a 30 s outage): errors name the cause, and the first call of each kind works afterwards',
  async (_event, { begin, end, waitsFor }) => {
    const on = await Simulated.start({ pds: 3, regions: 4 });
    const client = await on.client();
    const all = async (): Promise<(readonly [name: string, outcome: Outcome<unknown>])[]> =>
      on.run(
        Promise.all(
          Object.entries(calls).map(async ([name, use]) => [name, await on.outcome(async () => use(client))] as const),
        ),
      );
    for (const [, outcome] of await all()) expectSuccess(outcome, timeoutMs);
    await on.run(begin(on.cluster));
    let failures = 0;
    for (const pauseMs of [0, 8000, 13_000]) {
      await on.run(on.clock.sleep(pauseMs));
      for (const [name, outcome] of await all()) {
        if (outcome.error === undefined) continue;
        failures += 1;
        expectTypedFailure(outcome, timeoutMs, 'DEADLINE_EXCEEDED', 'UNDETERMINED');
        expect(`${name}: ${(outcome.error as Error).message}`).toMatch(waitsFor);
      }
    }
    expect(failures).toBeGreaterThan(0);
    await on.run(end(on.cluster));
    for (const [, outcome] of await all()) expectSuccess(outcome, timeoutMs);
  },
);
