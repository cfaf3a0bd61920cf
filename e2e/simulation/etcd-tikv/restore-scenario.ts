import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { Random } from '@tikv-client/runtime';
import { MachineFaults } from '@tikv-client/simulator';
import type { Scenario, World } from '@tikv-client/simulator';
import type { Change } from '@tikv-client/workloads';
import { createTikvClient } from 'tikv-client';
import type { SnapshotPairs } from '../../../packages/etcd-tikv/src/snapshot/restored-rows.js';
import { BrokenHistory } from '../broken-history.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import { commonFaults, performFault, planFaults } from '../faults/plan-faults.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import { Access } from './access.js';
import { BatchFaults } from './batch-faults.js';
import { checkRead } from './check-history.js';
import type { OldRead } from './check-history.js';
import { faultLimits, startTikv } from './etcd-tikv-scenario.js';
import { frontEndNames, FrontEnds } from './front-ends.js';
import { RestoreClients } from './restore-clients.js';
import { restorerNames, Restorers } from './restorers.js';
import type { DumpedRows } from './restorers.js';

/**
 * The kind of restore in each round. A bumped restore can use a different snapshot in each attempt, because the store's
 * revision shows which attempt has finished.
 */
const kinds = ['restore-bumped', 'restore-plain', 'restore-bumped', 'restore-dump'] as const;
type Kind = (typeof kinds)[number];

/** The faults that have to strike within a few seeds, by their names in the totals. */
export const restoreFaults: readonly string[] = [
  ...new Set(kinds),
  'kill-restore',
  'stall-restore',
  'overtake-restore',
  'authentication',
  'own-collector',
];

const endpoints = frontEndNames.map(clientAddress);
const clusterFaults = { durationMs: 15_000, longestMs: 2000, mix: { ...commonFaults, extra: 2 } };
/**
 * Bumped restores start at multiples of this revision. It exceeds the number of writes in a seed, so each multiple is
 * above all earlier revisions.
 */
const bumpStep = 10_000;
const maxAttempts = 20;

interface Backup {
  readonly revision: number;
  /** The changes up to that revision. */
  readonly history: readonly Change[];
}

/** An `etcd-tikv` store that is backed up, deleted and restored four times, while its cluster meets faults. */
export function restoreScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('etcd-tikv-restore', options, async (world, startCluster) => {
    const { clock, links, network, random } = world;
    const { cluster, listener } = await startTikv(world, startCluster, options);
    const deps = { clock, random: random.fork('operator'), transport: network.from('operator') };
    await using client = await createTikvClient({ pd: cluster.pdEndpoints, apiVersion: 'v1' }, deps);
    const run = new RestoreRun(world, cluster, new Restorers(world, cluster, client, options), options);
    const plan = { ...clusterFaults, limits: faultLimits(cluster, [...frontEndNames, ...restorerNames]) };
    await run.start();
    for (const at of kinds.keys()) {
      const faults = world.play(planFaults(random.fork(`faults ${at}`), plan), async (fault) => {
        const refusal = await performFault(fault, { cluster, links, listener }, clock);
        if (refusal !== undefined) world.note(refusal);
      });
      await run.unlessFailed(Promise.all([faults, run.round(kinds[(world.seed + at) % kinds.length]!)]));
    }
    await run.unlessFailed(run.use());
    options.totals?.count('simulatedMs', clock.monotonic());
  });
}

class RestoreRun {
  readonly #world: World;
  readonly #random: Random;
  readonly #options: ScenarioOptions;
  readonly #access: Access;
  readonly #clients: RestoreClients;
  readonly #restorers: Restorers;
  readonly #frontEnds: FrontEnds;
  readonly #machines: MachineFaults;
  readonly #snapshots: (Backup & { readonly pairs: SnapshotPairs })[] = [];
  readonly #dumps: (Backup & { readonly rows: DumpedRows })[] = [];
  /** The changes that lead to the current store, across all restores. */
  #history: readonly Change[] = [];
  /** The revision at which the current store started. */
  #base = 1;
  #bumps = 0;

  constructor(world: World, cluster: EmbeddedCluster, restorers: Restorers, options: ScenarioOptions) {
    this.#world = world;
    this.#random = world.random.fork('rounds');
    this.#options = options;
    this.#restorers = restorers;
    this.#access = new Access(world, endpoints);
    this.#clients = new RestoreClients(world, this.#access, endpoints);
    this.#frontEnds = new FrontEnds(world, cluster, new BatchFaults(world, cluster, options.totals), options);
    this.#machines = new MachineFaults(world, frontEndNames, this.#frontEnds);
  }

