import type { AnswerSize } from '@tikv-client/rpc';

/*
 * Stores put into an answer whatever was asked for, and say nothing of its size before. So reads of many values ask for as many
 * as should fit, by what the region has answered with so far (`Region.valueBytes`), and for few where nothing is known.
 */

/** What one answer should have at most: an event loop is busy with it for some milliseconds, and others wait. */
const answerBytes = 4 * 1024 * 1024;
/** Values asked for at once where their size is not known. */
const carefulItems = 16;
/** What such a value is taken for. */
const unknownBytes = 64 * 1024;
/** Answers that are expected to be longer travel by themselves. */
const sharedBytes = 256 * 1024;
/** So many values of 8 MiB, the longest that TiKV takes, fit into what a connection takes by default (256 MiB). */
const safeItems = 30;

/** How many values of a region to ask for at once, of `wanted`. */
export function itemsAtOnce(wanted: number, valueBytes: number): number {
  const fitting = valueBytes === 0 ? carefulItems : Math.max(1, Math.floor(answerBytes / valueBytes));
  return Math.min(wanted, fitting);
}

/**
 * How an answer with so many values travels: `large` where others would have to wait behind it, `unsure` where they would lose theirs
 * if it turned out to be too long.
 */
export function answerSizeOf(items: number, valueBytes: number): AnswerSize {
  if (items * (valueBytes === 0 ? unknownBytes : valueBytes) > sharedBytes) return 'large';
  return items > safeItems ? 'unsure' : 'small';
}

/** What is known after an answer with `items` values of `bytes` together: larger ones count at once, smaller ones little by little. */
export function learntBytes(valueBytes: number, items: number, bytes: number): number {
  if (items === 0) return valueBytes;
  return Math.max(1, Math.ceil(bytes / items), valueBytes - (valueBytes >>> 2));
}

/** What is known after an answer with up to `items` values was refused for being longer than `limitBytes`. */
export function bytesAfterRefusal(valueBytes: number, items: number, limitBytes: number): number {
  return Math.max(2 * valueBytes, Math.ceil(limitBytes / items));
}

/** The fields that values come in, over all reads. */
interface ValuesInAnswer {
  readonly value?: Uint8Array | undefined;
  readonly values?: readonly Uint8Array[] | undefined;
  readonly pairs?: readonly { readonly value: Uint8Array }[] | undefined;
  readonly kvs?: readonly { readonly value: Uint8Array }[] | undefined;
}

/** `Region.valueBytes` after this answer. */
export function learntFrom(answer: object, valueBytes: number): number {
  const { value, values, pairs: found, kvs } = answer as ValuesInAnswer;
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
