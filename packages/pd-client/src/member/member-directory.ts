import { AsyncResource } from 'node:async_hooks';
import { ClusterMismatchError, PdError } from '@tikv-client/errors';
import { pdMethods } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { addressOf, Endpoints, MappedTransport, StatusCode } from '@tikv-client/transport';
import type { Channel, Metadata, MinimalTransport } from '@tikv-client/transport';
import { classifyHeader } from './verdict.js';
import type { PdClientSettings } from '../options.js';
import type { PdHealth, PdMember } from '../pd-client.js';

/** Explains UNIMPLEMENTED, which a TiKV store or a plain etcd returns for PD's methods. */
const noPd = 'the server at this address is not PD';

export interface DirectoryDeps {
  readonly transport: MinimalTransport;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly settings: PdClientSettings;
}

interface MemberList {
  readonly from: string;
  readonly clusterId: bigint;
  readonly members: readonly PdMember[];
  /** Addresses of the leader; empty while there is none. */
  readonly leader: readonly string[];
}

/** A route to an unreachable leader, through a follower that forwards calls to the host named in the metadata. */
export interface Detour {
  readonly via: string;
  readonly metadata: Metadata;
}

/** How long a follower is skipped after a failure. */
const restMs = 10_000;
/** How often an unreachable leader is probed while calls are forwarded. */
const probeIntervalMs = 1000;
/** After this many consecutive failures of the leader, one member's word that it still leads is not enough. */
const doubtLeaderAfter = 3;
/** The interval at which dead ends count as failures doubles from the first value to the second. */
const firstDeadEndMs = 250;
const maxDeadEndMs = 4_000;

/**
 * Tracks PD's members and their leader. Concurrent callers share one refresh (a round of GetMembers requests).
 * Refreshes have a minimum interval, so PD is queried at a bounded rate however many calls fail.
 */
export class MemberDirectory {
  readonly #deps: DirectoryDeps;
  readonly #endpoints: Endpoints;
  readonly #transport: MappedTransport;
  /** A refresh serves all callers, so it runs in the async context in which the client was created. */
  readonly #context = new AsyncResource('PdMembers');
  readonly #listeners = new Set<(endpoint: string) => void>();
  #clusterId = 0n;
  #members: readonly PdMember[] = [];
  readonly #closing = new AbortController();
  #health: PdHealth = 'unreachable';
  #round: Promise<void> | undefined;
  #roundEnd = -Infinity;
  #timer: Timer | undefined;
  #lastFailure: PdError | ClusterMismatchError | undefined;
  #hasResponded = false;
  #refreshes = 0;
  #leaderChanges = 0;
  /** Consecutive attempts that could not reach the leader. */
  #leaderFailures = 0;
  /** The error of the last of those attempts. */
  #leaderFailure: PdError | ClusterMismatchError | undefined;
  #probedAt = -Infinity;
  #turn = 0;
  readonly #resting = new Map<string, number>();
  /** When a dead end last counted as a failure, by address. */
  readonly #deadEnds = new Map<string, { readonly at: number; readonly intervalMs: number }>();

  constructor(deps: DirectoryDeps) {
    this.#deps = deps;
    const { clock, logger, settings } = deps;
    const { endpoints: configured, channel, addressMap: mapper } = settings;
    const isAdvertised = (address: string): boolean => !configured.includes(address);
    const transport = new MappedTransport(deps.transport, { mapper, isAdvertised, logger });
    this.#transport = transport;
    this.#endpoints = new Endpoints({ transport, clock, configured, channel });
  }

  get clusterId(): bigint {
    return this.#clusterId;
  }

  get health(): PdHealth {
    return this.#health;
  }

  get members(): readonly PdMember[] {
    return this.#members;
  }

  /** The leader's address, or `undefined` while there is no leader. */
  get leader(): string | undefined {
    return this.#endpoints.leader;
  }

  get endpoints(): string[] {
    return this.#endpoints.addresses;
  }

  /** Whether any member has responded to GetMembers, even with an error in the response header. */
  get hasResponded(): boolean {
    return this.#hasResponded;
  }

