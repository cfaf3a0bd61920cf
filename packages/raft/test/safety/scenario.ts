import type { Scenario, World } from '@tikv-client/simulator';
import { ConfChangeTransition, ConfChangeType } from '../../src/index.js';
import type { ConfChangeSingle, Message } from '../../src/index.js';
import { SafetyChecker } from './judge.js';
import { Crash, Member } from './member.js';
import type { MemberConfig } from './member.js';

const steps = 1_000;
const everybody = [1n, 2n, 3n, 4n, 5n];

/**
 * The fault rates and options of a run. Each seed picks its own, because a setting that hides one bug exposes another.
 */
export interface FaultProfile extends MemberConfig {
  readonly voters: number;
  /** The maximum number of messages delivered per step. */
  readonly deliveries: number;
  /** One in this many messages is lost. */
  readonly loss: number;
  /** One in this many crash points causes a crash. */
  readonly crashes: number;
  /**
   * Steps per thousand in which a member campaigns, the membership changes, or the network is partitioned or healed.
   */
  readonly elections: number;
  readonly changes: number;
  readonly cuts: number;
}

/**
 * Runs a group for 1,000 steps with lost, duplicated, delayed and reordered messages, crashes and membership changes,
 * and then heals it. `faults` overrides the values that the seed picks.
 */
export function safetyScenario(faults: Partial<FaultProfile> = {}): Scenario {
  return {
    name: 'raft',
    async run(world) {
      const group = new Group(world, { ...drawDangers(world.random), ...faults });
      for (let step = 0; step < steps; step++) group.step();
      group.heal();
      world.countOperations(group.checker.entriesCommitted);
    },
  };
}

function drawDangers(random: World['random']): FaultProfile {
  const pick = <T>(...choices: readonly T[]): T => choices[random.below(choices.length)]!;
  return {
    voters: pick(3, 4, 5),
    electionTick: 5,
    asyncStorageWrites: pick(false, true),
    preVote: pick(false, true),
    checkQuorum: pick(false, true),
    maxSizePerMsg: pick(0, 50, Infinity),
    maxCommittedSizePerReady: pick(50, Infinity),
    maxInflightMsgs: pick(1, 2, 4),
    deliveries: pick(5, 15, 40),
    loss: pick(8, 30, 200),
    crashes: pick(30, 100, 1000),
    elections: pick(0, 20, 80),
    changes: pick(0, 20, 60),
    cuts: pick(0, 6, 20),
    followersConfirmOwnReads: pick(false, true),
  };
}

/** The keys of `FaultProfile` that are not options of a member. */
const scenarioKeys = new Set(['voters', 'deliveries', 'loss', 'crashes', 'elections', 'changes', 'cuts']);

function configOf(faults: FaultProfile): MemberConfig {
  return Object.fromEntries(Object.entries(faults).filter(([name]) => !scenarioKeys.has(name)));
}

class Group {
  readonly checker = new SafetyChecker();
  readonly #world: World;
  readonly #members = new Map<bigint, Member>();
  readonly #cut = new Set<bigint>();
  readonly #faults: FaultProfile;
  readonly #acts: readonly (readonly [number, () => void])[];
  #network: Message[] = [];
  #calm = false;
  #proposals = 0;

  constructor(world: World, faults: FaultProfile) {
    this.#world = world;
    this.#faults = faults;
    this.#acts = this.#weights(faults);
    world.note(JSON.stringify(faults));
    const voters = everybody.slice(0, faults.voters);
    const confState = { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
    const first = { data: Buffer.alloc(0), metadata: { confState, index: 1n, term: 1n } };
    for (const id of everybody) {
      const around = {
        checker: this.checker,
        random: world.random,
        maybeCrash: () => this.#danger(),
        send: (messages: readonly Message[]) => this.#network.push(...messages),
      };
      this.#members.set(id, new Member(id, configOf(faults), voters.includes(id) ? first : undefined, around));
    }
  }

  #below(bound: number): number {
    return this.#world.random.below(bound);
  }

