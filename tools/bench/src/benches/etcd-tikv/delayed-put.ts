import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { createTikvClient } from 'tikv-client';
import { medianTables } from '../../measure/median-tables.js';
import type { Settings } from '../../measure/settings.js';
import { figure, printRows } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import { startCpuMeter } from '../etcd/clusters.js';
import { valueBytes } from '../etcd/footprint/probe.js';
import { startFrontEnds } from './front-ends.js';
import type { FrontEnds } from './front-ends.js';

/** Every request to TiKV or PD that a write can make once its regions are cached. */
const delayedMethods = ['Tso', 'KvGet', 'KvBatchGet', 'KvScan', 'KvPrewrite', 'KvCommit'];
/**
 * Split keys that put the etcd store's metadata row, its keys and its change log in separate regions, as in a large
 * store.
 */
const splitKeys = ['etcd/default/k', 'etcd/default/l'];
const warmUpSeconds = 8;
const keyCount = 1000;
const value = Buffer.alloc(valueBytes, 'v');

/** Measures one caller's puts while each request to TiKV and PD takes 1 ms longer, so that round trips dominate. */
export async function compareDelayedPuts({ rounds, seconds }: Settings): Promise<void> {
  const tables: TextTable[][] = [];
  for (let round = 0; round < rounds; round += 1) tables.push([await measureRound(seconds)]);
  for (const { head, rows } of medianTables(tables)) printRows(head, rows);
}

async function measureRound(seconds: number): Promise<TextTable> {
  const cluster = await startFrontEnds('sequencer');
  const etcd = createEtcdClient({ endpoints: cluster.endpoints });
  const row = async (name: string): Promise<string[]> => {
    await put(etcd, 0.5);
    const cpuUsed = startCpuMeter(cluster);
    const micros = await put(etcd, seconds);
    const { serverCpuMicros, tikvCpuMicros = 0 } = cpuUsed();
    const quantiles = [0.5, 0.99].map((part) => micros[Math.floor(part * micros.length)]);
    const cpu = [serverCpuMicros, tikvCpuMicros].map((total) => total / micros.length);
    return [name, ...[...quantiles, ...cpu].map((one) => figure(one, 0))];
  };
  try {
    await put(etcd, warmUpSeconds);
    const rows = [await row('one region, no delay')];
    await delayRequests(cluster);
    rows.push(await row('one region, 1 ms'));
    await using tikv = await createTikvClient({ pd: [...cluster.pd] });
    await tikv.admin.splitRegions(splitKeys);
    rows.push(await row('three regions, 1 ms'));
    const title = 'puts of one caller\nby the delay of each TiKV and PD request';
    return { head: [title, 'p50 µs', 'p99 µs', 'server\nµs/op', 'embedded\nTiKV µs/op'], rows };
  } finally {
    etcd.close();
    await cluster.stop();
  }
}

async function delayRequests({ pd }: FrontEnds): Promise<void> {
  for (const method of delayedMethods) {
    const body = JSON.stringify({ method, on: 'request', action: 'delay', delay_ms: 1 });
    const response = await fetch(`http://${pd[0]}/embedded/v1/add-fault`, { method: 'POST', body });
    if (!response.ok) throw new Error(`cannot delay ${method}: ${await response.text()}`);
  }
}

/** Puts one key after another. Returns the latencies in microseconds, in ascending order. */
async function put(etcd: EtcdClient, seconds: number): Promise<number[]> {
  const micros: number[] = [];
  for (const end = performance.now() + 1000 * seconds; performance.now() < end;) {
    const startedAt = performance.now();
    await etcd.put(`key-${micros.length % keyCount}`, value);
    micros.push(1000 * (performance.now() - startedAt));
  }
  return micros.sort((a, b) => a - b);
}
