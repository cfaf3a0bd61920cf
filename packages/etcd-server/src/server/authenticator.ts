import type { Clock } from '@tikv-client/runtime';
import type { Caller } from '../store/auth/auth-table.js';
import { tokenIndex } from '../store/auth/simple-tokens.js';
import type { SimpleTokens } from '../store/auth/simple-tokens.js';
import { Refusal } from '../store/etcd-errors.js';
import type { ServedStore } from '../store/served-store.js';
import { metadataValue } from './call-context.js';
import type { CallContext } from './call-context.js';
import type { ResolvedServiceOptions } from './server-options.js';
import type { SignedTokens } from './signed-tokens.js';

/** The parts of the member that authentication uses. */
interface Member {
  readonly store: ServedStore;
  readonly clock: Clock;
  readonly options: ResolvedServiceOptions;
  readonly signedTokens: SignedTokens | undefined;
  catchUp(call: CallContext): Promise<void>;
}

/** Finds the user of a call from its credentials: a JWT, a simple token or a client certificate. */
export class Authenticator {
  readonly #member: Member;
  readonly #tokens: SimpleTokens;

  constructor(member: Member, tokens: SimpleTokens) {
    this.#member = member;
    this.#tokens = tokens;
  }

  /**
   * Authenticates a call by its token, or else by its client certificate. Returns `undefined` if it has neither or
   * authentication is off.
   * @throws Refusal `invalid-auth-token`
   */
  async caller(call: CallContext): Promise<Caller | undefined> {
    const { store, clock, signedTokens } = this.#member;
    const { auth } = store.state;
    if (!auth.enabled) return undefined;
    if (call.user !== undefined) return { user: call.user, authRevision: auth.revision };
    const sent = metadataValue(call, 'token') ?? metadataValue(call, 'authorization');
    if (sent === undefined) return this.#certificateUser(call);
    const token = sent.startsWith('Bearer ') ? sent.slice('Bearer '.length) : sent;
    if (signedTokens !== undefined) {
      const signer = await signedTokens.verify(token);
      if (signer === undefined) throw new Refusal('invalid-auth-token');
      return signer;
    }
    let user = this.#tokens.user(token, clock.monotonic());
    if (user === undefined && (tokenIndex(token) ?? 0n) > store.appliedIndex) {
      await this.#member.catchUp(call);
      user = this.#tokens.user(token, clock.monotonic());
    }
    if (user === undefined) throw new Refusal('invalid-auth-token');
    return { user, authRevision: auth.revision };
  }

  /** Returns the user that the client certificate names. That user need not exist. */
  #certificateUser(call: CallContext): Caller | undefined {
    const { store, options } = this.#member;
    const { clientName } = call;
    if (!options.certificateUsers || clientName === undefined) return undefined;
    // A request forwarded by a gateway carries the gateway's certificate, not the user's.
    if (metadataValue(call, 'grpcgateway-accept') !== undefined) return undefined;
    return { user: clientName, authRevision: store.state.auth.revision };
  }
}
