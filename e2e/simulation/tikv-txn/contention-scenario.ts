import { TransactionRecorder } from '@tikv-client/checkers';
import type { Scenario, World } from '@tikv-client/simulator';
import { txnTargetOf } from '@tikv-client/test-harness';
import { bank, bookings, checkTransactions, listAppend, TransactionSession } from '@tikv-client/workloads';
import type { TransactionWorkload, TxnTarget } from '@tikv-client/workloads';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { assertInvariants, BrokenHistory } from '../broken-history.js';
import { calmLatency } from '../faults/packet-delay.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { countWays } from './count-ways.js';
import { borderOf, lists } from './txn-keys.js';

const callers = 16;
const callsPerCaller = 4;
/**
 * Just below the shortest lock TTL. The longest wait for a live transaction is shorter: TiKV finds some pessimistic
 * deadlocks only after its lock wait of 1 s, and one backoff can double that.
 */
const maxCallMs = 2800;
const timedCalls = ['get', 'batchGet', 'scan', 'getForUpdate', 'batchGetForUpdate', 'lockKeys', 'commit'];

const accounts = ['a0', 'a1', 'a2', 'a3', 'a4', 'a5'];
const workloads = {
  bank: bank({ accounts, openingBalance: 100, largestTransfer: 20, records: 'x/' }),
  append: listAppend({ lists }),
  bookings: bookings({ rooms: ['h0/', 'h1/'] }),
  'serializable-append': listAppend({ lists, isolation: 'serializable' }),
} satisfies Record<string, TransactionWorkload>;

const loads = [
  { workload: 'bank', modes: ['optimistic'] },
  { workload: 'bank', modes: ['pessimistic'] },
  { workload: 'bank', modes: ['optimistic', 'pessimistic'] },
  { workload: 'append', modes: ['optimistic', 'pessimistic'] },
  { workload: 'bookings', modes: ['optimistic', 'pessimistic'] },
  { workload: 'serializable-append', modes: ['optimistic'] },
] as const;
const splits = ['a2', 'a4', 'h0/m', 'h1/', 'l1', 'l3'];
const layouts = [
  { splits, asyncCommit: true, onePhaseCommit: true },
  { splits, asyncCommit: true, onePhaseCommit: false },
  { splits, asyncCommit: false, onePhaseCommit: true },
  { splits, asyncCommit: false, onePhaseCommit: false },
  { splits: [], asyncCommit: true, onePhaseCommit: true },
  { splits: [], asyncCommit: true, onePhaseCommit: false },
  { splits: [], asyncCommit: false, onePhaseCommit: false },
];

/** Consecutive seeds go through these in order. */
export const contentionSetups = layouts.flatMap((layout) => loads.map((load) => ({ ...layout, ...load })));

/**
 * Callers with default TTLs contend for a few keys on a healthy cluster. The run fails if a transaction fails, if a
 * call takes so long that it must have waited for a TTL, or if the history breaks the workload's invariants.
 */
export function contentionScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('contention', options, (world, startCluster) => run(world, startCluster, options));
}

async function run(world: World, startCluster: StartCluster, { totals }: ScenarioOptions): Promise<void> {
  const { clock, random, network } = world;
  const setup = contentionSetups[world.seed % contentionSetups.length]!;
  const { asyncCommit, onePhaseCommit, modes } = setup;
  const workload = workloads[setup.workload];
  world.note(JSON.stringify(setup));
  await using cluster = await startCluster(
    { stores: 3, regions: 1, replicationDelay: { minMs: 0.2, maxMs: 3 } },
    { clock, random: random.fork('cluster'), listener: network },
  );
  for (const key of setup.splits) await cluster.splitRegion(borderOf(key));
  for (const [at, { id }] of cluster.regions().entries()) cluster.transferLeader(id, cluster.stores[at % 3]!.id);
  world.links.setDefault({ latency: calmLatency });
  const interceptors = [countWays((way) => totals?.count(way))];
  const connect = (name: string): Promise<TikvClient> =>
    createTikvClient(
      { pd: cluster.pdEndpoints, apiVersion: 'v1', txn: { asyncCommit, onePhaseCommit, warnOnLeak: false } },
      { clock, random: random.fork(name), transport: network.from(name), interceptors },
    );
  await using first = await connect('first');
  await using second = await connect('second');
  await first.runTransaction(async (txn) => workload.open?.(txn));

  const recorder = new TransactionRecorder({ time: () => clock.monotonic() });
  const problems: string[] = [];
  const caller = async (at: number): Promise<void> => {
    const name = `c${at}`;
    const choices = random.fork(name);
    const session = new TransactionSession({ name, recorder });
    const target = timedTarget(at < callers / 2 ? first : second, world, (call, elapsedMs) => {
      const line = `${name} ${call} took ${elapsedMs.toFixed(1)} ms`;
      world.note(line);
      world.countOperations();
      if (elapsedMs > maxCallMs) problems.push(line);
    });
    const style = { mode: modes[at % modes.length]!, ends: 'client', locks: true } as const;
    for (let call = 0; call < callsPerCaller; call += 1) {
      await session
        .run(target, workload.draw(choices), style)
        .catch((error: unknown) => problems.push(`${name} failed: ${String(error)}`));
      if (choices.below(4) === 0) await session.observe(target, [workload], { byScan: choices.below(2) === 0 });
    }
  };
  await Promise.all(Array.from({ length: callers }, (_, at) => caller(at)));
  if (problems.length > 0) throw new BrokenHistory(['violated: callers make progress', ...problems].join('\n'));
  const { invariants, outcomes } = await checkTransactions([workload], recorder.transactions(), txnTargetOf(first), {});
  assertInvariants(invariants);
  totals?.count('committed', outcomes.committed);
  totals?.count('simulatedMs', clock.monotonic());
}

/** Reports the duration of every read, lock call and commit, including the commits that `runTransaction` makes. */
function timedTarget(client: TikvClient, { clock }: World, report: (call: string, ms: number) => void): TxnTarget {
  const timed = <T extends object>(handle: T): T => {
    const methods = handle as Record<string, ((...args: unknown[]) => Promise<unknown>) | undefined>;
    for (const name of timedCalls) {
      const method = methods[name]?.bind(handle);
      if (method === undefined) continue;
      methods[name] = (...args) => {
        const start = clock.monotonic();
        return method(...args).finally(() => report(name, clock.monotonic() - start));
      };
    }
    return handle;
  };
  return txnTargetOf({
    begin: async (options) => timed(await client.begin(options)),
    runTransaction: (work, options) => client.runTransaction((txn) => work(timed(txn)), options),
    snapshot: async (options) => timed(await client.snapshot(options)),
  });
}
