const mib = 1024 * 1024;

/** client-go's numbers. */
const minTtlMs = 3000;
const maxTtlMs = 20_000;
const ttlFactorMs = 6000;

/**
 * Computes the TTL of a prewrite's locks. It grows with the square root of the transaction's size. The elapsed time is
 * added, because a TTL counts from the start timestamp.
 */
export function lockTtlMs(txnBytes: number, elapsedMs: number): bigint {
  const ttl = Math.min(Math.max(Math.floor(ttlFactorMs * Math.sqrt(txnBytes / mib)), minTtlMs), maxTtlMs);
  return BigInt(ttl + Math.max(0, Math.floor(elapsedMs)));
}
