import { createHash } from 'node:crypto';
import type { AuthTable, Caller } from '../store/auth/auth-table.js';

/** What a signed token states about its holder. */
export interface TokenClaims extends Caller {
  /** Identifies the password of the login. The tokens of etcd and of releases up to 0.6 have none. */
  readonly passwordId?: string | undefined;
}

/** A provider of self-contained tokens, such as JWTs, which members need not store. */
export interface SignedTokens {
  /** Creates a token. Rejects if there is no signing key. */
  sign(caller: TokenClaims): Promise<string>;
  /** Returns the caller of a token, or `undefined` if it is invalid or has expired. */
  verify(token: string): Promise<TokenClaims | undefined>;
}

/**
 * Returns a value that changes whenever a user's password is set, or `undefined` if there is no such user. It cannot be
 * used to test guesses of the password, because it hides the random salt of the stored hash.
 */
export function passwordIdOf(auth: Pick<AuthTable, 'user'>, name: string): string | undefined {
  const user = auth.user(name);
  return user && createHash('sha256').update(user.password).digest().toString('base64url', 0, 12);
}
