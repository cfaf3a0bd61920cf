import { InvalidArgumentError } from './usage-errors.js';

const maxTimestamp = 2n ** 64n - 1n;
/**
 * As Unix milliseconds, the range from `firstDate` to `lastDate` covers the years 2001 to 2286. As PD timestamps, it
 * covers the first hours of 1970.
 */
const firstDate = 10n ** 12n;
const lastDate = 10n ** 13n;

/**
 * Validates a PD timestamp, from `least` to 2^64 - 1. It also rejects values that look like Unix milliseconds. Read as
 * a timestamp, such a value lies in 1970, so a read would silently find nothing.
 * @throws InvalidArgumentError that names the field
 */
export function checkTimestamp(field: string, value: unknown, least = 1n): bigint {
  if (typeof value !== 'bigint' || value < least || value > maxTimestamp) {
    throw InvalidArgumentError.of(field, `a bigint from ${least} to ${maxTimestamp}`, value);
  }
  if (value < firstDate || value >= lastDate) return value;
  const date = new Date(Number(value)).toISOString();
  throw new InvalidArgumentError(field, 'a timestamp, which is milliseconds << 18', `the milliseconds of ${date}`);
}
