import { InvalidArgumentError } from '@tikv-client/errors';

const largest = 2n ** 64n - 1n;

/** Validates a TTL and converts it to the protocol's seconds. 0 and `undefined` mean no expiry. */
export function toTtl(value: unknown, field: string, enabled: boolean): bigint {
  if (value === undefined) return 0n;
  const seconds = typeof value === 'number' && Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof seconds !== 'bigint' || seconds < 0n || seconds > largest) {
    throw new InvalidArgumentError(field, 'an integer number of seconds, at least 0', shown(value));
  }
  if (seconds > 0n && !enabled) {
    const advice = 'omitted: API v1 without TTL cannot expire keys (see storage.enable-ttl in the stores)';
    throw new InvalidArgumentError(field, advice, shown(value));
  }
  return seconds;
}

function shown(value: unknown): string {
  return typeof value === 'number' || typeof value === 'bigint' ? String(value) : typeof value;
}
