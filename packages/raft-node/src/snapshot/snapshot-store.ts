import { packChunks } from '@tikv-client/replication/internal';
import type { Disk, DiskFile } from '@tikv-client/runtime';
import { frameHeaderBytes, frameOverheadBytes, openFrame, payloadLengthOf, sealFrame } from '../log/frame.js';
import { StorageError } from '../model/storage-error.js';
import { decodeSnapshotHead, encodeSnapshotHead, snapshotFormat } from './snapshot-head.js';
import type { SnapshotHead } from './snapshot-head.js';

export const snapshotFolder = 'snapshots';
const folder = snapshotFolder;
const namePattern = /^([0-9a-f]{16})-([0-9a-f]{16})\.snapshot$/;
/** The size of the chunks in which a snapshot is stored and sent. */
export const chunkBytes = 256 * 1024;
/** A single sync of a large file would take so long that a healthy disk counted as stalled. */
const maxUnsyncedBytes = 32 * 1024 * 1024;

export function isSnapshotName(name: string): boolean {
  return namePattern.test(name);
}

/** Returns the position in a snapshot's file name, or undefined for any other name. */
export function positionOf(name: string): { readonly index: bigint; readonly term: bigint } | undefined {
  const found = namePattern.exec(name);
  return found === null ? undefined : { index: BigInt(`0x${found[1]}`), term: BigInt(`0x${found[2]}`) };
}

/** Whether a name is that of a snapshot that is still being written. */
export function isUnfinishedName(name: string): boolean {
  return /^unfinished-\d+$/.test(name);
}

/** A snapshot that is being read. */
export interface StoredSnapshot {
  readonly head: SnapshotHead;
  /** The file, relative to the data directory. */
  readonly path: string;
  /** The size of the file, in bytes. */
  readonly size: number;
  /** The state machine's bytes. Read them once; the file is closed when the loop ends. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Closes the file without reading `chunks`. Idempotent. */
  close(): Promise<void>;
}

/**
 * Stores snapshots as files. A file has the metadata (`SnapshotHead`), the state in chunks and a final empty chunk,
 * each in a checksummed frame. It gets its final name once it is durable.
 */
export class SnapshotStore {
  readonly #disk: Disk;
  #incoming = 0;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Creates the folder, and removes unfinished files. */
  async prepare(): Promise<void> {
    await this.#disk.makeFolder(folder);
    for (const name of await this.#disk.list(folder)) {
      if (isUnfinishedName(name)) await this.#disk.remove(`${folder}/${name}`);
    }
  }

  /** Resolves when the snapshot is durable. `onStored` receives the number of state bytes written so far. */
  async write(
    head: SnapshotHead,
    chunks: AsyncIterable<Uint8Array>,
    onStored?: (bytes: number) => void,
  ): Promise<void> {
    const path = `${folder}/unfinished-${this.#incoming++}`;
    await this.#disk.remove(path);
    const file = await this.#disk.open(path);
    let frameNumber = 0;
    let stored = 0;
    let synced = 0;
    const append = async (payload: Uint8Array): Promise<void> => {
      const frame = Buffer.allocUnsafe(payload.length + frameOverheadBytes);
      frame.set(payload, frameHeaderBytes);
      sealFrame(frame, frameNumber++, 0);
      await file.append(frame);
    };
    try {
      await append(encodeSnapshotHead(head));
      for await (const chunk of packChunks(chunks, chunkBytes, { reuses: true })) {
        await append(chunk);
        stored += chunk.length;
        if (stored - synced >= maxUnsyncedBytes) {
          await file.sync();
          synced = stored;
        }
        onStored?.(stored);
      }
      await append(new Uint8Array());
      await file.sync();
      await file.close();
      await this.#publish(path, pathOf(head));
      await this.#disk.syncFolder(folder);
    } catch (error) {
      await file.close();
      await this.#disk.remove(path).catch(() => undefined);
      throw error;
    }
  }

  /** Writes a snapshot without state, for a state machine with `persist`. It replaces a full one at that position. */
  writeHead(head: SnapshotHead): Promise<void> {
    return this.write({ ...head, isHeadAlone: true }, nothing());
  }

