import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Replicator, ReplicatorCall } from '@tikv-client/raft-node';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { ServerCall } from '@tikv-client/transport';
import { tokenIndex } from '../store/auth/simple-tokens.js';
import type { SimpleTokens } from '../store/auth/simple-tokens.js';
import { nobody } from '../store/auth/auth-table.js';
import type { Caller } from '../store/auth/auth-table.js';
import { encodeCommand } from '../store/command.js';
import type { Command, CommandKind } from '../store/command.js';
import type { EtcdStore, StoreResult } from '../store/etcd-store.js';
import { Refusal } from '../store/refusal.js';
import type { SignedTokens } from './signed-tokens.js';
import { refusalFor } from './refuse-replication.js';
import type { SettledServiceOptions } from './server-options.js';

export interface ServedMemberDeps {
  readonly store: EtcdStore;
  readonly replicator: Replicator<StoreResult>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** In the place of those that members remember. */
  readonly signedTokens?: SignedTokens | undefined;
}

/** What a service knows of a call. */
export interface CallContext extends Pick<ServerCall, 'metadata' | 'signal' | 'deadline' | 'clientName'> {
  /** The address of the connection, if it is a client's own call. */
  readonly peer?: string | undefined;
  /** On whose behalf it goes on, whatever has become of the token since. */
  readonly user?: string | undefined;
}

/** One member as its services see it: whom they serve, how they write and read through the cluster, what their headers say. */
export class ServedMember {
  readonly store: EtcdStore;
  readonly replicator: Replicator<StoreResult>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: SettledServiceOptions;
  readonly signedTokens: SignedTokens | undefined;
  readonly #tokens: SimpleTokens;

  constructor(deps: ServedMemberDeps, options: SettledServiceOptions, tokens: SimpleTokens) {
    this.store = deps.store;
    this.replicator = deps.replicator;
    this.clock = deps.clock;
    this.random = deps.random;
    this.logger = deps.logger;
    this.signedTokens = deps.signedTokens;
    this.options = options;
    this.#tokens = tokens;
  }

  get isLeader(): boolean {
    const { leader, memberId } = this.replicator.status;
    return leader === memberId;
  }

  /** The newest revision when none is given. */
  header(revision?: bigint): etcdserverpb.ResponseHeader {
    const { clusterId, memberId, term } = this.replicator.status;
    return { clusterId, memberId, revision: revision ?? BigInt(this.store.state.keys.revision), raftTerm: term };
  }

  /** Completes the header of an answer that the store has made. */
  completeHeader(response: { header?: etcdserverpb.ResponseHeader | undefined }): void {
    const revision = response.header?.revision ?? 0n;
    response.header = this.header(revision === 0n ? undefined : revision);
  }

  /**
   * On whose behalf a call is made: by its token, or else by the certificate of its connection. Undefined without either, and always
   * while authentication is off.
   * @throws Refusal `invalid-auth-token`
   */
  async caller(call: CallContext): Promise<Caller | undefined> {
    const { auth } = this.store.state;
    if (!auth.enabled) return undefined;
    if (call.user !== undefined) return { user: call.user, authRevision: auth.revision };
    const sent = tokenOf(call);
    if (sent === undefined) return this.#certified(call);
    const token = sent.startsWith('Bearer ') ? sent.slice('Bearer '.length) : sent;
    if (this.signedTokens !== undefined) {
      const signer = await this.signedTokens.verify(token);
      if (signer === undefined) throw new Refusal('invalid-auth-token');
      return signer;
    }
    let user = this.#tokens.user(token, this.clock.monotonic());
    if (user === undefined && (tokenIndex(token) ?? 0n) > this.store.appliedIndex) {
      await this.catchUp(call);
      user = this.#tokens.user(token, this.clock.monotonic());
    }
    if (user === undefined) throw new Refusal('invalid-auth-token');
    return { user, authRevision: auth.revision };
  }

  /** Authentication is on, or a caller thinks so. */
  mayHaveCaller(call: CallContext): boolean {
    return this.store.state.auth.enabled || tokenOf(call) !== undefined;
  }

