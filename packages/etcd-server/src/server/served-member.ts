import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { ReplicatorCall } from '@tikv-client/replication';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { ServerCall } from '@tikv-client/transport';
import type { Backend } from './backend.js';
import { tokenIndex } from '../store/auth/simple-tokens.js';
import type { SimpleTokens } from '../store/auth/simple-tokens.js';
import { anonymous } from '../store/auth/auth-table.js';
import type { Caller } from '../store/auth/auth-table.js';
import { encodeCommand } from '../store/command.js';
import type { Command, CommandKind } from '../store/command.js';
import type { StoreResult } from '../store/etcd-store.js';
import type { ServedStore } from '../store/served-store.js';
import { Refusal } from '../store/etcd-errors.js';
import type { SignedTokens } from './signed-tokens.js';
import { toEtcdError } from './to-etcd-error.js';
import type { ResolvedServiceOptions } from './server-options.js';

export interface ServedMemberDeps {
  readonly backend: Backend;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** The JWT provider, which replaces simple tokens. */
  readonly signedTokens?: SignedTokens | undefined;
}

/** The parts of a call that services use. */
export interface CallContext extends Pick<ServerCall, 'metadata' | 'signal' | 'deadline' | 'clientName'> {
  /** The client's address. Absent for calls that the member makes itself. */
  readonly peer?: string | undefined;
  /** The user that a long-running call was authenticated as. It stays valid after the token expires. */
  readonly user?: string | undefined;
}

/** The member as its services use it: authentication, proposals, linearizable reads and response headers. */
export class ServedMember {
  readonly store: ServedStore;
  readonly backend: Backend;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: ResolvedServiceOptions;
  readonly signedTokens: SignedTokens | undefined;
  readonly #tokens: SimpleTokens;

  constructor(deps: ServedMemberDeps, options: ResolvedServiceOptions, tokens: SimpleTokens) {
    this.store = deps.backend.store;
    this.backend = deps.backend;
    this.clock = deps.clock;
    this.random = deps.random;
    this.logger = deps.logger;
    this.signedTokens = deps.signedTokens;
    this.options = options;
    this.#tokens = tokens;
  }

  get isLeader(): boolean {
    const { leader, memberId } = this.backend.status;
    return leader === memberId;
  }

  /** Returns a response header for `revision`, by default the current one. */
  header(revision?: bigint): etcdserverpb.ResponseHeader {
    const { clusterId, memberId, term } = this.backend.status;
    return { clusterId, memberId, revision: revision ?? BigInt(this.store.state.keys.revision), raftTerm: term };
  }

  /** Adds the cluster ID, member ID and term to the header of a response from the store. */
  completeHeader(response: { header?: etcdserverpb.ResponseHeader | undefined }): void {
    const revision = response.header?.revision ?? 0n;
    response.header = this.header(revision === 0n ? undefined : revision);
  }

  /**
   * Authenticates a call by its token, or else by its client certificate. Returns `undefined` if it has neither or
   * authentication is off.
   * @throws Refusal `invalid-auth-token`
   */
  async caller(call: CallContext): Promise<Caller | undefined> {
    const { auth } = this.store.state;
    if (!auth.enabled) return undefined;
    if (call.user !== undefined) return { user: call.user, authRevision: auth.revision };
    const sent = tokenOf(call);
    if (sent === undefined) return this.#certificateUser(call);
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

  /** Returns the user that the client certificate names. That user need not exist. */
  #certificateUser(call: CallContext): Caller | undefined {
    const { clientName } = call;
    if (!this.options.certificateUsers || clientName === undefined) return undefined;
    // A request forwarded by a gateway carries the gateway's certificate, not the user's.
    if (metadataValue(call, 'grpcgateway-accept') !== undefined) return undefined;
    return { user: clientName, authRevision: this.store.state.auth.revision };
  }

  /** Pins the user of a call that may outlast its token. @throws Refusal `invalid-auth-token` */
  async lasting(call: CallContext): Promise<CallContext> {
    const { metadata, signal, deadline, clientName } = call;
    const caller = await this.caller(call);
    // A JWT may predate a change to users or roles. Reject it here, as all other calls do.
    if (caller !== undefined && caller.authRevision < this.store.state.auth.revision)
      throw new Refusal('old-auth-revision');
    return { metadata, signal, deadline, clientName, user: caller?.user };
  }

