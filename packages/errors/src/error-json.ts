import { types } from 'node:util';
import { redactKey } from './redact.js';

/** The number of bytes that are shown of a field. */
const shownBytes = 64;
/** The maximum nesting depth that is shown. */
const maxDepth = 8;

/**
 * Converts an error for JSON: its name, message, enumerable fields and cause. Bigints become strings, and bytes become
 * upper-case hex of at most 64 bytes, so that `JSON.stringify` does not throw and long keys do not inflate the output.
 */
export function errorJson(error: Error, depth = 0): Record<string, unknown> {
  const json: Record<string, unknown> = { name: error.name, message: error.message };
  for (const [name, value] of Object.entries(error)) if (value !== undefined) json[name] = plain(value, depth);
  if ('attempts' in error) json['attempts'] = plain(error.attempts, depth);
  if (error.cause !== undefined) json['cause'] = plain(error.cause, depth);
  return json;
}

function plain(value: unknown, depth: number): unknown {
  if (typeof value === 'bigint') return String(value);
  if (types.isUint8Array(value)) {
    return value.length <= shownBytes
      ? redactKey(value)
      : `${redactKey(value.subarray(0, shownBytes))}… (${value.length} bytes)`;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (depth >= maxDepth) return '…';
  if (value instanceof Error) return errorJson(value, depth + 1);
  if (Array.isArray(value)) return value.map((item) => plain(item, depth + 1));
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, plain(item, depth + 1)]));
}
