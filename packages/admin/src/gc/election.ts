import { ConfigError, isRecord } from '@tikv-client/errors';

/**
 * The latest round of garbage collection, as stored in PD's etcd. The collectors of all processes elect one of
 * themselves to run each round: a collector claims the round by replacing the record with a compare-and-swap. The
 * election only avoids repeated work, and rounds that overlap are safe.
 */
export interface RoundRecord {
  /** The id of the collector. */
  readonly owner: string;
  readonly state: 'collecting' | 'done' | 'failed' | 'abandoned';
  /** By PD's clock: the last renewal while `collecting`, the start if `done`, and otherwise the end. */
  readonly atMs: number;
}

const formatVersion = 1;
/** A round whose collector has not renewed it for this long can be taken over. */
export const leaseMs = 120_000;
const maxRetryDelayMs = 60_000;

/**
 * The etcd key of an election. The cluster has one election. Each keyspace with its own safe point has a separate one,
 * because only that keyspace's collectors advance its safe point.
 */
export function electionKey(ownKeyspaceId: number | undefined): string {
  return `/tikv-client/gc/${ownKeyspaceId === undefined ? 'cluster' : `keyspace/${ownKeyspaceId}`}`;
}

export function encodeRecord(record: RoundRecord): string {
  return JSON.stringify({ version: formatVersion, ...record });
}

/** Undefined for a missing or damaged record, which the next claim replaces. Throws `ConfigError` for a newer format. */
export function decodeRecord(text: string | undefined): RoundRecord | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
  if (!isRecord(parsed)) return undefined;
  const { version, owner, state, atMs } = parsed as Record<string, unknown>;
  if (typeof version === 'number' && version > formatVersion) {
    throw new ConfigError('garbage collector', `a newer one uses election format ${version}: upgrade this client`);
  }
  const known = (['collecting', 'done', 'failed', 'abandoned'] as const).find((name) => name === state);
  if (typeof owner !== 'string' || typeof atMs !== 'number' || known === undefined) return undefined;
  return { owner, state: known, atMs };
}

/** Whether the collector `id`, which is not in a round, should claim the next one. */
export function isRoundDue(record: RoundRecord | undefined, id: string, nowMs: number, intervalMs: number): boolean {
  if (record === undefined) return true;
  const ageMs = nowMs - record.atMs;
  const isOwn = record.owner === id;
  switch (record.state) {
    case 'collecting':
      // This collector is not in a round, so a record with its id comes from a claim whose response was lost.
      return isOwn || ageMs >= leaseMs;
    case 'done':
      return ageMs >= intervalMs;
    case 'failed':
      // The fault may be local to the collector that failed, so it waits three times as long and the others go first.
      return ageMs >= Math.min(intervalMs, maxRetryDelayMs) * (isOwn ? 3 : 1);
    case 'abandoned':
      return true;
  }
}