  /** Like `caller`, but returns `anonymous` instead of `undefined`. It is synchronous while authentication is off. */
  callerOrAnonymous(call: CallContext): Caller | Promise<Caller> {
    return this.store.state.auth.enabled ? this.caller(call).then((caller) => caller ?? anonymous) : anonymous;
  }

  /** @throws Refusal while authentication is on and neither a token nor a client certificate authenticates the call */
  async requireCaller(call: CallContext): Promise<void> {
    if (this.store.state.auth.enabled && (await this.caller(call)) === undefined) throw new Refusal('user-empty');
  }

  /** @throws Refusal while authentication is on and the caller lacks the root role */
  async requireAdmin(call: CallContext): Promise<void> {
    this.store.state.auth.requireAdmin(await this.callerOrAnonymous(call));
  }

  /**
   * Resolves when this member has applied every write acknowledged before the call, as a linearizable read requires.
   * @throws Refusal `leader-changed` if the leader changes meanwhile
   */
  linearize(call: CallContext): Promise<void> {
    return this.backend
      .linearize({ signal: () => call.signal, deadline: call.deadline, endsWithLeader: true })
      .catch(rethrowAsEtcdError);
  }

  /**
   * Resolves when a quorum has confirmed this member as leader, even while it is applying a long write.
   * @throws Refusal `leader-changed` if the leader changes meanwhile
   */
  confirmLeader(call: CallContext): Promise<void> {
    return this.run(this.backend.linearize({ ...bounds(call), endsWithLeader: true, mayBeBehind: true }));
  }

  /** Like `linearize`, but continues across leader changes. For reads that are one step of a larger request. */
  catchUp(call: CallContext): Promise<void> {
    return this.run(this.backend.linearize(bounds(call)));
  }

  /**
   * Proposes a command, waits until it is applied, and returns its response with a complete header.
   * @throws Refusal if the command had no effect
   * @throws UndeterminedOutcome if it may still be applied
   */
  async propose<Response extends object>(
    { kind, request }: Omit<Command, 'caller'>,
    call: CallContext,
    caller: Caller | Promise<Caller> = this.callerOrAnonymous(call),
  ): Promise<Response> {
    const data = encodeCommand({
      kind,
      request,
      // Every write passes here, so avoid an unnecessary `await`.
      caller: caller instanceof Promise ? await caller : caller,
    } as Command);
    if (data.length > this.options.maxRequestBytes) throw new Refusal('too-large');
    let result: StoreResult;
    try {
      result = await this.backend.propose(data, bounds(call));
    } catch (error) {
      throw toEtcdError(error);
    }
    if (result instanceof Refusal) throw result;
    const response = result as Response & { header?: etcdserverpb.ResponseHeader };
    this.completeHeader(response);
    return response;
  }

  /** Awaits a backend call, and converts its errors to etcd's. */
  async run<Value>(wait: Promise<Value>): Promise<Value> {
    try {
      return await wait;
    } catch (error) {
      throw toEtcdError(error);
    }
  }
}

function tokenOf(call: CallContext): string | undefined {
  return metadataValue(call, 'token') ?? metadataValue(call, 'authorization');
}

function rethrowAsEtcdError(error: unknown): never {
  throw toEtcdError(error);
}

/** Builds a command for `propose`. */
export function command<Kind extends CommandKind>(
  kind: Kind,
  request: Command<Kind>['request'],
): Omit<Command, 'caller'> {
  return { kind, request } as Omit<Command, 'caller'>;
}

export function bounds(call: CallContext): ReplicatorCall {
  return { signal: () => call.signal, deadline: call.deadline };
}

/** Returns the context for the member's own calls. Only the backend's timeout limits them. */
export function unbounded(): CallContext {
  return { metadata: [], signal: new AbortController().signal, deadline: Infinity };
}

export function metadataValue({ metadata }: Pick<CallContext, 'metadata'>, wanted: string): string | undefined {
  const value = metadata.find((field) => field[0] === wanted)?.[1];
  return value === undefined || typeof value === 'string' ? value : Buffer.from(value).toString();
}
