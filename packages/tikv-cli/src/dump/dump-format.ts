// The dump format, as docs/reference/dump-format.md specifies it. Nothing here does I/O.
import { createHash } from 'node:crypto';
import { compareBytes, rangeContains } from '@tikv-client/codec';
import { asBuffer, toJson } from '../format/escape.js';

/** Every dump starts with this text, whatever its version. */
export const magic = '{"format":"tikv-dump","version":';
/**
 * The version that is written. It is not 1, because programs that read only version 1 skip empty values, and would
 * restore raw keys as transactional keys.
 */
const version = 2;
/** The versions that are read. */
export const knownVersions: readonly number[] = [1, version];
/** The longest line that a reader accepts. It bounds the reader's memory. */
export const maxLineBytes = 128 * 2 ** 20;

const checksumPattern = /^,"sha256":"([0-9a-f]{64})"\}$/;
const checksumBytes = ',"sha256":""}'.length + 64;

/** Where and when a dump was taken. An empty `start` or `end` leaves that side of the range open. */
export interface DumpHeader {
  readonly data: 'txn' | 'raw';
  readonly clusterId: bigint;
  readonly apiVersion: string;
  readonly keyspace: string | null;
  /** The snapshot's timestamp. For raw keys, the time at which the dump began. */
  readonly timestamp: bigint;
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

/** A key with its value. Only a raw key can have an expiry, in seconds since the Unix epoch. */
export interface DumpPair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly expiresAtSeconds?: bigint;
}

export type DumpRecord =
  | { readonly kind: 'header'; readonly header: DumpHeader }
  | { readonly kind: 'block'; readonly pairs: readonly DumpPair[] }
  | { readonly kind: 'end' };

/** The state after a line: all that is needed to write or verify the next one. */
export interface DumpPosition {
  readonly header: DumpHeader | undefined;
  /** The checksum of the last line, which covers all lines before it. */
  readonly sha256: string;
  readonly keys: number;
  /** The size of all keys and values so far. */
  readonly bytes: number;
  readonly lastKey: Uint8Array | undefined;
  /** Whether any key so far has an expiry. */
  readonly hasExpiry: boolean;
  readonly isComplete: boolean;
}

export const startOfDump: DumpPosition = {
  header: undefined,
  sha256: '',
  keys: 0,
  bytes: 0,
  lastKey: undefined,
  hasExpiry: false,
  isComplete: false,
};

/** A line is not what the format allows at its position. The message completes "line N …". */
export class BadLineError extends Error {
  override readonly name = 'BadLineError';
}

/** Encodes the record that follows `position`. The line includes its line feed. */
export function encodeLine(position: DumpPosition, record: DumpRecord): { line: Buffer; position: DumpPosition } {
  const body = Buffer.from(toJson(fieldsOf(position, record)).slice(0, -1));
  const sha256 = checksum(position, body);
  const line = Buffer.concat([body, Buffer.from(`,"sha256":"${sha256}"}\n`)]);
  return { line, position: advance(position, record, sha256) };
}

/**
 * Verifies and decodes the line that follows `position`. The line has no line ending.
 *
 * @throws BadLineError
 */
export function decodeLine(position: DumpPosition, line: Buffer): { record: DumpRecord; position: DumpPosition } {
  if (position.isComplete) throw new BadLineError('follows the end record');
  if (position.header === undefined) checkVersion(line);
  if (line.includes('\r')) throw new BadLineError('contains a carriage return: lines must end with LF or CRLF');
  const bodyBytes = Math.max(0, line.length - checksumBytes);
  const sha256 = checksumPattern.exec(line.toString('latin1', bodyBytes))?.[1];
  if (sha256 === undefined) throw new BadLineError('has no checksum: the dump is truncated or damaged');
  if (sha256 !== checksum(position, line.subarray(0, bodyBytes))) {
    throw new BadLineError('fails its checksum: it is damaged, or a line before it is missing');
  }
  const record = recordOf(position, parseFields(line));
  return { record, position: advance(position, record, sha256) };
}

/** The size of the keys and values before encoding. */
export function sizeOf(pairs: readonly DumpPair[]): number {
  return pairs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
}

function checkVersion(line: Buffer): void {
  const start = line.toString('latin1', 0, magic.length + 16);
  if (start.startsWith('\x1f\x8b')) throw new BadLineError('is gzip data: run gunzip < FILE | tikv restore -');
  if (!start.startsWith(magic)) throw new BadLineError('is not the header of a dump written by tikv dump');
  const found = Number(/^\d+(?=[,}])/.exec(start.slice(magic.length))?.[0] ?? version);
  if (!knownVersions.includes(found)) {
    throw new BadLineError(
      `declares tikv-dump version ${found}, but this program reads only versions up to ${version}; upgrade the tikv command`,
    );
  }
}

