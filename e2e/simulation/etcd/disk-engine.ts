import { createMemoryEngine, WriteBatch } from '@tikv-client/engine';
import type {
  EngineRange,
  EngineSnapshot,
  IterateOptions,
  MemoryEngine,
  OrderedEngine,
  PairVisitor,
  WriteOperation,
  WriteOptions,
} from '@tikv-client/engine';
import type { Disk, DiskFile } from '@tikv-client/runtime';
import { deserialize, serialize } from 'node:v8';
import { crc32 } from 'node:zlib';

const folder = 'engine';
const path = `${folder}/log`;
const headBytes = 8;

/**
 * An engine on a simulated disk: a log of batches, which is read into memory when it is opened. It guarantees only what
 * RocksDB does. A power failure may lose the batches since the last durable write or flush, newest first.
 */
export class DiskEngine implements OrderedEngine {
  readonly isPersistent = true;
  readonly #memory: MemoryEngine;
  readonly #file: DiskFile;
  #writing: Promise<void> = Promise.resolve();

  private constructor(memory: MemoryEngine, file: DiskFile) {
    this.#memory = memory;
    this.#file = file;
  }

  static async open(disk: Disk, families: readonly string[]): Promise<DiskEngine> {
    await disk.makeFolder(folder);
    const file = await disk.open(path);
    const bytes = Buffer.from(await file.read(0, await file.size()));
    const memory = createMemoryEngine({ families });
    let end = 0;
    while (end + headBytes <= bytes.length) {
      const length = bytes.readUInt32LE(end);
      const payload = bytes.subarray(end + headBytes, end + headBytes + length);
      if (length === 0 || payload.length < length || bytes.readUInt32LE(end + 4) !== crc32(payload)) break;
      memory.write(batchOf(deserialize(payload) as WriteOperation[]));
      end += headBytes + length;
    }
    await file.truncate(end);
    await file.sync();
    await disk.syncFolder(folder);
    await disk.syncFolder('');
    return new DiskEngine(memory, file);
  }

  get families(): readonly string[] {
    return this.#memory.families;
  }

  async get(key: Uint8Array, family?: string): Promise<Uint8Array | undefined> {
    return this.#memory.get(key, family);
  }

  async getMany(keys: readonly Uint8Array[], family?: string): Promise<(Uint8Array | undefined)[]> {
    return this.#memory.getMany(keys, family);
  }

  async iterate(options: IterateOptions, visit: PairVisitor): Promise<void> {
    this.#memory.iterate(options, visit);
  }

  async countKeys(range?: EngineRange, family?: string): Promise<number> {
    return this.#memory.countKeys(range, family);
  }

  async approximateSize(range?: EngineRange, family?: string): Promise<number> {
    return this.#memory.approximateSize(range, family);
  }

  snapshot(): EngineSnapshot {
    return this.#memory.snapshot();
  }

  async write({ operations }: WriteBatch, { durable = false }: WriteOptions = {}): Promise<void> {
    const payload = serialize(operations);
    const frame = Buffer.alloc(headBytes + payload.length);
    frame.writeUInt32LE(payload.length, 0);
    frame.writeUInt32LE(crc32(payload), 4);
    frame.set(payload, headBytes);
    // After a failed write, which may be partial, all later writes fail too.
    this.#writing = this.#writing.then(async () => {
      await this.#file.append(frame);
      this.#memory.write(batchOf(operations));
    });
    await this.#writing;
    if (durable) await this.#file.sync();
  }

  async flush(): Promise<void> {
    await this.#writing;
    await this.#file.sync();
  }

  async reclaim(): Promise<void> {
    this.#memory.reclaim();
  }

  async close(): Promise<void> {
    await this.#writing.catch(() => undefined);
    this.#memory.close();
    await this.#file.close();
  }
}

function batchOf(operations: readonly WriteOperation[]): WriteBatch {
  const batch = new WriteBatch();
  batch.operations.push(...operations);
  return batch;
}
