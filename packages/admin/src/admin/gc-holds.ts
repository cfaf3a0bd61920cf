import { extractPhysical } from '@tikv-client/codec';
import {
  gcSafePoint,
  ifSupported,
  isKeyspaceLevel,
  isUnimplemented,
  liveKeyspaces,
} from '@tikv-client/connection/internal';
import { InvalidArgumentError, PdError } from '@tikv-client/errors';
import type { GcBarrier, GcBarrierScope, PdCallOptions, PdClient } from '@tikv-client/pd-client';
import { checkPathName } from '@tikv-client/pd-client/internal';
import { jsonReady } from '@tikv-client/runtime';
import { etcdOf } from './find-tidb.js';

/** A service safe point or GC barrier: a named limit on garbage collection. */
export interface GcHold {
  /** The name in PD. `protectHistory` in a keyspace appends `@` and the keyspace's id to the id that it is given. */
  readonly id: string;
  /**
   * The safe point that the hold limits: the cluster's, one keyspace's (with keyspace-level GC), or all of them
   * (`global`).
   */
  readonly scope: 'cluster' | 'keyspace' | 'global';
  /** Set if `scope` is `keyspace`. */
  readonly keyspaceId: number | undefined;
  /** The oldest timestamp that it keeps readable. */
  readonly timestamp: bigint;
  /** The age of `timestamp` by PD's clock, in milliseconds. */
  readonly ageMs: number;
  /** The seconds left until it expires. Undefined if it never does. */
  readonly ttlSeconds: bigint | undefined;
  /**
   * Whether the safe point has passed the hold, so that the versions that it protected may be gone. A collector that
   * ignores holds causes this.
   */
  readonly isPassed: boolean;
}

/** This service safe point is the position of garbage collection itself, and not a hold. */
const collectorId = 'gc_worker';
const never = 2n ** 63n - 1n;

/** @throws InvalidArgumentError */
export function checkHoldId(id: unknown): void {
  if (typeof id !== 'string' || id === '' || id === collectorId)
    throw InvalidArgumentError.of('id', `the name of a hold, other than '${collectorId}'`, id);
  checkPathName('id', id);
}

/** Lists the holds of all keyspaces that have not expired, oldest first. */
export async function listHolds(pd: PdClient, options: PdCallOptions): Promise<GcHold[]> {
  const holds: GcHold[] = [];
  const nowMs = extractPhysical(await pd.getTimestamp(options));
  const add = async (barriers: readonly GcBarrier[], scope: GcHold['scope'], keyspaceId?: number): Promise<void> => {
    if (barriers.length === 0) return;
    const safePoint = (await gcSafePoint(pd, keyspaceId).txnSafePoint(options)) ?? 0n;
    for (const { id, timestamp, ttlSeconds } of barriers) {
      // PD removes an expired hold only when the safe point next moves.
      if (id === collectorId || (ttlSeconds !== undefined && ttlSeconds <= 0n)) continue;
      const ageMs = Math.max(0, nowMs - extractPhysical(timestamp));
      holds.push(jsonReady({ id, scope, keyspaceId, timestamp, ageMs, ttlSeconds, isPassed: timestamp < safePoint }));
    }
  };
  const ofCluster = await ifSupported(pd.gcBarriers.list({}, options));
  await add(ofCluster ?? (await serviceSafePoints(pd, nowMs, options)), 'cluster');
  if (ofCluster !== undefined) {
    await add(await pd.gcBarriers.list({ everywhere: true }, options), 'global');
    for await (const keyspace of liveKeyspaces(pd, options)) {
      if (!isKeyspaceLevel(keyspace)) continue;
      await add(await pd.gcBarriers.list({ keyspaceId: keyspace.id }, options), 'keyspace', keyspace.id);
    }
  }
  return jsonReady(holds.sort((a, b) => Number(a.timestamp - b.timestamp)));
}

/** Removes the holds with this id in every scope, and returns them. */
export async function removeHold(pd: PdClient, id: string, options: PdCallOptions): Promise<GcHold[]> {
  const holds = (await listHolds(pd, options)).filter((hold) => hold.id === id);
  for (const { scope, keyspaceId } of holds) {
    await removeHoldIn(pd, id, { keyspaceId, everywhere: scope === 'global' }, options);
  }
  return jsonReady(holds);
}

/** Removes a GC barrier, or a service safe point on PD up to 8.5. */
export async function removeHoldIn(
  pd: PdClient,
  id: string,
  scope: GcBarrierScope,
  options: PdCallOptions,
): Promise<void> {
  await pd.gcBarriers.remove(id, scope, options).catch(async (error: unknown) => {
    if (!isUnimplemented(error)) throw error;
    await pd.updateServiceGcSafePoint({ serviceId: id, safePoint: 0n, ttlSeconds: 0n }, options);
  });
}

/**
 * PD up to 8.5 has no RPC that lists service safe points. This reads them from its etcd, which unlike its HTTP API is reachable through
 * any transport.
 */
async function serviceSafePoints(pd: PdClient, nowMs: number, options: PdCallOptions): Promise<GcBarrier[]> {
  const entries = await etcdOf(pd).below(`/pd/${pd.clusterId}/gc/safe_point/service`, options);
  return entries.map(({ key, value }) => {
    // `JSON.parse` would round the 64-bit numbers.
    const [id, expiredAt, safePoint] = [
      /"service_id":("(?:[^"\\]|\\.)*")/,
      /"expired_at":(\d+)/,
      /"safe_point":(\d+)/,
    ].map((field) => field.exec(value)?.[1]);
    if (id === undefined || expiredAt === undefined || safePoint === undefined)
      throw new PdError({ kind: 'invalidValue', message: `${key} in PD's etcd is not a service safe point` });
    const ttlSeconds = BigInt(expiredAt) >= never ? undefined : BigInt(expiredAt) - BigInt(Math.floor(nowMs / 1000));
    return { id: JSON.parse(id) as string, timestamp: BigInt(safePoint), ttlSeconds };
  });
}
