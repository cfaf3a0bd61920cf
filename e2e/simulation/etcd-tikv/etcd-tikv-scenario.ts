import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { MachineFaults, maxClockDrift } from '@tikv-client/simulator';
import type { Scenario, World } from '@tikv-client/simulator';
import { createTikvClient } from 'tikv-client';
import { invariantOf } from '../broken-history.js';
import { EtcdClient } from '../etcd/etcd-client.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import { EtcdWorkload } from '../etcd/etcd-workload.js';
import type { ClientPlace } from '../etcd/etcd-workload.js';
import { DuplicatingListener } from '../faults/duplicating-listener.js';
import { calmLatency } from '../faults/packet-delay.js';
import { commonFaults, performFault, planFaults } from '../faults/plan-faults.js';
import type { FaultMix } from '../faults/plan-faults.js';
import type { SimulatedLimits } from '../faults/simulated-fault.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { Access } from './access.js';
import { BatchFaults } from './batch-faults.js';
import { copyDrillNames, runCopyDrill } from './copy-drill.js';
import { drillNames, Drills } from './drills.js';
import { performFrontEndFault, planFrontEndFaults } from './front-end-faults.js';
import { frontEndNames, FrontEnds } from './front-ends.js';
import { HistoryWorkload } from './history-workload.js';
import { KeptLease, keptLeaseSeconds } from './kept-lease.js';
import { splitKeys } from './store-keys.js';

const faultsWithinMs = 45_000;
const longestFaultMs = 4000;
/** How long after the faults every front end has to take writes again. */
const recoveryMs = 30_000;
const sessions = 6;
const operationsPerSession = 55;
const pauseMs = 1000;
const holders = 3;
const pds = 3;
const endpoints = frontEndNames.map(clientAddress);

const clusterFaults: FaultMix = {
  always: [...commonFaults.always, 'split', 'merge', 'partition-store', 'pd-transfer-leader', 'tikv-outage'],
  sometimes: [...commonFaults.sometimes, 'pd-stop'],
  extra: 6,
};

/** RPCs that are lost, delayed or failed. */
const methods = [
  'KvGet',
  'KvBatchGet',
  'KvScan',
  'KvPrewrite',
  'KvCommit',
  'KvCheckTxnStatus',
  'GetRegion',
  'BatchCommands',
];

/** The faults that have to strike within a few seeds, by their names in the totals. */
export const etcdTikvFaults: readonly string[] = [
  ...new Set(clusterFaults.always),
  'lose-1pc-reply',
  'lose-2pc-reply',
  'pause-sequencer',
  'pause-front-end',
  'simultaneous-takeovers',
  'kill-front-end',
  'close-front-end',
  'cut-front-end',
  'move-leader',
  'compact',
  ...drillNames,
  ...copyDrillNames,
  'legacy-sequencer',
  'authentication',
  'own-collector',
];

/**
 * Three `etcd-tikv` front ends on a TiKV cluster, under the etcd scenario's workload and checks. It adds reads and
 * watches of old revisions, compactions, and a lease that has to survive every outage.
 */
export function etcdTikvScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('etcd-tikv', options, async (world, startCluster) => {
    const { cluster, listener } = await startTikv(world, startCluster, options);
    await new EtcdTikvRun(world, cluster, listener, options).run();
  });
}

/** Returns what the faults of the cluster and the network can strike. `hosts` are the cluster's clients. */
export function faultLimits({ stores }: EmbeddedCluster, hosts: readonly string[]): SimulatedLimits {
  const storeIds = stores.map(({ id }) => id);
  return { clients: hosts.length, hostOf: (at) => hosts[at]!, storeIds, pds, keys: splitKeys, methods };
}

/** Starts the cluster. In a third of the seeds, the etcd store has several regions from the start. */
export async function startTikv(
  world: World,
  startCluster: StartCluster,
  { totals }: ScenarioOptions,
): Promise<{ readonly cluster: EmbeddedCluster; readonly listener: DuplicatingListener }> {
  const { clock, links, network, random } = world;
  const listener = new DuplicatingListener(network, {
    clock,
    random: random.fork('duplicates'),
    family: 'txn',
    onDuplicate: (address, command) => {
      world.note(`duplicate ${command.name} at ${address}`);
      totals?.count('duplicatedRequests');
    },
  });
  const cluster = await startCluster(
    { pds, stores: 3, regions: 1, replicationDelay: { minMs: 0.2, maxMs: 3 }, heartbeatMs: 1000 },
    { clock, random: random.fork('cluster'), listener },
  );
  // A store in one region commits in one phase, until the first split.
  const splits = random.fork('splits');
  if (splits.below(3) === 0) for (const key of splitKeys) if (splits.below(2) === 0) await cluster.splitRegion(key);
  links.setDefault({ latency: calmLatency, retransmit: { kind: 'uniform', fromMs: 20, toMs: 250 } });
  return { cluster, listener };
}

class EtcdTikvRun {
  readonly #world: World;
  readonly #cluster: EmbeddedCluster;
  readonly #listener: DuplicatingListener;
  readonly #options: ScenarioOptions;
  readonly #batches: BatchFaults;
  readonly #frontEnds: FrontEnds;
  readonly #machines: MachineFaults;
  readonly #access: Access;