  unlessFailed(work: Promise<unknown>): Promise<unknown> {
    return Promise.race([work, this.#frontEnds.failure]);
  }

  async start(): Promise<void> {
    await this.#machines.startAll();
    this.#frontEnds.awaitsRestore = true;
    if (this.#random.below(2) === 0) return;
    await this.#access.enable();
    this.#options.totals?.countFault('authentication');
  }

  /** Writes while backups are taken, and checks the history since the last restore. Returns the current revision. */
  async use(): Promise<number> {
    const [{ clock }, clients, random] = [this.#world, this.#clients, this.#random];
    const write = async (): Promise<void> => {
      for (let count = 0; count < 22; count += 1) await clock.sleep(random.below(200)).then(() => clients.write());
    };
    const backUp = async <Saved extends { readonly revision: number }>(save: () => Promise<Saved>): Promise<Saved> => {
      await clock.sleep(500 + random.below(2000));
      const { acknowledged } = clients;
      const saved = await save();
      assertNone(
        'a backup has every acknowledged write',
        saved.revision < acknowledged && `it ends before ${acknowledged}`,
      );
      return saved;
    };
    clients.acknowledged = 0;
    const [dump, first, second] = await Promise.all([
      backUp(() => this.#restorers.dump()),
      backUp(() => clients.snapshot()),
      backUp(() => clients.snapshot()),
      write(),
      write(),
    ]);
    const { revision: last } = (await clients.read(0))!;
    const changes = await clients.changes(this.#base + 1, last);
    assertNone('the history since a restore is kept', changes === undefined && `${this.#base + 1} is compacted`);
    const history = (this.#history = [...this.#history, ...changes!]);
    const withHistory = <Saved extends { readonly revision: number }>(saved: Saved): Saved & Backup => ({
      ...saved,
      history: history.filter(({ revision }) => revision <= saved.revision),
    });
    this.#dumps.push(withHistory(dump));
    this.#snapshots.push(withHistory(first), withHistory(second));
    const older = history.map(({ revision }) => revision).filter(() => random.below(8) === 0);
    for (const revision of [Math.max(this.#base - 1, 1), this.#base, ...older]) await this.#checkRevision(revision);
    return last;
  }

  /** Uses the store, and then replaces it with a backup of this or an earlier round. */
  async round(kind: Kind): Promise<void> {
    const [{ clock }, clients] = [this.#world, this.#clients];
    const lost = await this.use();
    for (const machine of frontEndNames) {
      if (this.#random.below(2) === 0) await this.#frontEnds.stop(machine);
      await this.#machines.perform({ kind: 'crash', machine, power: false });
    }
    await this.#restorers.deleteStore();
    // The front ends restart until the store is there, as under a service manager.
    const starting = this.#machines.startAll();
    const probes: OldRead[] = [];
    const state = { isRestoring: true };
    const probe = async (): Promise<void> => {
      while (state.isRestoring) {
        await clock.sleep(200);
        const read = await clients.probe();
        if (read !== undefined) probes.push(read);
      }
    };
    const [candidates] = await Promise.all([this.#restore(kind).finally(() => (state.isRestoring = false)), probe()]);
    await starting;
    await clients.login();
    const served = (await clients.read(0))!;
    const backup = candidates.get(served.revision);
    assertNone('the restore that succeeds is served', backup === undefined && `the revision is ${served.revision}`);
    assertNone(
      'a restore keeps authentication on',
      this.#access.isEnabled && probes.length > 0 && 'a probe was served',
    );
    for (const read of [served, ...probes])
      assertNone('only a whole store is served', ...checkRead(backup!.history, read));
    this.#history = backup!.history;
    this.#base = served.revision;
    if (kind === 'restore-bumped') {
      const missed = await clients.changes(lost + 1, lost + 1);
      assertNone('a watcher of the lost revisions gets compacted', missed !== undefined && 'it continues');
    }
    this.#options.totals?.countFault(kind);
  }

  /** Completes a restore. Returns the backups that can have been restored, by the revision that the store then has. */
  async #restore(kind: Kind): Promise<ReadonlyMap<number, Backup>> {
    const [{ clock }, random, restorers] = [this.#world, this.#random, this.#restorers];
    const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!;
    if (kind === 'restore-dump') {
      const dump = pick(this.#dumps);
      await restorers.restoreDump(dump.rows);
      return new Map([[dump.revision, dump]]);
    }
    const plain = kind === 'restore-plain' ? pick(this.#snapshots) : undefined;
    const tried = new Map<number, Backup>();
    const succeeded: number[] = [];
    for (let attempt = 0; !(await restorers.isComplete()); attempt += 1) {
      assertNone('a restore can be repeated', attempt === maxAttempts && `${attempt} attempts have failed`);
      const restore = async (name: string): Promise<void> => {
        const snapshot = plain ?? pick(this.#snapshots);
        const revision = plain?.revision ?? ++this.#bumps * bumpStep;
        tried.set(revision, snapshot);
        await clock.sleep(random.below(600));
        const hasFault = attempt < 3 && random.below(5) > 0;
        if (await restorers.restoreSnapshot(name, snapshot.pairs, revision - snapshot.revision, hasFault)) {
          succeeded.push(revision);
        }
      };
      await Promise.all(restorerNames.slice(random.below(2)).map(restore));
    }
    assertNone('only one restore succeeds', succeeded.length > 1 && `those at ${succeeded.join(' and ')} did`);
    return new Map([...tried].filter(([revision]) => revision === (succeeded[0] ?? revision)));
  }

  async #checkRevision(revision: number): Promise<void> {
    const read = await this.#clients.read(revision);
    this.#options.totals?.count(read === undefined ? 'compactedReads' : 'oldReads');
    const findings =
      read === undefined ? [revision >= this.#base && `${revision} is compacted`] : checkRead(this.#history, read);
    assertNone('an old revision reads correctly, or was compacted by a restore', ...findings);
  }
}

function assertNone(invariant: string, ...findings: readonly (string | false)[]): void {
  const finding = findings.find((one) => one !== false);
  if (finding !== undefined) throw new BrokenHistory(`violated: ${invariant}\n${finding}`);
}
