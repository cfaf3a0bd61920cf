import type { EtcdClient, Watch } from '@tikv-client/etcd-client';
import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

const keys = ['s/a', 's/b', 's/c'];

/** The events that one watch delivered, and where it began and ended. */
interface Log {
  readonly from: bigint;
  to: bigint;
  readonly seen: bigint[];
}

/** Watches for a while, sometimes slowly, and then stops in whatever state the watch is in. */
async function watchOnce(etcd: EtcdUnderTest, client: EtcdClient, random: SeededRandom): Promise<Log | undefined> {
  const { clock } = etcd;
  const ended = new AbortController();
  const opening = client.watch({ prefix: 's/' }, { signal: ended.signal, timeoutMs: 60_000 });
  if (random.below(4) === 0) {
    // Abort while the create request is in flight.
    clock.setTimer(random.below(6), () => ended.abort(new Error('never mind')));
  }
  let watch: Watch;
  try {
    watch = await opening;
  } catch {
    return undefined;
  }
  const log: Log = { from: watch.position, to: watch.position, seen: [] };
  const slow = random.below(2) === 0;
  const leaveAt = clock.monotonic() + random.below(800);
  try {
    while (clock.monotonic() < leaveAt) {
      const { value } = await watch.next();
      if (value === undefined) break;
      for (const { kv } of value.events) log.seen.push(kv.modRevision);
      log.to = watch.position;
      if (slow) await clock.sleep(random.below(80));
    }
  } catch (error) {
    if (ended.signal.aborted) return log;
    throw error;
  }
  watch.close();
  return log;
}

const seeds = process.env['TEST_SOAK'] === '1' ? [1, 2, 3] : [1];

test.each(seeds)('short-lived watches over breaking connections deliver each revision once (seed %i)', async (seed) => {
  const random = new SeededRandom(seed);
  const etcd = await startEtcd(3);
  const writer = etcd.client();
  const client = etcd.client({ watchBufferBytes: 60 }, 'watcher');
  const written: bigint[] = [];
  let over = false;
  const writing = (async () => {
    while (!over) {
      const key = keys[random.below(keys.length)] as string;
      const { revision } = await writer.put(key, 'x'.repeat(random.below(30)));
      written.push(revision);
      await etcd.clock.sleep(random.below(30));
    }
  })();
  const breaking = (async () => {
    while (!over) {
      await etcd.clock.sleep(20 + random.below(200));
      etcd.breakConnections('watcher', etcd.cluster.endpoints[random.below(3)] as string);
    }
  })();
  const logs = await etcd.run(
    Promise.all(
      Array.from({ length: 5 }, async () => {
        const own: Log[] = [];
        // Slow servers deliver fewer events per watch, and need more watches.
        while (own.length < 4 || (own.length < 100 && own.flatMap(({ seen }) => seen).length <= 10)) {
          const log = await watchOnce(etcd, client, random);
          if (log !== undefined) own.push(log);
        }
        return own;
      }),
    ),
  );
  over = true;
  await etcd.run(Promise.all([writing, breaking]));
  for (const { from, to, seen } of logs.flat()) {
    expect(seen).toEqual(written.filter((revision) => revision >= from && revision < to));
  }
  expect(logs.flat().flatMap(({ seen }) => seen).length).toBeGreaterThan(50);
  await etcd.close();
});
