import { etcdserverpb, leaseMethods } from '@tikv-client/etcd-proto';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { EtcdEnd } from './etcd-end.js';

/** The maximum number of requests in flight. */
const concurrency = 50;

/** Copies leases and keeps them alive on the destination. Close it once their owners can renew them there. */
export class MigratedLeases {
  readonly #to: EtcdEnd;
  readonly #clock: Clock;
  /** The granted TTL in seconds of each lease on the source, by ID. */
  #ttls = new Map<bigint, bigint>();
  #isClosed = false;
  #pause: Timer | undefined;

  constructor(to: EtcdEnd, clock: Clock) {
    this.#to = to;
    this.#clock = clock;
  }

  /** Grants the missing leases with the same IDs and TTLs. Resolves with their number. */
  async copy(from: EtcdEnd): Promise<number> {
    const wanted = await idsOf(from);
    const there = new Set(await idsOf(this.#to));
    const ttls = new Map<bigint, bigint>();
    for (let at = 0; at < wanted.length; at += concurrency) {
      const some = wanted.slice(at, at + concurrency);
      const responses = await Promise.all(some.map((ID) => from.call(leaseMethods.LeaseTimeToLive, { ID })));
      // A lease that has expired since it was listed has a negative TTL.
      for (const { ID, TTL, grantedTTL } of responses) if (TTL >= 0n) ttls.set(ID, grantedTTL);
    }
    const missing = [...ttls].filter(([ID]) => !there.has(ID));
    for (let at = 0; at < missing.length; at += concurrency) {
      const some = missing.slice(at, at + concurrency);
      await Promise.all(some.map(([ID, TTL]) => this.#to.call(leaseMethods.LeaseGrant, { ID, TTL })));
    }
    this.#ttls = ttls;
    if (this.#pause === undefined) await this.#keepAlive();
    return missing.length;
  }

  close(): void {
    this.#isClosed = true;
    this.#pause?.cancel();
  }

  /** Renews the leases repeatedly, about three times per shortest TTL. */
  async #keepAlive(): Promise<void> {
    await this.#renew();
    if (this.#isClosed) return;
    const minTtl = [...this.#ttls.values()].reduce((min, time) => (time < min ? time : min), 60n);
    this.#pause = this.#clock.setTimer(Number(minTtl) * 300, () => void this.#keepAlive());
  }

  /** Sends one renewal per lease. A failed renewal is left to the next round. */
  async #renew(): Promise<void> {
    const { path, request } = leaseMethods.LeaseKeepAlive;
    const ids = [...this.#ttls.keys()];
    const options = { deadline: this.#clock.monotonic() + 10_000, metadata: await this.#to.metadata().catch(() => []) };
    await new Promise<void>((resolve) => {
      const stream = this.#to.channel.stream(path, options, { onMessage: () => undefined, onEnd: () => resolve() });
      for (const ID of ids) stream.send(request.encode(etcdserverpb.LeaseKeepAliveRequest.fromPartial({ ID })));
      stream.end();
    });
  }
}

async function idsOf(end: EtcdEnd): Promise<bigint[]> {
  const { leases } = await end.call(leaseMethods.LeaseLeases);
  return leases.map(({ ID }) => ID);
}
