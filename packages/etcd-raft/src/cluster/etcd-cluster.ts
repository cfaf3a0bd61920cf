import { ClosedError, ConfigError, describeValue } from '@tikv-client/errors';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Disk } from '@tikv-client/runtime';
import type { Listener } from '@tikv-client/transport';
import { EtcdMember } from '../member/etcd-member.js';
import type { ClusterWorld, ResolvedClusterOptions } from './cluster-options.js';
import type { ClusterClientTls } from './cluster-tls.js';
import { KeptAddresses } from './kept-addresses.js';
import { PeerNetwork } from './peer-network.js';
import type { PartitionDirection } from './peer-network.js';

/** A member as its cluster shows it. */
export interface ClusterMember {
  readonly name: string;
  readonly id: bigint;
  /** `host:port` for clients; the same after a restart. */
  readonly endpoint: string;
  /** `host:port` where keys are pages; undefined without `keyApi`. */
  readonly keyEndpoint: string | undefined;
  readonly isRunning: boolean;
  readonly isLeader: boolean;
  readonly isLearner: boolean;
}

interface Place {
  readonly name: string;
  readonly peerUrl: string;
  disk: Disk;
  /** Of its newest life. */
  addresses: KeptAddresses | undefined;
  endpoint: string;
  keyEndpoint: string | undefined;
  id: bigint;
  member: EtcdMember | undefined;
  /** While the member is being opened. */
  opening: Promise<void> | undefined;
  /** While it runs again and does not serve yet. */
  joining: Promise<void> | undefined;
}

/** An etcd cluster in this process. Members talk in memory; clients come over sockets, or in memory too. */
export class EtcdCluster {
  readonly #options: ResolvedClusterOptions;
  readonly #world: ClusterWorld;
  readonly #peers: PeerNetwork;
  readonly #places: Place[] = [];
  /** The number in the newest member's name. Names of removed members are not used again. */
  #lastNumber = 0;
  #isClosed = false;

  private constructor(options: ResolvedClusterOptions, world: ClusterWorld) {
    this.#options = options;
    this.#world = world;
    this.#peers = new PeerNetwork(world.clock);
  }

