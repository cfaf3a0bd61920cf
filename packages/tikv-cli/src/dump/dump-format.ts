// The dump format, as docs/reference/dump-format.md specifies it. Nothing here does I/O.
import { createHash } from 'node:crypto';
import { compareBytes, rangeContains } from '@tikv-client/codec';
import type { TxnPair } from 'tikv-client';
import { asBuffer, toJson } from '../format/escape.js';

/** Every dump starts with this text, whatever its version. */
export const magic = '{"format":"tikv-dump","version":';
const version = 1;
/** The longest line that a reader accepts. It bounds the reader's memory. */
export const maxLineBytes = 128 * 2 ** 20;

const checksumPattern = /^,"sha256":"([0-9a-f]{64})"\}$/;
const checksumBytes = ',"sha256":""}'.length + 64;

/** Where and when a dump was taken. An empty `start` or `end` leaves that side of the range open. */
export interface DumpHeader {
  readonly clusterId: bigint;
  readonly apiVersion: string;
  readonly keyspace: string | null;
  readonly timestamp: bigint;
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

export type DumpRecord =
  | { readonly kind: 'header'; readonly header: DumpHeader }
  | { readonly kind: 'block'; readonly pairs: readonly TxnPair[] }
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
  readonly isComplete: boolean;
}

export const startOfDump: DumpPosition = {
  header: undefined,
  sha256: '',
  keys: 0,
  bytes: 0,
  lastKey: undefined,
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

function checkVersion(line: Buffer): void {
  const start = line.toString('latin1', 0, magic.length + 16);
  if (start.startsWith('\x1f\x8b')) throw new BadLineError('is gzip data: run gunzip < FILE | tikv restore -');
  if (!start.startsWith(magic)) throw new BadLineError('is not the header of a dump written by tikv dump');
  const found = Number(/^\d+(?=[,}])/.exec(start.slice(magic.length))?.[0] ?? version);
  if (found !== version) {
    throw new BadLineError(
      `declares tikv-dump version ${found}, but this program reads only version ${version}; upgrade the tikv command`,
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
    bytes: record.pairs.reduce((sum, { key, value }) => sum + key.length + value.length, position.bytes),
    lastKey: record.pairs.at(-1)?.key ?? position.lastKey,
  };
}

function fieldsOf(position: DumpPosition, record: DumpRecord): object {
  if (record.kind === 'block') return { pairs: record.pairs.map(({ key, value }) => [base64(key), base64(value)]) };
  if (record.kind === 'end') return { complete: true, keys: position.keys, bytes: position.bytes };
  const { clusterId, apiVersion, keyspace, timestamp, start, end } = record.header;
  const range = { start: base64(start), end: base64(end) };
  return { format: 'tikv-dump', version, clusterId, apiVersion, keyspace, timestamp, ...range };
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
  const pairs = listed.map((pair: unknown): TxnPair => {
    if (!Array.isArray(pair) || pair.length !== 2) throw invalid('pairs');
    const key = bytesOf(pair[0], 'pairs');
    if (compareBytes(previous, key) >= 0) throw new BadLineError('has a key that is empty, repeated or out of order');
    if (!rangeContains(range, key)) throw new BadLineError("has a key outside the dump's range");
    previous = key;
    return { key, value: bytesOf(pair[1], 'pairs') };
  });
  return { kind: 'block', pairs };
}

function headerOf({ clusterId, apiVersion, keyspace, timestamp, start, end }: Fields): DumpHeader {
  if (typeof apiVersion !== 'string') throw invalid('apiVersion');
  if (typeof keyspace !== 'string' && keyspace !== null) throw invalid('keyspace');
  return {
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
  // Node skips characters that are not base64.
  if (bytes.toString('base64') !== value) throw invalid(field);
  return bytes;
}

function base64(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('base64');
}

function invalid(field: string): BadLineError {
  return new BadLineError(`has an invalid "${field}" field`);
}
