import type { Clock } from '@tikv-client/runtime';
import { appendFileSync, createReadStream, createWriteStream, renameSync, statSync } from 'node:fs';
import { readdir, rm, stat } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { FlagError } from './parse-flags.js';

/** Log rotation settings, with the names of `lumberjack`, the library that etcd uses. */
export interface LogRotation {
  /** The maximum size of a file, in MiB. 0 means 100. */
  readonly maxsize: number;
  /** The number of days for which old files are kept. 0 means forever. */
  readonly maxage: number;
  /** The number of old files to keep. 0 means all. */
  readonly maxbackups: number;
  /** Whether the names of old files use local time instead of UTC. */
  readonly localtime: boolean;
  /** Whether old files are compressed with gzip. */
  readonly compress: boolean;
}

const defaults: LogRotation = { maxsize: 100, maxage: 0, maxbackups: 0, localtime: false, compress: false };
const dayMs = 86_400_000;

/** @throws FlagError */
export function logRotationOf(json: string): LogRotation {
  let written: unknown;
  try {
    written = JSON.parse(json);
  } catch (error) {
    throw new FlagError(`improperly formatted log rotation config: ${(error as Error).message}`);
  }
  if (typeof written !== 'object' || written === null || Array.isArray(written)) {
    throw new FlagError('invalid log rotation config: expected a JSON object');
  }
  const given = new Map(Object.entries(written).map(([name, value]) => [name.toLowerCase(), value as unknown]));
  const resolved = Object.entries(defaults).map(([name, byDefault]) => [
    name,
    checkSetting(name, given.get(name) ?? byDefault, byDefault),
  ]);
  return Object.fromEntries(resolved) as LogRotation;
}

function checkSetting(name: string, value: unknown, byDefault: unknown): unknown {
  const isNumber = typeof byDefault === 'number';
  if (isNumber ? Number.isSafeInteger(value) && Number(value) >= 0 : typeof value === 'boolean') return value;
  const wanted = isNumber ? 'an integer' : 'true or false';
  throw new FlagError(`invalid log rotation config: ${name} must be ${wanted}, got ${JSON.stringify(value)}`);
}

/** A log file that is renamed when it is full: `etcd.log` becomes `etcd-2026-12-24T07-55-00.000.log`. */
export class RotatedFile {
  readonly #path: string;
  readonly #rotation: LogRotation;
  readonly #clock: Pick<Clock, 'now'>;
  #tidying: Promise<void> = Promise.resolve();

  constructor(path: string, rotation: LogRotation, clock: Pick<Clock, 'now'>) {
    this.#path = path;
    this.#rotation = rotation;
    this.#clock = clock;
  }

  /** Writes synchronously, because the last line of a process is often the most important. */
  append(line: string): void {
    // Check on every write, because another program may have moved the file.
    const found = statSync(this.#path, { throwIfNoEntry: false, bigint: true });
    const maxBytes = (this.#rotation.maxsize || defaults.maxsize) * 1024 * 1024;
    if (found !== undefined && found.size > 0 && Number(found.size) + Buffer.byteLength(line) > maxBytes) {
      const { dir, name, ext } = parse(this.#path);
      try {
        renameSync(this.#path, join(dir, `${name}-${this.#timeOf(this.#clock.now())}${ext}`));
        void this.tidy();
      } catch {
        // The file may be writable in a directory that is not. An oversized file is better than lost lines.
      }
    }
    appendFileSync(this.#path, line, { mode: found && Number(found.mode) });
  }

  /** Removes and compresses old files. A failure is retried after the next rotation. */
  tidy(): Promise<void> {
    this.#tidying = this.#tidying.then(() => this.#tidy()).catch(() => undefined);
    return this.#tidying;
  }

  async #tidy(): Promise<void> {
    const { maxage, maxbackups, compress } = this.#rotation;
    const { dir, name, ext } = parse(this.#path);
    const oldest = maxage === 0 ? '' : this.#timeOf(this.#clock.now() - maxage * dayMs);
    const times = new Set<string>();
    const kept: string[] = [];
    // Newest first. The names sort by time.
    for (const file of (await readdir(dir || '.')).sort().reverse()) {
      const time = file.slice(name.length + 1, name.length + 1 + timeLength);
      const uncompressed = `${name}-${time}${ext}`;
      if (!timePattern.test(time) || (file !== uncompressed && file !== `${uncompressed}.gz`)) continue;
      times.add(time);
      const path = join(dir, file);
      if (time < oldest || (maxbackups > 0 && times.size > maxbackups)) await rm(path);
      else if (compress && file === uncompressed) kept.push(path);
    }
    // Compress last, because it needs disk space that the removals may have freed.
    for (const path of kept) await compressFile(path);
  }

  #timeOf(ms: number): string {
    const zoneMs = this.#rotation.localtime ? new Date(ms).getTimezoneOffset() * 60_000 : 0;
    return new Date(ms - zoneMs).toISOString().slice(0, timeLength).replaceAll(':', '-');
  }
}

const timePattern = /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d\.\d{3}$/;
const timeLength = '2026-12-24T07-55-00.000'.length;

/** Replaces a file with a gzipped copy. It overwrites the output of an earlier, interrupted attempt. */
async function compressFile(path: string): Promise<void> {
  const { mode } = await stat(path);
  await pipeline(createReadStream(path), createGzip(), createWriteStream(`${path}.gz`, { mode }));
  await rm(path);
}
