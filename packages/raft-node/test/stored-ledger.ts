import type { CommittedEntry, StateMachine, StateMachineSnapshot } from '@tikv-client/replication';
import type { Disk, DiskFile } from '@tikv-client/runtime';
import { crc32 } from 'node:zlib';
import { Ledger } from './ledger.js';

const folder = 'ledger';
const path = `${folder}/lines`;

/** A ledger that is stored on disk. A power failure loses what was written since `persist`. */
export class StoredLedger implements StateMachine<number> {
  readonly #disk: Disk;
  readonly #forgetsToSync: boolean;
  readonly #ledger = new Ledger();
  #file: DiskFile;
  #index = 0n;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(disk: Disk, file: DiskFile, forgetsToSync: boolean) {
    this.#disk = disk;
    this.#file = file;
    this.#forgetsToSync = forgetsToSync;
  }

  static async open(disk: Disk, forgetsToSync = false): Promise<StoredLedger> {
    await disk.makeFolder(folder);
    const file = await disk.open(path);
    const text = Buffer.from(await file.read(0, await file.size())).toString('latin1');
    const ledger = new StoredLedger(disk, file, forgetsToSync);
    let end = 0;
    // Text after the last line break is an incomplete row, even if it lacks only the line break.
    for (const row of text.split('\n').slice(0, -1)) {
      const [index = '', line = '', sum] = row.split(' ');
      if (sum !== String(crc32(`${index} ${line}`))) break;
      end += row.length + 1;
      ledger.#index = BigInt(index);
      if (line !== '') ledger.lines.push(line);
    }
    // Truncate the torn write.
    await file.truncate(end);
    await file.sync();
    await disk.syncFolder(folder);
    await disk.syncFolder('');
    return ledger;
  }

  get appliedIndex(): bigint {
    return this.#index;
  }

  get lines(): string[] {
    return this.#ledger.lines;
  }

  async apply(entries: readonly CommittedEntry[]): Promise<number[]> {
    for (const { index } of entries) if (index <= this.#index) throw new RangeError(`entry ${index} is applied again`);
    const results = this.#ledger.apply(entries);
    this.#index = entries.at(-1)!.index;
    await this.#write(entries.map(({ index, data }) => rowOf(index, Buffer.from(data).toString())).join(''));
    return results;
  }

  readonly persist = async (index: bigint): Promise<void> => {
    if (index > this.#index) this.#index = index;
    const file = this.#file;
    await this.#write(rowOf(this.#index, ''));
    if (!this.#forgetsToSync) await file.sync();
  };

  snapshot(): StateMachineSnapshot {
    return { ...this.#ledger.snapshot(), index: this.#index };
  }

  async restore(index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    await this.#ledger.restore(index, chunks);
    await this.#disk.remove(`${path}-new`);
    const file = await this.#disk.open(`${path}-new`);
    await file.append(Buffer.from(this.lines.map((line) => rowOf(index, line)).join('') + rowOf(index, '')));
    await file.sync();
    await this.#disk.rename(`${path}-new`, path);
    await this.#disk.syncFolder(folder);
    this.#file = file;
    this.#index = index;
  }

  #write(rows: string): Promise<void> {
    const written = this.#writing.then(() => this.#file.append(Buffer.from(rows)));
    this.#writing = written.catch(() => undefined);
    return written;
  }
}

function rowOf(index: bigint, line: string): string {
  return `${index} ${line} ${crc32(`${index} ${line}`)}\n`;
}