  /**
   * Opens the newest snapshot.
   * @throws StorageError `corrupt`, `newer-format`
   */
  async newest(): Promise<StoredSnapshot | undefined> {
    const newest = (await this.#positions()).at(-1);
    return newest === undefined ? undefined : this.#read(newest.path);
  }

  /** Opens the snapshot of one position. */
  at(position: { readonly index: bigint; readonly term: bigint }): Promise<StoredSnapshot> {
    return this.#read(pathOf(position));
  }

  /** Removes all snapshots before `index`. Open readers are unaffected. A file that is in use waits for the next call. */
  async removeBefore(index: bigint): Promise<void> {
    for (const snapshot of await this.#positions()) {
      if (snapshot.index >= index) continue;
      await this.#disk.remove(snapshot.path).catch((error: unknown) => {
        if (!isInUse(error)) throw error;
      });
    }
  }

  /** Gives a file its final name. If a full snapshot of that name is in use, it stays, because it has the same state. */
  async #publish(unfinished: string, path: string): Promise<void> {
    try {
      await this.#disk.rename(unfinished, path);
    } catch (error) {
      if (!isInUse(error) || !(await this.#positions()).some((found) => found.path === path)) throw error;
      const existing = await this.#read(path);
      await existing.close();
      if (existing.head.isHeadAlone === true) throw error;
      await this.#disk.remove(unfinished);
    }
  }

  async #positions(): Promise<{ readonly index: bigint; readonly path: string }[]> {
    return (await this.#disk.list(folder)).flatMap((name) => {
      const index = positionOf(name)?.index;
      return index === undefined ? [] : [{ index, path: `${folder}/${name}` }];
    });
  }

  async #read(path: string): Promise<StoredSnapshot> {
    const reader = new FrameReader(path, await this.#disk.open(path));
    try {
      const head = headOf(path, await reader.next());
      return { head, path, size: await reader.size(), chunks: chunksOf(reader), close: () => reader.close() };
    } catch (error) {
      await reader.close();
      throw error;
    }
  }
}

/** Whether an error can be Windows's refusal to replace or remove a file that is open. */
function isInUse(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'EPERM' || error.code === 'EBUSY');
}

async function* nothing(): AsyncGenerator<Uint8Array> {
  // No chunk at all.
}

async function* chunksOf(reader: FrameReader): AsyncGenerator<Uint8Array> {
  try {
    for (let chunk = await reader.next(); chunk.length > 0; chunk = await reader.next()) yield chunk;
  } finally {
    await reader.close();
  }
}

class FrameReader {
  readonly #path: string;
  readonly #file: DiskFile;
  #offset = 0;
  #frameNumber = 0;

  constructor(path: string, file: DiskFile) {
    this.#path = path;
    this.#file = file;
  }

  size(): Promise<number> {
    return this.#file.size();
  }

  async next(): Promise<Uint8Array> {
    const head = await this.#file.read(this.#offset, frameHeaderBytes);
    const length = payloadLengthOf(head, this.#frameNumber, 0);
    const frame = length === undefined ? undefined : await this.#file.read(this.#offset, length + frameOverheadBytes);
    const payload = frame === undefined ? undefined : openFrame(frame, this.#frameNumber, 0);
    if (payload === undefined || frame === undefined) throw corrupt(this.#path, this.#offset);
    this.#offset += frame.length;
    this.#frameNumber += 1;
    return payload;
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function headOf(path: string, payload: Uint8Array): SnapshotHead {
  const head = decodeSnapshotHead(payload);
  if (!('laterFormat' in head)) return head;
  const message = `${path} is in format ${head.laterFormat} of a later version; this one reads up to format ${snapshotFormat}`;
  throw new StorageError('newer-format', message, { file: path });
}

function corrupt(file: string, offset: number): StorageError {
  return new StorageError('corrupt', `${file} is damaged at offset ${offset}: checksum mismatch`, {
    file,
    offset,
  });
}

function pathOf({ index, term }: { readonly index: bigint; readonly term: bigint }): string {
  return `${folder}/${hex(index)}-${hex(term)}.snapshot`;
}

function hex(value: bigint): string {
  return value.toString(16).padStart(16, '0');
}
