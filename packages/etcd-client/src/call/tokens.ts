import type { Metadata } from '@tikv-client/http2';

/** The token of a client with a user: fetched when first needed and when a server no longer takes it, once for all who wait. */
export class Tokens {
  readonly #fetch: (() => Promise<string | undefined>) | undefined;
  #token: string | undefined;
  /** The cluster has said that it needs none. */
  #needless = false;
  #fetching: Promise<void> | undefined;

  /** `fetch` resolves to undefined where authentication is off. Left out: the client has no user, and at most a `preset` token. */
  constructor(fetch: (() => Promise<string | undefined>) | undefined, preset: string | undefined) {
    this.#fetch = fetch;
    this.#token = preset;
  }

  /** What a call carries; compare it to find out whether there is a newer one. */
  get current(): string | undefined {
    return this.#token;
  }

  metadata(): Metadata {
    return this.#token === undefined ? [] : [['token', this.#token]];
  }

  /** There is a token to be had before the first call. */
  get missing(): boolean {
    return this.#fetch !== undefined && this.#token === undefined && !this.#needless;
  }

  /** The client has a user to get a token for. */
  get canRenew(): boolean {
    return this.#fetch !== undefined;
  }

  /** Fetches a token unless there is another one than `stale` by now. */
  async renew(stale: string | undefined): Promise<void> {
    const fetch = this.#fetch;
    if (fetch === undefined || (this.#token !== undefined && this.#token !== stale)) return;
    this.#fetching ??= fetch()
      .then((token) => {
        this.#token = token;
        this.#needless = token === undefined;
      })
      .finally(() => {
        this.#fetching = undefined;
      });
    await this.#fetching;
  }
}
