import assert from 'node:assert/strict';
import { createEtcdClient, operation } from '@tikv-client/etcd-client';
import type { EtcdClient, KeyValue } from '@tikv-client/etcd-client';
import type { Verdict } from '../../runner/peer-result.js';
import { RealCluster } from '../../tikv/real/real-cluster.js';
import type { Outcome } from '../../tikv/real/real-lane.js';
import { FrontEndProcess } from './front-end-process.js';
import type { Memory } from './front-end-process.js';

const sizes = [100_000, 1_000_000] as const;
const maxGrowth = 1.2;
const keysPerTxn = 125;
const writers = 16;
const keysPerPage = 2000;
const gets = 2000;
const singleWrites = 100;
const prefix = 'large/';
/** The first page of a list counts all keys, which takes an unoptimised TiKV minutes. */
export const timeoutMs = 1_800_000;
/**
 * Front end flags under which a slow TiKV causes no sequencer takeover and no compaction, which would disturb the
 * memory measurement.
 */
export const patientFlags = ['--election-timeout=30000', '--auto-compaction-retention=0'];

const keyOf = (index: number): string => prefix + String(index).padStart(7, '0');
const valueOf = (index: number): string => String(index).padEnd(100, '.');
/** Formats a size. */
export const mib = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`;

/** Fills a store through one front end. At each size it reads everything back and measures the front end's memory. */
export async function serveManyKeys(binaries: string): Promise<Outcome> {
  const cluster = await RealCluster.start(binaries, 'v1', 1);
  let frontEnd: FrontEndProcess | undefined;
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  const note = (text: string): void => {
    notes.push(text);
    process.stderr.write(`real-tikv-etcd-large: ${text}\n`);
  };
  try {
    frontEnd = await FrontEndProcess.start([`--pd=${cluster.pd.join()}`, ...patientFlags]);
    await using etcd = createEtcdClient({ endpoints: frontEnd.endpoint, timeoutMs, attemptTimeoutMs: timeoutMs });
    const measured: Memory[] = [];
    let written = 0;
    for (const size of sizes) {
      const name = `${size.toLocaleString('en')} keys`;
      const step = async (what: string, count: number, work: Promise<void>): Promise<void> => {
        const begin = performance.now();
        await work;
        verdicts.push({ id: `${name}: ${what}`, outcome: 'passed' });
        note(`${name}: ${what}, ${Math.round((1000 * count) / (performance.now() - begin))} keys/s`);
      };
      await step('write', size - written, write(etcd, written, size));
      written = size;
      await step('paged list', size, list(etcd, size));
      await step('gets', gets, get(etcd, size));
      await step('watch from the first revision', size, replay(etcd, size));
      note(`${name}: a single write takes ${(await medianWriteMs(etcd)).toFixed(1)} ms (median)`);
      const memory = await frontEnd.memory();
      measured.push(memory);
      note(`${name}: ${mib(memory.resident)} resident, ${mib(memory.peakResident)} at most, ${mib(memory.live)} live`);
    }
    const [small, large] = measured as [Memory, Memory];
    for (const kind of ['resident', 'live'] as const) {
      const id = `${kind} memory does not grow with the keys`;
      const detail = `from ${mib(small[kind])} to ${mib(large[kind])}`;
      verdicts.push(
        large[kind] <= small[kind] * maxGrowth ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail },
      );
    }
  } catch (error) {
    verdicts.push({ id: 'many keys', outcome: 'failed', detail: `${String(error)}\n${frontEnd?.log ?? ''}` });
  } finally {
    await frontEnd?.kill();
    await cluster.stop();
  }
  return { verdicts: [...verdicts, cluster.finalVerdict()], notes };
}

/** Writes the keys with the indexes from `from` up to `to`. */
export async function write(etcd: EtcdClient, from: number, to: number): Promise<void> {
  await inParallel((to - from) / keysPerTxn, async (turn) => {
    const indexes = Array.from({ length: keysPerTxn }, (_, at) => from + turn * keysPerTxn + at);
    await etcd.txn({ success: indexes.map((index) => operation.put(keyOf(index), valueOf(index))) });
  });
}

/** Lists as Kubernetes does: all pages at one revision, each with the exact count of the remaining keys. */
export async function list(etcd: EtcdClient, size: number): Promise<void> {
  let revision: bigint | undefined;
  for (let next = 0; next < size; next += keysPerPage) {
    const start = next === 0 ? prefix : `${keyOf(next - 1)}\0`;
    const page = await etcd.range({ start, end: `${prefix}~` }, { limit: keysPerPage, revision });
    revision ??= page.revision;
    assert.deepEqual([page.kvs.length, Number(page.count)], [keysPerPage, size - next]);
    for (const [at, kv] of page.kvs.entries()) checkPair(kv, next + at);
  }
}

function get(etcd: EtcdClient, size: number): Promise<void> {
  return inParallel(gets, async (turn) => {
    const index = (turn * size) / gets;
    checkPair(await etcd.get(keyOf(index)), index);
  });
}

/** Every key must have exactly one event, and revisions must be in order. */
async function replay(etcd: EtcdClient, size: number): Promise<void> {
  const seen = new Uint8Array(size);
  let [count, revision] = [0, 0n];
  for await (const { events } of await etcd.watch({ prefix }, { from: 2n })) {
    for (const { kv } of events) {
      const index = Number(kv.keyText.slice(prefix.length));
      checkPair(kv, index);
      assert(seen[index] === 0 && kv.modRevision >= revision, `the event of ${kv.keyText} is repeated or late`);
      seen[index] = 1;
      revision = kv.modRevision;
    }
    count += events.length;
    if (count >= size) break;
  }
  assert.equal(count, size);
}

async function medianWriteMs(etcd: EtcdClient): Promise<number> {
  const times: number[] = [];
  while (times.length < singleWrites) {
    const begin = performance.now();
    await etcd.put('single', valueOf(times.length));
    times.push(performance.now() - begin);
  }
  return times.toSorted((a, b) => a - b)[singleWrites / 2]!;
}

function checkPair(kv: KeyValue | undefined, index: number): void {
  assert.equal(`${kv?.keyText}=${kv?.text}`, `${keyOf(index)}=${valueOf(index)}`);
}

async function inParallel(turns: number, work: (turn: number) => Promise<void>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < turns) await work(next++);
  };
  await Promise.all(Array.from({ length: writers }, worker));
}
