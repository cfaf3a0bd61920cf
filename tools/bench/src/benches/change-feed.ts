import { keysPerTransaction, stalledBufferBytes } from '../measure/feed-figures.js';
import type { FeedFigures, FeedSize } from '../measure/feed-figures.js';
import { runClient, script } from '../measure/processes.js';
import { recordCount } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { figure, printRows, ratio, say } from '../measure/tables.js';
import { pdOf, startCluster } from './cluster.js';

const usual: FeedSize = { keys: recordCount, changes: 20_000, commitsPerSecond: 100 };
const tenfold: FeedSize = {
  keys: usual.keys * 10,
  changes: usual.changes * 10,
  commitsPerSecond: usual.commitsPerSecond * 10,
};
/**
 * The store sends a resolved timestamp once a second, and the feed delivers a batch for each. A shorter measurement
 * would have too few batches.
 */
const minDelaySeconds = 5;
const mebibyte = 1024 * 1024;

/** Throughput per core, delay and memory of a change feed, at two sizes a factor of ten apart. It runs one round. */
export async function changeFeed({ seconds }: Settings): Promise<void> {
  const delaySeconds = Math.max(seconds, minDelaySeconds);
  const small = await measure(usual, delaySeconds);
  const large = await measure(tenfold, delaySeconds);
  const row = (name: string, of: (figures: FeedFigures) => number, digits: number, target = ''): string[] => [
    name,
    figure(of(small), digits),
    figure(of(large), digits),
    target,
  ];
  printRows(
    ['change feed', 'usual size', 'ten times', 'target'],
    [
      ['keys, changes, commits/s', ...[usual, tenfold].map((size) => Object.values(size).join(', ')), ''],
      row(
        `changes/s per client core, live, ${keysPerTransaction} per transaction`,
        (one) => one.livePerCore,
        0,
        '≥ 100000',
      ),
      row('changes/s per client core, catching up', (one) => one.catchUpPerCore, 0, '≥ 100000'),
      row('commit to delivery, p50 ms', (one) => one.delay.p50, 0),
      row('commit to delivery, p99 ms', (one) => one.delay.p99, 0),
      row('behind the resolved timestamp, p50 ms', (one) => one.behindResolved.p50, 0, '≤ 100'),
      row('behind the resolved timestamp, max ms', (one) => one.behindResolved.max, 0, '≤ 100'),
      row(
        `MiB held by a stalled feed with a buffer of ${stalledBufferBytes / mebibyte} MiB`,
        (one) => one.stalledBytes / mebibyte,
        1,
        'flat',
      ),
    ],
  );
  say(`ten times the changes need ${ratio(large.stalledBytes, small.stalledBytes)} the memory in a stalled feed`);
}

/**
 * Measures on a cluster of one store. With several, the age of a batch's timestamp would include the offset between the
 * stores' timers.
 */
async function measure({ keys, changes, commitsPerSecond }: FeedSize, seconds: number): Promise<FeedFigures> {
  const cluster = await startCluster(1, 1);
  try {
    const [node = '', ...rest] = script('feed-consumer', keys, changes, commitsPerSecond, seconds, ...pdOf(cluster));
    return await runClient<FeedFigures>(cluster, [node, '--expose-gc', ...rest]);
  } finally {
    await cluster.stop();
  }
}
