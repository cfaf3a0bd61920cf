import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { Authenticator } from './authenticator.js';
import type { Backend } from './backend.js';
import { bounds } from './call-context.js';
import type { CallContext } from './call-context.js';
import { DeepTxns, isDeepTxn } from './deep-txns.js';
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

/** The member as its services use it: authentication, proposals, linearizable reads and response headers. */
export class ServedMember {
  readonly store: ServedStore;
  readonly backend: Backend;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: ResolvedServiceOptions;
  readonly signedTokens: SignedTokens | undefined;
  readonly #authenticator: Authenticator;
  readonly #deepTxns: DeepTxns;

  constructor(deps: ServedMemberDeps, options: ResolvedServiceOptions, tokens: SimpleTokens) {
    this.store = deps.backend.store;
    this.backend = deps.backend;
    this.clock = deps.clock;
    this.random = deps.random;
    this.logger = deps.logger;
    this.signedTokens = deps.signedTokens;
    this.options = options;
    this.#authenticator = new Authenticator(this, tokens);
    this.#deepTxns = new DeepTxns(deps.backend);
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

  /** Pins the user of a call that may outlast its token. @throws Refusal `invalid-auth-token` */
  async lasting(call: CallContext): Promise<CallContext> {
    const { metadata, signal, deadline, clientName } = call;
    return { metadata, signal, deadline, clientName, ...(await this.#authenticator.pin(call)) };
  }

  /** Authenticates a call, which is `anonymous` without credentials. It is synchronous while authentication is off. */
  callerOrAnonymous(call: CallContext): Caller | Promise<Caller> {
    if (!this.store.state.auth.enabled) return anonymous;
    return this.#authenticator.caller(call).then((caller) => caller ?? anonymous);
  }

  /**
   * Like `callerOrAnonymous`, but checks a JWT against all acknowledged password changes. The check is not repeated when
   * a command is applied, so a member that is behind would otherwise propose commands for an old token.
   */
  confirmedCaller(call: CallContext): Caller | Promise<Caller> {
    if (!this.store.state.auth.enabled) return anonymous;
    return this.#authenticator.caller(call).then(async (caller) => {
      if (caller?.passwordId === undefined) return caller ?? anonymous;
      await this.catchUp(call);
      return this.callerOrAnonymous(call);
    });
  }

  /** @throws Refusal while authentication is on and neither a token nor a client certificate authenticates the call */
  async requireCaller(call: CallContext): Promise<void> {
    if (this.store.state.auth.enabled && (await this.#authenticator.caller(call)) === undefined)
      throw new Refusal('user-empty');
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
    const proposal = {
      kind,
      request,
      // Every write passes here, so avoid an unnecessary `await`.
      caller: caller instanceof Promise ? await caller : caller,
    } as Command;
    const data = encodeCommand(proposal);
    if (data.length > this.options.maxRequestBytes) throw new Refusal('too-large');
    if (proposal.kind === 'txn' && isDeepTxn(proposal.request)) await this.#deepTxns.requireSupport(bounds(call));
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
