import { ReplicationError } from '@tikv-client/replication';
import type { Member } from '@tikv-client/replication';
import { silentLogger } from '@tikv-client/runtime';
import type { SeededRandom } from '@tikv-client/runtime';
import { MachineFaults, randomSchedule } from '@tikv-client/simulator';
import type { Machine, MachineProgram, Scenario, World } from '@tikv-client/simulator';
import { clusterId, memberId } from '../../src/membership/member-id.js';
import { openRaftNode } from '../../src/startup/open-raft-node.js';
import type { RaftNode } from '../../src/node/raft-node.js';
import { Ledger } from '../ledger.js';
import { asIfForAnyTerm } from '../other-peer-ports.js';
import { StoredLedger } from '../stored-ledger.js';
import { checkLedgers } from './check-ledgers.js';
import type { LedgerOperation } from './check-ledgers.js';

/** Seeded bugs that the scenario must find. */
export type LedgerBug = 'read-without-asking' | 'sync-forgotten' | 'state-not-synced' | 'repeated-though-appended';
/** Where the state machine keeps its state. The log is truncated after a snapshot (memory) or after a sync (disk). */
export type LedgerPlace = 'memory' | 'disk';

/** The load: eight sessions with occasional calls, or one that writes as fast as it can around each fault. */
export type LedgerPace = 'steady' | 'bursts';

const faultsWithinMs = 20_000;
const sessions = 8;
const operationsPerSession = 45;
const burstMs = 150;

interface Running {
  readonly node: RaftNode<number>;
  readonly ledger: Ledger | StoredLedger;
}

/**
 * Runs 3 to 5 members that replicate a ledger under leadership transfers, restarts, crashes, power failures, partitions
 * and disk failures. Sessions write lines and read their count. At the end, all members must have the same lines, with
 * the acknowledged ones at their reported positions, and no response may be stale.
 */
export function ledgerScenario(place: LedgerPlace = 'memory', bug?: LedgerBug, pace: LedgerPace = 'steady'): Scenario {
  return { name: 'ledger', limitMs: 1_200_000, run: (world) => new LedgerRun(world, place, bug).run(pace) };
}

class LedgerRun implements MachineProgram {
  readonly #world: World;
  readonly #place: LedgerPlace;
  readonly #bug: LedgerBug | undefined;
  readonly #random: SeededRandom;
  readonly #names: readonly string[];
  readonly #running = new Map<string, Running>();
  /** The members whose disk failed during startup. */
  readonly #failedAtStartup = new Set<string>();
  readonly #faults: MachineFaults;
  readonly #operations: LedgerOperation[] = [];

  constructor(world: World, place: LedgerPlace, bug: LedgerBug | undefined) {
    this.#world = world;
    this.#place = place;
    this.#bug = bug;
    this.#random = world.random.fork('scenario');
    this.#names = Array.from({ length: 3 + this.#random.below(3) }, (_, at) => `m${at + 1}`);
    this.#faults = new MachineFaults(world, this.#names, this);
  }

