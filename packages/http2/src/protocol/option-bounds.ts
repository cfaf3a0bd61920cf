import { ConfigError } from '@tikv-client/errors';

/**
 * Returns `value` if it is an integer from `min` to `max`. Otherwise throws a `ConfigError` that names the field and
 * bounds.
 */
export function within(field: string, value: number, min: number, max: number): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new ConfigError(field, `must be an integer from ${min} to ${max}, got ${String(value)}`);
}
