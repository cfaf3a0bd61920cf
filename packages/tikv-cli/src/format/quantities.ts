import { dateToTimestamp, timestampToDate } from '@tikv-client/codec';
import { parseDuration } from '@tikv-client/runtime/internal';
import { CommandError } from '../command-error.js';

const isoTime = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/;
/** PD's timestamps have exceeded this since 1971. A smaller number is probably Unix time. */
const minTimestamp = 10n ** 16n;

/** Parses a positive duration such as `30s` or `1.5h` into whole milliseconds. Its numbers have at most nine digits. */
export function parsePositiveDuration(text: string): number {
  const ms = /\d{10}/.test(text) ? 0 : Math.round(parseDuration(text) ?? 0);
  if (ms === 0) throw usage('Expected a positive duration with a unit (ms, s, m, h or d), such as 30s or 1h30m.');
  return ms;
}

/** Parses a positive size such as `256MiB` into bytes. */
export function parseSize(text: string): number {
  const [, count, unit] = /^(\d{1,6})([KMG])iB$/.exec(text) ?? [];
  if (unit === undefined || Number(count) === 0) throw usage('Expected a size in KiB, MiB or GiB, such as 256MiB.');
  return Number(count) * 1024 ** ' KMG'.indexOf(unit);
}

/** Parses a positive integer. */
export function parseCount(text: string, max?: number): number {
  if (!/^\d{1,15}$/.test(text) || Number(text) === 0) throw usage('Expected a positive integer.');
  if (max !== undefined && Number(text) > max) throw usage(`Expected at most ${max}.`);
  return Number(text);
}

/** Parses a PD timestamp, or an ISO 8601 time with a time zone. */
export function parseTimestamp(text: string): bigint {
  if (/^\d{1,19}$/.test(text) && BigInt(text) >= minTimestamp && BigInt(text) < 2n ** 63n) return BigInt(text);
  const day = isoTime.exec(text)?.[1];
  const date = new Date(text);
  // `Date` moves a day such as 30 February into the next month.
  if (day !== undefined && date.getTime() > 0 && new Date(day).toISOString().startsWith(day)) {
    return dateToTimestamp(date);
  }
  throw usage('Expected a PD timestamp (not Unix time), or a time with a zone such as 2026-01-31T12:00:00Z.');
}

/** Parses a timestamp or a time. Text that starts with a letter is a feed's position, which the client checks. */
export function parseFeedStart(text: string): bigint | string {
  return /^[a-z]/i.test(text) ? text : parseTimestamp(text);
}

/** Formats a PD timestamp with its time in UTC. */
export function formatTimestamp(timestamp: bigint): string {
  return `${timestamp} (${timestampToDate(timestamp).toISOString()})`;
}

/** Formats a count with its noun: `1 key`, `1,024 keys`. */
export function formatCount(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

/** Formats a size in bytes, KiB, MiB, GiB or TiB. */
export function formatSize(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return power === 0 ? formatCount(bytes, 'byte') : `${(bytes / 1024 ** power).toFixed(1)} ${' KMGT'[power]}iB`;
}

function usage(message: string): CommandError {
  return new CommandError('usage', message);
}
