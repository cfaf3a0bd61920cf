import type { EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createTikvClient } from 'tikv-client';
import type { GarbageCollector, GarbageCollectorOptions, Logger, TikvClient } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

const quick = { retentionMs: 2000, intervalMs: 2000, graceMs: 1000, holdTtlMs: 120_000 };

interface Process {
  readonly client: TikvClient;
  readonly collector: GarbageCollector;
  readonly errors: Error[];
  readonly log: string[];
  /** Cuts the process off from everything, as a crash or a long pause does. Returns a function that reconnects it. */
  cut(): () => void;
}

class World {
  readonly sim: Simulated;
  readonly #apiVersion: 'v1' | 'v2';
  #count = 0;

  constructor(sim: Simulated, apiVersion: 'v1' | 'v2') {
    this.sim = sim;
    this.#apiVersion = apiVersion;
  }

  /** A client without a collector. */
  async connect(name = `app-${(this.#count += 1)}`, logger?: Logger): Promise<TikvClient> {
    const { clock, network, random, cluster, links } = this.sim;
    const deps = { clock, transport: network.from(name), random: random.fork(name), logger };
    const client = await createTikvClient({ pd: cluster.pdEndpoints, apiVersion: this.#apiVersion }, deps);
    onTestFinished(() => {
      links.heal();
      return this.sim.run(client.close());
    });
    return client;
  }

  async start(options: GarbageCollectorOptions = {}): Promise<Process> {
    const name = `app-${(this.#count += 1)}`;
    const log: string[] = [];
    const note = (message: string): void => void log.push(message);
    const client = await this.connect(name, { debug() {}, info: note, warn: note, error: note });
    const errors: Error[] = [];
    const collector = await client.startGarbageCollector({
      ...quick,
      onError: (error) => errors.push(error),
      ...options,
    });
    const cut = () => this.sim.links.partition({ from: [name], to: ['*'], effect: 'break' });
    return { client, collector, errors, log, cut };
  }

  etcd() {
    const { clock, network, random, cluster } = this.sim;
    const deps = { clock, transport: network.from('tidb'), random: random.fork('tidb') };
    const etcd = createEtcdClient({ endpoints: cluster.pdEndpoints }, deps);
    onTestFinished(async () => this.sim.run(Promise.resolve(etcd.close())));
    return etcd;
  }

  sleep(ms: number): Promise<void> {
    return this.sim.clock.sleep(ms);
  }

  /** Waits until the condition holds, and resolves to the simulated milliseconds that this took. */
  async until(condition: () => boolean | Promise<boolean>): Promise<number> {
    const start = this.sim.clock.monotonic();
    while (!(await condition())) await this.sleep(200);
    return this.sim.clock.monotonic() - start;
  }

  passes(client: TikvClient, timestamp: bigint): Promise<number> {
    return this.until(async () => (await client.pd.getGcSafePoint()) > timestamp);
  }
}

async function simulate(
  options: Pick<EmbeddedClusterOptions, 'version' | 'stores' | 'pds'> & { readonly apiVersion?: 'v1' | 'v2' },
  scenario: (world: World) => Promise<void>,
): Promise<void> {
  const sim = await Simulated.start({ stores: 1, gcLifeTimeMs: Infinity, ...options });
  await sim.run(scenario(new World(sim, options.apiVersion ?? 'v1')), 600_000);
}

async function put(client: TikvClient, value: string): Promise<void> {
  await client.runTransaction(async (txn) => txn.put('k', value));
}

const isCollecting = ({ collector }: Process): boolean => collector.status().state === 'collecting';
const kinds = [{}, { apiVersion: 'v2' }, { version: '8.5', apiVersion: 'v2' }, { version: '6.5' }] as const;
const generations = [{}, { version: '8.5' }] as const;

describe('the garbage collector', () => {
  test.each(kinds)(
    "waits for another process's snapshot and transaction, then frees old versions: %j",
    async (kind) => {
      await simulate(kind, async (world) => {
        const worker = await world.start();
        const client = await world.connect();
        await put(client, '1');
        // The snapshot is opened before its client starts a collector. That collector never runs a round.
        const snapshot = await client.snapshot({ cache: false });
        const reader = await client.startGarbageCollector({ ...quick, intervalMs: 1e9 });
        await put(client, '2');
        await world.sleep(2000);
        const txn = await client.begin();
        await put(client, '3');

        await world.until(() => worker.collector.status().lastResult?.safePoint === snapshot.timestamp);
        await world.sleep(35_000);
        expect(worker.collector.status().lastResult?.blockedBy).toContain(reader.status().id);
        await client.admin.compact();
        expect(textOf(await snapshot.get('k'))).toBe('1');

        snapshot.release();
        await world.until(() => worker.collector.status().lastResult?.safePoint === txn.startTs);
        await client.admin.compact();
        expect(textOf(await txn.get('k'))).toBe('2');
        txn.put('other', 'x');
        const { commitTs = 0n } = await txn.commit();

        await world.passes(client, commitTs);
        await client.admin.compact();
        expect((await client.txn.history('k')).versions).toHaveLength(1);
        expect([worker.errors, reader.status().rounds]).toEqual([[], 0]);
      });
    },
  );

  test.each(generations)('stops at a service safe point, and keeps the longest retention: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const { client, collector } = await world.start();
      const safePoint = await client.pd.getTimestamp();
      await client.pd.updateServiceGcSafePoint({ serviceId: 'export', safePoint, ttlSeconds: 30n });
      await world.until(() => collector.status().lastResult?.blockedBy?.includes('export') === true);
      expect(await client.pd.getGcSafePoint()).toBe(safePoint);
      const longRetention = await world.start({ retentionMs: 50_000 });
      await world.passes(client, safePoint);
      const behindMs = Number(((await client.pd.getTimestamp()) - safePoint) >> 18n);
      expect(behindMs).toBeGreaterThan(50_000);
      expect(longRetention.errors).toEqual([]);
    });
  });

