import { maintenanceMethods } from '@tikv-client/etcd-proto';
import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import type { Channel, Metadata, UnaryDone } from '@tikv-client/http2';
import { healthCheck } from './member-search.js';

const probeRequests = 3;
const statusTimeoutMs = 500;
/** A health check is a read, which takes longer than a status request on a busy or distant member. */
const checkTimeoutMs = 2_000;
/** How long the result of a probe is reused. */
const probeValidMs = 1_000;

/** Detects hung members, and a proxy that picks a member for each call. Otherwise, more requests would only add load. */
export class ProxyProbe {
  readonly #channel: Channel;
  readonly #clock: Clock;
  readonly #metadata: () => Metadata;
  #probedAt = -Infinity;
  /** The member ID in each response to the last probe, or the status code of its failure. */
  #outcomes: Promise<bigint | number>[] = [];
  #checkedAt = -Infinity;
  /** Whether each of the last health checks ended before its timeout. */
  #checks: Promise<boolean>[] = [];

  constructor(channel: Channel, clock: Clock, metadata: () => Metadata) {
    this.#channel = channel;
    this.#clock = clock;
    this.#metadata = metadata;
  }

  /** Whether simultaneous status requests have different outcomes: two member IDs, or a response and a silence. */
  async reachesSeveralMembers(): Promise<boolean> {
    if (this.#channel.state !== 'ready') return false;
    if (this.#clock.monotonic() - this.#probedAt >= probeValidMs) this.#probe();
    const seen = new Set<bigint | number>();
    return new Promise((resolve) => {
      const noted = this.#outcomes.map(async (outcome) => seen.add(await outcome).size > 1 && resolve(true));
      void Promise.all(noted).then(() => resolve(false));
    });
  }

  /**
   * Whether one of those requests has failed or still has no response after `waitMs`, or only some health checks have
   * one. A member that cannot apply its log still responds to status requests.
   */
  async hasFailingMember(waitMs: number): Promise<boolean> {
    const [statuses, prompt] = await Promise.all([this.#within(this.#outcomes, waitMs), this.promptChecks(waitMs)]);
    const succeeded = statuses.filter((outcome) => typeof outcome === 'bigint').length;
    return succeeded < probeRequests || (prompt > 0 && prompt < probeRequests);
  }

  /** Counts the simultaneous health checks that end within `waitMs`. A member that rejects one is not hung. */
  async promptChecks(waitMs: number): Promise<number> {
    if (this.#clock.monotonic() - this.#checkedAt >= probeValidMs) {
      const { path, bytes } = healthCheck();
      this.#checkedAt = this.#clock.monotonic();
      this.#checks = this.#send(path, bytes, checkTimeoutMs, (failure) => failure?.code !== StatusCode.CANCELLED);
    }
    return (await this.#within(this.#checks, waitMs)).filter(Boolean).length;
  }

  /** Returns the outcomes that are known after at most `waitMs`. */
  async #within<T>(outcomes: readonly Promise<T>[], waitMs: number): Promise<T[]> {
    const known: T[] = [];
    const all = Promise.all(outcomes.map(async (outcome) => known.push(await outcome)));
    const limits = { deadline: this.#clock.monotonic() + waitMs };
    await waitWithin(all, this.#clock, limits, () => new Error('no response')).catch(() => {});
    return known;
  }

  #probe(): void {
    const { path, request } = maintenanceMethods.Status;
    this.#probedAt = this.#clock.monotonic();
    this.#outcomes = this.#send(
      path,
      request.encode({}),
      statusTimeoutMs,
      (failure, bytes) => failure?.code ?? memberOf(bytes as Uint8Array),
    );
  }

  #send<T>(
    path: string,
    request: Uint8Array,
    timeoutMs: number,
    outcomeOf: (...result: Parameters<UnaryDone>) => T,
  ): Promise<T>[] {
    const options = { deadline: Infinity, metadata: this.#metadata() };
    const send = (resolve: (outcome: T) => void): void => {
      // The request is cancelled, because the transport would suspect the connection if it timed out.
      const timer = this.#clock.setTimer(timeoutMs, () => cancel());
      const cancel = this.#channel.unary(path, request, options, (failure, response) => {
        timer.cancel();
        resolve(outcomeOf(failure, response));
      });
    };
    return Array.from({ length: probeRequests }, () => new Promise(send));
  }
}

function memberOf(status: Uint8Array): bigint {
  try {
    return maintenanceMethods.Status.response.decode(status).header?.memberId ?? 0n;
  } catch {
    return 0n;
  }
}
