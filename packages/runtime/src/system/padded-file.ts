import { constants, write, writeSync } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { systemError } from '../disk.js';
import type { DiskFile } from '../disk.js';
import { WaitsForDisk } from './waits-for-disk.js';

/** Longer appends cost little more for changing the length, and as much again for zeros in front of them. */
const smallAppend = 1 / 8;
/** Longer writes take longer than the disk's answer alone. */
const shortWrite = 16 * 1024;
/** The event loop makes no more writes itself without a turn in between. */
const writesPerTurn = 8;

/** A file with zeros behind its end, which its next appends replace. Each append is durable when it resolves. */
export class PaddedFile implements DiskFile {
  readonly #handle: FileHandle;
  readonly #syncsAppends: boolean;
  readonly #waits = new WaitsForDisk();
  #ownWrites = 0;
  #zerosAhead: number;
  #size: number;
  /** With the zeros. */
  #length: number;
  #closed: Promise<void> | undefined;

  private constructor(handle: FileHandle, size: number, syncsAppends: boolean, zerosAhead: number) {
    this.#handle = handle;
    this.#size = size;
    this.#length = size;
    this.#syncsAppends = syncsAppends;
    this.#zerosAhead = zerosAhead;
  }

  /** `durableFlag`: makes each write durable by itself, where the system has such a flag. */
  static async open(path: string, durableFlag: number | undefined, zerosAhead: number): Promise<PaddedFile> {
    const handle = await open(path, constants.O_RDWR | constants.O_CREAT | (durableFlag ?? 0));
    try {
      return new PaddedFile(handle, (await handle.stat()).size, durableFlag === undefined, zerosAhead);
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  async size(): Promise<number> {
    this.#refuseClosed();
    return this.#size;
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    this.#refuseClosed();
    const bytes = new Uint8Array(Math.max(Math.min(length, this.#size - offset), 0));
    for (let filled = 0; filled < bytes.length;) {
      const { bytesRead } = await this.#handle.read(bytes, filled, bytes.length - filled, offset + filled);
      if (bytesRead === 0) return bytes.subarray(0, filled);
      filled += bytesRead;
    }
    return bytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    this.#refuseClosed();
    const end = this.#size + bytes.length;
    if (end > this.#length && bytes.length <= smallAppend * this.#zerosAhead) await this.#writeZeros();
    await this.#write(bytes, this.#size);
    if (this.#syncsAppends) await this.sync();
    this.#size = end;
    this.#length = Math.max(this.#length, end);
  }

  async truncate(size: number): Promise<void> {
    await this.#handle.truncate(size);
    this.#size = size;
    this.#length = size;
  }

  sync(): Promise<void> {
    return this.#handle.datasync();
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    try {
      if (this.#length > this.#size) await this.#handle.truncate(this.#size);
    } finally {
      await this.#handle.close();
    }
  }

  async #writeZeros(): Promise<void> {
    const from = this.#length;
    // Whatever part of them gets there.
    this.#length += this.#zerosAhead;
    try {
      await this.#write(new Uint8Array(this.#zerosAhead), from);
    } catch {
      // A disk that is nearly full may still have room for what is appended. If it has none, the append says so.
      this.#zerosAhead = 0;
    }
  }

  async #write(bytes: Uint8Array, position: number): Promise<void> {
    for (let start = 0; start < bytes.length;) {
      const length = bytes.length - start;
      const waits = length <= shortWrite && this.#waits.mayWait(performance.now());
      if (waits) await new Promise<void>(this.#afterSending);
      const begunAt = performance.now();
      start += waits
        ? writeSync(this.#handle.fd, bytes, start, length, position + start)
        : await this.#writeByThread(bytes, start, position + start);
      const now = performance.now();
      if (length <= shortWrite) this.#waits.took(now - begunAt, now);
    }
  }

  /**
   * What is being sent goes first: sockets write in the tick after the promises that are settled now. A whole turn of the event loop costs
   * more, and is needed only so that who appends without end does not keep all else waiting.
   */
  readonly #afterSending = (then: () => void): void => {
    this.#ownWrites += 1;
    if (this.#ownWrites % writesPerTurn === 0) setImmediate(then);
    else process.nextTick(then);
  };

  /** The handle's own `write` takes a tenth of what a small append costs. */
  #writeByThread(bytes: Uint8Array, start: number, position: number): Promise<number> {
    return new Promise((resolve, reject) => {
      write(this.#handle.fd, bytes, start, bytes.length - start, position, (error, written) => {
        if (error === null) resolve(written);
        else reject(error);
      });
    });
  }

  #refuseClosed(): void {
    if (this.#closed !== undefined) throw systemError('EBADF', 'a closed file');
  }
}
