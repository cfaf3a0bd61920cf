import { encodeBytes, keyspacePrefix } from '@tikv-client/codec';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { Random } from '@tikv-client/runtime';
import type { Scenario, World } from '@tikv-client/simulator';
import { bytesOf } from '@tikv-client/workloads';
import type { FeedTarget } from '@tikv-client/workloads';
import { FeedCopy, FeedFollower } from '@tikv-client/workloads/internal';
import type { KnownWrite } from '@tikv-client/workloads/internal';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { assertInvariants } from '../broken-history.js';
import { DuplicatingListener } from '../faults/duplicating-listener.js';
import { calmLatency } from '../faults/packet-delay.js';
import { commonFaults, performFault, planFaults } from '../faults/plan-faults.js';
import type { FaultMix } from '../faults/plan-faults.js';
import { clientName } from '../faults/simulated-fault.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { assertExpected } from '../tikv-txn/life.js';

/**
 * The common faults without `tso-step-back`. A PD whose time steps back gives stores timestamps that break the order of
 * raw writes, which no client can repair.
 */
export const keyspaceFeedFaults: FaultMix = {
  ...commonFaults,
  sometimes: commonFaults.sometimes.filter((name) => name !== 'tso-step-back'),
};

/** In a keyspace, transactional keys may begin with `r`. */
const prefix = 'row/';
const watchedKeys = Array.from({ length: 12 }, (_, at) => `${prefix}${at}`);
/** The incremental scan of a raw feed ignores the range, so the client has to drop `a` and `z`. */
const keys = ['a', ...watchedKeys, 'z'];
const methods = ['RawPut', 'RawDelete', 'KvPrewrite', 'KvCommit', 'GetRegion', 'BatchCommands'];
const pds = 3;
/** Twice the lag of the timestamps, so that batches are delivered while faults happen. */
const faultsWithinMs = 6000;
const writesPerKind = 260;
const meanPauseMs = 20;
const timeoutMs = 300;
/** Delayed and duplicated requests have arrived after this long. */
const quietMs = 3000;
const catchUpTimeoutMs = 60_000;

/**
 * A raw and a transactional feed in a keyspace, where stores stamp raw writes and resolve timestamps 3 s in the past.
 * The transactional feed must deliver every write once. The raw feed may skip overwritten values, but must deliver
 * changes in order and end with an exact copy.
 */
export function keyspaceFeedScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('feed-v2', options, (world, startCluster) => run(world, options, startCluster));
}

async function run(world: World, { totals }: ScenarioOptions, startCluster: StartCluster): Promise<void> {
  const { clock, random, links } = world;
  const listener = new DuplicatingListener(world.network, {
    clock,
    random: random.fork('duplicates'),
    family: 'raw',
    onDuplicate: () => totals?.count('duplicatedRequests'),
  });
  await using cluster = await startCluster(
    { pds, apiVersion: 2, replicationDelay: { minMs: 0.2, maxMs: 3 }, heartbeatMs: 1000, cdcResolvedTsIntervalMs: 200 },
    { clock, random: random.fork('cluster'), listener },
  );
  const connect = (at: number): Promise<TikvClient> =>
    createTikvClient(
      { pd: cluster.pdEndpoints, apiVersion: 'v2', timeoutMs: 10_000, txn: { warnOnLeak: false } },
      { clock, random: random.fork(clientName(at)), transport: world.network.from(clientName(at)) },
    );
  await using writer = await connect(0);
  await using reader = await connect(1);

  // Without `after`, a raw feed starts once no later write can be stamped before its timestamp.
  const first = await reader.raw.watch({ prefix });
  await first.close();
  const follow = (api: Pick<TikvClient['raw' | 'txn'], 'watch'>) => {
    const copy = new FeedCopy(first.timestamp, []);
    const target: FeedTarget = {
      watch: (bytes, options) => api.watch({ prefix: bytes }, { ...options, progress: true }),
    };
    return { copy, follower: new FeedFollower(target, bytesOf(prefix), copy, clock) };
  };
  const [raw, txn] = [follow(reader.raw), follow(reader.txn)];

  links.setDefault({ latency: calmLatency, retransmit: { kind: 'uniform', fromMs: 20, toMs: 250 } });
  const borders = (['raw', 'txn'] as const).flatMap((mode) => keys.map((key) => encodeBytes(wireKey(mode, key))));
  const limits = { clients: 2, storeIds: cluster.stores.map(({ id }) => id), pds, keys: borders, methods };
  const plan = planFaults(random.fork('faults'), { durationMs: faultsWithinMs, mix: keyspaceFeedFaults, limits });
  await Promise.all([
    world.play(plan, async (fault) => {
      totals?.countFault(fault.name);
      const rejection = await performFault(fault, { cluster, links, listener }, clock);
      if (rejection !== undefined) world.note(rejection);
    }),
    write(world, random.fork('raw'), (key, value) =>
      value === undefined ? writer.raw.delete(key, { timeoutMs }) : writer.raw.put(key, value, { timeoutMs }),
    ),
    write(world, random.fork('txn'), async (key, value) => {
      const transaction = await writer.begin({ timeoutMs });
      for (const one of [key, `${prefix}0`]) {
        if (value === undefined) transaction.delete(one);
        else transaction.put(one, value);
      }
      await transaction.commit({ timeoutMs });
    }),
  ]);
  await clock.sleep(quietMs);

  const goal = await reader.pd.getTimestamp();
  await Promise.all([raw, txn].map(({ follower }) => follower.finish(goal, catchUpTimeoutMs)));
  const all = { limit: keys.length };
  const end = ({ copy }: typeof raw) => ({ timestamp: copy.timestamp, copy: copy.state() });
  const rawEnd = { ...end(raw), pairs: await reader.raw.scan({ prefix }, all) };
  const txnEnd = { ...end(txn), pairs: await (await reader.snapshot()).scan({ prefix }, all) };
  assertInvariants([
    ...raw.copy.check({ snapshots: [rawEnd], writes: [], isComplete: false, hasPreviousValues: false }),
    ...txn.copy.check({ snapshots: [txnEnd], writes: storedWrites(cluster), isComplete: true }),
  ]);
  totals?.count('feedChanges', raw.copy.changes + txn.copy.changes);
  totals?.count('feedStarts', raw.follower.starts + txn.follower.starts);
  totals?.count('simulatedMs', clock.monotonic());
}

/** Puts and deletes random keys, one at a time. A `value` of `undefined` stands for a deletion. */
async function write(
  world: World,
  random: Random,
  apply: (key: string, value: string | undefined) => Promise<unknown>,
): Promise<void> {
  for (let made = 0; made < writesPerKind; made += 1) {
    await world.clock.sleep(random.next() * 2 * meanPauseMs);
    const key = keys[random.below(keys.length)] ?? prefix;
    await apply(key, random.below(4) === 0 ? undefined : `${made}`).catch(assertExpected);
    world.countOperations();
  }
}

function storedWrites(cluster: EmbeddedCluster): KnownWrite[] {
  return watchedKeys.flatMap((key) =>
    cluster
      .mvcc(wireKey('txn', key))
      .writes.filter(({ record: { kind } }) => kind === 'put' || kind === 'delete')
      .map(({ commitTs, record: { kind, startTs } }) => ({ key: bytesOf(key), kind, startTs, commitTs })),
  );
}

/** A key of the keyspace `DEFAULT` as stores have it. */
function wireKey(mode: 'raw' | 'txn', key: string): Uint8Array {
  return Buffer.concat([keyspacePrefix(mode, 0), bytesOf(key)]);
}
