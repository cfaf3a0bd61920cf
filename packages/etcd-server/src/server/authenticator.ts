import type { Clock } from '@tikv-client/runtime';
import type { Caller } from '../store/auth/auth-table.js';
import { tokenIndex } from '../store/auth/simple-tokens.js';
import type { SimpleTokens } from '../store/auth/simple-tokens.js';
import { Refusal } from '../store/etcd-errors.js';
import type { ServedStore } from '../store/served-store.js';
import { metadataValue } from './call-context.js';
import type { CallContext } from './call-context.js';
import type { ResolvedServiceOptions } from './server-options.js';
import { passwordIdOf } from './signed-tokens.js';
import type { SignedTokens, TokenClaims } from './signed-tokens.js';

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
   * @throws Refusal `invalid-auth-token`, or `old-auth-revision` for a JWT from before a change of its password
   */
  async caller(call: CallContext): Promise<TokenClaims | undefined> {
    const { store, clock, signedTokens } = this.#member;
    const { auth } = store.state;
    if (!auth.enabled) return undefined;
    if (call.user !== undefined) {
      if (this.#hasOtherPassword(call.user, call.passwordId)) throw new Refusal('invalid-auth-token');
      return { user: call.user, authRevision: auth.revision };
    }
    const sent = tokenOf(call);
    if (sent === undefined) return this.#certificateUser(call);
    const token = sent.startsWith('Bearer ') ? sent.slice('Bearer '.length) : sent;
    if (signedTokens !== undefined) {
      const signer = await signedTokens.verify(token);
      if (signer === undefined) throw new Refusal('invalid-auth-token');
      if (signer.authRevision !== store.state.auth.revision) await this.#requireSamePassword(signer, call);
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

  /** Pins the user of a call that may outlast its token. @throws Refusal as `caller` does */
  async pin(call: CallContext): Promise<Pick<CallContext, 'user' | 'passwordId'>> {
    const caller = await this.caller(call);
    if (caller === undefined) return {};
    const { user, authRevision, passwordId } = caller;
    const { auth } = this.#member.store.state;
    // A JWT may predate a change to users or roles. Reject it here, as all calls on keys do.
    if (authRevision < auth.revision) throw new Refusal('old-auth-revision');
    const isOfCurrentPassword = tokenOf(call) !== undefined && authRevision === auth.revision;
    return { user, passwordId: isOfCurrentPassword ? passwordIdOf(auth, user) : passwordId };
  }

  /** Administration accepts a token with an old auth revision, so that one login can make several changes. */
  async #requireSamePassword({ user, authRevision, passwordId }: TokenClaims, call: CallContext): Promise<void> {
    if (!this.#hasOtherPassword(user, passwordId)) return;
    if (authRevision > this.#member.store.state.auth.revision) await this.#member.catchUp(call);
    if (this.#hasOtherPassword(user, passwordId)) throw new Refusal('old-auth-revision');
  }

  #hasOtherPassword(user: string, passwordId: string | undefined): boolean {
    return passwordId !== undefined && passwordId !== passwordIdOf(this.#member.store.state.auth, user);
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

function tokenOf(call: CallContext): string | undefined {
  return metadataValue(call, 'token') ?? metadataValue(call, 'authorization');
}
