import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { Cluster } from './cluster.js';
import type { PeerResult } from '../runner/peer-result.js';

interface Values {
  readonly prefix: string;
  readonly count: number;
  readonly bytes: number;
}

const kibibyte = 1024;
const range = ({ prefix }: Values): { start: string; end: string } => ({ start: `${prefix}/`, end: `${prefix}0` });
const keyOf = ({ prefix }: Values, index: number): string => `${prefix}/${String(index).padStart(6, '0')}`;
const keysOf = (values: Values): string[] => Array.from({ length: values.count }, (_, index) => keyOf(values, index));
const timeoutMs = 120_000;

/** Every call that reads many values. Each resolves to the number of values that arrived intact. */
const readers: Readonly<Record<string, (client: TikvClient, values: Values) => Promise<number>>> = {
  'raw.batchGet': async ({ raw }, values) => whole(await raw.batchGet(keysOf(values), { timeoutMs }), values),
  'raw.scan': async ({ raw }, values) => wholePairs(await raw.scan(range(values), { timeoutMs }), values),
  'raw.reverseScan': async ({ raw }, values) => wholePairs(await raw.reverseScan(range(values), { timeoutMs }), values),
  'raw.scanIterator': async ({ raw }, values) => counted(raw.scanIterator(range(values)), values),
  'raw.reverseScanIterator': async ({ raw }, values) => counted(raw.reverseScanIterator(range(values)), values),
  'raw.get, all at once': async ({ raw }, values) =>
    whole(await Promise.all(keysOf(values).map(async (key) => raw.get(key, { timeoutMs }))), values),
  'snapshot.batchGet': async (client, values) =>
    whole(await (await client.snapshot()).batchGet(keysOf(values), { timeoutMs }), values),
  'snapshot.scan': async (client, values) =>
    wholePairs(await (await client.snapshot()).scan(range(values), { timeoutMs }), values),
  'snapshot.reverseScan': async (client, values) =>
    wholePairs(await (await client.snapshot()).reverseScan(range(values), { timeoutMs }), values),
  'snapshot.scanIterator': async (client, values) =>
    counted((await client.snapshot()).scanIterator(range(values)), values),
  'transaction.scanIterator': async (client, values) => {
    const txn = await client.begin();
    const found = await counted(txn.scanIterator(range(values)), values);
    await txn.rollback();
    return found;
  },
};

const sets: readonly Values[] = [
  { prefix: 'mebibytes', count: 300, bytes: 1024 * kibibyte },
  { prefix: 'tens-of-thousands', count: 10_000, bytes: 100 * kibibyte },
];

/**
 * Reads more data than one response can carry, with every reading call and default options, while another client reads
 * small values.
 */
export async function runLargeValues(): Promise<PeerResult> {
  const failed: { id: string; detail: string }[] = [];
  const notes: string[] = [];
  let cases = 0;
  for (const values of sets) {
    for (const api of ['raw', 'txn'] as const) {
      const cluster = await Cluster.start(['--stores', '1']);
      try {
        await using client = await createTikvClient({ pd: [...cluster.pd] });
        await write(client, values, api);
        for (const [name, read] of Object.entries(readers)) {
          if (name.startsWith('raw') !== (api === 'raw')) continue;
          cases += 1;
          const id = `${values.count} values of ${values.bytes / kibibyte} KiB, ${name}`;
          const bystander = await watchBystander(cluster.pd, api);
          const begin = performance.now();
          const found = await read(client, values).catch((error: unknown) => String(error));
          const seconds = (performance.now() - begin) / 1000;
          const { reads, failures, p99 } = await bystander.stop();
          notes.push(`${id}: ${seconds.toFixed(1)} s; ${reads} concurrent small reads, p99 ${p99.toFixed(1)} ms`);
          if (found !== values.count) failed.push({ id, detail: `${found} came back` });
          else if (failures.length > 0) failed.push({ id, detail: `small reads failed: ${String(failures[0])}` });
        }
      } catch (error) {
        failed.push({ id: `${values.prefix}, ${api}`, detail: String(error) });
      } finally {
        await cluster.stop();
      }
    }
  }
  return {
    name: 'large-values',
    about: 'ours, values too large for a single response',
    version: '-',
    cases,
    passed: cases - failed.length,
    failed,
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}

async function write(client: TikvClient, values: Values, api: 'raw' | 'txn'): Promise<void> {
  const value = Buffer.alloc(values.bytes, 7);
  const keys = keysOf(values);
  const atOnce = Math.ceil((32 * 1024 * kibibyte) / values.bytes);
  for (let at = 0; at < keys.length; at += atOnce) {
    const part = keys.slice(at, at + atOnce);
    if (api === 'raw') await client.raw.batchPut(part.map((key) => ({ key, value })));
    else await client.runTransaction(async (txn) => part.forEach((key) => txn.put(key, value)));
  }
}

/** Runs a second client that reads small values sequentially until it is stopped. */
async function watchBystander(
  pd: readonly string[],
  api: 'raw' | 'txn',
): Promise<{ stop(): Promise<{ reads: number; failures: unknown[]; p99: number }> }> {
  const client = await createTikvClient({ pd: [...pd] });
  if (api === 'raw') await client.raw.put('small', 'value');
  else await client.runTransaction(async (txn) => txn.put('small', 'value'));
  const took: number[] = [];
  const failures: unknown[] = [];
  let stopped = false;
  const reading = (async () => {
    const source = api === 'raw' ? client.raw : await client.snapshot({ cache: false });
    while (!stopped) {
      const begin = performance.now();
      await source.get('small').catch((error: unknown) => failures.push(error));
      took.push(performance.now() - begin);
    }
  })();
  return {
    async stop() {
      stopped = true;
      await reading;
      await client.close();
      took.sort((a, b) => a - b);
      return { reads: took.length, failures, p99: took[Math.floor(took.length * 0.99)] ?? 0 };
    },
  };
}

function whole(found: readonly (Uint8Array | undefined)[], { bytes }: Values): number {
  return found.filter((value) => value?.length === bytes && value[bytes - 1] === 7).length;
}

function wholePairs(pairs: readonly { readonly value: Uint8Array }[], values: Values): number {
  return whole(
    pairs.map(({ value }) => value),
    values,
  );
}

async function counted(pairs: AsyncIterable<{ readonly value: Uint8Array }>, values: Values): Promise<number> {
  let found = 0;
  for await (const { value } of pairs) found += whole([value], values);
  return found;
}
