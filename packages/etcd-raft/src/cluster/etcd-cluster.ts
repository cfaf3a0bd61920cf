import { ClosedError, ConfigError, OptionWarnings, describeValue } from '@tikv-client/errors';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Disk } from '@tikv-client/runtime';
import type { Listener } from '@tikv-client/transport';
import { EtcdMember } from '../member/etcd-member.js';
import type { ClusterEnvironment, ResolvedClusterOptions } from './cluster-options.js';
import type { ClusterClientTls } from './cluster-tls.js';
import { ReservingListener } from './reserving-listener.js';
import { PeerNetwork } from './peer-network.js';
import type { PartitionDirection } from './peer-network.js';

/** The current state of one member of a test cluster. */
export interface ClusterMember {
  /** The name that the cluster's methods take, such as `etcd-1`. */
  readonly name: string;
  /** The member's ID. */
  readonly id: bigint;
  /** The `host:port` address for clients. It stays the same across restarts. */
  readonly endpoint: string;
  /** The `host:port` address of the HTTP key-value API. Undefined without `keyApi`. */
  readonly keyEndpoint: string | undefined;
  /** False after the member has been stopped or killed. */
  readonly isRunning: boolean;
  /** Whether the member is the cluster's `leader`. */
  readonly isLeader: boolean;
  /** Whether the member is running as a learner. */
  readonly isLearner: boolean;
}

/** The state of one member that outlives its restarts. */
interface Slot {
  readonly name: string;
  readonly peerUrl: string;
  disk: Disk;
  /** The client addresses of the member's latest run. */
  addresses: ReservingListener | undefined;
  endpoint: string;
  keyEndpoint: string | undefined;
  id: bigint;
  member: EtcdMember | undefined;
  /** Set while the member is being opened. */
  opening: Promise<void> | undefined;
  /** Set while the member has restarted and does not serve yet. */
  joining: Promise<void> | undefined;
}

/**
 * An etcd cluster in this process. Its members communicate in memory. Clients connect over sockets, or in memory too.
 */
export class EtcdCluster {
  readonly #options: ResolvedClusterOptions;
  readonly #environment: ClusterEnvironment;
  readonly #peers: PeerNetwork;
  readonly #warnings = new OptionWarnings('The etcd cluster', 'ETCD_UNKNOWN_OPTION');
  readonly #slots: Slot[] = [];
  /** The number in the newest member's name. Names of removed members are not used again. */
  #lastNumber = 0;
  #isClosed = false;

  private constructor(options: ResolvedClusterOptions, environment: ClusterEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#peers = new PeerNetwork(environment.clock);
  }