  test.each(generations)(
    'keeps the long retention of a restarting process while another process runs rounds: %j',
    async (kind) => {
      await simulate(kind, async (world) => {
        const long = { retentionMs: 3_600_000 };
        const before = await world.start(long);
        const timestamp = await before.client.pd.getTimestamp();
        const { client, collector } = await world.start();
        await before.client.close();
        await world.until(() => collector.status().rounds >= 4);
        expect(collector.status().lastResult?.blockedBy).toContain(before.collector.status().id);

        const after = await world.start(long);
        expect(after.collector.status().missingHistoryMs).toBe(0);
        await client.admin.removeHold(before.collector.status().id);
        await world.sleep(10_000);
        await client.admin.checkHistory(timestamp);
      });
    },
  );

  test.each(generations)(
    'stops protecting open reads on close, and with keepHoldOnClose leaves its hold to expire: %j',
    async (kind) => {
      await simulate(kind, async (world) => {
        const { client, collector } = await world.start({ keepHoldOnClose: true });
        const snapshot = await client.snapshot();
        await world.sleep(10_000);
        await collector.close();
        const [hold] = await client.admin.holds();
        expect(hold?.timestamp).toBeGreaterThan(snapshot.timestamp);
        await world.start({ intervalMs: 20_000 });
        expect(await world.passes(client, hold?.timestamp ?? 0n)).toBeGreaterThanOrEqual(quick.holdTtlMs - 1000);
      });
    },
  );

  test.each(generations)(
    'reports missingHistoryMs until the remaining history covers retentionMs again: %j',
    async (kind) => {
      await simulate(kind, async (world) => {
        const other = await world.connect();
        const { safePoint } = await other.admin.collectGarbage(await other.pd.getTimestamp());
        const { collector, log, errors } = await world.start({ retentionMs: 10_000 });
        expect(collector.status().heldTimestamp).toBe(safePoint);
        expect(collector.status().missingHistoryMs).toBeGreaterThan(9000);
        await world.until(() => collector.status().missingHistoryMs === 0);
        expect([log.filter((line) => line.includes('less than retentionMs')).length, errors]).toEqual([1, []]);
      });
    },
  );

