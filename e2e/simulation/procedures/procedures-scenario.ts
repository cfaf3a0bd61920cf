import type { Scenario, World } from '@tikv-client/simulator';
import { DuplicatingListener } from '../faults/duplicating-listener.js';
import { calmLatency } from '../faults/packet-delay.js';
import { performFault, planFaults } from '../faults/plan-faults.js';
import type { FaultMix } from '../faults/plan-faults.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { dataPrefix, keyAt, loadData, runApplication } from './application.js';
import { removeHoldsAndCollect, runCollector, runForeignCollector, runScheduledGc } from './collectors.js';
import { Consumer } from './consumers.js';
import { dump, watchAfter } from './dumps.js';
import { Findings } from './findings.js';
import { Host, processFaults } from './host.js';
import { runScans } from './long-reads.js';
import { PromisedHistory } from './promised-history.js';
import { backUpRawKeys } from './raw-backup.js';
import { restore, restoreToSource } from './restores.js';
import { between, idle, minutes, oneOf, seconds, timestampOf } from './run.js';
import type { Run } from './run.js';
import { layouts, startSite } from './site.js';

const clusterFaults: FaultMix = {
  always: ['split', 'transfer-leader', 'stop-store', 'partition-client-from-pd', 'pd-leaderless', 'tikv-outage'],
  sometimes: [
    'split',
    'merge',
    'packet-loss',
    'packet-delay',
    'rpc-drop',
    'rpc-error',
    'depose-after-commit',
    'partition-client',
    'partition-client-from-pd',
    'partition-store',
    'busy-store',
    'pd-transfer-leader',
  ],
  extra: 6,
};

/** The faults that a few seeds must include. */
export const procedureFaults: readonly string[] = [...clusterFaults.always, ...processFaults];

const faultsWithinMs = 15 * minutes;
const longestFaultMs = 30 * seconds;
const pds = 3;
const hosts = ['application', 'brief', 'lasting', 'cron', 'scanner', 'backup', 'rollback', 'indexer', 'cache'];
const methods = ['KvScan', 'KvPrewrite', 'KvCommit', 'UpdateServiceGCSafePoint', 'SetGCBarrier', 'GetGCSafePoint'];

/**
 * An operator's procedures, all at once and with their processes killed at random: dumps, restores, garbage collection,
 * feed consumers and long scans. Each has to do all that it reports, or fail.
 */
export function proceduresScenario(options: ScenarioOptions = {}): Scenario {
  const scenario = tikvScenario('procedures', options, (world, start) => runProcedures(world, options, start));
  return { ...scenario, limitMs: 4 * faultsWithinMs };
}

