import type { HardState } from '@tikv-client/raft';
import type { Disk, DiskFile, Logger, OpenOptions, Random } from '@tikv-client/runtime';
import { StorageError } from '../model/storage-error.js';
import { frameHeaderBytes, frameOverheadBytes, scanFrames, sealFrame } from './frame.js';
import { decodeBatches, decodeSegmentHead, encodeBatches, encodeSegmentHead } from './log-record.js';
import type { LogBatch, SegmentHead } from './log-record.js';
import { RecoveredLog } from './recovered-log.js';

export interface RaftLogOptions {
  /** A new segment starts when the current one reaches this size. @default 64 MiB */
  readonly segmentBytes?: number | undefined;
  /** Whether each append is synced to disk. Without syncing, a power failure can lose any write. @default true */
  readonly fsync?: boolean | undefined;
}

export interface RaftLogDeps {
  readonly disk: Disk;
  readonly random: Random;
  readonly logger: Logger;
}

export interface Segment {
  readonly path: string;
  readonly sequence: bigint;
  /** The index after the last entry of the earlier segments. */
  readonly firstIndex: bigint;
}

/** A log that has been read and verified, and not changed. */
export interface StoredLog {
  readonly recovered: RecoveredLog;
  readonly segments: readonly Segment[];
  /** A newest segment that ends within its header frame, as after a power failure. It has no other frames either. */
  readonly headless: Segment | undefined;
  /** The last of `segments`. `size` is where its last intact frame ends. */
  readonly end: Pick<SegmentHead, 'format' | 'salt'> & { readonly size: number; readonly tornBytes: number };
  /** Whether its last writes were synced, so that no power failure can have lost them. */
  readonly isSynced: boolean;
}

/** The log's folder on its disk. */
export const logFolder = 'log';
const folder = logFolder;
/**
 * The bytes of zeros that are preallocated after the last frame. Without them, every write would also change the file's
 * length.
 */
const zerosAhead = 256 * 1024;
/**
 * A `plain` segment ends with its last frame, and a `padded` one with preallocated zeros. In a padded segment, the loss
 * of several frames looks like one torn write, which recovery treats as harmless. A log without fsync can lose several
 * frames, so it is not padded.
 */
const formats = { plain: 1, padded: 2 } as const;
const namePattern = /^([0-9a-f]{16})-([0-9a-f]{16})\.log$/;

/**
 * The write-ahead log. It consists of append-only segments, and the oldest are removed once a snapshot covers them.
 * Each `append` is one frame and one sync. The log is read only when it is opened: Raft keeps its entries in memory.
 */
export class RaftLog {
  readonly #deps: RaftLogDeps;
  readonly #segmentBytes: number;
  readonly #isDurable: boolean;
  #segments: Segment[];
  #file: DiskFile;
  #salt: number;
  #size: number;
  #nextIndex: bigint;
  #hardState: HardState | undefined;
  #failure: StorageError | undefined;

  private constructor(
    deps: RaftLogDeps,
    options: RaftLogOptions,
    at: { segments: Segment[]; file: DiskFile; salt: number; size: number; nextIndex: bigint; hardState?: HardState },
  ) {
    this.#deps = deps;
    this.#segmentBytes = options.segmentBytes ?? 64 * 1024 * 1024;
    this.#isDurable = isDurable(options);
    this.#segments = at.segments;
    this.#file = at.file;
    this.#salt = at.salt;
    this.#size = at.size;
    this.#nextIndex = at.nextIndex;
    this.#hardState = at.hardState;
  }

  /** Creates a log in an empty folder, and writes `first` to it. */
  static async create(first: LogBatch, deps: RaftLogDeps, options: RaftLogOptions = {}): Promise<RaftLog> {
    await deps.disk.makeFolder(folder);
    const nextIndex = (first.installed?.index ?? 0n) + 1n;
    const created = await createSegment(deps, isDurable(options), 0n, nextIndex);
    const log = new RaftLog(deps, options, { ...created, segments: [created.segment], nextIndex });
    await log.append([first]);
    return log;
  }

  /** Continues a log that `readLog` has read. It truncates a torn last write, which was never acknowledged. */
  static async resume(stored: StoredLog, deps: RaftLogDeps, options: RaftLogOptions = {}): Promise<RaftLog> {
    const { recovered, segments, headless, end } = stored;
    const { path, firstIndex } = segments.at(-1)!;
    if (headless !== undefined) {
      await deps.disk.remove(headless.path);
      await deps.disk.syncFolder(folder);
    }
    if (end.tornBytes > 0) {
      const fields = { file: path, offset: end.size, bytes: end.tornBytes };
      deps.logger.warn('truncated an incomplete write at the end of the log', fields);
    }
    // Everything that was read counts as durable from now on. Later appends sync only their own bytes.
    for (const segment of segments)
      await syncFile(deps.disk, segment.path, segment.path === path ? end.size : Infinity);
    const file = await deps.disk.open(path, openOptions(isDurable(options), end.format));
    const nextIndex = (recovered.last?.index ?? firstIndex - 1n) + 1n;
    const { hardState } = recovered;
    const at = { segments: Array.from(segments), file, salt: end.salt, size: end.size, nextIndex, hardState };
    const log = new RaftLog(deps, options, at);
    if (!isDurable(options) && end.format === formats.padded) await log.#rotate();
    return log;
  }

