import { InvalidArgumentError } from '@tikv-client/errors';

/** The number that a counter holds, as decimal digits; an absent one holds 0. */
export function readCounter(value: Uint8Array | undefined): bigint {
  if (value === undefined) return 0n;
  const text = Buffer.from(value).toString('latin1');
  if (!/^-?\d+$/.test(text)) throw new InvalidArgumentError('key', 'a key whose value is a decimal integer');
  return BigInt(text);
}

export function writeCounter(count: bigint): Uint8Array {
  return Buffer.from(count.toString(), 'latin1');
}

/** How much a counter goes up; negative: down. */
export function toStep(by: unknown): bigint {
  if (typeof by === 'bigint') return by;
  if (typeof by === 'number' && Number.isSafeInteger(by)) return BigInt(by);
  throw InvalidArgumentError.of('by', 'an integer', by);
}