  #chance(oneIn: number): boolean {
    return this.#below(oneIn) === 0;
  }

  #danger(): void {
    if (!this.#calm && this.#chance(this.#faults.crashes)) throw new Crash();
  }

  #member(): Member {
    return this.#members.get(everybody[this.#below(everybody.length)]!)!;
  }

  step(): void {
    let kind = this.#below(1_000);
    for (const [weight, act] of this.#acts) {
      kind -= weight;
      if (kind >= 0) continue;
      act();
      return;
    }
    for (let count = 1 + this.#below(this.#faults.deliveries); count > 0; count--) this.#deliver();
  }

  /** The actions, weighted in steps per thousand. The remaining steps deliver messages. */
  #weights({ elections, changes, cuts }: FaultProfile): readonly (readonly [number, () => void])[] {
    return [
      [elections, () => this.#member().node.campaign()],
      [changes, () => this.#changeMembers()],
      [cuts, () => this.#split()],
      [100, () => this.#propose(this.#leaderOr(this.#member()))],
      [20, () => this.#member().read()],
      [20, () => this.#member().compact(BigInt(this.#below(4)))],
      [20, () => this.#disturb(this.#member())],
      // Clocks and machines run at different speeds, so only some members tick or work.
      [50, () => this.#some(4, ({ node }) => node.tick())],
      [330, () => this.#some(2, (member) => this.#work(member))],
    ];
  }

  /** Acts on each member with a probability of `of` / 5. */
  #some(of: number, act: (member: Member) => void): void {
    for (const member of this.#members.values()) if (this.#below(5) < of) act(member);
  }

  #work(member: Member): void {
    try {
      for (let busy = true; busy; busy = !this.#chance(8) && member.work());
    } catch (error) {
      if (!(error instanceof Crash)) throw error;
      this.#crash(member);
    }
  }

  #crash(member: Member): void {
    this.#world.countFaults();
    this.#world.note(`${member.id} crashes`);
    member.restart();
  }

  #deliver(): void {
    if (this.#network.length === 0) return;
    // Mostly in order.
    const at = this.#chance(4) ? this.#below(this.#network.length) : 0;
    const message = this.#network[at]!;
    if (!this.#chance(20)) this.#network.splice(at, 1);
    if (this.#cut.has(message.to) !== this.#cut.has(message.from) || this.#chance(this.#faults.loss)) {
      this.#world.countFaults();
      return;
    }
    this.#members.get(message.to)?.receive(message);
  }

  #propose(member: Member): void {
    const data = Buffer.from(`${this.#proposals++}`);
    member.propose((node) => node.propose(data));
  }

  /** Assigns every member a random role and proposes the changes together, or leaves a joint configuration. */
  #changeMembers(): void {
    const leader = this.#leader();
    if (leader === undefined) return;
    const { voters, learners } = leader.node.status().confState;
    const changes: ConfChangeSingle[] = [];
    let voting = 0;
    for (const nodeId of this.#chance(4) ? [] : everybody) {
      const role = this.#below(8);
      if (role < 5) voting++;
      if (role < 5 && !voters.includes(nodeId)) changes.push({ type: ConfChangeType.ConfChangeAddNode, nodeId });
      else if (role === 5 && !learners.includes(nodeId)) {
        changes.push({ type: ConfChangeType.ConfChangeAddLearnerNode, nodeId });
      } else if (role > 5) changes.push({ type: ConfChangeType.ConfChangeRemoveNode, nodeId });
    }
    if (changes.length > 0 && voting === 0) return;
    const transition = Object.values(ConfChangeTransition)[changes.length === 0 ? 0 : this.#below(3)]!;
    if (leader.propose((node) => node.proposeConfChange({ transition, changes }))) {
      this.#world.note(`${leader.id} changes ${changes.map(({ type, nodeId }) => `${type}:${nodeId}`).join(' ')}`);
    }
  }

  #leader(): Member | undefined {
    let newest: Member | undefined;
    for (const member of this.#members.values()) {
      const { raftState, term } = member.node.status();
      if (raftState === 'StateLeader' && term > (newest?.node.status().term ?? 0n)) newest = member;
    }
    return newest;
  }

  /** Prefers a leader as the target, because faults on leaders matter most. */
  #leaderOr(member: Member): Member {
    return this.#chance(3) ? member : (this.#leader() ?? member);
  }

  /** Splits the network in two, or heals it. */
  #split(): void {
    this.#world.countFaults();
    const whole = this.#cut.size === 0;
    this.#cut.clear();
    if (whole) this.#some(2, ({ id }) => this.#cut.add(id));
  }

  #disturb(member: Member): void {
    const other = this.#member();
    const acts: readonly (() => void)[] = [
      () => this.#crash(this.#leaderOr(member)),
      () => member.node.transferLeader(other.id),
      () => member.node.reportUnreachable(other.id),
      () => member.node.reportSnapshot(other.id, this.#chance(2) ? 'finish' : 'failure'),
      () => member.node.forgetLeader(),
    ];
    acts[this.#below(acts.length)]!();
  }

  /** Checks liveness: without faults, the group commits an entry and every member applies it. */
  heal(): void {
    this.#calm = true;
    this.#cut.clear();
    let goal: bigint | undefined;
    for (let round = 0; round < (this.#faults.changes > 0 ? 200 : 2_000); round++) {
      for (const member of this.#members.values()) {
        member.node.tick();
        while (member.work());
      }
      for (const message of this.#network.splice(0)) this.#members.get(message.to)?.receive(message);
      const leader = this.#leader();
      if (leader === undefined) continue;
      // The driver must report a snapshot that did not arrive.
      for (const [id, { pendingSnapshot }] of leader.node.status().progress) {
        if (pendingSnapshot > 0n && round % 20 === 0) leader.node.reportSnapshot(id, 'failure');
      }
      const { voters, learners } = leader.node.status().confState;
      // A removed leader must transfer leadership. If it just stopped, the others might need its vote.
      if (!voters.includes(leader.id)) leader.node.transferLeader(voters[round % voters.length]!);
      if (goal === undefined || round % 100 === 0) {
        const before = this.checker.lastCommitted;
        if (leader.propose((node) => node.propose(Buffer.from('healed')))) goal = before + 1n;
      }
      if (goal !== undefined && [...voters, ...learners].every((id) => this.#members.get(id)!.applied >= goal!)) return;
    }
    // Raft does not guarantee liveness after a membership change. A member that does not know that the change is
    // committed may need the vote of a removed member, which denies the vote if its own log is longer.
    if (this.#faults.changes > 0) return;
    throw new Error('the group does not heal');
  }
}
