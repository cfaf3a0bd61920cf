import { checkTimestamp, InvalidArgumentError, isRecord, PdError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { Keyspace, PdCallOptions, PdClient } from '@tikv-client/pd-client';

/** A named limit on garbage collection, for `admin.protectHistory`. */
export interface HistoryProtection {
  /** The name, which must be unique in the keyspace. Using it again moves the protection and restarts its TTL. */
  readonly id: string;
  /** The oldest timestamp that must stay readable. */
  readonly timestamp: bigint;
  /** How long the protection lasts, in seconds. */
  readonly ttlSeconds: bigint;
}

/** @throws InvalidArgumentError */
export function checkProtection(protection: HistoryProtection): void {
  const given: unknown = protection;
  if (!isRecord(given))
    throw InvalidArgumentError.of('protection', 'an object with id, timestamp and ttlSeconds', given);
  checkProtectionId(protection.id);
  checkTimestamp('protection.timestamp', protection.timestamp);
  const ttl: unknown = protection.ttlSeconds;
  if (typeof ttl !== 'bigint' || ttl < 1n)
    throw InvalidArgumentError.of('protection.ttlSeconds', 'a positive bigint', ttl);
}

/** @throws InvalidArgumentError */
export function checkProtectionId(id: unknown): void {
  // Moving the service safe point `gc_worker` would move the collector's own.
  if (typeof id !== 'string' || !/^[\w.-]+$/.test(id) || id === 'gc_worker') {
    throw InvalidArgumentError.of('id', "a name of letters, digits, '.', '_' and '-', other than 'gc_worker'", id);
  }
}

type Pd = Pick<PdClient, 'gcBarriers' | 'updateServiceGcSafePoint'>;

/**
 * Sets a service safe point of the cluster, which every PD has and every collector respects. A keyspace with its own
 * safe point gets a GC barrier as well.
 */
export async function protectHistory(
  pd: Pd,
  keyspace: Keyspace | undefined,
  { id, timestamp, ttlSeconds }: HistoryProtection,
  limits: PdCallOptions,
): Promise<void> {
  const name = nameOf(id, keyspace);
  const lowest = await pd.updateServiceGcSafePoint({ serviceId: name, safePoint: timestamp, ttlSeconds }, limits);
  // PD ignores a service safe point below the lowest one.
  if (lowest > timestamp) throw new TxnAbortedByGcError(timestamp, lowest);
  const scope = scopeOf(keyspace);
  if (scope !== undefined) await ifSupported(pd.gcBarriers.set({ id: name, timestamp, ttlSeconds }, scope, limits));
}

export async function unprotectHistory(
  pd: Pd,
  keyspace: Keyspace | undefined,
  id: string,
  limits: PdCallOptions,
): Promise<void> {
  const name = nameOf(id, keyspace);
  await pd.updateServiceGcSafePoint({ serviceId: name, safePoint: 0n, ttlSeconds: 0n }, limits);
  const scope = scopeOf(keyspace);
  if (scope !== undefined) await ifSupported(pd.gcBarriers.remove(name, scope, limits));
}

function nameOf(id: string, keyspace: Keyspace | undefined): string {
  return keyspace === undefined ? id : `${id}@${keyspace.id}`;
}

function scopeOf(keyspace: Keyspace | undefined): { readonly keyspaceId: number } | undefined {
  return keyspace?.config.get('gc_management_type') === 'keyspace_level' ? { keyspaceId: keyspace.id } : undefined;
}

/** A PD without GC barriers (up to 8.5) ignores the keyspace's setting too. */
async function ifSupported(call: Promise<unknown>): Promise<void> {
  try {
    await call;
  } catch (error) {
    if (!(error instanceof PdError && error.kind === 'unimplemented')) throw error;
  }
}
