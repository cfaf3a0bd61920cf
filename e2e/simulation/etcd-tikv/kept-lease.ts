import type { Invariant } from '@tikv-client/workloads';
import { EtcdClient } from '../etcd/etcd-client.js';
import type { ClientPlace } from '../etcd/etcd-workload.js';
import { invariantOf } from '../broken-history.js';

export const keptLeaseSeconds = 3;
const renewEveryMs = 500;
const timeoutMs = 1000;

/**
 * A lease whose holder keeps trying to renew it through every front end. It must survive all faults, even those during
 * which no renewal succeeds for longer than its TTL.
 */
export class KeptLease {
  readonly id: bigint;
  readonly #place: ClientPlace;
  readonly #findings: string[] = [];
  readonly #renewing: Promise<unknown>;
  #isOver = false;

  private constructor(place: ClientPlace, endpoints: readonly string[], id: bigint) {
    this.id = id;
    this.#place = place;
    this.#renewing = Promise.all(endpoints.map((endpoint) => this.#renew(endpoint, id)));
  }

  /** Grants the lease and starts to renew it. Call it before the faults. */
  static async grant(place: ClientPlace, endpoints: readonly string[]): Promise<KeptLease> {
    const client = new EtcdClient(place.transport, place.clock);
    const id = await client.grant(endpoints[0]!, keptLeaseSeconds, 5000);
    await client.put(endpoints[0]!, 'lease/kept', 'kept', id, 5000);
    client.close();
    return new KeptLease(place, endpoints, id);
  }

  /** Stops renewing. Call it when the cluster has recovered. */
  async end(): Promise<Invariant> {
    this.#isOver = true;
    await this.#renewing;
    return invariantOf('a lease that is kept alive survives every outage', this.#findings);
  }

  async #renew(endpoint: string, id: bigint): Promise<void> {
    const { clock, transport } = this.#place;
    let client = new EtcdClient(transport, clock);
    while (!this.#isOver && this.#findings.length === 0) {
      await clock.sleep(renewEveryMs);
      try {
        if (await client.renew(endpoint, id, timeoutMs)) continue;
        this.#findings.push(`${endpoint} reports it as expired at ${clock.monotonic().toFixed(0)} ms`);
      } catch {
        // A new connection does not wait for the backoff of the old one.
        client.close();
        client = new EtcdClient(transport, clock);
      }
    }
    client.close();
  }
}
