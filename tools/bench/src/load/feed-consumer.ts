// Measures a change feed at one size, and prints `FeedFigures`. It starts the writers on the server's CPU core.
// Arguments: `KEYS CHANGES COMMITS_PER_SECOND SECONDS PD`. Needs `--expose-gc`.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { createTikvClient } from 'tikv-client';
import type { ChangeBatch, ChangeFeed } from 'tikv-client';
import { keysPerTransaction, stalledBufferBytes } from '../measure/feed-figures.js';
import type { FeedFigures } from '../measure/feed-figures.js';
import { pinned, script } from '../measure/processes.js';
import { feedKey } from './keys.js';

const range = { prefix: 'watch/' };
const regions = 4;
const warmUpChanges = 20_000;
/**
 * Large transactions make the bulk writes fast. The transactions that are open at once must together fit in the buffer
 * of the feed that `measureStall` leaves unread.
 */
const bulkKeysPerTransaction = 100;
const logicalBits = 18n;

const args = process.argv.slice(2);
const [keys = 0, changes = 0, commitsPerSecond = 0, seconds = 0] = args.map(Number);
const pd = args.slice(4);
await using client = await createTikvClient({ pd });
await client.admin.splitRegions(Array.from({ length: regions - 1 }, (_, at) => feedKey(((at + 1) * keys) / regions)));
await write('bulk', keys, bulkKeysPerTransaction);

await measureThroughput(warmUpChanges);
const figures: FeedFigures = {
  ...(await measureThroughput(changes)),
  ...(await measureDelay()),
  stalledBytes: await measureStall(),
};
console.log(JSON.stringify(figures));

async function measureThroughput(count: number): Promise<Pick<FeedFigures, 'livePerCore' | 'catchUpPerCore'>> {
  const live = await client.txn.watch(range);
  const after = live.timestamp;
  const livePerCore = await perCore(count, () =>
    Promise.all([consume(live, count), write('bulk', count, keysPerTransaction)]),
  );
  const catchUpPerCore = await perCore(count, async () => consume(await client.txn.watch(range, { after }), count));
  return { livePerCore, catchUpPerCore };
}

async function measureDelay(): Promise<Pick<FeedFigures, 'delay' | 'behindResolved'>> {
  const delays: number[] = [];
  const behind: number[] = [];
  const record = (batch: ChangeBatch): void => {
    const now = Date.now();
    behind.push(now - Number(batch.timestamp >> logicalBits));
    for (const { value } of batch.changes) {
      if (value !== undefined) delays.push(now - new DataView(value.buffer, value.byteOffset).getFloat64(0));
    }
  };
  const feed = await client.txn.watch(range);
  await Promise.all([consume(feed, commitsPerSecond * seconds, record), write('paced', commitsPerSecond, seconds)]);
  return {
    delay: { p50: quantile(delays, 0.5), p99: quantile(delays, 0.99) },
    behindResolved: { p50: quantile(behind, 0.5), max: quantile(behind, 1) },
  };
}

async function measureStall(): Promise<number> {
  await using feed = await client.txn.watch(range, { bufferBytes: stalledBufferBytes });
  const before = retainedBytes();
  await write('bulk', changes, bulkKeysPerTransaction);
  const grown = retainedBytes() - before;
  // A feed that has failed holds no memory, which would falsify the result. Reading from it throws its error.
  await feed[Symbol.asyncIterator]().next();
  return grown;
}

/** Reads `count` changes, and closes the feed. */
async function consume(feed: ChangeFeed, count: number, onBatch?: (batch: ChangeBatch) => void): Promise<void> {
  let received = 0;
  for await (const batch of feed) {
    onBatch?.(batch);
    received += batch.changes.length;
    if (received >= count) break;
  }
  if (received !== count) throw new Error(`${count} changes were written and ${received} delivered`);
}

async function write(mode: 'bulk' | 'paced', first: number, second: number): Promise<void> {
  const [program = '', ...rest] = pinned(script('feed-writer', mode, keys, first, second, ...pd), 1);
  await promisify(execFile)(program, rest);
}

async function perCore(count: number, work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (count * 1e6) / (user + system);
}

function retainedBytes(): number {
  if (globalThis.gc === undefined) throw new Error('run with --expose-gc');
  // The first collection only queues the release of array buffers.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.round((values.length - 1) * fraction)] ?? NaN;
}
