interface Token {
  readonly user: string;
  expiresAt: number;
}

/**
 * The simple tokens in one member's memory. They are issued through the log, so every member knows them, but each
 * member expires them independently. Times are monotonic milliseconds.
 */
export class SimpleTokens {
  readonly #ttlMs: number;
  readonly #tokens = new Map<string, Token>();

  constructor(ttlMs: number) {
    this.#ttlMs = ttlMs;
  }

  assign(token: string, user: string, now: number): void {
    for (const [old, { expiresAt }] of this.#tokens) {
      // The map is ordered by last use.
      if (expiresAt > now) break;
      this.#tokens.delete(old);
    }
    this.#tokens.set(token, { user, expiresAt: now + this.#ttlMs });
  }

  /** Returns the user of a token, and restarts the token's TTL. */
  user(token: string, now: number): string | undefined {
    const known = this.#tokens.get(token);
    if (known === undefined) return undefined;
    this.#tokens.delete(token);
    if (known.expiresAt <= now) return undefined;
    known.expiresAt = now + this.#ttlMs;
    this.#tokens.set(token, known);
    return known.user;
  }

  /** Revokes the tokens of one user, or of all users. */
  revoke(user?: string): void {
    for (const [token, known] of this.#tokens) {
      if (user === undefined || known.user === user) this.#tokens.delete(token);
    }
  }
}

/** Returns the log index in a token. A member that has not applied that index cannot know the token yet. */
export function tokenIndex(token: string): bigint | undefined {
  const digits = /^[^.]+\.(\d{1,19})$/.exec(token)?.[1];
  return digits === undefined ? undefined : BigInt(digits);
}
