import type { Clock } from '@tikv-client/runtime';
import { describeStatus } from '@tikv-client/transport';
import type { Channel, ChannelOptions, Transport } from '@tikv-client/transport';
import type { Liveness } from './store-rpc.js';

/** Maximum number of addresses whose last error is kept. */
const maxLastErrors = 1000;

const healthCheckPath = '/grpc.health.v1.Health/Check';

export interface LivenessProberOptions {
  readonly timeoutMs: number;
  readonly channel: ChannelOptions;
  readonly transport: Transport;
  readonly clock: Clock;
}

/**
 * Probes stores through the gRPC health service. Each probe opens a new connection, so that a stuck connection does not
 * make its store look down. Concurrent probes of one address are merged.
 */
export class LivenessProber {
  readonly #options: LivenessProberOptions;
  readonly #running = new Map<string, Promise<Liveness>>();
  readonly #channels = new Set<Channel>();
  readonly #lastErrors = new Map<string, string>();
  #closed = false;

  constructor(options: LivenessProberOptions) {
    this.#options = options;
  }

  probe(address: string): Promise<Liveness> {
    if (this.#closed) return Promise.resolve('unknown');
    if (this.#options.timeoutMs === 0) return Promise.resolve('unreachable');
    const running = this.#running.get(address);
    if (running !== undefined) return running;
    const probe = this.#check(address);
    this.#running.set(address, probe);
    return probe;
  }

  /** The error of an address's last probe, or `undefined` if that probe got a response or none has run. */
  lastError(address: string): string | undefined {
    return this.#lastErrors.get(address);
  }

  /** Cancels the probes in flight, which resolve to `unknown`. */
  close(): void {
    this.#closed = true;
    for (const channel of this.#channels) channel.close();
  }

  #note(address: string, lastError: string | undefined): void {
    this.#lastErrors.delete(address);
    if (lastError === undefined) return;
    this.#lastErrors.set(address, lastError);
    // Addresses change over time, so evict the oldest entry.
    const [oldest] = this.#lastErrors.keys();
    if (this.#lastErrors.size > maxLastErrors && oldest !== undefined) this.#lastErrors.delete(oldest);
  }

  #check(address: string): Promise<Liveness> {
    const { transport, clock, timeoutMs, channel: options } = this.#options;
    return new Promise((resolve) => {
      let channel: Channel;
      try {
        channel = transport.open(address, { ...options, connectTimeoutMs: timeoutMs });
      } catch {
        // Delete the entry in a microtask, because `probe` adds it only after this function has returned.
        queueMicrotask(() => this.#running.delete(address));
        return resolve('unreachable');
      }
      this.#channels.add(channel);
      const deadline = clock.monotonic() + timeoutMs;
      // An empty HealthCheckRequest checks the whole server.
      channel.unary(healthCheckPath, new Uint8Array(0), { deadline }, (failure, response) => {
        this.#channels.delete(channel);
        this.#running.delete(address);
        channel.close();
        this.#note(address, failure === undefined ? undefined : describeStatus(failure));
        if (this.#closed) resolve('unknown');
        else resolve(failure !== undefined || response === undefined ? 'unreachable' : servingStatus(response));
      });
    });
  }
}

/**
 * Decodes `HealthCheckResponse.status`: 0 UNKNOWN, 1 SERVING, 2 NOT_SERVING, 3 SERVICE_UNKNOWN. It is the message's
 * only field, so the value is the byte after the tag.
 */
function servingStatus(response: Uint8Array): Liveness {
  const status = response.length === 0 ? 0 : response[0] === 0x08 ? response[1] : 2;
  if (status === 1) return 'reachable';
  return status === 0 || status === 3 ? 'unknown' : 'unreachable';
}
