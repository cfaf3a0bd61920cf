import { createWriteStream } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve, sep } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Clock } from '@tikv-client/runtime';
import { SqlError } from '@tikv-client/sql-session';
import { isUrl, locationIn } from './data-location.js';
import { deleteObject, parseS3Url, putObject } from './s3-bucket.js';

/** Where tests put the files that the server reads. */
export interface DataFolderOptions {
  /**
   * A directory, or an S3 URI with credentials in TiDB's format, to which the files are uploaded. Default: the temporary
   * directory. A test is then skipped if the server cannot read its files.
   */
  readonly dataFolder?: string | undefined;
  /** The path or URL under which the server finds `dataFolder`, such as its mount in a container. Default: the same. */
  readonly serverDataFolder?: string | undefined;
}

/**
 * The errors of a server that cannot read a file. MySQL and MariaDB: no access, not found, and `secure_file_priv`. TiDB:
 * security enhanced mode, and an invalid, inaccessible or unreadable source.
 */
const unreadable = new Set([13, 29, 1290, 8132, 8158, 8159, 8160]);

/** A directory for one test's files, created on the first write. */
export class DataFolder {
  readonly #options: DataFolderOptions;
  readonly #clock: Clock;
  /** The locations that `write` has returned. */
  readonly #locations = new Set<string>();
  /** Deletes each uploaded object, by its key. */
  readonly #uploads = new Map<string, () => Promise<void>>();
  #folder: Promise<string> | undefined;

  constructor(options: DataFolderOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  /** Writes a file, and returns its location as the server knows it. */
  async write(
    name: string,
    chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<string> {
    const { dataFolder = tmpdir(), serverDataFolder } = this.#options;
    const url = isUrl(dataFolder) ? dataFolder : undefined;
    const folder = await (this.#folder ??= makeFolder(url === undefined ? resolve(dataFolder) : tmpdir()));
    const path = join(folder, name);
    await pipeline(Readable.from(chunks, { objectMode: false }), createWriteStream(path), { signal });
    if (url !== undefined) await this.#upload(url, `${basename(folder)}/${name}`, path, signal);
    const parent = serverDataFolder ?? url;
    // Tests put the location into a string literal, where the backslashes of a Windows path would be escapes.
    const location = parent === undefined ? path.replaceAll(sep, '/') : locationIn(parent, basename(folder), name);
    this.#locations.add(location);
    return location;
  }

  /** Whether an error shows that the server cannot read a file that `write` has written. */
  isUnreadable(error: unknown): error is SqlError {
    return (
      error instanceof SqlError &&
      unreadable.has(error.errno) &&
      // TiDB also uses 8158 for a file name with an unknown suffix, which is a mistake in the test.
      !error.serverMessage.includes('file suffix') &&
      [...this.#locations].some((location) => error.statement.includes(`'${location}'`))
    );
  }

  async remove(): Promise<void> {
    if (this.#folder === undefined) return;
    const deletions = [...this.#uploads.values()].map((remove) => remove());
    const results = await Promise.allSettled([
      ...deletions,
      this.#folder.then((folder) => rm(folder, { recursive: true, force: true })),
    ]);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  async #upload(url: string, key: string, path: string, signal: AbortSignal): Promise<void> {
    const bucket = parseS3Url(url);
    const existed = this.#uploads.has(key);
    // Register the deletion first, because an upload that is still in flight when the test stops may take effect.
    const remove = (): Promise<void> => deleteObject(bucket, key, this.#clock);
    this.#uploads.set(key, remove);
    try {
      await putObject(bucket, key, path, this.#clock, signal);
    } catch (error) {
      // The object exists if only the response was lost. Usually it does not, so a failed deletion is not reported.
      if (!existed && !signal.aborted) this.#uploads.set(key, () => remove().catch(() => undefined));
      throw error;
    }
  }
}

async function makeFolder(parent: string): Promise<string> {
  await mkdir(parent, { recursive: true });
  const folder = await mkdtemp(join(parent, 'tikv-harness-'));
  // Make the directory readable by others, because the SQL server may run as a different OS user.
  await chmod(folder, 0o755);
  return folder;
}
