import { createWriteStream } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

/** A directory for one test's files, created on the first write. */
export class DataFolder {
  readonly #parent: string;
  #folder: Promise<string> | undefined;

  constructor(parent = tmpdir()) {
    this.#parent = parent;
  }

  async write(
    name: string,
    chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<string> {
    const path = join(await (this.#folder ??= this.#make()), name);
    await pipeline(Readable.from(chunks, { objectMode: false }), createWriteStream(path), { signal });
    return path;
  }

  async remove(): Promise<void> {
    if (this.#folder !== undefined) await rm(await this.#folder, { recursive: true, force: true });
  }

  async #make(): Promise<string> {
    await mkdir(this.#parent, { recursive: true });
    const folder = await mkdtemp(join(this.#parent, 'tikv-harness-'));
    // Make the directory readable by others, because the SQL server may run as a different OS user.
    await chmod(folder, 0o755);
    return folder;
  }
}