function checksum(position: DumpPosition, body: Buffer): string {
  return createHash('sha256').update(position.sha256).update(body).digest('hex');
}

function advance(position: DumpPosition, record: DumpRecord, sha256: string): DumpPosition {
  if (record.kind === 'header') return { ...position, sha256, header: record.header };
  if (record.kind === 'end') return { ...position, sha256, isComplete: true };
  return {
    ...position,
    sha256,
    keys: position.keys + record.pairs.length,
    bytes: position.bytes + sizeOf(record.pairs),
    lastKey: record.pairs.at(-1)?.key ?? position.lastKey,
    hasExpiry: position.hasExpiry || record.pairs.some((pair) => pair.expiresAtSeconds !== undefined),
  };
}

function fieldsOf(position: DumpPosition, record: DumpRecord): object {
  if (record.kind === 'block') return { pairs: record.pairs.map(cellsOf) };
  if (record.kind === 'end') return { complete: true, keys: position.keys, bytes: position.bytes };
  const { data, clusterId, apiVersion, keyspace, timestamp, start, end } = record.header;
  const range = { start: base64(start), end: base64(end) };
  return { format: 'tikv-dump', version, data, clusterId, apiVersion, keyspace, timestamp, ...range };
}

function cellsOf({ key, value, expiresAtSeconds }: DumpPair): unknown[] {
  return [base64(key), base64(value), ...(expiresAtSeconds === undefined ? [] : [expiresAtSeconds])];
}

type Fields = Readonly<Record<string, unknown>>;

function parseFields(line: Buffer): Fields {
  try {
    return JSON.parse(line.toString()) as Fields;
  } catch {
    throw new BadLineError('is not valid JSON');
  }
}

/** A checksum only proves that a line is as its writer left it. Other programs may write dumps, so the content is checked too. */
function recordOf(position: DumpPosition, fields: Fields): DumpRecord {
  const { header } = position;
  if (header === undefined) return { kind: 'header', header: headerOf(fields) };
  if (fields['complete'] === true) {
    if (fields['keys'] === position.keys && fields['bytes'] === position.bytes) return { kind: 'end' };
    throw new BadLineError('has totals that differ from the contents of the dump');
  }
  const listed = fields['pairs'];
  if (!Array.isArray(listed)) throw invalid('pairs');
  const range = { startKey: header.start, endKey: header.end };
  let previous = position.lastKey ?? new Uint8Array(0);
  const pairs = listed.map((pair: unknown): DumpPair => {
    if (!Array.isArray(pair) || pair.length < 2 || pair.length > (header.data === 'raw' ? 3 : 2))
      throw invalid('pairs');
    const key = bytesOf(pair[0], 'pairs');
    if (compareBytes(previous, key) >= 0) throw new BadLineError('has a key that is empty, repeated or out of order');
    if (!rangeContains(range, key)) throw new BadLineError("has a key outside the dump's range");
    previous = key;
    const value = bytesOf(pair[1], 'pairs');
    return pair.length === 2 ? { key, value } : { key, value, expiresAtSeconds: uint64Of(pair[2], 'pairs') };
  });
  return { kind: 'block', pairs };
}

function headerOf(fields: Fields): DumpHeader {
  const { clusterId, apiVersion, keyspace, timestamp, start, end } = fields;
  const data = fields['version'] === 1 ? 'txn' : fields['data'];
  if (data !== 'txn' && data !== 'raw') throw invalid('data');
  if (typeof apiVersion !== 'string') throw invalid('apiVersion');
  if (typeof keyspace !== 'string' && keyspace !== null) throw invalid('keyspace');
  return {
    data,
    clusterId: uint64Of(clusterId, 'clusterId'),
    apiVersion,
    keyspace,
    timestamp: uint64Of(timestamp, 'timestamp'),
    start: bytesOf(start, 'start'),
    end: bytesOf(end, 'end'),
  };
}

function uint64Of(value: unknown, field: string): bigint {
  if (typeof value !== 'string' || !/^\d{1,20}$/.test(value) || BigInt(value) >= 2n ** 64n) throw invalid(field);
  return BigInt(value);
}

function bytesOf(value: unknown, field: string): Uint8Array {
  if (typeof value !== 'string') throw invalid(field);
  const bytes = Buffer.from(value, 'base64');
  // Encode again to compare, because Node silently skips characters that are not base64.
  if (bytes.toString('base64') !== value) throw invalid(field);
  return bytes;
}

function base64(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('base64');
}

function invalid(field: string): BadLineError {
  return new BadLineError(`has an invalid "${field}" field`);
}
