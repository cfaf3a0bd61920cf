import type { Caller, SignedTokens } from '@tikv-client/etcd-server/internal';
import type { Clock } from '@tikv-client/runtime';
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { SmallTables } from '../state/small-tables.js';

export interface StoreTokensDeps {
  readonly tables: Pick<SmallTables, 'auth' | 'tokenSecret'>;
  readonly clock: Pick<Clock, 'now'>;
  /** How long a token lasts without being used, in milliseconds. */
  readonly ttlMs: number;
  /** Resolves when the tables have all acknowledged changes. */
  readonly catchUp: () => Promise<void>;
}

/** The number of tokens whose last use is remembered. A client whose token is forgotten authenticates again. */
const maxRemembered = 100_000;
const tokenPattern = /^(([\w-]*)\.(\d{1,15})\.(\d{1,15}))\.([\w-]{43})$/;

/**
 * Auth tokens that behave like etcd's simple tokens, and that every front end accepts without having seen them issued.
 * The signature covers the user's password hash, so a new password or a deleted user invalidates them. Each front end
 * restarts a token's TTL when it is used there.
 */
export class StoreTokens implements SignedTokens {
  readonly #deps: StoreTokensDeps;
  /** The time of each token's last use, by signature, least recently used first. */
  readonly #lastUse = new Map<string, number>();

  constructor(deps: StoreTokensDeps) {
    this.#deps = deps;
  }

  async sign({ user, authRevision }: Caller): Promise<string> {
    const claims = `${Buffer.from(user).toString('base64url')}.${authRevision}.${Math.floor(this.#deps.clock.now())}`;
    return `${claims}.${this.#signatureOf(claims, user)}`;
  }

  async verify(token: string): Promise<Caller | undefined> {
    const { catchUp, clock, tables, ttlMs } = this.#deps;
    const [, claims, name = '', authRevision, issuedAt, signature = ''] = tokenPattern.exec(token) ?? [];
    if (claims === undefined) return undefined;
    if (Number(authRevision) > tables.auth.revision) await catchUp();
    const user = Buffer.from(name, 'base64url').toString();
    const expected = this.#signatureOf(claims, user);
    if (expected === undefined || !timingSafeEqual(Buffer.from(expected), Buffer.from(signature))) return undefined;
    const now = clock.now();
    if (now - (this.#lastUse.get(expected) ?? Number(issuedAt)) >= ttlMs) return undefined;
    this.#lastUse.delete(expected);
    this.#lastUse.set(expected, now);
    if (this.#lastUse.size > maxRemembered) this.#lastUse.delete(this.#lastUse.keys().next().value!);
    return { user, authRevision: tables.auth.revision };
  }

  #signatureOf(claims: string, name: string): string | undefined {
    const { auth, tokenSecret } = this.#deps.tables;
    const user = auth.user(name);
    if (user === undefined || tokenSecret === undefined) return undefined;
    return createHmac('sha256', tokenSecret).update(`${claims}.`).update(user.password).digest('base64url');
  }
}