  get refreshes(): number {
    return this.#refreshes;
  }

  get leaderChanges(): number {
    return this.#leaderChanges;
  }

  /** Why the last refresh found no leader. */
  get lastFailure(): PdError | ClusterMismatchError {
    const endpoint = this.endpoints.join(', ');
    return this.#lastFailure ?? new PdError({ kind: 'noLeader', message: 'there is no leader', endpoint });
  }

  /**
   * Why calls may be failing. Members can report a leader that is unreachable from here, as when a forwarded port
   * serves GetMembers and the leader advertises an internal address.
   */
  get lastError(): PdError | ClusterMismatchError | undefined {
    const { leader } = this;
    if (this.#health !== 'ready' || leader === undefined) return this.lastFailure;
    const state = this.#endpoints.stateOf(leader);
    if (state === 'ready') return undefined;
    if (this.#leaderFailures > 0 && this.#leaderFailure !== undefined) return this.#leaderFailure;
    if (state === 'idle') return undefined;
    const message = this.#transport.explain(leader, 'no connection yet');
    return new PdError({ kind: 'unreachable', message, endpoint: leader }, { trace: false });
  }

  channel(address: string): Channel {
    return this.#endpoints.channel(address);
  }

  get transport(): Pick<MappedTransport, 'explain' | 'snapshot'> {
    return this.#transport;
  }

  /** Records that an address did not respond on this channel. */
  noteFailure(address: string, reason: PdError | ClusterMismatchError, channel?: Channel): void {
    if (this.#endpoints.isLeader(address)) {
      this.#leaderFailures += 1;
      this.#leaderFailure = reason;
    }
    this.#endpoints.noteFailure(address, channel);
  }

  noteSuccess(address: string): void {
    this.#endpoints.noteSuccess(address);
    if (!this.#endpoints.isLeader(address)) return;
    this.#leaderFailures = 0;
    if (!this.#isClosed()) this.#health = 'ready';
  }

  /** The next follower in round-robin order, or `undefined` when it is the leader's turn. */
  nextFollower(): string | undefined {
    const now = this.#deps.clock.monotonic();
    const able = this.endpoints.filter((address) => {
      return !this.#endpoints.isLeader(address) && (this.#resting.get(address) ?? 0) <= now;
    });
    this.#turn += 1;
    return able[this.#turn % (able.length + 1)];
  }

  /** Skips a follower for a while, after it has failed. */
  rest(address: string): void {
    this.#resting.set(address, this.#deps.clock.monotonic() + restMs);
  }

  /** A route through a follower, or `undefined` if the leader is reachable or there is no other member. */
  detour(): Detour | undefined {
    const { leader } = this;
    if (this.#leaderFailures === 0 || leader === undefined) return undefined;
    const via = this.#endpoints.inOrder().find((address) => !this.#endpoints.isLeader(address));
    if (via === undefined) return undefined;
    const now = this.#deps.clock.monotonic();
    if (now - this.#probedAt >= probeIntervalMs) {
      this.#probedAt = now;
      // A response from the leader stops the forwarding.
      void this.#queryMembers(leader);
    }
    return this.#through(via, leader);
  }

  /** A route through the next follower in round-robin order, or `undefined` when it is the leader's turn. */
  throughFollower(): Detour | undefined {
    const { leader } = this;
    const via = leader === undefined ? undefined : this.nextFollower();
    return via === undefined || leader === undefined ? undefined : this.#through(via, leader);
  }

  #through(via: string, leader: string): Detour {
    const urls = this.#members.find(({ isLeader }) => isLeader)?.clientUrls ?? [];
    const host = urls.find((url) => addressOf(url) === leader) ?? urls[0] ?? leader;
    return { via, metadata: [['pd-forwarded-host', host]] };
  }

  onLeaderChange(listener: (endpoint: string) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Queries every configured endpoint once, and resolves to whether any returned a member list. Rejects with
   * `ClusterMismatchError` if two belong to different clusters. Waits at most half of the time until `deadline`.
   */
  async discover(deadline: number): Promise<boolean> {
    const { clock, settings } = this.#deps;
    const timeoutMs = Math.min(settings.memberTimeoutMs, (deadline - clock.monotonic()) / 2);
    const responses = await Promise.all(settings.endpoints.map((address) => this.#queryMembers(address, timeoutMs)));
    if (this.#isClosed()) return false;
    const found = responses.filter((list) => list !== undefined);
    const first = found[0];
    if (first === undefined) return false;
    const other = found.find((list) => list.clusterId !== first.clusterId);
    if (other !== undefined) {
      const endpoint = `${other.from} (the other id is ${first.from}'s)`;
      throw new ClusterMismatchError({ expected: first.clusterId, actual: other.clusterId, endpoint });
    }
    this.#clusterId = first.clusterId;
    this.#learn(found.find((list) => list.leader.length > 0) ?? first);
    this.#armPeriodic();
    return true;
  }

  /** Refreshes the member list. Concurrent callers share one refresh. Never rejects. */
  refresh(): Promise<void> {
    this.#round ??= this.#context
      .runInAsyncScope(() => this.#refreshOnce())
      .finally(() => {
        this.#round = undefined;
        this.#roundEnd = this.#deps.clock.monotonic();
      });
    return this.#round;
  }

  close(): void {
    this.#health = 'closed';
    this.#closing.abort();
    this.#timer?.cancel();
    this.#listeners.clear();
    this.#endpoints.close();
  }

  async #refreshOnce(): Promise<void> {
    const { clock, settings } = this.#deps;
    const pause = this.#roundEnd + settings.memberRefreshPauseMs - clock.monotonic();
    if (pause > 0) await clock.sleep(pause, this.#closing.signal).catch(() => {});
    if (this.#isClosed()) return;
    this.#refreshes++;
    const list = await this.#endpoints.firstAnswer(
      (address) => (this.#isClosed() ? Promise.resolve(undefined) : this.#queryMembers(address)),
      ({ leader }) => leader.length > 0,
    );
    if (this.#isClosed()) return;
    if (list === undefined) {
      this.#health = 'unreachable';
      return;
    }
    this.#learn(list);
  }

  #isClosed(): boolean {
    return this.#health === 'closed';
  }

  /** Queries one member. Without a usable response, it resolves to `undefined` and sets `lastFailure`. */
  #queryMembers(address: string, timeoutMs = this.#deps.settings.memberTimeoutMs): Promise<MemberList | undefined> {
    const { clock, logger } = this.#deps;
    const { path, request } = pdMethods.GetMembers;
    const deadline = clock.monotonic() + timeoutMs;
    return new Promise((resolve) => {
      const fail = (failure: PdError | ClusterMismatchError): void => {
        this.#lastFailure = failure;
        logger.debug('could not get the member list from a PD member', { endpoint: address, error: failure });
        resolve(undefined);
      };
      const channel = this.channel(address);
      channel.unary(path, request.encode(request.fromPartial({})), { deadline }, (status, bytes) => {
        if (status !== undefined || bytes === undefined) {
          const isOther = status?.code === StatusCode.UNIMPLEMENTED;
          const message = this.#endpoints.reasonOf(address, isOther ? { ...status, message: noPd } : status);
          const reason = new PdError({ kind: 'unreachable', message, endpoint: address }, { trace: false });
          this.noteFailure(address, reason, channel);
          return fail(reason);
        }
        this.#hasResponded = true;
        const list = this.#readMembers(bytes, address);
        if (this.#isDeadEnd(address, list)) this.#noteDeadEnd(address, channel);
        // Make the next refresh start with another member.
        else if (this.#mayBeOutdated(list)) this.#endpoints.noteUnable(address);
        else {
          this.#deadEnds.delete(address);
          this.noteSuccess(address);
        }
        if (list instanceof Error) fail(list);
        else resolve(list);
      });
    });
  }

  #readMembers(bytes: Uint8Array, endpoint: string): MemberList | PdError | ClusterMismatchError {
    try {
      const list = membersOf(pdMethods.GetMembers.response.decode(bytes), endpoint);
      if (list instanceof PdError || this.#clusterId === 0n || list.clusterId === this.#clusterId) return list;
      return new ClusterMismatchError({ expected: this.#clusterId, actual: list.clusterId, endpoint });
    } catch (cause) {
      const message = 'malformed response to GetMembers';
      return new PdError({ kind: 'malformedResponse', message, endpoint }, { cause });
    }
  }

  /**
   * Whether a response leads to no usable leader, and came from an address that no member advertises. That address may
   * be a load balancer's, where a new connection can reach a better member.
   */
  #isDeadEnd(address: string, list: MemberList | Error): boolean {
    const isError = list instanceof Error;
    const members = isError ? this.#members : list.members;
    if (members.some((member) => addressesOf(member).includes(address))) return false;
    return isError || list.leader.length === 0 || this.#mayBeOutdated(list);
  }

  /**
   * Whether a list names a leader that keeps failing. A member that is cut off can report its last leader for a minute
   * (PD: `watchLoopUnhealthyTimeout`). With `forwarding`, an unreachable leader is expected.
   */
  #mayBeOutdated(list: MemberList | Error): boolean {
    if (list instanceof Error || this.#leaderFailures < doubtLeaderAfter || this.#deps.settings.forwarding)
      return false;
    return !list.leader.includes(list.from) && list.leader.some((address) => this.#endpoints.isLeader(address));
  }

  /**
   * Counts a dead end as a failure of its address, so that other members are queried first and every second failure
   * replaces the connection. The intervals grow, so that a cluster without a leader gets few new connections.
   */
  #noteDeadEnd(address: string, channel: Channel): void {
    const now = this.#deps.clock.monotonic();
    const last = this.#deadEnds.get(address);
    if (last !== undefined && now < last.at + last.intervalMs) return;
    const intervalMs = last === undefined ? firstDeadEndMs : Math.min(maxDeadEndMs, last.intervalMs * 2);
    this.#deadEnds.set(address, { at: now, intervalMs });
    this.#endpoints.noteFailure(address, channel);
  }

  #learn(list: MemberList): void {
    const before = this.leader;
    this.#members = list.members;
    this.#endpoints.learnLeader(list.leader);
    this.#health = list.leader.length > 0 ? 'ready' : 'leaderless';
    if (list.leader.length === 0) {
      const message = 'the members have no leader';
      this.#lastFailure = new PdError({ kind: 'noLeader', message, endpoint: list.from });
    }
    this.#endpoints.learnMembers(list.members.flatMap(addressesOf));
    const leader = this.leader;
    if (leader === undefined || leader === before) return;
    this.#leaderChanges++;
    this.#leaderFailures = 0;
    this.#deps.logger.info('PD leader', { endpoint: leader, before });
    for (const listener of this.#listeners) listener(leader);
  }

  #armPeriodic(): void {
    this.#timer = this.#deps.clock.setTimer(this.#deps.settings.memberRefreshMs, () => {
      void this.refresh().then(() => {
        if (!this.#isClosed()) this.#armPeriodic();
      });
    });
    this.#timer.unref();
  }
}

function membersOf(response: pdpb.GetMembersResponse, from: string): MemberList | PdError {
  const clusterId = response.header?.clusterId ?? 0n;
  const verdict = classifyHeader(response.header, from);
  if (verdict !== undefined) return new PdError({ kind: 'unknown', message: verdict.reason.message, endpoint: from });
  if (clusterId === 0n)
    return new PdError({ kind: 'notBootstrapped', message: 'there is no cluster id yet', endpoint: from });
  const leader = response.leader;
  const members = response.members.map(({ name, memberId, clientUrls }) => ({
    name,
    memberId,
    clientUrls,
    isLeader: leader !== undefined && leader.memberId === memberId,
  }));
  return { from, clusterId, members, leader: leader === undefined ? [] : addressesOf(leader) };
}

function addressesOf(member: { readonly clientUrls: readonly string[] }): string[] {
  return member.clientUrls.map(addressOf).filter((address) => address !== undefined);
}
