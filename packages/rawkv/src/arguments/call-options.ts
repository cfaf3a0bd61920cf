import { InvalidArgumentError, isRecord } from '@tikv-client/errors';
import type { RawScanOptions, RawPutOptions } from './raw-types.js';

/** The option names that a method accepts. */
export type OptionNames = ReadonlySet<keyof RawScanOptions | keyof RawPutOptions>;

const ofRange = ['signal', 'timeoutMs'] as const;
const ofCall = [...ofRange, 'columnFamily'] as const;
const ofRead = [...ofCall, 'replicaRead', 'matchLabels'] as const;

export const rangeOptionNames: OptionNames = new Set(ofRange);
export const callOptionNames: OptionNames = new Set(ofCall);
export const putOptionNames: OptionNames = new Set([...ofCall, 'ttlSeconds'] as const);
export const readOptionNames: OptionNames = new Set(ofRead);
export const scanOptionNames: OptionNames = new Set([...ofRead, 'keyOnly', 'limit'] as const);

/**
 * Rejects options that are not an object, and unknown option names. Otherwise a misspelt `ttlSeconds` would silently
 * store a value forever.
 */
export function checkOptions(options: unknown, names: OptionNames): void {
  if (options === undefined) return;
  checkNames(options, 'options', names);
}

/** Rejects an object with unknown fields. Errors name `field`. */
export function checkNames(value: unknown, field: string, names: ReadonlySet<string>): asserts value is object {
  if (!isRecord(value)) throw InvalidArgumentError.of(field, `an object with ${[...names].join(', ')}`, value);
  for (const name of Object.keys(value)) {
    if (!names.has(name))
      throw new InvalidArgumentError(`${field}.${name}`, `omitted: the known names are ${[...names].join(', ')}`);
  }
}