  /** Called by `createEtcdCluster`. */
  static async start(options: ResolvedClusterOptions, environment: ClusterEnvironment): Promise<EtcdCluster> {
    const cluster = new EtcdCluster(options, environment);
    for (let number = 1; number <= options.members; number++) cluster.#addSlot();
    try {
      await Promise.all(cluster.#slots.map((slot) => cluster.#open(slot, 'new')));
      // There is no leader yet, so skip the first election timeout.
      cluster.#slots[0]!.member!.node.campaign();
      await Promise.all(cluster.#slots.map((slot) => slot.member!.join()));
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** The `host:port` client address of every member, running or not. */
  get endpoints(): string[] {
    return this.#slots.map(({ endpoint }) => endpoint);
  }

  /** The `tls` option for a client, if the cluster generated its certificates. */
  get clientTls(): ClusterClientTls | undefined {
    return this.#environment.tls?.client;
  }

  /** The current state of every member, running or not. */
  get members(): ClusterMember[] {
    const leader = this.#leader()?.member?.node.status.memberId;
    return this.#slots.map(({ name, id, endpoint, keyEndpoint, member }) => ({
      name,
      id,
      endpoint,
      keyEndpoint,
      isRunning: member !== undefined,
      isLeader: id === leader,
      isLearner: member?.node.status.isLearner ?? false,
    }));
  }

  /** The leader of the latest term that any running member knows. */
  get leader(): ClusterMember | undefined {
    return this.members.find(({ isLeader }) => isLeader);
  }

  /** Stops a member gracefully. A leader transfers leadership first. */
  async stopMember(name: string): Promise<void> {
    const slot = this.#running(name);
    const { member } = slot;
    slot.member = undefined;
    await member!.close();
  }

  /** Stops a member as `kill -9` would. Its data is kept. */
  async killMember(name: string): Promise<void> {
    const slot = this.#running(name);
    const { member } = slot;
    slot.member = undefined;
    await member!.kill();
  }

  /**
   * Restarts a stopped member with its data, at its old address, and resolves when it serves.
   *
   * Serving needs a quorum of running members that are not partitioned. Without a quorum, the call resolves as soon as
   * the member runs. The later call that restores the quorum waits until the members that were started earlier serve
   * too.
   */
  async startMember(name: string): Promise<void> {
    const slot = this.#slot(name);
    if (this.#isClosed) throw new ClosedError('etcd cluster');
    if (slot.member !== undefined || slot.opening !== undefined) {
      throw new ConfigError('name', `${name} is running`);
    }
    await this.#open(slot, 'new');
    const member = slot.member!;
    slot.joining = member.join().finally(() => (slot.joining = undefined));
    if (this.#peers.isPartitioned(name) || !this.#hasQuorum(member)) {
      // The join fails if the member is stopped first, and no caller waits for it.
      slot.joining.catch(() => undefined);
      return;
    }
    const others = this.#slots.flatMap((other) => (this.#peers.isPartitioned(other.name) ? [] : (other.joining ?? [])));
    await Promise.all([slot.joining, Promise.allSettled(others)]);
  }

  /** Stops the member, unless it has stopped or was killed before, and starts it. */
  async restartMember(name: string): Promise<void> {
    if (this.#slot(name).member !== undefined) await this.stopMember(name);
    await this.startMember(name);
  }

  /**
   * Cuts a member off from the others. Clients still reach it. With `direction: 'outbound'` only the messages that it
   * sends are cut, and with `'inbound'` only those that are sent to it.
   */
  partitionMember(name: string, options: { readonly direction?: PartitionDirection | undefined } = {}): void {
    this.#warnings.check('partitionMember', options, ['direction']);
    const { direction = 'both' } = options;
    if (!['both', 'outbound', 'inbound'].includes(direction)) {
      throw new ConfigError('direction', `must be 'both', 'outbound' or 'inbound', got ${describeValue(direction)}`);
    }
    this.#peers.partition(this.#slot(name).name, direction);
  }

  /** Limits each connection between this member and the others, in both directions. */
  limitBandwidth(name: string, bytesPerSecond: number): void {
    if (typeof bytesPerSecond !== 'number' || !(bytesPerSecond > 0)) {
      throw new ConfigError('bytesPerSecond', `must be a number above 0, got ${describeValue(bytesPerSecond)}`);
    }
    this.#peers.limitBandwidth(this.#slot(name).name, bytesPerSecond);
  }

  /** Adds `ms` milliseconds of latency to packets between this member and the others. */
  slowMember(name: string, ms: number): void {
    if (typeof ms !== 'number' || !(ms >= 0 && ms < Infinity)) {
      throw new ConfigError('ms', `must be a number from 0, got ${describeValue(ms)}`);
    }
    this.#peers.delay(this.#slot(name).name, ms);
  }

  /** Undoes `partitionMember`, `slowMember` and `limitBandwidth`. */
  healMember(name: string): void {
    this.#peers.heal(this.#slot(name).name);
  }

  /** Transfers leadership to the member, and resolves when it is the leader. */
  async transferLeader(name: string): Promise<void> {
    const leader = this.#leader();
    if (leader?.member === undefined) throw new ConfigError('name', 'there is no leader to hand over');
    await leader.member.node.transferLeadership(this.#running(name).id);
  }

  /** Adds a member and starts it. Resolves with its name when it serves. */
  async addMember(options: { readonly isLearner?: boolean } = {}): Promise<string> {
    this.#warnings.check('addMember', options, ['isLearner']);
    const { isLearner = false } = options;
    const proposer = this.#leader()?.member ?? this.#slots.find(({ member }) => member !== undefined)?.member;
    if (proposer === undefined) throw new ConfigError('members', 'none is running');
    const slot = this.#addSlot();
    try {
      await proposer.node.addMember({ peerUrls: [slot.peerUrl], isLearner });
      await this.#open(slot, 'existing');
    } catch (error) {
      this.#slots.splice(this.#slots.indexOf(slot), 1);
      if (slot.name === `etcd-${this.#lastNumber}`) this.#lastNumber -= 1;
      throw error;
    }
    await slot.member!.join();
    return slot.name;
  }

  /** Removes a running or stopped member from the cluster, and stops it. A leader transfers leadership first. */
  async removeMember(name: string): Promise<void> {
    const slot = this.#slot(name);
    await slot.opening;
    const others = this.#slots.filter((other) => other !== slot && other.member !== undefined);
    const proposer = (others.find((other) => !this.#peers.isPartitioned(other.name)) ?? others[0])?.member;
    if (proposer === undefined) throw new ConfigError('name', `${name} cannot be removed: no other member is running`);
    await slot.member?.node.handOver();
    await proposer.node.removeMember(slot.id);
    if (!this.#slots.includes(slot)) return;
    this.#slots.splice(this.#slots.indexOf(slot), 1);
    await slot.member?.kill();
    await slot.addresses?.release();
  }

  /** Stops all members, including those that are starting. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const opening = this.#slots.flatMap((slot) => slot.opening ?? []);
    const running = this.#slots.flatMap(({ member }) => member ?? []);
    for (const slot of this.#slots) slot.member = undefined;
    // Kill them all at once, because no member is left to take over leadership.
    await Promise.all([...running.map((member) => member.kill()), Promise.allSettled(opening)]);
    await Promise.all(this.#slots.flatMap(({ addresses }) => addresses?.release() ?? []));
    await this.#environment.release();
  }

  /** Calls `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #addSlot(): Slot {
    const name = `etcd-${++this.#lastNumber}`;
    const peerUrl = `http://${name}:2380`;
    const endpoint = this.#environment.address(name, 2379);
    const keyEndpoint = this.#options.keyApi ? this.#environment.address(name, 9121) : undefined;
    const disk = this.#environment.createDisk(name);
    const slot: Slot = {
      name,
      peerUrl,
      disk,
      addresses: undefined,
      endpoint,
      keyEndpoint,
      id: 0n,
      member: undefined,
      opening: undefined,
      joining: undefined,
    };
    this.#slots.push(slot);
    return slot;
  }

  #open(slot: Slot, state: InitialCluster['state']): Promise<void> {
    slot.opening = this.#openMember(slot, state).finally(() => {
      slot.opening = undefined;
    });
    return slot.opening;
  }

  async #openMember(slot: Slot, state: InitialCluster['state']): Promise<void> {
    const { clock, random, logger, clients, tls } = this.#environment;
    const { name, endpoint, keyEndpoint, disk } = slot;
    const members = this.#slots.map(({ name: one, peerUrl }) => ({ name: one, peerUrls: [peerUrl] }));
    const { network } = this.#peers;
    const addresses = new ReservingListener(clients, tls?.server);
    const member = await EtcdMember.open(
      {
        initialCluster: { name, members, state, token: this.#options.token },
        peerAddresses: [`${name}:2380`],
        clientAddresses: [endpoint],
        keyAddresses: keyEndpoint === undefined ? [] : [keyEndpoint],
        clientScheme: tls === undefined ? 'http' : 'https',
        node: this.#options.node,
        services: this.#options.services,
      },
      {
        disk,
        openEngine: async (check) => this.#environment.openEngine(name, check),
        peers: { transport: network.from(name), listener: network as Listener },
        clients: addresses,
        clock,
        random,
        logger,
      },
    ).catch(async (error: unknown) => {
      await addresses.release();
      throw error;
    });
    await slot.addresses?.release();
    slot.addresses = addresses;
    if (this.#isClosed) {
      await member.kill();
      throw new ClosedError('etcd cluster');
    }
    slot.member = member;
    slot.endpoint = member.endpoints[0]!;
    slot.keyEndpoint = member.keyEndpoints[0];
    slot.id = member.node.status.memberId;
  }

  /** Whether a quorum of the voters that this member knows is running and not partitioned. */
  #hasQuorum({ node }: EtcdMember): boolean {
    const voters = node.members.filter(({ isLearner }) => !isLearner);
    const running = voters.filter(({ id }) =>
      this.#slots.some((slot) => slot.id === id && slot.member !== undefined && !this.#peers.isPartitioned(slot.name)),
    );
    return running.length * 2 > voters.length;
  }

  #leader(): Slot | undefined {
    let newest: { readonly term: bigint; readonly leader: bigint } | undefined;
    for (const { member } of this.#slots) {
      const { leader, term } = member?.node.status ?? {};
      if (leader !== undefined && term !== undefined && term >= (newest?.term ?? 0n)) newest = { leader, term };
    }
    return this.#slots.find(({ id, member }) => member !== undefined && id === newest?.leader);
  }

  #slot(name: string): Slot {
    const slot = this.#slots.find((one) => one.name === name);
    if (slot !== undefined) return slot;
    const names = this.#slots.map((one) => one.name).join(', ');
    throw new ConfigError('name', `must be the name of a member: ${names}`);
  }

  #running(name: string): Slot {
    const slot = this.#slot(name);
    if (slot.member === undefined) throw new ConfigError('name', `${name} is not running: startMember starts it`);
    return slot;
  }
}