  test.each(generations)('reports that another collector has ignored its hold: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const { client, collector, errors } = await world.start({ retentionMs: 10_000 });
      await world.until(() => collector.status().rounds > 0);
      const safePoint = await client.pd.updateGcSafePoint(await client.pd.getTimestamp());
      await world.until(() => errors.length > 0);
      expect(collector.status()).toMatchObject({ heldTimestamp: safePoint, lastError: errors[0] });
      await world.until(() => collector.status().missingHistoryMs === 0);
      expect(errors).toMatchObject([{ code: 'TXN_ABORTED_BY_GC', safePoint }]);
    });
  });

  test.each(generations)('keeps the history of a protected feed whose consumer is down: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const { client, collector } = await world.start();
      const consumer = await world.connect();
      const protect = { id: 'copy' };
      const feed = await consumer.txn.watch({ prefix: 'k' }, { protect });
      await feed.close();
      for (const value of ['1', '2']) await put(client, value);
      await world.until(() => collector.status().lastResult?.blockedBy?.includes('copy') === true);
      await client.admin.compact();

      const resumed = await consumer.txn.watch({ prefix: 'k' }, { protect, after: feed.timestamp });
      const values: (string | undefined)[] = [];
      for await (const { changes } of resumed) {
        if (values.push(...changes.map(({ value }) => textOf(value))) >= 2) break;
      }
      expect(values).toEqual(['1', '2']);
      await resumed.unprotect();
      await world.passes(client, resumed.timestamp);
    });
  });

  test('stops waiting for a read that is older than maxReadAgeMs', async () => {
    await simulate({}, async (world) => {
      const { client } = await world.start({ maxReadAgeMs: 15_000 });
      const snapshot = await client.snapshot();
      expect(await world.passes(client, snapshot.timestamp)).toBeGreaterThan(15_000);
      await expect(client.snapshot({ timestamp: snapshot.timestamp })).rejects.toMatchObject({
        code: 'TXN_ABORTED_BY_GC',
      });
    });
  });

  test.each(generations)('makes an unprotected read fail before any version can be dropped: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const unprotected = await world.connect();
      await put(unprotected, '1');
      const snapshot = await unprotected.snapshot({ cache: false });
      await put(unprotected, '2');
      await world.sleep(10_000);
      // This read refreshes the client's cached safe point, so the cache stays valid for as long as possible.
      expect(textOf(await snapshot.get('k'))).toBe('1');
      const { client } = await world.start({ graceMs: undefined });
      expect(await world.passes(client, snapshot.timestamp)).toBeGreaterThanOrEqual(100_000);
      await expect(snapshot.get('k')).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
    });
  });

  test.each(generations)('announces the safe point to readers at the start of a round: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const reader = await world.connect();
      const timestamp = await reader.pd.getTimestamp();
      await world.sleep(10_000);
      await world.start({ graceMs: undefined });
      await world.sleep(1000);
      expect(await reader.pd.getGcSafePoint()).toBe(0n);
      await expect(reader.snapshot({ timestamp })).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
    });
  });

  test('runs one round per interval among five processes, one at a time', async () => {
    await simulate({}, async (world) => {
      const all = await Promise.all([1, 2, 3, 4, 5].map(() => world.start({ intervalMs: 5000, graceMs: 2000 })));
      for (let step = 0; step < 300; step += 1) {
        expect(all.filter(isCollecting).length).toBeLessThanOrEqual(1);
        await world.sleep(200);
      }
      const rounds = all.reduce((sum, { collector }) => sum + collector.status().rounds, 0);
      expect(rounds).toBeGreaterThanOrEqual(5);
      expect(rounds).toBeLessThanOrEqual(12);
      expect(
        all.flatMap(({ errors, log }) => [...errors, ...log.filter((line) => line.includes('held back'))]),
      ).toEqual([]);
    });
  });

  test.each(generations)(
    'takes over from a process that is cut off in a round, which later rejoins: %j',
    async (kind) => {
      await simulate(kind, async (world) => {
        const lost = await world.start({ graceMs: 200_000 });
        const snapshot = await lost.client.snapshot();
        const successor = await world.start();
        expect([isCollecting(lost), successor.collector.status().state]).toEqual([true, 'standby']);
        const reconnect = lost.cut();
        await world.until(() => isCollecting(successor));
        expect(isCollecting(lost)).toBe(false);
        await world.passes(successor.client, snapshot.timestamp);
        expect(lost.collector.status().lastError).toBe(lost.errors.at(-1));
        expect(lost.errors[0]).toMatchObject({ code: 'DEADLINE_EXCEEDED' });

        reconnect();
        await expect(snapshot.get('k')).rejects.toMatchObject({ code: 'TXN_ABORTED_BY_GC' });
        await world.until(() => lost.collector.status().lastError === undefined);
        expect(lost.collector.status().heldTimestamp).toBeGreaterThan(snapshot.timestamp);
      });
    },
  );

  test('reports a failed round in its status, log and callback, and recovers', async () => {
    await simulate({}, async (world) => {
      const { cluster } = world.sim;
      const storeId = cluster.stores[0]?.id ?? 0n;
      await cluster.stopStore(storeId);
      const onCollected = (): Promise<never> => Promise.reject(new Error('a bug in the application'));
      const { client, collector, errors, log } = await world.start({ roundTimeoutMs: 3000, onCollected });
      await world.until(() => errors.length > 0);
      expect(collector.status()).toMatchObject({ rounds: 0, lastError: errors[0] });
      expect(log).toContain('garbage collection failed and will be retried');
      expect(await client.pd.getGcSafePoint()).toBe(0n);

      await cluster.startStore(storeId);
      await world.until(() => collector.status().rounds === 2);
      expect(collector.status().lastError).toBeUndefined();
      expect(log).toContain('a callback of the garbage collector failed');
    });
  });

  test.each(generations)('hands over at once when it or its client is closed, and leaves no hold: %j', async (kind) => {
    await simulate(kind, async (world) => {
      const first = await world.start({ graceMs: 100_000 });
      const second = await world.start({ graceMs: 100_000 });
      const snapshot = await first.client.snapshot();
      await first.collector.close();
      expect(await world.until(() => isCollecting(second))).toBeLessThan(5000);
      const third = await world.start();
      await second.client.close();
      expect(await world.passes(third.client, snapshot.timestamp)).toBeLessThan(20_000);
      expect([first, second].map(({ collector, errors }) => [collector.status().state, errors])).toEqual([
        ['closed', []],
        ['closed', []],
      ]);
      await expect(second.client.startGarbageCollector()).rejects.toMatchObject({ code: 'CLOSED' });
    });
  });

  test('closes within 2 s without PD, and fails to start without it', async () => {
    await simulate({}, async (world) => {
      const process = await world.start();
      process.cut();
      expect((await world.sim.outcome(() => process.collector.close())).tookMs).toBeLessThan(2100);
      await expect(process.client.startGarbageCollector()).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    });
  });

  test.each(generations)('keeps every protected read exact through random faults: %j', async (kind) => {
    await simulate({ ...kind, stores: 3, pds: 3 }, async (world) => {
      const { cluster, links, random } = world.sim;
      const writer = await world.connect();
      const all = await Promise.all([1, 2, 3].map(() => world.start()));
      const open: { readonly read: () => Promise<Uint8Array | undefined>; release(): void; readonly value: string }[] =
        [];
      let safePoint = 0n;
      for (let step = 0; step < 16; step += 1) {
        const value = String(step);
        await put(writer, value);
        const process = all[random.below(all.length)]!;
        const snapshot = await process.client.snapshot({ cache: false });
        open.push({ read: () => snapshot.get('k'), release: () => snapshot.release(), value });
        const storeId = cluster.stores[random.below(3)]?.id ?? 0n;
        const faults: (() => unknown)[] = [
          () => process.cut(),
          () => cluster.transferPdLeader(),
          () => cluster.restartStore(storeId),
          () => links.setDefault({ dropRate: 0.05, onDrop: 'break' }),
        ];
        await faults[step % faults.length]?.();
        await world.sleep(2000 + random.below(4000));
        links.heal();
        await writer.admin.compact();
        for (const read of open) expect(textOf(await read.read())).toBe(read.value);
        if (open.length > 3) open.shift()?.release();
        const next = await writer.pd.getGcSafePoint();
        expect(next).toBeGreaterThanOrEqual(safePoint);
        safePoint = next;
      }
      expect((await writer.txn.history('k')).versions.length).toBeLessThan(10);
    });
  });

  test.each(generations)(
    'leaves garbage collection to TiDB, even to a stopped one unless ignoreStoppedTidb is set: %j',
    async (kind) => {
      await simulate(kind, async (world) => {
        const etcd = world.etcd();
        await etcd.put('/tidb/ddl/global_schema_version', '58');
        await etcd.put('/tidb/server/info/0b5c', '{}');
        const careful = await world.start();
        const { client, collector } = await world.start({ ignoreStoppedTidb: true });
        const snapshot = await client.snapshot();
        await world.sleep(15_000);
        expect(await client.admin.findTidb()).toEqual({ isRunning: true, keyspaceId: undefined });
        expect([careful.collector.status().state, collector.status().state]).toEqual(['tidb', 'tidb']);
        expect(careful.log.filter((line) => line.includes('TiDB'))).toHaveLength(1);
        expect(await client.pd.getGcSafePoint()).toBe(0n);

        // TiDB's GC worker advances this service safe point, and collects up to the minimum that PD returns.
        const worker = {
          serviceId: 'gc_worker',
          safePoint: await client.pd.getTimestamp(),
          ttlSeconds: 2n ** 63n - 1n,
        };
        expect(await client.pd.updateServiceGcSafePoint(worker)).toBe(snapshot.timestamp);
        snapshot.release();

        await collector.close();
        await etcd.delete('/tidb/server/info/0b5c');
        await world.sleep(10_000);
        expect(await client.admin.findTidb()).toEqual({ isRunning: false, keyspaceId: undefined });
        expect(careful.collector.status()).toMatchObject({ state: 'tidb', rounds: 0 });
        expect(careful.log.at(-1)).toContain('is not running');
        await world.start({ ignoreStoppedTidb: true });
        await world.passes(client, snapshot.timestamp);
      });
    },
  );

  test('stops collecting when a TiDB appears later, in a keyspace that shares the safe point', async () => {
    await simulate({ apiVersion: 'v2' }, async (world) => {
      const etcd = world.etcd();
      await etcd.put('/keyspaces/tidb/-/other', '');
      const { client, collector } = await world.start();
      await world.until(() => collector.status().rounds > 0);
      await etcd.put('/keyspaces/tidb/0/tidb/store/other', '');
      await etcd.put('/keyspaces/tidb/77/tidb/server/info/0b5c', '{}');
      await world.until(() => collector.status().state === 'tidb');
      expect(await client.admin.findTidb()).toEqual({ isRunning: true, keyspaceId: 77 });
    });
  });

  test('rejects bad options, and API v1 with TTL', async () => {
    const sim = await Simulated.start({ stores: 1, apiVersion: 'v1ttl' });
    const client = await sim.client({ apiVersion: 'v1ttl' });
    const bad = [
      null,
      5,
      { retention: 1 },
      { retentionMs: 600 },
      { intervalMs: NaN },
      { graceMs: -1 },
      { holdTtlMs: 1n },
      { onError: 'x' },
    ];
    for (const options of bad) {
      await expect(client.startGarbageCollector(options as never)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
    }
    await expect(client.startGarbageCollector()).rejects.toMatchObject({ code: 'CONFIG' });
  });
});
