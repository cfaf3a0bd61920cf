import type { Member } from '@tikv-client/replication';
import { MemoryDisk, SeededRandom, silentLogger, SimulatedClock } from '@tikv-client/runtime';
import type { MemoryDiskOptions } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { Handlers, Server } from '@tikv-client/transport';
import { inspect } from 'node:util';
import type { BootstrapPlan } from '../src/startup/bootstrap-member.js';
import { clusterId, memberId } from '../src/membership/member-id.js';
import type { RaftNodeOptions } from '../src/model/node-options.js';
import { openRaftNode } from '../src/startup/open-raft-node.js';
import type { RaftNode } from '../src/node/raft-node.js';
import { Ledger } from './ledger.js';

export interface LedgerMember {
  readonly member: Member;
  disk: MemoryDisk;
  ledger: Ledger;
  node: RaftNode<number> | undefined;
  server: Server | undefined;
}

/** Members that replicate a ledger on simulated time, network and disks. */
export class LedgerCluster {
  readonly clock = new SimulatedClock();
  readonly random: SeededRandom;
  /** The names, such as `m1`, of the members that are partitioned. */
  readonly cutOff = new Set<string>();
  /** The one-way latency. */
  linkMs = 1;
  /** The bandwidth of each connection. */
  bytesPerSecond = Infinity;
  readonly network: MemoryNetwork;
  /** The number of times that members have logged each warning. */
  readonly warnings = new Map<string, number>();
  /** The same warnings with their fields, as `member: message {fields}`. */
  readonly log: string[] = [];
  /** Wraps the handlers that members serve to each other. */
  peerPort: (handlers: Handlers) => Handlers = (handlers) => handlers;
  readonly members: LedgerMember[];
  readonly #options: Partial<RaftNodeOptions>;
  readonly #disk: (name: string) => MemoryDiskOptions;

  constructor(
    count: number,
    options: Partial<RaftNodeOptions> = {},
    disk: (name: string) => MemoryDiskOptions = () => ({}),
    seed = 1,
  ) {
    this.random = new SeededRandom(seed);
    this.#options = options;
    this.#disk = disk;
    this.network = new MemoryNetwork({
      clock: this.clock,
      link: (from, to) =>
        this.cutOff.has(nameOf(from)) || this.cutOff.has(nameOf(to))
          ? 'stall'
          : { delayMs: this.linkMs, bytesPerSecond: this.bytesPerSecond },
    });
    this.members = Array.from({ length: count }, (_, at) => this.#member(`m${at + 1}`));
  }

  /** Advances simulated time until a promise settles. */
  async run<T>(work: Promise<T>, limitMs = 60_000): Promise<T> {
    return (await this.clock.runUntil(work, { limitMs })) as T;
  }

  until(condition: () => boolean, limitMs = 60_000): Promise<unknown> {
    return this.clock.runUntil(condition, { limitMs });
  }

  async start(): Promise<void> {
    for (const member of this.members) await this.run(this.startMember(member));
  }

  /** Prepares a member without starting it. */
  prepareMember(name: string): LedgerMember {
    const member = this.#member(name);
    this.members.push(member);
    return member;
  }

  /** Returns one member's view of the network and the clock. */
  reach(name: string) {
    return { transport: this.network.from(name), clock: this.clock };
  }

  async startMember(
    of: LedgerMember,
    begin?: () => BootstrapPlan | Promise<BootstrapPlan>,
    options: Partial<RaftNodeOptions> = {},
  ): Promise<RaftNode<number>> {
    const { name, peerUrls } = of.member;
    of.ledger = new Ledger();
    const members = this.members.map(({ member }) => ({ ...member, name: '', clientUrls: [] }));
    const identity = { clusterId: clusterId(members.map(({ id }) => id)), memberId: of.member.id, introducedBy: [] };
    const node = await openRaftNode(
      of.ledger,
      begin ?? (() => ({ kind: 'bootstrap', identity, members })),
      { name, strictReconfigCheck: false, ...this.#options, ...options },
      {
        disk: of.disk,
        transport: this.network.from(name),
        clock: this.clock,
        random: this.random,
        logger: {
          ...silentLogger,
          warn: (message, fields) => {
            this.warnings.set(message, (this.warnings.get(message) ?? 0) + 1);
            this.log.push(`${name}: ${message} ${inspect(fields, { breakLength: Infinity })}`);
          },
        },
      },
    );
    of.server = await this.network.listen(this.peerPort(node.peerHandlers), {
      address: new URL((options.peerUrls ?? peerUrls)[0]!).host,
    });
    of.node = node;
    node.start();
    return node;
  }

  /** Crashes a member. With `power`, unsynced writes are lost too. */
  async kill(of: LedgerMember, power = false): Promise<void> {
    of.disk = of.disk.crash(power ? this.random : undefined);
    const [node, server] = [of.node, of.server];
    of.node = undefined;
    of.server = undefined;
    await this.run(Promise.all([node?.abandon(), server?.close()]));
  }

  heal(): void {
    this.cutOff.clear();
    this.network.wake();
  }

  leader(): LedgerMember | undefined {
    return this.members.find(({ node, member }) => node?.status.leader === member.id);
  }

  async close(): Promise<void> {
    for (const { node, server } of this.members) await this.run(Promise.all([node?.abandon(), server?.close()]));
  }

  #member(name: string): LedgerMember {
    const peerUrls = [`http://${name}:2380`];
    const member = { id: memberId(peerUrls, 'test'), name, peerUrls, clientUrls: [], isLearner: false };
    return { member, disk: new MemoryDisk(this.#disk(name)), ledger: new Ledger(), node: undefined, server: undefined };
  }
}

function nameOf(host: string): string {
  return host.split(':')[0]!;
}
