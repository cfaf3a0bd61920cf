/*
 * A timestamp of PD: milliseconds since the Unix epoch, and below them 18 bits that count within the millisecond.
 */

/** Number of bits in a timestamp's logical part. */
export const logicalBits = 18;
/** Exclusive upper bound of a timestamp's logical part. */
export const maxLogical = 2 ** logicalBits;

const shift = BigInt(logicalBits);
const logicalMask = (1n << shift) - 1n;

/**
 * Builds a timestamp from Unix milliseconds and a logical counter. An overflow of the counter carries into the
 * milliseconds.
 */
export function composeTimestamp(physicalMs: number, logical: number): bigint {
  return (BigInt(physicalMs) << shift) + BigInt(logical);
}

/** The physical part of a timestamp, in milliseconds since the Unix epoch. */
export function extractPhysical(timestamp: bigint): number {
  return Number(timestamp >> shift);
}

/** The logical counter of a timestamp. */
export function extractLogical(timestamp: bigint): number {
  return Number(timestamp & logicalMask);
}

/** The time of a timestamp, without its logical part. */
export function timestampToDate(timestamp: bigint): Date {
  return new Date(extractPhysical(timestamp));
}

/** The first timestamp of a millisecond. */
export function dateToTimestamp(date: Date): bigint {
  return composeTimestamp(date.getTime(), 0);
}

/** The lowest start timestamp of a transaction that can still be open at `date`, given its maximum duration. */
export function lowerLimitStartTimestamp(date: Date, maxTransactionMs: number): bigint {
  return composeTimestamp(date.getTime() - maxTransactionMs, 0);
}

/**
 * Milliseconds from the timestamp `current` until a lock with this start and TTL expires. Zero or negative if it has
 * expired.
 */
export function untilExpiredMs(lockTimestamp: bigint, ttlMs: number, current: bigint): number {
  return extractPhysical(lockTimestamp) + ttlMs - extractPhysical(current);
}

/** Whether a lock's TTL has expired at the timestamp `current`. */
export function isExpired(lockTimestamp: bigint, ttlMs: number, current: bigint): boolean {
  return untilExpiredMs(lockTimestamp, ttlMs, current) <= 0;
}
