import { InvalidArgumentError, checkNames } from '@tikv-client/errors';
import type { RawPutPair } from './raw-types.js';

const pairNames: ReadonlySet<string> = new Set(['key', 'value', 'ttlSeconds'] satisfies (keyof RawPutPair)[]);

/** Validates a pair's field names. It avoids `Object.keys`, because a batch may have a million pairs. */
export function checkPair(pair: unknown, index: number): asserts pair is object {
  if (typeof pair !== 'object' || pair === null) {
    throw new InvalidArgumentError(
      `pairs[${index}]`,
      'an object with key and value',
      pair === null ? 'null' : typeof pair,
    );
  }
  for (const name in pair) if (!pairNames.has(name)) checkNames(pair, pairNames, `pairs[${index}]`);
}

export function toList(items: unknown, field: string): readonly unknown[] {
  if (!Array.isArray(items)) throw new InvalidArgumentError(field, 'an array', typeof items);
  return items;
}