  constructor(world: World, cluster: EmbeddedCluster, listener: DuplicatingListener, options: ScenarioOptions) {
    this.#world = world;
    this.#cluster = cluster;
    this.#listener = listener;
    this.#options = options;
    this.#access = new Access(world, endpoints);
    this.#batches = new BatchFaults(world, cluster, options.totals);
    this.#frontEnds = new FrontEnds(world, cluster, this.#batches, options);
    this.#machines = new MachineFaults(world, frontEndNames, this.#frontEnds);
  }

  run(): Promise<void> {
    return Promise.race([this.#work(), this.#frontEnds.failure]);
  }

  async #work(): Promise<void> {
    const world = this.#world;
    const { clock } = world;
    const access = this.#access;
    const { totals, onHistory } = this.#options;
    const place = (name: string): ClientPlace => ({ name, transport: access.transport(name), clock });
    const connect = (): EtcdClient => new EtcdClient(access.transport('operator'), clock);
    const drills = new Drills({
      world,
      cluster: this.#cluster,
      frontEnds: this.#frontEnds,
      batches: this.#batches,
      totals,
      connect,
    });
    await this.#machines.startAll();
    if (world.random.fork('access').below(2) === 0) {
      await access.enable();
      totals?.countFault('authentication');
    }
    const lease = await KeptLease.grant(place('keeper'), endpoints);
    await drills.run();
    await runCopyDrill({ world, cluster: this.#cluster, totals, connect });
    const workload = new EtcdWorkload({
      endpoints,
      clock,
      random: world.random.fork('scenario'),
      holdForMs: faultsWithinMs,
      clockDrift: maxClockDrift,
      onOperation: (what, answered) => {
        world.countOperations();
        world.note(what);
        totals?.count(answered ? 'answered' : 'failed');
      },
    });
    const history = new HistoryWorkload({
      world,
      access,
      endpoints,
      totals,
      watchedRevision: () => workload.watchedRevision,
    });
    const watches = [workload.watch(place('w1')), workload.watch(place('w2'))];
    const untilMs = clock.monotonic() + faultsWithinMs + longestFaultMs;
    const [permissions] = await Promise.all([
      access.checkPermissions(untilMs, lease.id),
      this.#disturb(connect).then(() => drills.awaitWrites(frontEndNames, recoveryMs, 'the faults')),
      history.run(untilMs),
      ...Array.from({ length: sessions }, (_, at) => workload.session(place(`s${at}`), operationsPerSession, pauseMs)),
      ...Array.from({ length: holders }, (_, at) => workload.hold(place(`h${at}`))),
    ]);
    await this.#collectGarbage();
    await history.readEnds();
    const kept = await lease.end();
    const changes = await workload.judge(place('judge'), endpoints, watches, {
      oldestRevision: history.oldestRevision,
      check: (truth) => {
        const { watchedRevision } = workload;
        const last = truth.at(-1)!.revision;
        const left = [...new Map(truth.map((change) => [change.key, change])).values()].filter(
          ({ key, value }) => key.startsWith('lease/') && value !== null,
        );
        return [
          kept,
          permissions,
          ...history.check(truth),
          invariantOf('watches catch up', watchedRevision < last ? [`one is at ${watchedRevision} of ${last}`] : []),
          invariantOf(
            'abandoned leases expire',
            left.map(({ key }) => `${key} still exists`),
          ),
        ];
      },
    });
    world.note(`${changes} changes fit together`);
    if (workload.history !== undefined) onHistory?.(workload.history);
    totals?.count('simulatedMs', clock.monotonic());
    totals?.count('changes', changes);
  }

  async #disturb(connect: () => EtcdClient): Promise<void> {
    const [world, cluster] = [this.#world, this.#cluster];
    const { clock, links, random } = world;
    const { totals } = this.#options;
    const limits = faultLimits(cluster, frontEndNames);
    const plan = { durationMs: faultsWithinMs, longestMs: longestFaultMs, mix: clusterFaults, limits };
    const system = {
      world,
      frontEnds: this.#frontEnds,
      machines: this.#machines,
      batches: this.#batches,
      totals,
      connect,
    };
    await Promise.all([
      world.play(planFaults(random.fork('faults'), plan), async (fault) => {
        const refusal = await performFault(fault, { cluster, links, listener: this.#listener }, clock);
        if (refusal !== undefined) return world.note(refusal);
        totals?.countFault(fault.name);
        if (fault.name === 'tikv-outage' && fault.durationMs > 1000 * keptLeaseSeconds) totals?.count('longOutages');
      }),
      world.play(planFrontEndFaults(random.fork('front ends'), faultsWithinMs), (fault) =>
        performFrontEndFault(fault, system),
      ),
    ]);
    this.#batches.heal();
    await this.#machines.heal();
  }

  /** Removes every old version that the store's GC barrier does not protect. */
  async #collectGarbage(): Promise<void> {
    const { clock, network, random } = this.#world;
    const deps = { clock, random: random.fork('collector'), transport: network.from('collector') };
    await using client = await createTikvClient({ pd: this.#cluster.pdEndpoints, apiVersion: 'v1' }, deps);
    await client.admin.collectGarbage(await client.pd.getTimestamp());
    await client.admin.compact();
  }
}
