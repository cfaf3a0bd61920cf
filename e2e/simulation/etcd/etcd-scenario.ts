import { engineFamilies, EtcdMember, InitialClusterError, StorageError } from '@tikv-client/etcd-raft';
import type { InitialCluster } from '@tikv-client/etcd-raft';
import { silentLogger } from '@tikv-client/runtime';
import type { Random, SeededRandom } from '@tikv-client/runtime';
import { MachineFaults, maxClockDrift, randomSchedule } from '@tikv-client/simulator';
import type { Machine, MachineFault, MachineProgram, Scenario, Schedule, World } from '@tikv-client/simulator';
import type { ScenarioOptions } from '../scenario-options.js';
import type { Totals } from '../totals.js';
import { DiskEngine } from './disk-engine.js';
import { awaitWrites } from './await-writes.js';
import { EtcdClient } from './etcd-client.js';
import { etcdBugs } from './etcd-bugs.js';
import type { EtcdBugName } from './etcd-bugs.js';
import { clientAddress, EtcdOperator, peerUrl } from './etcd-operator.js';
import { EtcdWorkload } from './etcd-workload.js';
import type { ClientPlace } from './etcd-workload.js';

const faultsWithinMs = 20_000;
const sessions = 8;
const operationsPerSession = 45;
const pauseMs = 700;
const holders = 4;
/**
 * How long after the faults every member has to take writes again. It is the longest timeout between peers, that of a
 * snapshot's connection. A snapshot that was sent under a bandwidth limit keeps its slow rate after the fault.
 */
const recoveryMs = 30_000;

/** An action of an operator or client, as plain data. */
type EtcdAction =
  | { readonly kind: 'addMember'; readonly asLearner: boolean }
  | { readonly kind: 'removeMember'; readonly machine: string }
  | { readonly kind: 'moveLeader'; readonly machine: string }
  | { readonly kind: 'crashClient'; readonly client: string };

/** Limits every connection, or lifts the limit. */
interface BandwidthFault {
  readonly kind: 'limitBandwidth';
  readonly bytesPerSecond?: number;
}

/** The faults of this scenario, by their names in the totals. */
export const etcdFaults = [
  'restart',
  'crash',
  'cut',
  'lossy',
  'limitBandwidth',
  'failSync',
  'slowDisk',
  'skew',
  'rot',
  'addMember',
  'removeMember',
  'moveLeader',
  'crashClient',
] as const;

/**
 * An etcd cluster of 3 to 5 members, each with its keys in memory or on disk.
 *
 * The faults are leadership transfers, restarts, crashes, power failures, partitions, bandwidth limits, disk failures,
 * bit rot, clock skew and membership changes. The workload has sessions that read, write and crash, watches that
 * resume, and leases that are kept alive.
 *
 * Every response must be consistent with the order of revisions, every watch must see every change once, all members
 * must end with the same history, and no lease may expire early.
 */
export function etcdScenario(options: ScenarioOptions & { readonly bug?: EtcdBugName | undefined } = {}): Scenario {
  return { name: 'etcd', limitMs: 1_200_000, run: (world) => new EtcdRun(world, options).run() };
}

class EtcdRun implements MachineProgram {
  readonly #world: World;
  readonly #bug: EtcdBugName | undefined;
  readonly #totals: Totals | undefined;
  readonly #onHistory: ScenarioOptions['onHistory'];
  readonly #random: SeededRandom;
  readonly #names: readonly string[];
  readonly #spare: string[] = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9'];
  readonly #faults: MachineFaults;
  readonly #operator: EtcdOperator;
  readonly #members = new Map<string, EtcdMember>();
  readonly #nameOf = new Map<bigint, string>();
  /** Machines whose members could not even be opened. */
  readonly #failed = new Set<string>();
  readonly #endpoints: string[];
  readonly #clientDeaths = new Map<string, () => void>();
  readonly #strictReconfigCheck: boolean;
  /** Machines whose members keep their keys on disk; the others have them in memory. */
  readonly #persistent: ReadonlySet<string>;