  /** The user that the certificate names, who need not exist. */
  #certified(call: CallContext): Caller | undefined {
    const { clientName } = call;
    if (!this.options.certificateUsers || clientName === undefined) return undefined;
    // What a gateway passes on comes with the gateway's own certificate.
    if (metadataValue(call, 'grpcgateway-accept') !== undefined) return undefined;
    return { user: clientName, authRevision: this.store.state.auth.revision };
  }

  /** For a call that may wait longer than its token lasts: it stays its caller's. @throws Refusal `invalid-auth-token` */
  async lasting(call: CallContext): Promise<CallContext> {
    const { metadata, signal, deadline, clientName } = call;
    const caller = await this.caller(call);
    // A signed token may be older than a change of users, and every other call refuses it for that.
    if (caller !== undefined && caller.authRevision < this.store.state.auth.revision)
      throw new Refusal('old-auth-revision');
    return { metadata, signal, deadline, clientName, user: caller?.user };
  }

  /** As `caller`, for checks that refuse nobody by themselves. Answers at once while authentication is off. */
  callerOrNobody(call: CallContext): Caller | Promise<Caller> {
    return this.store.state.auth.enabled ? this.caller(call).then((caller) => caller ?? nobody) : nobody;
  }

  /** @throws Refusal while authentication is on and the call has no valid token */
  async requireCaller(call: CallContext): Promise<void> {
    if (this.store.state.auth.enabled && (await this.caller(call)) === undefined) throw new Refusal('user-empty');
  }

  /** @throws Refusal while authentication is on and the caller lacks the root role */
  async requireAdmin(call: CallContext): Promise<void> {
    this.store.state.auth.requireAdmin(await this.callerOrNobody(call));
  }

  /**
   * Resolves when this member's state holds all that was answered anywhere before: what a read of a client waits for.
   * @throws Refusal `leader-changed` when another leader begins meanwhile
   */
  linearize(call: CallContext): Promise<void> {
    const { deadline, peer } = call;
    return this.replicator
      .linearize({ signal: () => call.signal, deadline, caller: peer, endsWithLeader: true })
      .catch(rethrowAsRefusal);
  }

  /**
   * Resolves when others have confirmed this member as their leader, also while it applies a long write.
   * @throws Refusal `leader-changed` when another leader begins meanwhile
   */
  confirmLeader(call: CallContext): Promise<void> {
    return this.run(this.replicator.linearize({ ...bounds(call), endsWithLeader: true, mayBeBehind: true }));
  }

  /** As `linearize`, whoever leads meanwhile: for reads that are only a part of what a client has asked for. */
  catchUp(call: CallContext): Promise<void> {
    return this.run(this.replicator.linearize(bounds(call)));
  }

  /**
   * Writes through the log and answers what came of it, header complete.
   * @throws Refusal of the store, or because the cluster could not take the write
   */
  async propose<Response extends object>(
    { kind, request }: Omit<Command, 'caller'>,
    call: CallContext,
    caller: Caller | Promise<Caller> = this.callerOrNobody(call),
  ): Promise<Response> {
    const data = encodeCommand({
      kind,
      request,
      // Every `await` costs, and this is the way of every write.
      caller: caller instanceof Promise ? await caller : caller,
    } as Command);
    if (data.length > this.options.maxRequestBytes) throw new Refusal('too-large');
    let result: StoreResult;
    try {
      result = await this.replicator.propose(data, bounds(call));
    } catch (error) {
      throw refusalFor(error);
    }
    if (result instanceof Refusal) throw result;
    const response = result as Response & { header?: etcdserverpb.ResponseHeader };
    this.completeHeader(response);
    return response;
  }

  /** Waits for the cluster; what it refuses is thrown in etcd's words. */
  async run<Value>(wait: Promise<Value>): Promise<Value> {
    try {
      return await wait;
    } catch (error) {
      throw refusalFor(error);
    }
  }
}

function tokenOf(call: CallContext): string | undefined {
  return metadataValue(call, 'token') ?? metadataValue(call, 'authorization');
}

function rethrowAsRefusal(error: unknown): never {
  throw refusalFor(error);
}

/** One kind of command, for `propose`. */
export function command<Kind extends CommandKind>(
  kind: Kind,
  request: Command<Kind>['request'],
): Omit<Command, 'caller'> {
  return { kind, request } as Omit<Command, 'caller'>;
}

export function bounds(call: CallContext): ReplicatorCall {
  return { signal: () => call.signal, deadline: call.deadline, caller: call.peer };
}

/** For what the member does by itself: the cluster's own time-out is bound enough. */
export function unbounded(): CallContext {
  return { metadata: [], signal: new AbortController().signal, deadline: Infinity };
}

export function metadataValue({ metadata }: Pick<CallContext, 'metadata'>, wanted: string): string | undefined {
  const value = metadata.find((field) => field[0] === wanted)?.[1];
  return value === undefined || typeof value === 'string' ? value : Buffer.from(value).toString();
}