  /**
   * Writes batches and resolves when they are durable. Calls must not overlap. After a failure nothing can be appended any more.
   * @throws StorageError `failed`
   */
  async append(batches: readonly LogBatch[]): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      if (this.#size >= this.#segmentBytes) await this.#rotate();
      // Earlier segments may be removed, so each segment starts with a copy of the hard state, which has the term and
      // vote.
      const isFirst = this.#size === headBytes && this.#hardState !== undefined;
      const frame = encodeBatches(isFirst ? [{ entries: [], hardState: this.#hardState }, ...batches] : batches);
      sealFrame(frame, this.#size, this.#salt);
      await this.#file.append(frame);
      this.#size += frame.length;
    } catch (cause) {
      const { path } = this.#segments.at(-1)!;
      const reason = cause instanceof Error ? cause.message : String(cause);
      this.#failure = new StorageError('failed', `${path}: ${reason}`, { file: path, cause });
      throw this.#failure;
    }
    for (const { installed, entries, hardState } of batches) {
      if (hardState !== undefined) this.#hardState = hardState;
      if (installed !== undefined) this.#nextIndex = installed.index + 1n;
      const last = entries.at(-1);
      if (last !== undefined) this.#nextIndex = last.index + 1n;
    }
  }

  /**
   * Removes the segments that a snapshot at `index` covers. The entry at `index` stays, so that recovery can check that
   * the log matches the snapshot.
   */
  async release(index: bigint): Promise<void> {
    let removed = false;
    while (this.#segments.length > 1 && this.#segments[1]!.firstIndex <= index) {
      await this.#deps.disk.remove(this.#segments.shift()!.path);
      removed = true;
    }
    if (removed) await this.#deps.disk.syncFolder(folder);
  }

  async close(): Promise<void> {
    await this.#file.close();
  }

  async #rotate(): Promise<void> {
    const sequence = this.#segments.at(-1)!.sequence + 1n;
    const created = await createSegment(this.#deps, this.#isDurable, sequence, this.#nextIndex);
    await this.#file.close();
    this.#segments.push(created.segment);
    this.#file = created.file;
    this.#salt = created.salt;
    this.#size = created.size;
  }
}

/**
 * Reads and verifies a log, and writes nothing. `recovered` omits the entries before `fromIndex`.
 * @throws StorageError `corrupt`, `newer-format`
 */
export async function readLog(disk: Disk, fromIndex = 0n): Promise<StoredLog> {
  const recovered = new RecoveredLog(fromIndex);
  const segments = await findSegments(disk);
  let end: StoredLog['end'] | undefined;
  let headless: Segment | undefined;
  for (const [at, segment] of segments.entries()) {
    const before = segments[at - 1];
    if (before !== undefined && segment.sequence !== before.sequence + 1n) {
      throw new StorageError('corrupt', `${segment.path}: the file before it is missing`, { file: segment.path });
    }
    const read = await readSegment(disk, segment, at === segments.length - 1);
    if (read === undefined) {
      headless = segments.pop();
      break;
    }
    const next = (recovered.last?.index ?? segment.firstIndex - 1n) + 1n;
    if (end?.format === formats.padded && next !== segment.firstIndex) {
      throw corrupt(before!.path, end.size, `it was cut short, and ${segment.path} does not continue it`);
    }
    // A member exists only once `RaftLog.create` has synced its first write.
    if (segment.sequence === 0n && read.end.format === formats.padded && read.payloads.length === 0) {
      throw corrupt(segment.path, headBytes, 'its first write is missing');
    }
    let offset = headBytes;
    for (const payload of read.payloads) {
      const batches = decodeBatches(payload);
      if (batches === undefined || !batches.every((batch) => recovered.replay(batch))) {
        throw corrupt(segment.path, offset, 'the records are malformed or out of order');
      }
      offset += payload.length + frameOverheadBytes;
    }
    end = read.end;
  }
  if (end === undefined) throw corrupt(headless!.path, 0, 'there is no log in it');
  return { recovered, segments, headless, end, isSynced: end.format === formats.padded };
}

export function isSegmentName(name: string): boolean {
  return namePattern.test(name);
}

/** @throws StorageError `corrupt` if the disk has no log */
export async function findSegments(disk: Disk): Promise<Segment[]> {
  const segments = (await disk.list('')).includes(folder) ? segmentsOf(await disk.list(folder)) : [];
  if (segments.length > 0) return segments;
  const message = `there is no ${folder}/ with a WAL: if the member ran with another --wal-dir before, use that again or move ${folder}/ from there`;
  throw new StorageError('corrupt', message, { file: folder });
}

/** Whether a log holds at most what `RaftLog.create` writes, so that its member has never voted or taken an entry. */
export async function isLogUnused(disk: Disk): Promise<boolean> {
  const segments = await findSegments(disk);
  if (segments.length > 1 || segments[0]!.sequence > 0n) return false;
  const file = await disk.open(segments[0]!.path);
  try {
    const bytes = withoutZeros(await file.read(0, await file.size()));
    const head = headOf(bytes);
    if (head === undefined) return bytes.length <= headBytes;
    const { payloads, end, how } = scanFrames(bytes, headBytes, head.salt);
    return payloads.length === 0 ? how !== 'damaged' : payloads.length === 1 && end === bytes.length;
  } finally {
    await file.close();
  }
}

function isDurable({ fsync = true }: RaftLogOptions): boolean {
  return fsync;
}

function openOptions(durable: boolean, format: number): OpenOptions {
  return { durable, zerosAhead: format === formats.padded ? zerosAhead : 0 };
}

async function createSegment(deps: RaftLogDeps, durable: boolean, sequence: bigint, firstIndex: bigint) {
  const path = `${folder}/${hex(sequence)}-${hex(firstIndex)}.log`;
  const salt = deps.random.below(2 ** 32);
  const format = durable ? formats.padded : formats.plain;
  const head = encodeSegmentHead({ format, sequence, salt });
  const file = await deps.disk.open(path, openOptions(durable, format));
  await file.append(head);
  await deps.disk.syncFolder(folder);
  return { segment: { path, sequence, firstIndex }, file, salt, size: head.length };
}

/** Returns undefined if the file ends within its first frame. */
async function readSegment(disk: Disk, segment: Segment, isLast: boolean) {
  const { path } = segment;
  const file = await disk.open(path);
  try {
    const all = await file.read(0, await file.size());
    const trimmed = withoutZeros(all);
    const first = scanFrames(trimmed.subarray(0, headBytes), 0, 0);
    const head = first.payloads[0] === undefined ? undefined : decodeSegmentHead(first.payloads[0]);
    if (head === undefined) {
      if (isLast && trimmed.length <= headBytes && first.how !== 'damaged') return undefined;
      throw corrupt(path, 0, 'the head of the file is damaged');
    }
    checkHead(head, segment);
    const bytes = head.format === formats.padded ? trimmed : all;
    const { payloads, end, how } = scanFrames(bytes, headBytes, head.salt);
    if (how === 'damaged' || (how === 'torn' && !isLast)) throw corrupt(path, end, 'checksum mismatch');
    return { payloads, end: { size: end, tornBytes: bytes.length - end, salt: head.salt, format: head.format } };
  } finally {
    await file.close();
  }
}

async function syncFile(disk: Disk, path: string, maxSize: number): Promise<void> {
  const file = await disk.open(path);
  try {
    if ((await file.size()) > maxSize) await file.truncate(maxSize);
    await file.sync();
  } finally {
    await file.close();
  }
}

export const headBytes = encodeSegmentHead({ format: formats.plain, sequence: 0n, salt: 0 }).length;

/** Trims the preallocated zeros of a segment that was not closed. No frame ends with a zero. */
export function withoutZeros(bytes: Uint8Array): Uint8Array {
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end--;
  return bytes.subarray(0, end);
}

/** Returns undefined unless a segment starts with an intact head. */
export function headOf(bytes: Uint8Array): SegmentHead | undefined {
  const [first] = scanFrames(bytes.subarray(0, headBytes), 0, 0).payloads;
  return first === undefined ? undefined : decodeSegmentHead(first);
}

export function checkHead(head: SegmentHead, segment: Segment): void {
  if (head.format > formats.padded) {
    const message = `${segment.path} is in format ${head.format} of a later version; this one reads up to format ${formats.padded}`;
    throw new StorageError('newer-format', message, { file: segment.path });
  }
  if (head.sequence !== segment.sequence) throw corrupt(segment.path, frameHeaderBytes, 'it was renamed');
}

export function segmentsOf(names: readonly string[]): Segment[] {
  return names.flatMap((name) => {
    const found = namePattern.exec(name);
    if (found === null) return [];
    const [sequence, firstIndex] = [BigInt(`0x${found[1]}`), BigInt(`0x${found[2]}`)];
    return [{ path: `${folder}/${name}`, sequence, firstIndex }];
  });
}

function corrupt(file: string, offset: number, reason: string): StorageError {
  return new StorageError('corrupt', `${file} is damaged at offset ${offset}: ${reason}`, { file, offset });
}

function hex(value: bigint): string {
  return value.toString(16).padStart(16, '0');
}
