import { authMethods, etcdserverpb } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import { callMethod, StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel, Metadata } from '@tikv-client/transport';

export interface EtcdEndOptions {
  /** The cluster's name in error messages. */
  readonly name: string;
  /** The channels to its members. If one does not respond, the next is tried. */
  readonly channels: readonly Channel[];
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Called once when the cluster has not responded for a while. */
  readonly report: (line: string) => void;
  readonly user?: { readonly name: string; readonly password: string } | undefined;
  /** The milliseconds for which a call without a response is retried. @default 60000 */
  readonly retryTimeoutMs?: number | undefined;
}

/** Long enough for an election or a restart. */
const defaultRetryTimeoutMs = 60_000;
const pauseMs = 300;
const callMs = 30_000;
/** The time without a response after which `report` is called. */
const silenceMs = 1_500;
/** The errors for a token that has expired or predates a change of users. */
const outdated = /invalid auth token|revision of auth store is old/;
/** The errors for a change that has already been made. */
const alreadyApplied = /already exists|is not granted/;
/** The TLS errors that a retry cannot fix, unlike a connection that closed early. */
const permanentTlsError =
  /TLS: (?!.*(?:closed|ECONNRESET|EPIPE))|alert (?:certificate required|unknown ca|bad certificate)/i;

/**
 * A client for the source or destination cluster of a migration, or for a discovery service.
 *
 * Calls must be safe to repeat, because they are retried until a member responds. If a retry finds that an earlier
 * attempt was applied and only its response was lost, the call resolves with an empty response. A call rejects with a
 * `StatusError` if the server rejects it, if TLS verification fails, or after `retryTimeoutMs` without a response.
 */
export class EtcdEnd {
  readonly #options: EtcdEndOptions;
  #channelIndex = 0;
  #metadata: Metadata | undefined;
  /** The error of the last attempt, until a call succeeds. */
  #lastError: string | undefined;
  #hasReported = false;

  constructor(options: EtcdEndOptions) {
    this.#options = options;
  }

  get user(): EtcdEndOptions['user'] {
    return this.#options.user;
  }

  async call<Req, Res>(method: Method<Req, Res>, fields: DeepPartial<Req> = {} as DeepPartial<Req>): Promise<Res> {
    const { clock, signal } = this.#options;
    const silence = clock.setTimer(silenceMs, () => this.#reportSilence());
    try {
      const response = await this.#retry(method, method.request.fromPartial(fields));
      this.#lastError = undefined;
      this.#hasReported = false;
      return response;
    } catch (error) {
      if (!signal.aborted || (this.#lastError === undefined && !this.#hasReported)) throw error;
      throw new Error(`${this.#silence()}: ${(signal.reason as Error).message}`, { cause: error });
    } finally {
      silence.cancel();
    }
  }

  async #retry<Req, Res>(method: Method<Req, Res>, request: Req): Promise<Res> {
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
        if (mayBeApplied && alreadyApplied.test(message)) return method.response.fromPartial({} as DeepPartial<Res>);
        const isExpired = clock.monotonic() > end;
        if (this.user !== undefined && outdated.test(message) && !isExpired) this.#metadata = undefined;
        else if (code !== StatusCode.UNAVAILABLE && code !== StatusCode.DEADLINE_EXCEEDED) throw error;
        else {
          this.#lastError = message;
          if (isExpired || permanentTlsError.test(message)) throw new StatusError(code, this.#silence());
          this.#channelIndex += 1;
          mayBeApplied = true;
        }
      }
      await new Promise<void>((resolve) => clock.setTimer(pauseMs, resolve));
      signal.throwIfAborted();
    }
  }

  #reportSilence(): void {
    if (this.#hasReported) return;
    this.#hasReported = true;
    this.#options.report(`${this.#silence()}; retrying for up to a minute`);
  }

  #silence(): string {
    return `no response from ${this.#options.name}${this.#lastError === undefined ? '' : ` (${this.#lastError})`}`;
  }

  /** The channel to the member that is currently in use, for streams. */
  get channel(): Channel {
    const { channels } = this.#options;
    return channels[this.#channelIndex % channels.length]!;
  }

  /** Returns the request metadata, which has an auth token if a user is configured. */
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
