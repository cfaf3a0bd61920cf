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
