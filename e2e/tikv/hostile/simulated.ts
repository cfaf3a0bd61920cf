import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { TikvError } from '@tikv-client/errors';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { LinkFaults, linkPolicy } from '@tikv-client/simulator';
import { MemoryNetwork } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { RpcInterceptor, TikvClient, TikvClientOptions } from 'tikv-client';
import { expect, onTestFinished } from 'vitest';
import { TappingListener } from './tapping-listener.js';

/** The result and duration of one call on simulated time. */
export interface Outcome<T> {
  readonly value?: T | undefined;
  readonly error?: unknown;
  readonly tookMs: number;
}

/** How much the deadline wheel and the network's 1 ms latency may add to a deadline. */
const slackMs = 60;

/** A cluster and clients on an in-memory network and a simulated clock. All are closed when the test finishes. */
export class Simulated {
  readonly clock = new SimulatedClock();
  readonly random = new SeededRandom(11);
  readonly links = new LinkFaults(this.random.fork('links'));
  readonly network = new MemoryNetwork({ clock: this.clock, link: linkPolicy(this.links) });
  readonly tap = new TappingListener(this.network);
  #cluster: EmbeddedCluster | undefined;

  static async start(options: EmbeddedClusterOptions = {}): Promise<Simulated> {
    const simulated = new Simulated();
    const { clock, links, network, random, tap } = simulated;
    links.onHeal(() => network.wake());
    const deps = { clock, random: random.fork('cluster'), listener: tap };
    const cluster = await simulated.run(createEmbeddedCluster(options, deps));
    simulated.#cluster = cluster;
    onTestFinished(() => simulated.run(cluster.close()));
    return simulated;
  }

  get cluster(): EmbeddedCluster {
    if (this.#cluster === undefined) throw new Error('not started');
    return this.#cluster;
  }

  async client(
    options: Partial<TikvClientOptions> = {},
    name = 'client',
    interceptors: readonly RpcInterceptor[] = [],
  ): Promise<TikvClient> {
    const { clock, network, random } = this;
    const deps = { clock, transport: network.from(name), random: random.fork(name), interceptors };
    // With API version detection off, the stores see only the requests that a test makes.
    const all = { pd: this.cluster.pdEndpoints, versionCheckTimeoutMs: 0, ...options };
    const client = await this.run(createTikvClient(all, deps));
    onTestFinished(() => this.run(client.close()));
    return client;
  }

  /** Runs the clock until the promise is settled. */
  async run<T>(promise: Promise<T>, limitMs = 300_000): Promise<T> {
    return (await this.clock.runUntil(promise, { limitMs })) as T;
  }

  /** Starts a call. The caller must run the clock for it to complete. */
  async outcome<T>(call: () => Promise<T>): Promise<Outcome<T>> {
    const start = this.clock.monotonic();
    try {
      return { value: await call(), tookMs: this.clock.monotonic() - start };
    } catch (error) {
      return { error, tookMs: this.clock.monotonic() - start };
    }
  }

  /** Makes a call and runs the clock until it completes. */
  async timed<T>(call: () => Promise<T>): Promise<Outcome<T>> {
    return this.run(this.outcome(call));
  }
}

/** Asserts that the call failed by its deadline, with a typed error that has one of the codes. */
export function expectTypedFailure({ error, tookMs }: Outcome<unknown>, timeoutMs: number, ...codes: string[]): void {
  expect(error).toBeInstanceOf(TikvError);
  expect(codes).toContain((error as TikvError).code);
  expect(tookMs).toBeLessThanOrEqual(timeoutMs + slackMs);
}

/** Asserts that the call succeeded by its deadline. */
export function expectSuccess({ error, tookMs }: Outcome<unknown>, timeoutMs: number): void {
  expect(error).toBeUndefined();
  expect(tookMs).toBeLessThanOrEqual(timeoutMs + slackMs);
}

export function textOf(bytes: Uint8Array | undefined): string | undefined {
  return bytes === undefined ? undefined : Buffer.from(bytes).toString();
}
