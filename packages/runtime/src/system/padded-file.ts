import { constants, write, writeSync } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { systemError } from '../disk.js';
import type { DiskFile } from '../disk.js';
import { InlineWritePolicy } from './inline-write-policy.js';

/**
 * Only an append of up to this fraction of `zerosAhead` triggers preallocation. For larger appends, writing zeros first
 * would double the I/O.
 */
const smallAppend = 1 / 8;
/**
 * The largest write that may run inline (synchronously on the event loop). The duration of larger writes depends on
 * their size, not only on the disk's latency.
 */
const maxInlineBytes = 16 * 1024;
/** The number of consecutive inline writes after which the event loop gets a full iteration. */
const writesPerTurn = 8;

export interface PaddedFileOptions {
  /** The `open` flag that makes each write durable, if the platform has one. */
  readonly durableFlag: number | undefined;
  /** Bytes to preallocate at a time. */
  readonly zerosAhead: number;
  /** See `SystemDiskOptions.inlineWrites`. */
  readonly inlineWrites: boolean;
}

/**
 * A file with preallocated zeros after its end, which later appends overwrite. Each append is durable when it resolves.
 */
export class PaddedFile implements DiskFile {
  readonly #handle: FileHandle;
  readonly #syncsAppends: boolean;
  /** Undefined if inline writes are off. */
  readonly #inlinePolicy: InlineWritePolicy | undefined;
  #inlineWrites = 0;
  #zerosAhead: number;
  #size: number;
  /** The length on disk, including the preallocated zeros. */
  #length: number;
  #closed: Promise<void> | undefined;

  private constructor(handle: FileHandle, size: number, options: PaddedFileOptions) {
    this.#handle = handle;
    this.#size = size;
    this.#length = size;
    this.#syncsAppends = options.durableFlag === undefined;
    this.#zerosAhead = options.zerosAhead;
    this.#inlinePolicy = options.inlineWrites ? new InlineWritePolicy() : undefined;
  }

  /** Opens or creates the file. */
  static async open(path: string, options: PaddedFileOptions): Promise<PaddedFile> {
    const handle = await open(path, constants.O_RDWR | constants.O_CREAT | (options.durableFlag ?? 0));
    try {
      return new PaddedFile(handle, (await handle.stat()).size, options);
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  async size(): Promise<number> {
    this.#assertOpen();
    return this.#size;
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    this.#assertOpen();
    const bytes = new Uint8Array(Math.max(Math.min(length, this.#size - offset), 0));
    for (let filled = 0; filled < bytes.length;) {
      const { bytesRead } = await this.#handle.read(bytes, filled, bytes.length - filled, offset + filled);
      if (bytesRead === 0) return bytes.subarray(0, filled);
      filled += bytesRead;
    }
    return bytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    this.#assertOpen();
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
    // Counted before the write, so that `close` also removes the zeros of a partial write.
    this.#length += this.#zerosAhead;
    try {
      await this.#write(new Uint8Array(this.#zerosAhead), from);
    } catch {
      // A nearly full disk may still have space for the append itself. If not, the append reports the error.
      this.#zerosAhead = 0;
    }
  }

  async #write(bytes: Uint8Array, position: number): Promise<void> {
    for (let start = 0; start < bytes.length;) {
      const length = bytes.length - start;
      const policy = length <= maxInlineBytes ? this.#inlinePolicy : undefined;
      const isInline = policy?.allowsInlineWrite(performance.now()) === true;
      if (isInline) await new Promise<void>(this.#afterSending);
      const startedAt = performance.now();
      start += isInline
        ? writeSync(this.#handle.fd, bytes, start, length, position + start)
        : await this.#writeOnThreadPool(bytes, start, position + start);
      const now = performance.now();
      policy?.recordWrite(now - startedAt, now);
    }
  }

  /**
   * Delays an inline write until pending socket writes have gone out: sockets flush in the tick after the current
   * microtasks. Waiting for a full event-loop iteration costs more, so only every `writesPerTurn`th write does, which
   * keeps continuous appends from starving other work.
   */
  readonly #afterSending = (then: () => void): void => {
    this.#inlineWrites += 1;
    if (this.#inlineWrites % writesPerTurn === 0) setImmediate(then);
    else process.nextTick(then);
  };

  /** Uses `fs.write`, because the overhead of `FileHandle.write` is a tenth of the cost of a small append. */
  #writeOnThreadPool(bytes: Uint8Array, start: number, position: number): Promise<number> {
    return new Promise((resolve, reject) => {
      write(this.#handle.fd, bytes, start, bytes.length - start, position, (error, written) => {
        if (error === null) resolve(written);
        else reject(error);
      });
    });
  }

  #assertOpen(): void {
    if (this.#closed !== undefined) throw systemError('EBADF', 'the file is closed');
  }
}
