import type { SqlValue } from '../sql/connection.js';

/** A SQL value in JSON. Numbers, strings and NULL are stored directly. Bigints and bytes are wrapped in an object. */
export type RecordedValue = null | number | string | { readonly int: string } | { readonly hex: string };

export function recordValue(value: SqlValue, text: (value: string) => string): RecordedValue {
  if (typeof value === 'bigint') return { int: String(value) };
  if (value instanceof Uint8Array) return { hex: Buffer.from(value).toString('hex') };
  return typeof value === 'string' ? text(value) : value;
}

export function replayValue(value: RecordedValue, text: (value: string) => string): SqlValue {
  if (typeof value === 'string') return text(value);
  if (typeof value !== 'object' || value === null) return value;
  return 'int' in value ? BigInt(value.int) : new Uint8Array(Buffer.from(value.hex, 'hex'));
}
