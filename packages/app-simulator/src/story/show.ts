import { inspect } from 'node:util';

const maxBytes = 48;
const maxItems = 4;

/** Formats a key or value on one line. Bytes other than printable ASCII are escaped. */
export function showBytes(bytes: Uint8Array): string {
  const characters = Array.from(bytes.subarray(0, maxBytes), (byte) =>
    byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, '0')}`,
  );
  return bytes.length === 0 ? "''" : `${characters.join('')}${bytes.length > maxBytes ? '…' : ''}`;
}

export function showPair({ key, value }: { readonly key: Uint8Array; readonly value: Uint8Array }): string {
  return value.length === 0 ? showBytes(key) : `${showBytes(key)}=${showBytes(value)}`;
}

export function showList<T>(items: readonly T[], show: (item: T) => string): string {
  const more = items.length > maxItems ? ` and ${items.length - maxItems} more` : '';
  return items.length === 0 ? 'nothing' : `${items.slice(0, maxItems).map(show).join(', ')}${more}`;
}

/** Returns the properties of any thrown value. `instanceof` would not do, because Jest has a separate `Error`. */
export function fieldsOf(error: unknown): Readonly<Record<string, unknown>> {
  return Object(error) as Record<string, unknown>;
}

export function errorName(error: unknown): string {
  const { name } = fieldsOf(error);
  return typeof name === 'string' ? name : typeof error;
}

export function showError(error: unknown): string {
  const { message } = fieldsOf(error);
  return typeof message === 'string' ? `${errorName(error)}: ${message.trimEnd()}` : inspect(error);
}

export function showSeconds(ms: number): string {
  return `${Number((ms / 1000).toFixed(2))} s`;
}

export function showTimeLimit(ms: number): string {
  return `${showSeconds(ms)} of simulated time`;
}