async function runProcedures(world: World, options: ScenarioOptions, startCluster: StartCluster): Promise<void> {
  const { clock, links, network } = world;
  const { totals, bug } = options;
  const random = world.random.fork('plan');
  const listener = new DuplicatingListener(network, { clock, random, family: 'txn', onDuplicate: () => undefined });
  const layout = oneOf(random, layouts);
  const source = await startSite(world, startCluster, {
    name: 'source',
    layout,
    cluster: { pds },
    listener,
  });
  const standby = await startSite(world, startCluster, {
    name: 'standby',
    // Only API v2 can hold the raw keys beside the others.
    layout: oneOf(random, layout === 'v1' ? layouts : (['DEFAULT', 'shop'] as const)),
    cluster: { stores: 1, addressing: 'port', host: 'standby' },
    listener: network,
  });
  await loadData(source.observer, random);
  links.setDefault({ latency: calmLatency });

  const calm = new AbortController();
  const findings = new Findings(world);
  const run: Run = {
    world,
    totals,
    bug,
    source,
    standby,
    findings,
    promises: new PromisedHistory(clock, source, findings),
    calm: calm.signal,
    isInMaintenance: false,
    writer: undefined,
    count: (counter) => totals?.count(counter),
  };
  const indexer = new Consumer(run, { name: 'indexer', prefix: `${dataPrefix}0`, isDurable: true });
  const cache = new Consumer(run, { name: 'cache', prefix: `${dataPrefix}1`, isDurable: false });
  // Services start late: a killed one holds the safe point back for minutes, which would hide a command's failure to
  // protect its history.
  const later = async (service: () => Promise<void>): Promise<void> => {
    await clock.sleep(between(random, 4 * minutes, 7 * minutes));
    await service();
  };
  await Promise.all([
    injectFaults(run, listener).then(() => calm.abort()),
    audit(run),
    runApplication(run),
    runScheduledGc(run),
    ...(random.below(2) === 0 ? [runForeignCollector(run, random.below(faultsWithinMs / 2))] : []),
    runScans(run, 'scanner'),
    runBackups(run, indexer),
    ...(layout === 'v1' ? [] : [backUpRawKeys(run)]),
    later(() => runRollback(run)),
    later(() => runCollector(run, 'brief', 30 * seconds)),
    ...(random.below(4) === 0 ? [] : [later(() => runCollector(run, 'lasting', between(random, 2, 5) * minutes))]),
    later(() => indexer.run()),
    later(() => cache.run()),
  ]);
  await Promise.all([indexer.catchUp(), cache.catchUp()]);
  await removeHoldsAndCollect(run);

  for (const site of [source, standby]) {
    await site.observer.txn.resolveLocks({}, await timestampOf(run, site));
    if (!site.log.isSettled()) findings.add('progress', `${site.name} has locks that cannot be resolved`);
    await site.observer.close();
    await site.cluster.close();
  }
  totals?.count('simulatedMs', clock.monotonic());
  findings.compare();
  findings.check();
}

async function injectFaults({ world, source, totals }: Run, listener: DuplicatingListener): Promise<void> {
  const { clock, links } = world;
  const { cluster } = source;
  const keys = [15, 400, 800, 1100].map((index) => source.boundary(keyAt(index)));
  const storeIds = cluster.stores.map(({ id }) => id);
  const limits = { clients: hosts.length, hostOf: (index: number) => hosts[index]!, storeIds, pds, keys, methods };
  const plan = planFaults(world.random.fork('faults'), {
    durationMs: faultsWithinMs,
    longestMs: longestFaultMs,
    mix: clusterFaults,
    limits,
  });
  const playing = world.play(plan, async (fault) => {
    totals?.countFault(fault.name);
    const rejection = await performFault(fault, { cluster, links, listener }, clock);
    if (rejection !== undefined) world.note(rejection);
  });
  await Promise.all([playing, clock.sleep(faultsWithinMs)]);
}

/** Keeps reading the oldest history that is promised, and ends the run at the first violation. */
async function audit(run: Run): Promise<void> {
  const { source, standby, findings } = run;
  while (await idle(run, 15 * seconds)) {
    if (await run.promises.audit(`${dataPrefix}001`)) run.count('promisedReads');
    if (source.log.isSettled() && standby.log.isSettled()) findings.compare();
    findings.check();
  }
}

/** Dumps the source again and again. Each dump is restored to the standby cluster, and then followed by a watch. */
async function runBackups(run: Run, indexer: Consumer): Promise<void> {
  const host = new Host(run, 'backup');
  await idle(run, between(host.random, 1, 120) * seconds);
  do {
    const backup = await dump(run, host, { keepsHold: true });
    await restore(run, host, run.standby, backup);
    await indexer.tryOnStandby(host);
    await idle(run, host.random.below(2 * minutes));
    await watchAfter(run, host, backup);
  } while (await idle(run, between(host.random, 1, 4) * minutes));
}

/** Dumps the source, and later restores that dump to it. */
async function runRollback(run: Run): Promise<void> {
  const host = new Host(run, 'rollback');
  const backup = await dump(run, host, { keepsHold: false });
  await idle(run, host.random.below(4 * minutes));
  await restoreToSource(run, host, backup);
}
