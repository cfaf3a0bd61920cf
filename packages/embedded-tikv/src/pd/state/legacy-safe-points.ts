import { posix } from 'node:path';
import { forever, gcWorker } from './gc-states.js';
import type { ServiceSafePoint } from './gc-states.js';
import type { MetaKv } from './meta-kv.js';
import { PdStateError } from './pd-error.js';

const noEnd = new Uint8Array(0);

/**
 * The service safe points of a PD without GC states (up to 8.5), kept where that PD keeps them in its etcd.
 *
 * They are only advisory: `UpdateGCSafePoint` neither reads nor moves them. `gc_worker` is an ordinary service, and a
 * garbage collector learns the minimum safe point by updating that service. Times are Unix seconds.
 */
export class LegacySafePoints {
  readonly #meta: MetaKv;
  readonly #gcSafePointKey: string;
  readonly #folder: string;

  constructor(meta: MetaKv, clusterId: bigint) {
    this.#meta = meta;
    this.#gcSafePointKey = `/pd/${clusterId}/gc/safe_point`;
    this.#folder = `${this.#gcSafePointKey}/service`;
  }

  /** All services in the order of their ids, including expired ones that no update has removed yet. */
  list(): ServiceSafePoint[] {
    const { kvs } = this.#meta.range(Buffer.from(`${this.#folder}/`), Buffer.from(`${this.#folder}0`));
    return kvs.map(({ value }) => decode(Buffer.from(value).toString()));
  }

  /**
   * Sets a service's safe point, and returns the lowest safe point of all services. A value below that minimum is
   * ignored without an error. A `ttlSeconds` of 0 or less removes the service.
   */
  update(serviceId: string, safePoint: bigint, ttlSeconds: bigint, now: bigint): ServiceSafePoint {
    if (ttlSeconds <= 0n) this.remove(serviceId);
    const minimum = this.#minimum(now);
    if (ttlSeconds <= 0n || safePoint < minimum.safePoint) return minimum;
    const expiredAt = now + ttlSeconds < forever ? now + ttlSeconds : forever;
    if (serviceId === '') throw new PdStateError('', 'service id of service safepoint cannot be empty');
    if (serviceId === gcWorker && expiredAt !== forever)
      throw new PdStateError('', "TTL of gc_worker's service safe point must be infinity");
    this.#save({ serviceId, expiredAt, safePoint });
    return this.#minimum(now);
  }

  remove(serviceId: string): void {
    if (serviceId === gcWorker) throw new PdStateError('', 'cannot remove service safe point of gc_worker');
    this.#meta.delete(this.#keyOf(serviceId), noEnd);
  }

  /** Moves `gc_worker` towards `target` as far as the other services allow, and returns how far a collector may go. */
  advance(target: bigint, now: bigint): bigint {
    const { safePoint } = this.update(gcWorker, target, forever, now);
    if (safePoint >= target) return target;
    this.update(gcWorker, safePoint, forever, now);
    return safePoint;
  }

  /**
   * Throws PD's parse error if a service with the id `..` exists. PD joins service ids into a path, so that service
   * overwrites the key of the GC safe point with text that is not a number.
   */
  checkGcSafePoint(): void {
    const [found] = this.#meta.range(Buffer.from(this.#gcSafePointKey), noEnd).kvs;
    if (found === undefined) return;
    const text = JSON.stringify(Buffer.from(found.value).toString());
    throw new PdStateError('strconv:ErrStrconvParseUint', `strconv.ParseUint: parsing ${text}: invalid syntax`);
  }

  #minimum(now: bigint): ServiceSafePoint {
    let minimum: ServiceSafePoint | undefined;
    for (const service of this.list()) {
      if (service.expiredAt < now) this.#meta.delete(this.#keyOf(service.serviceId), noEnd);
      else if (minimum === undefined || service.safePoint < minimum.safePoint) minimum = service;
    }
    return minimum ?? this.#save({ serviceId: gcWorker, expiredAt: forever, safePoint: 0n });
  }

  #save(service: ServiceSafePoint): ServiceSafePoint {
    const { serviceId, expiredAt, safePoint } = service;
    const text = `{"service_id":${JSON.stringify(serviceId)},"expired_at":${expiredAt},"safe_point":${safePoint}}`;
    this.#meta.put(this.#keyOf(serviceId), Buffer.from(text));
    return service;
  }

  /** PD joins the id into a path without checking it. */
  #keyOf(serviceId: string): Buffer {
    return Buffer.from(posix.join(this.#folder, serviceId).replace(/\/$/, ''));
  }
}

function decode(text: string): ServiceSafePoint {
  const [, id, expiredAt, safePoint] =
    /^\{"service_id":(".*"),"expired_at":(\d+),"safe_point":(\d+)\}$/s.exec(text) ?? [];
  if (id === undefined || expiredAt === undefined || safePoint === undefined)
    throw new PdStateError('', `${JSON.stringify(text)} is not a service safe point`);
  return { serviceId: JSON.parse(id) as string, expiredAt: BigInt(expiredAt), safePoint: BigInt(safePoint) };
}
