import { authMethods, etcdserverpb } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import { callMethod, StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel, Metadata } from '@tikv-client/transport';

export interface EtcdEndOptions {
  /** What it is called where it does not answer. */
  readonly name: string;
  /** To its members. One that cannot answer is followed by the next. */
  readonly channels: readonly Channel[];
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Hears it once when answers do not come for a while. */
  readonly tell: (line: string) => void;
  readonly user?: { readonly name: string; readonly password: string } | undefined;
  /** How long a call is repeated that nobody answers. @default 60000 */
  readonly retryTimeoutMs?: number | undefined;
}

/** Members may elect a leader meanwhile, or be started again. */
const defaultRetryTimeoutMs = 60_000;
const pauseMs = 300;
const callMs = 30_000;
/** After which it is told that there is no answer. */
const silenceMs = 1_500;
/** What is told of tokens that have ended, or were given before users changed. */
const outdated = /invalid auth token|revision of auth store is old/;
/** What is told of a change that is there already. */
const isMade = /already exists|is not granted/;
/** What another attempt does not mend, unlike a connection that ended early. */
const isRefusedTls =
  /TLS: (?!.*(?:closed|ECONNRESET|EPIPE))|alert (?:certificate required|unknown ca|bad certificate)/i;

/**
 * One side of a migration. Calls are repeated until somebody answers: none of them does more when it is carried out twice, and one that was
 * carried out without an answer resolves to an empty one. Rejects with a
 * `StatusError` for what is refused, for a server whose certificate is, and for what nobody answered for a minute.
 */
export class EtcdEnd {
  readonly #options: EtcdEndOptions;
  #place = 0;
  #metadata: Metadata | undefined;
  /** Why the last call had no answer, while that is so. */
  #lastError: string | undefined;
  #hasTold = false;

  constructor(options: EtcdEndOptions) {
    this.#options = options;
  }

  get user(): EtcdEndOptions['user'] {
    return this.#options.user;
  }

  async call<Req, Res>(method: Method<Req, Res>, fields: DeepPartial<Req> = {} as DeepPartial<Req>): Promise<Res> {
    const { clock, signal } = this.#options;
    const silence = clock.setTimer(silenceMs, () => this.#tellSilence());
    try {
      const answer = await this.#repeat(method, method.request.fromPartial(fields));
      this.#lastError = undefined;
      this.#hasTold = false;
      return answer;
    } catch (error) {
      if (!signal.aborted || (this.#lastError === undefined && !this.#hasTold)) throw error;
      throw new Error(`${this.#silence()}: ${(signal.reason as Error).message}`, { cause: error });
    } finally {
      silence.cancel();
    }
  }

  async #repeat<Req, Res>(method: Method<Req, Res>, request: Req): Promise<Res> {
    const { clock, retryTimeoutMs = defaultRetryTimeoutMs, signal } = this.#options;
    const end = clock.monotonic() + retryTimeoutMs;
    let mayBeApplied = false;
    for (;;) {
      try {
        return await this.#once(method, request, await this.metadata());
      } catch (error) {
        signal.throwIfAborted();
        if (!(error instanceof StatusError)) throw error;
        const { code, message } = error.status;
        if (mayBeApplied && isMade.test(message)) return method.response.fromPartial({} as DeepPartial<Res>);
        const isOver = clock.monotonic() > end;
        if (this.user !== undefined && outdated.test(message) && !isOver) this.#metadata = undefined;
        else if (code !== StatusCode.UNAVAILABLE && code !== StatusCode.DEADLINE_EXCEEDED) throw error;
        else {
          this.#lastError = message;
          if (isOver || isRefusedTls.test(message)) throw new StatusError(code, this.#silence());
          this.#place += 1;
          mayBeApplied = true;
        }
      }
      await new Promise<void>((resolve) => clock.setTimer(pauseMs, resolve));
      signal.throwIfAborted();
    }
  }

  #tellSilence(): void {
    if (this.#hasTold) return;
    this.#hasTold = true;
    this.#options.tell(`${this.#silence()}; retrying for up to a minute`);
  }

  #silence(): string {
    return `no response from ${this.#options.name}${this.#lastError === undefined ? '' : ` (${this.#lastError})`}`;
  }

  /** The member that is asked at present, for streams. */
  get channel(): Channel {
    const { channels } = this.#options;
    return channels[this.#place % channels.length]!;
  }

  /** With a token, for who has a name. */
  async metadata(): Promise<Metadata> {
    if (this.user !== undefined && this.#metadata === undefined) {
      const request = etcdserverpb.AuthenticateRequest.fromPartial(this.user);
      this.#metadata = await this.#once(authMethods.Authenticate, request, []).then(
        ({ token }): Metadata => [['token', token]],
        (error: unknown): Metadata => {
          if (error instanceof StatusError && error.message.includes('authentication is not enabled')) return [];
          throw error;
        },
      );
    }
    return this.#metadata ?? [];
  }

  #once<Req, Res>(method: Method<Req, Res>, request: Req, metadata: Metadata): Promise<Res> {
    const { clock, retryTimeoutMs = Infinity, signal } = this.#options;
    const deadline = clock.monotonic() + Math.min(callMs, retryTimeoutMs);
    return callMethod(this.channel, method, request, { deadline, metadata, signal });
  }
}
