import { createHash } from 'node:crypto';
import { logicalBits, scopeMs } from './history.js';
import type { Scope } from './history.js';

/** The response fields that cannot match, and the part of each that is compared. */
const varying: Readonly<Record<string, (value: unknown, version: string) => unknown>> = {
  // Durations, and counters of RocksDB's work.
  execDetailsV2: () => undefined,
  // How long a request has waited for a lock.
  durationToLastUpdateMs: () => undefined,
  // TiKV starts some errors with their source file and line, which change with every patch release.
  message: (text) => String(text).replace(/^"\[[\w/.-]+:\d+\]: (.*)"$/, '$1'),
  abort: (text, version) => {
    const error = String(text).replace(/\[[\w/.-]+:\d+\]: /, '');
    // The imitation always gives the reason for a lost lock, which TiKV does from 7.1 on. No client reads it.
    return version.startsWith('6.') ? error.replace(/(PessimisticLockNotFound .*), reason: \w+/, '$1') : error;
  },
  // A shortcut past lock and rollback records. The imitation has none, and only the MVCC debug calls show it.
  lastChangeTs: () => undefined,
  versionsToLastChange: () => undefined,
  // The seconds that a raw key has left. Locks have `lockTtl`, and MVCC records a small `ttl` that this keeps.
  ttl: (seconds) => (Number(seconds) > 10_000 ? Number(seconds).toPrecision(2) : seconds),
};

/**
 * A message as one line, without the fields that have their default value. A timestamp of the scope is written as
 * `@milliseconds.logical` from its start, and the scope's key prefix as `%`.
 */
export function messageText(message: unknown, scope: Scope): string {
  if (message instanceof Uint8Array) return bytesText(Buffer.from(message), scope);
  if (Array.isArray(message)) return `[${message.map((item) => messageText(item, scope)).join(', ')}]`;
  if (typeof message !== 'object' || message === null) return scalarText(String(message), scope);
  const fields = Object.entries(message).filter(([, value]) => !isDefault(value));
  return `{${fields.map(([name, value]) => `${name}: ${messageText(value, scope)}`).join(', ')}}`;
}

/** A response from a store of `version`, with its fields in one order, and without what varies between runs. */
export function normalized(message: unknown, version: string): unknown {
  if (Array.isArray(message)) return message.map((item) => normalized(item, version));
  if (typeof message !== 'object' || message === null || message instanceof Uint8Array) return message;
  const fields = Object.entries(message).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields.map(([name, value]) => [name, (varying[name] ?? normalized)(value, version)]));
}

function isDefault(value: unknown): boolean {
  if (value instanceof Uint8Array || Array.isArray(value)) return value.length === 0;
  return value === undefined || value === false || value === '' || value === 0 || value === 0n;
}

function bytesText(bytes: Buffer, { prefix }: Scope): string {
  const hasPrefix = bytes.subarray(0, prefix.length).equals(prefix);
  const rest = bytes.subarray(hasPrefix ? prefix.length : 0);
  return `"${hasPrefix ? '%' : ''}${shortened(encodeURIComponent(rest.toString('latin1')).replaceAll('%', '\\x'), 40)}"`;
}

function scalarText(text: string, { firstTs }: Scope): string {
  const relative = text.replaceAll(/\b\d{18}\b/g, (digits) => {
    const offset = BigInt(digits) - firstTs;
    const ms = offset >> logicalBits;
    return ms >= 0n && ms < scopeMs ? `@${ms}.${offset - (ms << logicalBits)}` : digits;
  });
  return shortened(relative, 600);
}

/** Cuts a long text. The hash keeps different texts different. */
function shortened(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
  return `${text.slice(0, maxLength / 2)}… (length ${text.length}, hash ${hash})`;
}
