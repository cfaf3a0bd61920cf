import type { Metadata } from '@tikv-client/http2';

/**
 * The client's auth token. It is fetched on first use and whenever a server rejects it. Concurrent callers share one
 * fetch.
 */
export class Tokens {
  readonly #fetch: (() => Promise<string | undefined>) | undefined;
  #token: string | undefined;
  /** Whether the cluster has reported that authentication is disabled. */
  #isAuthDisabled = false;
  #fetching: Promise<void> | undefined;

  /**
   * `fetch` resolves to `undefined` if authentication is disabled. Without `fetch`, the client has no user and at most
   * a `preset` token.
   */
  constructor(fetch: (() => Promise<string | undefined>) | undefined, preset: string | undefined) {
    this.#fetch = fetch;
    this.#token = preset;
  }

  /** The token that calls send now. Pass it to `renew` if it is rejected. */
  get current(): string | undefined {
    return this.#token;
  }

  metadata(): Metadata {
    return this.#token === undefined ? [] : [['token', this.#token]];
  }

  /** Whether a token must be fetched before the first call. */
  get missing(): boolean {
    return this.#fetch !== undefined && this.#token === undefined && !this.#isAuthDisabled;
  }

  /** Whether the client has credentials with which to fetch a token. */
  get canRenew(): boolean {
    return this.#fetch !== undefined;
  }

  /** Fetches a token, unless `stale` has already been replaced. */
  async renew(stale: string | undefined): Promise<void> {
    const fetch = this.#fetch;
    if (fetch === undefined || (this.#token !== undefined && this.#token !== stale)) return;
    this.#fetching ??= fetch()
      .then((token) => {
        this.#token = token;
        this.#isAuthDisabled = token === undefined;
      })
      .finally(() => {
        this.#fetching = undefined;
      });
    await this.#fetching;
  }
}
