import type { SqlResult, SqlValue } from '@tikv-client/sql-session';

type Kind = NonNullable<SqlResult['kinds']>[string];

/**
 * A SQL value as it is sent to python/bridge.py. A value of a type that JSON lacks is an object whose only key names
 * the type.
 */
export type WireValue =
  | null
  | number
  | string
  | { readonly $integer: string }
  | { readonly $bytes: string }
  | { readonly [Key in `$${Kind}`]?: string };

export function wireValue(value: SqlValue, kind: Kind | undefined): WireValue {
  if (typeof value === 'bigint') return { $integer: String(value) };
  if (value instanceof Uint8Array) return { $bytes: Buffer.from(value).toString('base64') };
  return typeof value === 'string' && kind !== undefined ? { [`$${kind}`]: value } : value;
}
