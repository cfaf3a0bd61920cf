import type { AnswerSize } from '@tikv-client/rpc';

/**
 * A store returns all requested values, and their size is not known in advance. Reads of many values therefore request
 * as many as should fit, judging by the region's earlier responses (`Region.valueBytes`), and only a few at first.
 */

/** Target size of a response. Decoding it blocks the event loop for a few milliseconds. */
const targetResponseBytes = 4 * 1024 * 1024;
/** Values per request while their size is unknown. */
const carefulItems = 16;
/** Assumed size of a value while the region has no size estimate. */
const unknownBytes = 64 * 1024;
/** Responses that are expected to be larger use a separate connection. */
const sharedBytes = 256 * 1024;
/** This many values of 8 MiB, TiKV's maximum, fit in a connection's default receive limit (256 MiB). */
const safeItems = 30;

/** How many of `wanted` values to request from a region at once. */
export function itemsAtOnce(wanted: number, valueBytes: number): number {
  const fitting = valueBytes === 0 ? carefulItems : Math.max(1, Math.floor(targetResponseBytes / valueBytes));
  return Math.min(wanted, fitting);
}

/**
 * Classifies the expected response. It is `large` if it would delay other responses on a shared connection. It is
 * `unsure` if it could exceed the receive limit, because an oversized response fails all requests on its stream.
 */
export function responseSizeOf(items: number, valueBytes: number): AnswerSize {
  if (items * (valueBytes === 0 ? unknownBytes : valueBytes) > sharedBytes) return 'large';
  return items > safeItems ? 'unsure' : 'small';
}

/**
 * Updates the value size estimate after a response of `items` values and `bytes` in total. It rises immediately, and
 * falls gradually.
 */
export function learntBytes(valueBytes: number, items: number, bytes: number): number {
  if (items === 0) return valueBytes;
  return Math.max(1, Math.ceil(bytes / items), valueBytes - (valueBytes >>> 2));
}

/** Updates the value size estimate after a response of up to `items` values exceeded `limitBytes`. */
export function bytesAfterOverflow(valueBytes: number, items: number, limitBytes: number): number {
  return Math.max(2 * valueBytes, Math.ceil(limitBytes / items));
}

/** The response fields that carry values, across all read commands. */
interface ValuesInResponse {
  readonly value?: Uint8Array | undefined;
  readonly values?: readonly Uint8Array[] | undefined;
  readonly pairs?: readonly { readonly value: Uint8Array }[] | undefined;
  readonly kvs?: readonly { readonly value: Uint8Array }[] | undefined;
}

/** The new `Region.valueBytes` after this response. */
export function learntFrom(response: object, valueBytes: number): number {
  const { value, values, pairs: found, kvs } = response as ValuesInResponse;
  if (values !== undefined) {
    return learntBytes(
      valueBytes,
      values.length,
      values.reduce((sum, one) => sum + one.length, 0),
    );
  }
  const pairs = found ?? kvs;
  if (pairs === undefined) {
    return value === undefined || value.length === 0 ? valueBytes : learntBytes(valueBytes, 1, value.length);
  }
  let bytes = 0;
  for (const pair of pairs) bytes += pair.value.length;
  return learntBytes(valueBytes, pairs.length, bytes);
}