  constructor(world: World, { bug, totals, onHistory }: ScenarioOptions & { readonly bug?: EtcdBugName | undefined }) {
    this.#world = world;
    this.#bug = bug;
    this.#totals = totals;
    this.#onHistory = onHistory;
    this.#random = world.random.fork('scenario');
    this.#names = Array.from({ length: 3 + this.#random.below(3) }, (_, at) => `m${at + 1}`);
    this.#strictReconfigCheck = this.#random.below(2) === 0;
    const engines = world.random.fork('engines');
    this.#persistent = new Set([...this.#names, ...this.#spare].filter(() => engines.below(2) === 0));
    this.#endpoints = this.#names.map(clientAddress);
    // The first two spare machines get the same faults as the others.
    this.#faults = new MachineFaults(world, this.#names, this, this.#spare.slice(0, 2));
    this.#operator = new EtcdOperator({
      transport: world.network.from('operator'),
      clock: world.clock,
      members: this.#names,
      start: async (machine) => {
        this.#endpoints.push(clientAddress(machine));
        await this.#faults.use(machine);
      },
      note: (what) => world.note(what),
    });
  }

  async run(): Promise<void> {
    const { clock, network } = this.#world;
    await this.#faults.startAll();
    const workload = new EtcdWorkload({
      endpoints: this.#endpoints,
      clock,
      random: this.#random,
      holdForMs: faultsWithinMs,
      clockDrift: maxClockDrift,
      onOperation: (what, answered) => {
        this.#world.countOperations();
        this.#world.note(what);
        this.#totals?.count(answered ? 'answered' : 'failed');
      },
    });
    const place = (name: string): ClientPlace => ({ name, transport: network.from(name), clock });
    const watches = [workload.watch(place('w1')), workload.watch(place('w2'))];
    const clients = [
      ...Array.from({ length: sessions }, (_, at) =>
        this.#client(`s${at}`, (life) => workload.session(life, operationsPerSession, pauseMs)),
      ),
      ...Array.from({ length: holders }, (_, at) => this.#client(`h${at}`, (life) => workload.hold(life))),
    ];
    await Promise.all([this.#disturb().then(() => this.#awaitRecovery()), ...clients]);
    const changes = await workload.judge(place('judge'), this.#operator.members.map(clientAddress), watches);
    this.#world.note(`${changes} changes fit together`);
    if (workload.history !== undefined) this.#onHistory?.(workload.history);
    this.#totals?.count('simulatedMs', clock.monotonic());
    this.#totals?.count('changes', changes);
  }

  async #awaitRecovery(): Promise<void> {
    await this.#operator.settle();
    const client = new EtcdClient(this.#world.network.from('recovery'), this.#world.clock);
    await awaitWrites(this.#world, client, this.#operator.members.map(clientAddress), recoveryMs, 'the faults');
  }

  async boot(machine: Machine): Promise<void> {
    const { name } = machine;
    for (;;) {
      try {
        const member = await this.#open(machine);
        this.#members.set(name, member);
        this.#noteLeaders(name, member);
        // Joining needs a quorum, so it may take long or never finish.
        void member.join().catch(() => undefined);
        return;
      } catch (error) {
        if (error instanceof StorageError && error.code === 'corrupt') {
          this.#world.note(`${name} does not start: ${error.message}`);
          this.#totals?.count('rotFound');
          this.#faults.retire(name);
          void this.#operator.replace(name, this.#spare.shift()!);
          return;
        }
        this.#world.note(`${name} does not start: ${String(error)}`);
        if (!(error instanceof InitialClusterError)) {
          // The disk is failing. The member is restarted when that fault ends.
          this.#failed.add(name);
          return;
        }
        // The member that it contacts may be down, or may not know about it yet.
        await machine.clock.sleep(300);
      }
    }
  }

  async stop(machine: string): Promise<void> {
    await this.#members.get(machine)?.close();
  }

  hasFailed(machine: string): boolean {
    return this.#failed.has(machine) || this.#members.get(machine)?.node.status.failure !== undefined;
  }

  #noteLeaders(name: string, { node }: EtcdMember): void {
    this.#nameOf.set(node.status.memberId, name);
    node.onLeaderChange((leader, term) => {
      const whom = leader === undefined ? undefined : (this.#nameOf.get(leader) ?? leader.toString(16));
      const does = whom === undefined ? 'knows no leader' : whom === name ? 'leads' : `follows ${whom}`;
      this.#world.note(`${name} ${does} in term ${term}`);
    });
  }

  onCrash(machine: string): void {
    this.#failed.delete(machine);
    this.#members.delete(machine);
  }

  async #open({ name, disk, network, clock, random }: Machine): Promise<EtcdMember> {
    return EtcdMember.open(
      {
        initialCluster: await this.#initialCluster(name),
        peerAddresses: [`${name}:2380`],
        clientAddresses: [clientAddress(name)],
        node: { snapshotCount: 10, snapshotCatchUpEntries: 2, strictReconfigCheck: this.#strictReconfigCheck },
      },
      {
        disk,
        engine: this.#persistent.has(name) ? await DiskEngine.open(disk, engineFamilies) : undefined,
        peers: { transport: network, listener: network },
        clients: network,
        clock,
        random,
        logger: silentLogger,
        seams: this.#bug === undefined ? undefined : etcdBugs[this.#bug],
      },
    );
  }

  async #initialCluster(name: string): Promise<InitialCluster> {
    const token = 'simulation';
    if (this.#names.includes(name)) {
      const members = this.#names.map((one) => ({ name: one, peerUrls: [peerUrl(one)] }));
      return { name, members, state: 'new', token };
    }
    const present = await this.#operator.introduction();
    const members = present.map(({ peerURLs }) => ({ name: new URL(peerURLs[0]!).hostname, peerUrls: peerURLs }));
    return { name, members, state: 'existing', token };
  }

  /** Runs a client's work on a dedicated machine. After a crash, a new process restarts the work. */
  async #client(name: string, work: (life: ClientPlace) => Promise<void>): Promise<void> {
    for (let life = 1, isDone = false; !isDone; life += 1) {
      const { network, clock } = this.#world.start(name);
      const death = new Promise<boolean>((resolve) => this.#clientDeaths.set(name, () => resolve(false)));
      const end = work({ name: `${name}.${life}`, transport: network, clock }).then(() => true);
      isDone = await Promise.race([end, death]);
    }
    this.#clientDeaths.delete(name);
  }

  async #disturb(): Promise<void> {
    const random = this.#random.fork('faults');
    const rotting = random.below(2) === 0 ? this.#names[random.below(this.#names.length)] : undefined;
    const faults = this.#faults.plan(random, { durationMs: faultsWithinMs, count: 12, rotting });
    const actions: Schedule<EtcdAction> = randomSchedule(random, {
      durationMs: faultsWithinMs,
      count: 8,
      draw: (source) => ({ action: this.#draw(source) }),
    });
    const limits = randomSchedule<BandwidthFault>(this.#world.random.fork('bandwidth'), {
      durationMs: faultsWithinMs,
      count: 2,
      // Values are small here, so it takes 0.5 to 8 kB/s for appends and snapshots to fall behind heartbeats.
      draw: (source) => ({
        action: { kind: 'limitBandwidth', bytesPerSecond: 500 * 2 ** source.below(5) },
        undo: { action: { kind: 'limitBandwidth' }, afterMs: 500 + source.below(4_000) },
      }),
    });
    await Promise.all([
      this.#world.play(limits, ({ kind, bytesPerSecond }) => {
        if (bytesPerSecond !== undefined) this.#totals?.countFault(kind);
        this.#world.links.setDefault({ bytesPerSecond });
      }),
      this.#world.play(faults, async (fault) => {
        if (!isRepair(fault)) this.#totals?.countFault(fault.kind);
        await this.#faults.perform(fault);
      }),
      this.#world.play(actions, (action) => {
        this.#totals?.countFault(action.kind);
        this.#perform(action);
      }),
    ]);
    await this.#faults.heal();
  }

  #draw(random: Random): EtcdAction {
    switch (random.below(7)) {
      case 0:
        return { kind: 'addMember', asLearner: random.below(2) === 0 };
      case 1:
        return { kind: 'removeMember', machine: this.#names[random.below(this.#names.length)]! };
      case 2:
      case 3:
      case 4:
        return { kind: 'moveLeader', machine: this.#names[random.below(this.#names.length)]! };
      default: {
        const at = random.below(sessions + holders);
        return { kind: 'crashClient', client: at < sessions ? `s${at}` : `h${at - sessions}` };
      }
    }
  }

  /**
   * Transfers leadership to a machine's member. It does not wait, because the leader may crash or be deposed meanwhile.
   */
  #moveLeader(machine: string): void {
    const heir = this.#members.get(machine)?.node.status.memberId;
    for (const { node } of this.#members.values()) {
      const { leader, memberId } = node.status;
      if (heir !== undefined && leader === memberId) void node.transferLeadership(heir).catch(() => undefined);
    }
  }

  /** Starts an action without waiting, because a membership change may complete only after the faults have healed. */
  #perform(action: EtcdAction): void {
    switch (action.kind) {
      case 'addMember':
        void this.#operator.grow(this.#spare.shift()!, action.asLearner);
        return;
      case 'removeMember':
        void this.#operator.shrink(action.machine).then(() => {
          if (!this.#operator.members.includes(action.machine)) this.#faults.retire(action.machine);
        });
        return;
      case 'moveLeader':
        this.#moveLeader(action.machine);
        return;
      case 'crashClient': {
        const die = this.#clientDeaths.get(action.client);
        if (die !== undefined) void this.#world.crash(action.client).then(die);
      }
    }
  }
}

/** Whether an action only heals a fault. */
function isRepair(fault: MachineFault): boolean {
  if (fault.kind === 'lossy') return fault.dropRate === 0;
  if (fault.kind === 'slowDisk') return fault.ms === 0;
  return fault.kind === 'start' || (fault.kind === 'skew' && fault.rate === 1);
}
