import { parseBoolean, parseDuration } from '@tikv-client/runtime/internal';
import { gatesProblem } from './feature-gates.js';
import type { FlagKind } from './flag.js';
import { urlsProblem } from './url-problem.js';

/**
 * The result of reading a flag's value. A valid value is in canonical form, and has a `remark` if etcd would read it
 * differently. For an invalid value, `problem` is etcd's error text.
 */
export type ReadValue = { readonly value: string; readonly remark?: string } | { readonly problem: string };

/** Reads a value with the syntax of Go's `flag` package. */
export function readValue(written: string, kind: FlagKind): ReadValue {
  const unless = (problem: string | undefined, value = written): ReadValue =>
    problem === undefined ? { value } : { problem };
  switch (kind) {
    case 'text':
      return { value: written };
    case 'boolean':
      return readBoolean(written);
    case 'urls': {
      const urls = written.replaceAll(/(?<=^\s*|,\s*)(?:https?|unixs?)(?=:)/gi, (scheme) => scheme.toLowerCase());
      return unless(urls === '*' ? undefined : urlsProblem(urls), urls);
    }
    case 'cluster state':
      return unless(written === 'new' || written === 'existing' ? undefined : 'invalid value');
    case 'discovery fallback':
      return unless(written === 'exit' || written === 'proxy' ? undefined : 'invalid value');
    case 'features':
      return unless(gatesProblem(written));
    case 'duration':
      return readDuration(written);
    case 'integer':
    case 'signed integer':
      return readInteger(written, kind === 'signed integer');
  }
}

/** Describes the valid values of the kinds for which etcd's error text does not. */
export const expectedValues: Readonly<Partial<Record<FlagKind, string>>> = {
  boolean: 'true or false',
  duration: 'a duration with a unit (ms, s, m or h), such as 30s or 1h30m',
  integer: 'a non-negative 64-bit integer',
  'signed integer': 'a 64-bit integer',
  'cluster state': 'new or existing',
  'discovery fallback': 'exit or proxy',
};

/** Milliseconds of a non-negative duration in Go's syntax, which has no unit for days, or undefined. */
export function durationMs(written: string): number | undefined {
  return written.includes('d') ? undefined : parseDuration(written);
}

export function isTrue(value: string): boolean {
  return parseBoolean(value) === true;
}

function readBoolean(value: string): ReadValue {
  if (parseBoolean(value) === undefined) return { problem: 'parse error' };
  return /^(?:.[a-z]*|[A-Z]+)$/.test(value)
    ? { value }
    : { value, remark: 'etcd rejects this mix of upper and lower case' };
}

function readDuration(written: string): ReadValue {
  if (durationMs(written) !== undefined) return { value: written };
  const isNegative = /^-[^+]/.test(written) && durationMs(written.slice(1)) !== undefined;
  return isNegative ? { value: '0', remark: 'a negative duration is read as 0' } : { problem: 'parse error' };
}

const goInteger = /^(?:0x(?:_?[\da-f])+|0o(?:_?[0-7])+|0b(?:_?[01])+|\d(?:_?\d)*)$/i;
const largest = BigInt(Number.MAX_SAFE_INTEGER);

function readInteger(written: string, isSigned: boolean): ReadValue {
  const unsigned = isSigned ? written.replace(/^[+-]/, '') : written;
  if (!goInteger.test(unsigned)) return { problem: 'parse error' };
  const digits = unsigned.replaceAll('_', '');
  const size = BigInt(digits);
  const isNegative = written.startsWith('-');
  if (size >= (isSigned ? 2n ** 63n + (isNegative ? 1n : 0n) : 2n ** 64n)) return { problem: 'value out of range' };
  // Clamp a huge number to the largest safe integer. Users write such numbers to mean "no limit", and no real count or
  // size reaches 2^53.
  const value = String((isNegative ? -1n : 1n) * (size > largest ? largest : size));
  // etcd reads a number with a leading 0 as octal. It stays decimal here, because switching to octal would change the
  // settings of members that already run with such a value.
  const isOctalInGo = /^0\d/.test(digits) && size > 7n;
  return isOctalInGo ? { value, remark: `it is read as ${value}, but etcd reads a leading 0 as octal` } : { value };
}
