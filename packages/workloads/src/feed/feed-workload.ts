import type { Random } from '@tikv-client/runtime';
import { sample } from '../plans/sample.js';
import { prefixEnd } from '../target/confined-target.js';
import { persist } from '../target/persist.js';
import type { Pair } from '../target/raw-target.js';
import type { OpenedClient } from '../target/target.js';
import { bytesOf } from '../target/text.js';
import type { SnapshotHandle, TransactionBody } from '../target/txn-target.js';
import { runWorkers } from '../workload/run-workers.js';
import type { Workload, WorkloadEnvironment, WorkloadJob } from '../workload/workload.js';
import { FeedCopy } from './feed-copy.js';
import type { KnownWrite } from './feed-copy.js';
import { FeedFollower } from './feed-follower.js';

const keyCount = 512;
const maxWriters = 16;
const maxWritesPerTransaction = 4;
/** TiKV leaves values above 255 bytes out of its commit events. Some values are this long to exercise that case. */
const longValueBytes = 300;
/**
 * How long to wait for the feed to catch up. A feed normally lags by about 1 s, or 4 s under API v2. The rest allows
 * for locks that a fault left behind.
 */
const catchUpTimeoutMs = 60_000;

/** Transactions put and delete keys, while a consumer keeps a copy of them from a snapshot and the change feed. */
export const feedWorkload: Workload = {
  mode: 'txn',
  name: 'feed',
  title: 'a watched copy',
  needsChangeFeed: true,
  open,
};

function open({ clock, settings, target, prefix, random, signal }: WorkloadEnvironment): WorkloadJob {
  const names = Array.from({ length: keyCount }, (_, at) => bytesOf(`item/${String(at).padStart(3, '0')}`));
  const keys = names.map((name) => Buffer.concat([prefix, name]));
  const acknowledged: KnownWrite[] = [];
  const scanAll = (snapshot: SnapshotHandle): Promise<readonly Pair[]> =>
    snapshot.scan(prefix, prefixEnd(prefix), keyCount + 1);
  let consumer: { readonly copy: FeedCopy; readonly follower: FeedFollower } | undefined;

  async function storedWrites(): Promise<KnownWrite[]> {
    const perKey = keys.map(async (key) => ((await target.truth?.(key))?.writes ?? []).map((one) => ({ ...one, key })));
    return (await Promise.all(perKey)).flat().filter(({ kind }) => kind === 'put' || kind === 'delete');
  }

  return {
    interceptors: [],
    atomic: false,
    borders: [new Uint8Array(0), ...names.filter((_, at) => at > 0 && at % (keyCount / 4) === 0)],
    keys: names,
    async load({ txn, feed }) {
      if (feed === undefined)
        throw new TypeError(`the feed workload needs a change feed; ${target.description} has none`);
      await persist(() =>
        txn.runTransaction('optimistic', async (body) => {
          for (const key of sample(random.fork('load'), keys, keyCount / 2)) body.put(key, bytesOf('initial'));
        }),
      );
      const snapshot = await txn.snapshot();
      const copy = new FeedCopy(snapshot.timestamp, await scanAll(snapshot));
      consumer = { copy, follower: new FeedFollower(feed, prefix, copy, clock) };
    },
    async run(client, limits, statistics) {
      const choices = random.fork('transactions');
      const writers = Array.from({ length: Math.min(settings.concurrency, maxWriters) }, (_, at) => at);
      let made = 0;
      await runWorkers(writers, { ...limits, signal }, { clock, statistics }, (writer) => {
        if (acknowledged.length >= settings.maxHistory) return undefined;
        const writes = randomWrites(choices, keys, `${(made += 1)}`);
        const work = async (): Promise<void> => {
          const { startTs, commitTs = 0n } = await commit(client, writes, writer, () => (statistics.conflicts += 1));
          for (const { key, value } of writes) {
            acknowledged.push({ key, kind: value === undefined ? 'delete' : 'put', startTs, commitTs });
          }
        };
        return { kind: 'transaction', work };
      });
    },
    async verify({ txn }) {
      if (consumer === undefined) throw new Error('the feed workload was not loaded');
      const { copy, follower } = consumer;
      const end = await txn.snapshot();
      // The scan resolves locks that faults left behind. The feed would do that itself, but only after some seconds.
      await scanAll(end);
      // Wait for one timestamp beyond the snapshot, because the timestamp of a one-phase commit can be 1 greater than
      // the newest timestamp that PD has issued.
      await follower.finish(end.timestamp + 1n, catchUpTimeoutMs);
      const { timestamp } = copy;
      const snapshots = [{ timestamp, copy: copy.state(), pairs: await scanAll(await txn.snapshot(timestamp)) }];
      const isComplete = target.truth !== undefined;
      const [exact, ...others] = copy.check({
        snapshots,
        writes: isComplete ? await storedWrites() : acknowledged,
        isComplete,
      });
      if (exact === undefined) return others;
      return [
        { ...exact, detail: `${exact.detail}; the consumer opened its feed ${follower.starts} times` },
        ...others,
      ];
    },
  };
}

interface PlannedWrite {
  readonly key: Uint8Array;
  /** `undefined` deletes the key. */
  readonly value: Uint8Array | undefined;
}

function randomWrites(random: Random, keys: readonly Uint8Array[], id: string): PlannedWrite[] {
  return sample(random, keys, 1 + random.below(maxWritesPerTransaction)).map((key) => {
    const kind = random.below(4);
    return { key, value: kind === 0 ? undefined : bytesOf(kind === 1 ? id.padEnd(longValueBytes, '.') : id) };
  });
}

/**
 * Commits the writes in a transaction, which is pessimistic for every second writer. Resolves to the attempt that
 * committed.
 */
function commit(
  { txn }: OpenedClient,
  writes: readonly PlannedWrite[],
  writer: number,
  onConflict: () => void,
): Promise<TransactionBody> {
  const mode = writer % 2 === 0 ? 'optimistic' : 'pessimistic';
  let attempts = 0;
  return txn.runTransaction(mode, async (body) => {
    if ((attempts += 1) > 1) onConflict();
    if (mode === 'pessimistic') await body.lockKeys(writes.map(({ key }) => key));
    for (const { key, value } of writes) {
      if (value === undefined) body.delete(key);
      else body.put(key, value);
    }
    return body;
  });
}
