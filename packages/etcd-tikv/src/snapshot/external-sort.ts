import type { KeyString } from '@tikv-client/etcd-server/internal/state';
import type { Row } from '../read/scan-rows.js';
import type { ScratchFile } from './scratch-file.js';

/** A row in the file starts with the lengths of its name and its value. */
const headerBytes = 8;
/** The memory of a buffered row in addition to its bytes. */
const rowOverheadBytes = 160;
const minBlockBytes = 4096;
const maxPage = { rows: 1024, bytes: 1024 * 1024 };

/**
 * A stable sort of rows by name, in bounded memory. Rows that do not fit go to a temporary file as sorted runs, which
 * are merged when they are read. A small input opens no file.
 */
export class ExternalSort {
  readonly #openFile: () => Promise<ScratchFile>;
  readonly #memoryBytes: number;
  /** The offset at which each run ends. */
  readonly #runEnds: number[] = [];
  #file: ScratchFile | undefined;
  #rows: Row[] = [];
  #bytes = 0;

  constructor(openFile: () => Promise<ScratchFile>, memoryBytes = 8 * 1024 * 1024) {
    this.#openFile = openFile;
    this.#memoryBytes = memoryBytes;
  }

  /** Adds copies of rows. Wait for one call before the next. */
  async add(rows: Iterable<Row>): Promise<void> {
    for (const { name, value } of rows) {
      this.#rows.push({ name, value: Buffer.from(value) });
      this.#bytes += headerBytes + name.length + value.length;
      if (this.#bytes + this.#rows.length * rowOverheadBytes >= this.#memoryBytes) await this.#spill();
    }
  }

  /** Iterates over all rows, a page at a time. It can be called again. */
  async *sorted(): AsyncGenerator<readonly Row[]> {
    if (this.#file === undefined) {
      const rows = this.#rows.sort(byName);
      for (let at = 0; at < rows.length; at += maxPage.rows) yield rows.slice(at, at + maxPage.rows);
      return;
    }
    if (this.#rows.length > 0) await this.#spill();
    const blockBytes = Math.max(minBlockBytes, Math.floor(this.#memoryBytes / this.#runEnds.length));
    /** The runs that have rows left. The last one has the next row. */
    const runs: RunReader[] = [];
    for (const [index, end] of this.#runEnds.entries()) {
      const run = new RunReader(this.#file, { start: this.#runEnds[index - 1] ?? 0, end }, blockBytes);
      if (await run.advance()) insert(runs, run);
    }
    while (runs.length > 0) {
      const page: Row[] = [];
      for (let bytes = 0; runs.length > 0 && bytes < maxPage.bytes && page.length < maxPage.rows;) {
        const run = runs.pop()!;
        const row = { name: run.name, value: await run.readValue() };
        page.push(row);
        bytes += row.name.length + row.value.length;
        if (await run.advance()) insert(runs, run);
      }
      yield page;
    }
  }

  /** Frees the rows and the file. It never rejects. */
  async close(): Promise<void> {
    this.#rows = [];
    await this.#file?.close().catch(() => undefined);
  }

  async #spill(): Promise<void> {
    const run = Buffer.allocUnsafe(this.#bytes);
    let at = 0;
    for (const { name, value } of this.#rows.sort(byName)) {
      at = run.writeUInt32LE(value.length, run.writeUInt32LE(name.length, at));
      at += run.write(name, at, 'latin1');
      run.set(value, at);
      at += value.length;
    }
    this.#rows = [];
    this.#bytes = 0;
    this.#file ??= await this.#openFile();
    await this.#file.append(run);
    this.#runEnds.push((this.#runEnds.at(-1) ?? 0) + run.length);
  }
}

/** Reads one run. It holds one block and the next name, so large values do not add up over the runs. */
class RunReader {
  /** The name of the current row. */
  name: KeyString = '';
  /** The offset of the next byte to read. It also orders the runs. */
  offset: number;
  readonly #file: ScratchFile;
  readonly #end: number;
  readonly #blockBytes: number;
  #block: Buffer = Buffer.alloc(0);
  #blockOffset = 0;
  #valueBytes = 0;

  constructor(file: ScratchFile, { start, end }: { readonly start: number; readonly end: number }, blockBytes: number) {
    this.#file = file;
    this.offset = start;
    this.#end = end;
    this.#blockBytes = blockBytes;
  }

  /** Moves to the next row, once the value of the current one has been read. Returns false at the end. */
  async advance(): Promise<boolean> {
    if (this.offset === this.#end) return false;
    const header = await this.#take(headerBytes);
    this.#valueBytes = header.readUInt32LE(4);
    this.name = (await this.#take(header.readUInt32LE(0))).toString('latin1');
    return true;
  }

  readValue(): Promise<Buffer> {
    return this.#take(this.#valueBytes);
  }

  async #take(length: number): Promise<Buffer> {
    const { offset } = this;
    this.offset += length;
    if (length > this.#blockBytes) return this.#read(offset, length);
    if (offset + length > this.#blockOffset + this.#block.length) {
      this.#block = await this.#read(offset, Math.min(this.#blockBytes, this.#end - offset));
      this.#blockOffset = offset;
    }
    return this.#block.subarray(offset - this.#blockOffset, this.offset - this.#blockOffset);
  }

  async #read(offset: number, length: number): Promise<Buffer> {
    const bytes = await this.#file.read(offset, length);
    if (bytes.length < length) throw new Error('the temporary file is truncated');
    return Buffer.from(bytes);
  }
}

function byName(a: Row, b: Row): number {
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

/**
 * Inserts a run, keeping `runs` in descending order of their current row's name. For equal names, the row of the
 * earlier run is read first.
 */
function insert(runs: RunReader[], run: RunReader): void {
  let [low, high] = [0, runs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = runs[middle]!;
    if (other.name > run.name || (other.name === run.name && other.offset > run.offset)) low = middle + 1;
    else high = middle;
  }
  runs.splice(low, 0, run);
}
