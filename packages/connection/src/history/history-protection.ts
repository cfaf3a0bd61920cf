import { PdError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { Keyspace, PdCallOptions, PdClient } from '@tikv-client/pd-client';
import { isKeyspaceLevel } from '../keyspace/live-keyspaces.js';
import { gcSafePoint } from './gc-safe-point.js';
import type { SafePointSource } from './gc-safe-point.js';

/** A named limit on garbage collection, for `admin.protectHistory`. */
export interface HistoryProtection {
  /**
   * The name. Using it again in the keyspace, even from another process, moves the protection and restarts its TTL. So
   * give each reader a different name.
   */
  readonly id: string;
  /** The oldest timestamp that must stay readable. */
  readonly timestamp: bigint;
  /** How long the protection lasts, in seconds. */
  readonly ttlSeconds: bigint;
}

/** The calls of PD that protections need. */
export type HistoryPd = Pick<PdClient, 'gcBarriers' | 'updateServiceGcSafePoint' | 'getGcState' | 'getGcSafePoint'>;

/**
 * Sets a service safe point of the cluster, which every version of PD supports. A keyspace with its own safe point gets
 * a GC barrier as well.
 *
 * PD up to 8.5 accepts a service safe point below the GC safe point, so this function checks the GC safe point before
 * and after it sets the hold. The first check keeps a useless hold from blocking collectors or replacing a valid hold.
 * The second detects a collection that ran in between.
 */
export async function protectHistory(
  pd: HistoryPd,
  keyspace: Keyspace | undefined,
  { id, timestamp, ttlSeconds }: HistoryProtection,
  limits: PdCallOptions,
): Promise<void> {
  const name = nameOf(id, keyspace);
  const source = gcSafePoint(pd, keyspace?.id);
  await checkHistory(source, timestamp, limits);
  const lowest = await pd.updateServiceGcSafePoint({ serviceId: name, safePoint: timestamp, ttlSeconds }, limits);
  // PD ignores a service safe point below the lowest one.
  if (lowest > timestamp) throw new TxnAbortedByGcError(timestamp, lowest);
  const scope = scopeOf(keyspace);
  try {
    if (scope !== undefined) await ifSupported(pd.gcBarriers.set({ id: name, timestamp, ttlSeconds }, scope, limits));
  } catch (error) {
    if (error instanceof PdError && /BehindTxnSafePoint/.test(error.message))
      await checkHistory(source, timestamp, limits);
    throw error;
  }
  await checkHistory(source, timestamp, limits);
}

/** Reads the safe point from PD. @throws TxnAbortedByGcError if it has passed `timestamp` */
export async function checkHistory(source: SafePointSource, timestamp: bigint, limits: PdCallOptions): Promise<void> {
  const safePoint = (await source.txnSafePoint(limits)) ?? 0n;
  if (safePoint > timestamp) throw new TxnAbortedByGcError(timestamp, safePoint);
}

export async function unprotectHistory(
  pd: HistoryPd,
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
  return keyspace !== undefined && isKeyspaceLevel(keyspace) ? { keyspaceId: keyspace.id } : undefined;
}

/** Resolves to undefined on a PD without GC barriers (up to 8.5). */
export async function ifSupported<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (isUnimplemented(error)) return undefined;
    throw error;
  }
}

export function isUnimplemented(error: unknown): boolean {
  return error instanceof PdError && error.kind === 'unimplemented';
}
