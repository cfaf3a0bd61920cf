import type { Caller } from '../store/auth/auth-table.js';

/** A provider of self-contained tokens, such as JWTs, which members need not store. */
export interface SignedTokens {
  /** Creates a token. Rejects if there is no signing key. */
  sign(caller: Caller): Promise<string>;
  /** Returns the caller of a token, or `undefined` if it is invalid or has expired. */
  verify(token: string): Promise<Caller | undefined>;
}
