import type { Random } from '@tikv-client/runtime';

/** One call on one register, for every kind of store. */
export interface RegisterCall {
  readonly kind: 'get' | 'put' | 'delete' | 'compareAndSwap';
  readonly key: string;
  /** What a put or a compare-and-swap writes: never written before. */
  readonly value: string;
}

const kinds: readonly RegisterCall['kind'][] = ['get', 'get', 'put', 'put', 'compareAndSwap', 'delete'];

export function randomRegisterCall(random: Random, registers: readonly string[], value: string): RegisterCall {
  const key = registers[random.below(registers.length)] ?? '';
  return { kind: kinds[random.below(kinds.length)] ?? 'get', key, value };
}
