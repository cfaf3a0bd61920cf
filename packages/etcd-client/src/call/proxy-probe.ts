import { maintenanceMethods } from '@tikv-client/etcd-proto';
import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { Channel, Metadata } from '@tikv-client/http2';

const probeRequests = 3;
const probeTimeoutMs = 500;
/** How long the result of a probe is reused. */
const probeValidMs = 1_000;

/** Detects a proxy that picks a member for each call. Copies of a call would only add to a single member's load. */
export class ProxyProbe {
  readonly #channel: Channel;
  readonly #clock: Clock;
  readonly #metadata: () => Metadata;
  #probedAt = -Infinity;
  /** The member ID in each response to the last probe, or the status code of its failure. */
  #outcomes: Promise<bigint | number>[] = [];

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

  /** Whether one of those requests has failed, or still has no response after `waitMs`. */
  async hasFailingMember(waitMs: number): Promise<boolean> {
    const limits = { deadline: this.#clock.monotonic() + waitMs };
    const hasFailure = Promise.all(this.#outcomes).then((all) => all.some((outcome) => typeof outcome === 'number'));
    return waitWithin(hasFailure, this.#clock, limits, () => new Error('no response')).catch(() => true);
  }

  #probe(): void {
    const { path, request } = maintenanceMethods.Status;
    const options = { deadline: Infinity, metadata: this.#metadata() };
    const send = (resolve: (outcome: bigint | number) => void): void => {
      // The request is cancelled, because the transport would suspect the connection if it timed out.
      const timer = this.#clock.setTimer(probeTimeoutMs, () => cancel());
      const cancel = this.#channel.unary(path, request.encode({}), options, (failure, response) => {
        timer.cancel();
        resolve(failure?.code ?? memberOf(response as Uint8Array));
      });
    };
    this.#probedAt = this.#clock.monotonic();
    this.#outcomes = Array.from({ length: probeRequests }, () => new Promise(send));
  }
}

function memberOf(status: Uint8Array): bigint {
  try {
    return maintenanceMethods.Status.response.decode(status).header?.memberId ?? 0n;
  } catch {
    return 0n;
  }
}
