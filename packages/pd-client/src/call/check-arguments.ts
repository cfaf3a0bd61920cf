import { types } from 'node:util';
import { InvalidArgumentError, checkNames, checkTimestamp } from '@tikv-client/errors';
import type { BatchScanOptions, PdCallOptions, UpdateServiceGcSafePointArgs } from '../pd-client.js';
import { checkPathName } from './path-names.js';

const largest = 2n ** 64n - 1n;
const largestLimit = 2 ** 31 - 1;

/** The option names of all calls combined. */
const callOptions: Readonly<Record<keyof BatchScanOptions, true>> = {
  deadline: true,
  timeoutMs: true,
  signal: true,
  needBuckets: true,
  leaderOnly: true,
  containAllKeyRange: true,
};
const servicePoint: Readonly<Record<keyof UpdateServiceGcSafePointArgs, true>> = {
  serviceId: true,
  ttlSeconds: true,
  safePoint: true,
};

/** Validates an unsigned 64-bit integer, such as an id. */
export function checkUint64(field: string, value: unknown): void {
  if (typeof value === 'bigint' && value >= 0n && value <= largest) return;
  throw InvalidArgumentError.of(field, `a bigint from 0 to ${largest}`, value);
}

export function checkKey(field: string, value: unknown, limit = 'a Uint8Array'): void {
  if (!types.isUint8Array(value)) throw InvalidArgumentError.of(field, limit, value);
}

/** Validates a limit. As in PD, zero or less means no limit. */
export function checkLimit(value: unknown): void {
  if (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) <= largestLimit) return;
  throw InvalidArgumentError.of('limit', `an integer up to ${largestLimit}`, value);
}

export function checkRanges(ranges: unknown): void {
  if (!Array.isArray(ranges)) throw InvalidArgumentError.of('ranges', 'an array', ranges);
  for (const [index, range] of (ranges as readonly unknown[]).entries()) {
    const { startKey, endKey } = (range ?? {}) as { readonly startKey?: unknown; readonly endKey?: unknown };
    checkKey(`ranges[${index}].startKey`, startKey);
    checkKey(`ranges[${index}].endKey`, endKey);
  }
}

export function checkOptions(options: PdCallOptions | undefined | null): void {
  if (options === undefined) return;
  checkNames(options, callOptions, 'options');
  const signal: unknown = options.signal;
  if (signal !== undefined && !(typeof signal === 'object' && signal !== null && 'throwIfAborted' in signal)) {
    throw InvalidArgumentError.of('signal', 'an AbortSignal', signal);
  }
}

/** Validates a service safe point. A misspelt `ttlSeconds` would be sent as zero, which removes the protection. */
export function checkServicePoint(args: UpdateServiceGcSafePointArgs): void {
  checkNames(args, servicePoint, 'args');
  if (typeof args.serviceId !== 'string') throw InvalidArgumentError.of('serviceId', 'a string', args.serviceId);
  checkPathName('serviceId', args.serviceId);
  // PD would strip the slashes and overwrite the safe point of `gc_worker`, bypassing the checks for that service.
  if (args.serviceId.includes('/') && /^\/*gc_worker\/*$/.test(args.serviceId))
    throw InvalidArgumentError.of('serviceId', "a name that PD does not resolve to 'gc_worker'", args.serviceId);
  checkTimestamp('safePoint', args.safePoint, 0n);
  const seconds: unknown = args.ttlSeconds;
  if (typeof seconds !== 'bigint' || BigInt.asIntN(64, seconds) !== seconds) {
    throw InvalidArgumentError.of('ttlSeconds', 'a 64-bit bigint', seconds);
  }
}
