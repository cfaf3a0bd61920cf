import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { createTikvClient } from 'tikv-client';
import { eventually } from '../../runner/eventually.js';
import type { Verdict } from '../../runner/peer-result.js';
import { RealCluster } from '../../tikv/real/real-cluster.js';
import type { Outcome } from '../../tikv/real/real-lane.js';
import { FrontEndProcess } from './front-end-process.js';

/** Shorter than TiKV's election timeout of 10 s, so that the loss of a leading store outlasts the lease. */
const ttlSeconds = 6;
const pauseMs = 100;

interface Fault {
  readonly name: string;
  /** Writes must stop for at least this long, or the fault has not tested the lease. */
  readonly minStallMs: number;
  strike(): Promise<void> | void;
}

/**
 * Runs two front ends on three TiKV stores. Kills and pauses the TiKV store that leads every region, and then kills the
 * sequencer. Under API v1 all etcd data is in one region. Under API v2, the etcd store's metadata row, its keys and its
 * change log each have a region.
 */
export async function surviveOutages(binaries: string, apiVersion: 'v1' | 'v2'): Promise<Outcome> {
  const cluster = await RealCluster.start(binaries, apiVersion, 3);
  const frontEnds: FrontEndProcess[] = [];
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  try {
    const url = `tikv://${cluster.pd.join()}${apiVersion === 'v2' ? '?keyspace=DEFAULT' : ''}`;
    if (apiVersion === 'v2') await splitStore(url);
    while (frontEnds.length < 2) frontEnds.push(await FrontEndProcess.start([`--pd=${url}`]));
    const [first, second] = cluster.storeIds as [number, number];
    const onLeader = (name: string, storeId: number, act: () => Promise<void> | void): Fault => ({
      name,
      minStallMs: 1000 * ttlSeconds,
      strike: () => cluster.transferAllLeaders(storeId).then(act),
    });
    const faults: Fault[] = [
      onLeader('the leading store is killed', first, () => cluster.killStore(first)),
      onLeader('the leading store is paused', second, () => cluster.pauseStore(second)),
      { name: 'the sequencer is killed', minStallMs: 1000, strike: () => killSequencer(frontEnds) },
    ];
    for (const fault of faults) {
      const id = `${apiVersion}: ${fault.name}`;
      try {
        const stallMs = await survive(frontEnds, fault);
        verdicts.push({ id, outcome: 'passed' });
        notes.push(`${id}: writes stop for ${(stallMs / 1000).toFixed(1)} s`);
      } catch (error) {
        verdicts.push({
          id,
          outcome: 'failed',
          detail: [String(error), ...frontEnds.map(({ log }) => log)].join('\n'),
        });
      }
      await cluster.heal();
    }
  } catch (error) {
    verdicts.push({ id: `${apiVersion}: the servers start`, outcome: 'failed', detail: String(error) });
  } finally {
    await Promise.all(frontEnds.map((frontEnd) => frontEnd.kill()));
    await cluster.stop();
  }
  return { verdicts: [...verdicts, cluster.finalVerdict()], notes };
}

/**
 * Splits the etcd store into three regions. It retries, because a new PD reports the default keyspace as missing for
 * some time.
 */
function splitStore(url: string): Promise<void> {
  return eventually('the regions split', async () => {
    await using tikv = await createTikvClient(url);
    await tikv.admin.splitRegions(['etcd/default/k', 'etcd/default/l'], { data: 'txn', scatter: false });
    // Wait until the new regions have leaders. That can take a whole election timeout, which is longer than a starting
    // front end waits.
    await (await tikv.snapshot()).scan({ prefix: 'etcd/default/' });
    return true;
  });
}

async function killSequencer(frontEnds: FrontEndProcess[]): Promise<void> {
  await eventually('a front end is the sequencer', async () => {
    for (const [at, frontEnd] of frontEnds.entries()) {
      await using etcd = createEtcdClient({ endpoints: frontEnd.endpoint });
      const { leader, memberId } = await etcd.maintenance.status();
      if (leader !== memberId) continue;
      frontEnds.splice(at, 1);
      await frontEnd.kill();
      return true;
    }
    return false;
  });
}

/**
 * Injects a fault while a client writes, watches and renews a lease. The lease must last until its renewals stop, and
 * the watch must deliver every revision and every acknowledged write. Returns the longest time between two writes.
 */
async function survive(frontEnds: readonly FrontEndProcess[], fault: Fault): Promise<number> {
  await using etcd = createEtcdClient({ endpoints: frontEnds.map(({ endpoint }) => endpoint), timeoutMs: 60_000 });
  const watch = await etcd.watch({ prefix: '' });
  const first = watch.resumeFrom;
  const { id: lease } = await etcd.leases.grantExpiring(ttlSeconds);
  const stop = new AbortController();
  const acknowledged = new Map<bigint, string>();
  let [attempts, stallMs, writtenAt] = [0, 0, performance.now()];
  const load = [
    repeat(stop.signal, () => Promise.all(frontEnds.map(({ endpoint }) => renew(endpoint, lease)))),
    repeat(stop.signal, async () => {
      const value = String((attempts += 1));
      acknowledged.set((await etcd.put('written', value)).revision, value);
      stallMs = Math.max(stallMs, performance.now() - writtenAt);
      writtenAt = performance.now();
    }),
  ];
  try {
    await etcd.put('held', 'x', { lease });
    await fault.strike();
    const before = acknowledged.size;
    await eventually('writes continue', () => Promise.resolve(acknowledged.size > before + 1));
    // A lease whose renewals no longer arrive would expire in this time.
    await sleep(1500 * ttlSeconds);
    assert.equal((await etcd.get('held'))?.lease, lease, 'the lease has expired');
  } finally {
    stop.abort();
    await Promise.all(load);
  }
  assert(stallMs >= fault.minStallMs, `the fault stopped writes for only ${Math.round(stallMs)} ms`);
  await eventually('the lease expires without renewals', async () => (await etcd.get('held')) === undefined);
  await checkEvents(etcd, watch, first, acknowledged);
  return stallMs;
}

async function checkEvents(
  etcd: EtcdClient,
  watch: Awaited<ReturnType<EtcdClient['watch']>>,
  first: bigint,
  acknowledged: ReadonlyMap<bigint, string>,
): Promise<void> {
  const { revision: last } = await etcd.range('held');
  const limit = setTimeout(() => watch.close(), 60_000);
  const values = new Map<bigint, string>();
  let next = first;
  for await (const { events } of watch) {
    for (const { kv } of events) {
      assert.equal(kv.modRevision, next++, 'the watch skipped or repeated a revision');
      values.set(kv.modRevision, kv.text);
    }
    if (next > last) break;
  }
  clearTimeout(limit);
  assert(next > last, `the watch stopped before revision ${next}`);
  for (const [revision, value] of acknowledged) assert.equal(values.get(revision), value, `revision ${revision}`);
}

/**
 * Renews the lease through the JSON gateway, because the client's automatic renewal gives up once a TTL has passed
 * without a response.
 */
async function renew(endpoint: string, lease: bigint): Promise<void> {
  const body = JSON.stringify({ ID: String(lease) });
  const signal = AbortSignal.timeout(2000);
  await (await fetch(`http://${endpoint}/v3/lease/keepalive`, { method: 'POST', body, signal })).text();
}

/** Repeats a call until `signal` aborts. Failures are ignored, because calls may fail during a fault. */
async function repeat(signal: AbortSignal, call: () => Promise<unknown>): Promise<void> {
  while (!signal.aborted) {
    await call().catch(() => undefined);
    await sleep(pauseMs);
  }
}