  async run(pace: LedgerPace): Promise<void> {
    // Fast links, so that many writes fall into each burst.
    if (pace === 'bursts') this.#world.links.setDefault({ latency: { kind: 'uniform', fromMs: 0.2, toMs: 0.8 } });
    await this.#faults.startAll();
    const plan = this.#faults.plan(this.#random.fork('faults'), { durationMs: faultsWithinMs, count: 12 });
    const transfers = randomSchedule(this.#random.fork('transfers'), {
      durationMs: faultsWithinMs,
      count: 8,
      draw: (random) => ({ action: { kind: 'moveLeader', to: this.#names[random.below(this.#names.length)]! } }),
    });
    const disturb = async (): Promise<void> => {
      await Promise.all([
        this.#world.play(plan, this.#faults.perform),
        this.#world.play(transfers, ({ to }) => this.#moveLeader(memberOf(to).id)),
      ]);
      await this.#faults.heal();
    };
    const callers = (): readonly Promise<void>[] =>
      pace === 'steady'
        ? Array.from({ length: sessions }, (_, at) => this.#session(`s${at}`))
        : [this.#bursts([...plan, ...transfers].map(({ atMs }) => atMs))];
    await Promise.all([disturb(), ...callers()]);
    const members = Array.from(this.#running.values());
    for (const { node } of members) await settled(node);
    checkLedgers(
      this.#operations,
      members.map(({ ledger }) => ledger.lines),
    );
  }

  async boot(machine: Machine): Promise<void> {
    try {
      await this.#boot(machine);
    } catch (error) {
      // The process exits immediately, and is restarted.
      if ((error as NodeJS.ErrnoException).code !== 'EIO') throw error;
      this.#failedAtStartup.add(machine.name);
    }
  }

  async #boot(machine: Machine): Promise<void> {
    const { name, disk, network, clock, random } = machine;
    const ledger =
      this.#place === 'memory' ? new Ledger() : await StoredLedger.open(disk, this.#bug === 'state-not-synced');
    const members = this.#names.map((one) => memberOf(one));
    const identity = {
      clusterId: clusterId(members.map((member) => member.id)),
      memberId: memberOf(name).id,
      introducedBy: members,
    };
    const node = await openRaftNode(
      ledger,
      () => ({ kind: 'bootstrap', members, identity }),
      { name, snapshotCount: 25, snapshotCatchUpEntries: 5, fsync: this.#bug !== 'sync-forgotten' },
      { disk, transport: network, clock, random, logger: silentLogger },
    );
    const { peerHandlers } = node;
    await network.listen(this.#bug === 'repeated-though-appended' ? asIfForAnyTerm(peerHandlers) : peerHandlers, {
      address: `${name}:2380`,
    });
    node.start();
    this.#running.set(name, { node, ledger });
  }

  async stop(machine: string): Promise<void> {
    await this.#running.get(machine)?.node.close();
  }

  hasFailed(machine: string): boolean {
    return this.#failedAtStartup.has(machine) || this.#running.get(machine)?.node.status.failure !== undefined;
  }

  onCrash(machine: string): void {
    this.#running.delete(machine);
    this.#failedAtStartup.delete(machine);
  }

  #moveLeader(to: bigint): void {
    for (const { node } of this.#running.values()) {
      const { leader, memberId: self } = node.status;
      // It is not awaited: the leader may crash meanwhile, or be deposed.
      if (leader === self) void node.transferLeadership(to).catch(() => undefined);
    }
  }

  async #session(name: string): Promise<void> {
    const random = this.#random.fork(name);
    for (let number = 0; number < operationsPerSession; number++) {
      await this.#world.clock.sleep(random.below(700));
      await this.#call(name, random, () => (random.below(3) === 0 ? undefined : `${name}-${number}`));
    }
  }

  /** Writes in bursts. Each lasts until shortly after one of the fault times in `moments`, and ends with a read. */
  async #bursts(moments: readonly number[]): Promise<void> {
    const { clock } = this.#world;
    const random = this.#random.fork('bursts');
    const began = clock.monotonic();
    let number = 0;
    for (const atMs of moments.toSorted((one, other) => one - other)) {
      const until = began + atMs + 20;
      await clock.sleep(until - burstMs - clock.monotonic());
      while (clock.monotonic() < until) {
        await this.#call('burst', random, () => `burst-${number++}`);
        await clock.sleep(0.1);
      }
      await this.#call('burst', random, () => undefined);
    }
  }

  /** Writes the next line through a random member, or reads if `nextLine` returns none. */
  async #call(name: string, random: SeededRandom, nextLine: () => string | undefined): Promise<void> {
    const { clock } = this.#world;
    const running = Array.from(this.#running.values());
    if (running.length === 0) return;
    const { node, ledger } = running[random.below(running.length)]!;
    const deadline = clock.monotonic() + 500 + random.below(3_000);
    const line = nextLine();
    const operation: LedgerOperation = { line, began: clock.monotonic(), ended: Infinity, count: undefined };
    this.#operations.push(operation);
    const responded = (count: number): void => {
      operation.count = count;
      operation.ended = clock.monotonic();
    };
    const call =
      line === undefined
        ? (this.#bug === 'read-without-asking' ? Promise.resolve() : node.linearize({ deadline })).then(() =>
            responded(ledger.lines.length),
          )
        : node.propose(Buffer.from(line), { deadline }).then(responded);
    // A member that has crashed never responds.
    const ended = call.catch((error: unknown) => {
      if (!(error instanceof ReplicationError)) throw error;
    });
    await Promise.race([ended, clock.sleep(deadline + 100 - clock.monotonic())]);
    this.#world.countOperations();
    this.#world.note(`${name} ${line ?? 'read'}: ${operation.count ?? 'unknown'}`);
  }
}

async function settled(node: RaftNode<number>): Promise<void> {
  for (;;) {
    try {
      await node.linearize();
      return;
    } catch (error) {
      if (!(error instanceof ReplicationError && error.code.startsWith('timeout'))) throw error;
    }
  }
}

function memberOf(name: string): Member {
  const peerUrls = [`http://${name}:2380`];
  return { id: memberId(peerUrls, 'simulation'), name: '', peerUrls, clientUrls: [], isLearner: false };
}
