import { InvalidArgumentError } from '@tikv-client/errors';

/** Parses a counter's decimal value. An absent key counts as 0. */
export function readCounter(value: Uint8Array | undefined): bigint {
  if (value === undefined) return 0n;
  const text = Buffer.from(value).toString('latin1');
  if (!/^-?\d+$/.test(text)) throw new InvalidArgumentError('key', 'a key whose value is a decimal integer');
  return BigInt(text);
}

export function writeCounter(count: bigint): Uint8Array {
  return Buffer.from(count.toString(), 'latin1');
}

/** Validates an increment, which may be negative. */
export function toStep(by: unknown): bigint {
  if (typeof by === 'bigint') return by;
  if (typeof by === 'number' && Number.isSafeInteger(by)) return BigInt(by);
  throw InvalidArgumentError.of('by', 'an integer', by);
}
