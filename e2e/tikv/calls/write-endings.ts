import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { TikvError, UndeterminedError, createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import { textOf } from '../hostile/simulated.js';
import type { Target, Write } from './writes.js';

/** The delay of every message. A write is interrupted once during each of its messages. */
const hopMs = 20;

/** The ways to interrupt a write, each with the codes that it may cause besides success and `UNDETERMINED`. */
const endings = {
  deadline: ['DEADLINE_EXCEEDED'],
  abort: ['aborted'],
  close: ['CLOSED'],
  drain: [],
  'broken connection': [],
  silence: ['DEADLINE_EXCEEDED'],
} as const satisfies Record<string, readonly string[]>;
type Ending = keyof typeof endings;

async function openStage({ data }: Write) {
  const clock = new SimulatedClock();
  const random = new SeededRandom(1);
  const network = new MemoryNetwork({ clock, link: () => ({ delayMs: hopMs }) });
  const run = async <T>(work: Promise<T>): Promise<T> => (await clock.runUntil(work, { limitMs: 120_000 })) as T;
  const cluster = await run(createEmbeddedCluster({ stores: 1 }, { clock, random, listener: network }));
  const options = { pd: cluster.pdEndpoints, apiVersion: 'v1', raw: { atomic: true } } as const;
  const connect = (name: string): Promise<TikvClient> =>
    run(createTikvClient(options, { clock, random, transport: network.from(name) }));
  const observer = await connect('observer');
  onTestFinished(() => run(observer.close().then(() => cluster.close())));
  await run(observer.admin.splitRegions(['m'], { data, scatter: false }));
  let pairs = 0;
  const newKeys = async (): Promise<Target['keys']> => {
    pairs += 1;
    const keys = [`a/${pairs}/`, `z/${pairs}/`] as const;
    if (data === 'raw') await run(observer.raw.batchPut(keys.map((key) => ({ key, value: '1' }))));
    else await run(observer.runTransaction(async (txn) => keys.forEach((key) => txn.put(key, '1'))));
    return keys;
  };
  const read = async (keys: readonly string[]): Promise<(string | undefined)[]> => {
    const values = data === 'raw' ? observer.raw.batchGet(keys) : observer.runTransaction((txn) => txn.batchGet(keys));
    return (await run(values)).map(textOf);
  };
  return { clock, network, cluster, observer, run, connect, newKeys, read };
}

type Stage = Awaited<ReturnType<typeof openStage>>;

/** Interrupts a write of a new client after `atMs`, and checks its report. Returns false if the write had already succeeded. */
async function interrupt(stage: Stage, write: Write, ending: Ending, atMs: number): Promise<boolean> {
  const { clock, network, cluster, run } = stage;
  const keys = await stage.newKeys();
  const client = await stage.connect('writer');
  const controller = new AbortController();
  const options = { signal: controller.signal, timeoutMs: ending === 'deadline' ? atMs : 3000 };
  let hasSucceeded = false;
  const call = write.run({ client, keys, options }).then(
    () => void (hasSucceeded = true),
    (error: unknown) => error,
  );
  await clock.advance(atMs);
  const wasInterrupted = !hasSucceeded;
  if (ending === 'abort') controller.abort('aborted');
  if (ending === 'close') void client.close();
  if (ending === 'drain') void client.close({ drainMs: 30_000 });
  if (ending === 'silence') cluster.partitionStore(1n);
  if (ending === 'broken connection') network.breakConnections('writer', cluster.stores[0]?.address ?? '');
  const error = await run(call);
  // Requests that were held or are still in flight now reach the store.
  cluster.healStore(1n);
  await clock.advance(10 * hopMs);
  await run(client.close());
  await checkReport(stage, write, ending, { error, keys, place: `${ending} at ${atMs} ms: ${String(error)}` });
  return wasInterrupted;
}

async function checkReport(
  { observer, run, read }: Stage,
  write: Write,
  ending: Ending,
  { error, keys, place }: { readonly error: unknown; readonly keys: Target['keys']; readonly place: string },
): Promise<void> {
  const before = ['1', '1'];
  const stored = await read(keys);
  if (error === undefined) {
    expect.soft(stored, place).toEqual(write.after);
  } else if (error instanceof UndeterminedError && ending !== 'drain') {
    expect.soft([before, write.after], place).toContainEqual(stored);
    expect.soft(error.transaction !== undefined, place).toBe(write.data === 'txn');
    if (error.transaction === undefined) return;
    const { kind } = await run(observer.txn.getOutcome(error.transaction));
    expect.soft(stored, place).toEqual(kind === 'committed' ? write.after : before);
  } else {
    // Calls to every store are not retried.
    const isUnretried = ending === 'broken connection' && write.name.startsWith('admin.');
    expect
      .soft(isUnretried ? ['SERVER'] : endings[ending], place)
      .toContain(error instanceof TikvError ? error.code : error);
    if (write.promise === 'truthful') expect.soft(stored, place).toEqual(before);
    else for (const [index, value] of stored.entries()) expect.soft(['1', write.after[index]], place).toContain(value);
  }
}

/** Defines a test for each write and ending, which interrupts the write at every point of its life. */
export function testEndings(writes: readonly Write[]): void {
  const cases = writes.flatMap((write) =>
    (Object.keys(endings) as Ending[]).map((ending) => [write.name, ending, write] as const),
  );
  test.each(cases)('%s reports what the store holds after: %s', async (_name, ending, write) => {
    const stage = await openStage(write);
    let points = 0;
    while (await interrupt(stage, write, ending, (points + 0.5) * hopMs)) {
      points += 1;
      expect(points).toBeLessThan(100);
    }
    expect(points).toBeGreaterThan(3);
  });
}
