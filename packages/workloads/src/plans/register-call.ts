import type { Random } from '@tikv-client/runtime';

/** One call on one register, independent of the store. */
export interface RegisterCall {
  /** The operation. */
  readonly kind: 'get' | 'put' | 'delete' | 'compareAndSwap';
  /** The register's key. */
  readonly key: string;
  /** The unique value that a put or compare-and-swap writes. */
  readonly value: string;
}

const kinds: readonly RegisterCall['kind'][] = ['get', 'get', 'put', 'put', 'compareAndSwap', 'delete'];

/** Generates a random call on one of `registers`. `value` must never have been written before. */
export function randomRegisterCall(random: Random, registers: readonly string[], value: string): RegisterCall {
  const key = registers[random.below(registers.length)] ?? '';
  return { kind: kinds[random.below(kinds.length)] ?? 'get', key, value };
}
