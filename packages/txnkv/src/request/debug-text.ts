import { types } from 'node:util';
import { redactKey } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * The debug information of a key error (the key's lock, records and values) as JSON, or `undefined` if there is none.
 */
export function debugTextOf({ debugInfo }: kvrpcpb.KeyError, redact: RedactMode): string | undefined {
  if (debugInfo === undefined) return undefined;
  return JSON.stringify(debugInfo, function (this: Readonly<Record<string, unknown>>, name, shown: unknown) {
    // Read the original value. `shown` is the result of `toJSON`, which turns a `Buffer` into a plain object.
    const value = this[name];
    if (types.isUint8Array(value)) return value.length === 0 ? undefined : redactKey(value, redact);
    if (value === 0n || value === false) return undefined;
    return typeof value === 'bigint' ? String(value) : shown;
  });
}