  /** Called by `createEtcdCluster`. */
  static async start(options: ResolvedClusterOptions, world: ClusterWorld): Promise<EtcdCluster> {
    const cluster = new EtcdCluster(options, world);
    for (let number = 1; number <= options.members; number++) cluster.#addPlace();
    try {
      await Promise.all(cluster.#places.map((place) => cluster.#open(place, 'new')));
      // Nobody can lead yet, so there is nothing to wait for.
      cluster.#places[0]!.member!.node.campaign();
      await Promise.all(cluster.#places.map((place) => place.member!.join()));
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** `host:port` of every member, running or not. */
  get endpoints(): string[] {
    return this.#places.map(({ endpoint }) => endpoint);
  }

  /** The `tls` option for a client, if the cluster generated its certificates. */
  get clientTls(): ClusterClientTls | undefined {
    return this.#world.tls?.client;
  }

  get members(): ClusterMember[] {
    const leader = this.#leader()?.member?.node.status.memberId;
    return this.#places.map(({ name, id, endpoint, keyEndpoint, member }) => ({
      name,
      id,
      endpoint,
      keyEndpoint,
      isRunning: member !== undefined,
      isLeader: id === leader,
      isLearner: member?.node.status.isLearner ?? false,
    }));
  }

  /** The member that leads in the newest term that any running member knows. */
  get leader(): ClusterMember | undefined {
    return this.members.find(({ isLeader }) => isLeader);
  }

  /** Stops a member in good order: a leader hands over first. */
  async stopMember(name: string): Promise<void> {
    const place = this.#running(name);
    const { member } = place;
    place.member = undefined;
    await member!.close();
  }

  /** Ends a member as `kill -9` does. Its data stays. */
  async killMember(name: string): Promise<void> {
    const place = this.#running(name);
    const { member } = place;
    place.member = undefined;
    await member!.kill();
  }

  /**
   * Brings a stopped member back with its data, at its old address. Resolves when it serves again. That takes a majority: as long as too few
   * members run it resolves when this one does, and the call that completes the majority waits for all. Members that are cut off do not count.
   */
  async startMember(name: string): Promise<void> {
    const place = this.#place(name);
    if (this.#isClosed) throw new ClosedError('etcd cluster');
    if (place.member !== undefined || place.opening !== undefined) {
      throw new ConfigError('name', `${name} is running`);
    }
    await this.#open(place, 'new');
    const member = place.member!;
    place.joining = member.join().finally(() => (place.joining = undefined));
    if (this.#peers.isCutOff(name) || !this.#hasMajority(member)) {
      // Whoever stops it meanwhile knows that it does not serve.
      place.joining.catch(() => undefined);
      return;
    }
    const others = this.#places.flatMap((other) => (this.#peers.isCutOff(other.name) ? [] : (other.joining ?? [])));
    await Promise.all([place.joining, Promise.allSettled(others)]);
  }

  /** Stops the member, unless it has stopped or was killed before, and starts it. */
  async restartMember(name: string): Promise<void> {
    if (this.#place(name).member !== undefined) await this.stopMember(name);
    await this.startMember(name);
  }

  /**
   * Cuts a member off from the others. Clients still reach it. With `direction: 'outbound'` only the messages that it
   * sends are cut, and with `'inbound'` only those that are sent to it.
   */
  partitionMember(
    name: string,
    { direction = 'both' }: { readonly direction?: PartitionDirection | undefined } = {},
  ): void {
    if (!['both', 'outbound', 'inbound'].includes(direction)) {
      throw new ConfigError('direction', `must be 'both', 'outbound' or 'inbound', got ${describeValue(direction)}`);
    }
    this.#peers.cutOff(this.#place(name).name, direction);
  }

  /** Limits each connection between this member and the others, in both directions. */
  limitBandwidth(name: string, bytesPerSecond: number): void {
    if (typeof bytesPerSecond !== 'number' || !(bytesPerSecond > 0)) {
      throw new ConfigError('bytesPerSecond', `must be a number above 0, got ${describeValue(bytesPerSecond)}`);
    }
    this.#peers.limitBandwidth(this.#place(name).name, bytesPerSecond);
  }

  /** Packets between this member and the others take so much longer. */
  slowMember(name: string, ms: number): void {
    if (typeof ms !== 'number' || !(ms >= 0 && ms < Infinity)) {
      throw new ConfigError('ms', `must be a number from 0, got ${describeValue(ms)}`);
    }
    this.#peers.delay(this.#place(name).name, ms);
  }

  /** Undoes `partitionMember`, `slowMember` and `limitBandwidth`. */
  healMember(name: string): void {
    this.#peers.heal(this.#place(name).name);
  }

  /** Resolves when the member leads. */
  async transferLeader(name: string): Promise<void> {
    const leader = this.#leader();
    if (leader?.member === undefined) throw new ConfigError('name', 'there is no leader to hand over');
    await leader.member.node.transferLeadership(this.#running(name).id);
  }

  /** Adds a member and starts it. Resolves with its name when it serves. */
  async addMember({ isLearner = false }: { readonly isLearner?: boolean } = {}): Promise<string> {
    const helper = this.#leader()?.member ?? this.#places.find(({ member }) => member !== undefined)?.member;
    if (helper === undefined) throw new ConfigError('members', 'none is running');
    const place = this.#addPlace();
    try {
      await helper.node.addMember({ peerUrls: [place.peerUrl], isLearner });
      await this.#open(place, 'existing');
    } catch (error) {
      this.#places.splice(this.#places.indexOf(place), 1);
      if (place.name === `etcd-${this.#lastNumber}`) this.#lastNumber -= 1;
      throw error;
    }
    await place.member!.join();
    return place.name;
  }

  /** Removes a member from the cluster and stops it. It may be running or not, and a leader hands over first. */
  async removeMember(name: string): Promise<void> {
    const place = this.#place(name);
    await place.opening;
    const others = this.#places.filter((other) => other !== place && other.member !== undefined);
    const helper = (others.find((other) => !this.#peers.isCutOff(other.name)) ?? others[0])?.member;
    if (helper === undefined) throw new ConfigError('name', `${name} cannot be removed: no other member is running`);
    await place.member?.node.handOver();
    await helper.node.removeMember(place.id);
    if (!this.#places.includes(place)) return;
    this.#places.splice(this.#places.indexOf(place), 1);
    await place.member?.kill();
    await place.addresses?.release();
  }

  /** Ends all members, those that are about to start too. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const opening = this.#places.flatMap((place) => place.opening ?? []);
    const running = this.#places.flatMap(({ member }) => member ?? []);
    for (const place of this.#places) place.member = undefined;
    // All at once: there is nobody to hand over to.
    await Promise.all([...running.map((member) => member.kill()), Promise.allSettled(opening)]);
    await Promise.all(this.#places.flatMap(({ addresses }) => addresses?.release() ?? []));
    await this.#world.release();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #addPlace(): Place {
    const name = `etcd-${++this.#lastNumber}`;
    const peerUrl = `http://${name}:2380`;
    const endpoint = this.#world.address(name, 2379);
    const keyEndpoint = this.#options.keyApi ? this.#world.address(name, 9121) : undefined;
    const disk = this.#world.createDisk(name);
    const place: Place = {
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
    this.#places.push(place);
    return place;
  }

  #open(place: Place, state: InitialCluster['state']): Promise<void> {
    place.opening = this.#openMember(place, state).finally(() => {
      place.opening = undefined;
    });
    return place.opening;
  }

  async #openMember(place: Place, state: InitialCluster['state']): Promise<void> {
    const { clock, random, logger, clients, tls } = this.#world;
    const { name, endpoint, keyEndpoint, disk } = place;
    const members = this.#places.map(({ name: one, peerUrl }) => ({ name: one, peerUrls: [peerUrl] }));
    const { network } = this.#peers;
    const addresses = new KeptAddresses(clients, tls?.server);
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
        engine: await this.#world.openEngine(name),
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
    await place.addresses?.release();
    place.addresses = addresses;
    if (this.#isClosed) {
      await member.kill();
      throw new ClosedError('etcd cluster');
    }
    place.member = member;
    place.endpoint = member.endpoints[0]!;
    place.keyEndpoint = member.keyEndpoints[0];
    place.id = member.node.status.memberId;
  }

  /** Whether enough voters run, as far as one member knows who votes. */
  #hasMajority({ node }: EtcdMember): boolean {
    const voters = node.members.filter(({ isLearner }) => !isLearner);
    const running = voters.filter(({ id }) =>
      this.#places.some((place) => place.id === id && place.member !== undefined && !this.#peers.isCutOff(place.name)),
    );
    return running.length * 2 > voters.length;
  }

  #leader(): Place | undefined {
    let newest: { readonly term: bigint; readonly leader: bigint } | undefined;
    for (const { member } of this.#places) {
      const { leader, term } = member?.node.status ?? {};
      if (leader !== undefined && term !== undefined && term >= (newest?.term ?? 0n)) newest = { leader, term };
    }
    return this.#places.find(({ id, member }) => member !== undefined && id === newest?.leader);
  }

  #place(name: string): Place {
    const place = this.#places.find((one) => one.name === name);
    if (place !== undefined) return place;
    const names = this.#places.map((one) => one.name).join(', ');
    throw new ConfigError('name', `must be that of a member: ${names}`);
  }

  #running(name: string): Place {
    const place = this.#place(name);
    if (place.member === undefined) throw new ConfigError('name', `${name} is not running: startMember starts it`);
    return place;
  }
}
