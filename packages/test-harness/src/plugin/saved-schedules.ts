import { createHash } from 'node:crypto';
import { lstatSync, rmSync, writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import { showsOutage } from '@tikv-client/sql-test/internal';
import { readTextFile, TextFileError } from '@tikv-client/text-file';

type Kind = 'difference' | 'finding' | 'smallest';

const maxBytes = 16 * 2 ** 20;

/**
 * The numbered schedules that runs save beside a user's schedule. The last line of each holds a checksum, which proves
 * that the harness wrote the file and that nobody has edited it. Any other file is kept, and its number is skipped.
 * So is the schedule of a crash or a hang, which may never happen again.
 */
export class SavedSchedules {
  readonly #stem: string;
  readonly #kind: Kind;
  /** The numbers under which this run has saved a crash or a hang. */
  #outages: number[] = [];

  constructor(path: string, kind: Kind) {
    this.#stem = `${path.slice(0, -extname(path).length)}.${kind}`;
    this.#kind = kind;
  }

  /** Returns the files that are still as a run saved them, in order. */
  list(): readonly { readonly path: string; readonly schedule: string }[] {
    return this.#taken().flatMap((path) => {
      const schedule = savedIn(path);
      return schedule === undefined ? [] : [{ path, schedule }];
    });
  }

  /** Deletes the files of earlier runs, which would be mistaken for results of this one. */
  clear(): void {
    for (const { path } of this.list()) rmSync(path, { force: true });
    this.#outages = [];
  }

  /** Saves the run's schedule with this number, from 1, and returns its path. A repetition replaces it. */
  write(schedule: string, number = 1): string {
    const isOutage = showsOutage(schedule);
    if (isOutage) this.#outages.push(number);
    const unlisted = this.#outages.filter((one) => one < number).length;
    const earlier = isOutage ? undefined : this.list()[number - 1 - unlisted]?.path;
    const path = earlier ?? this.#pathOf(this.#taken().length + 1);
    writeFileSync(path, isOutage ? schedule : withChecksum(schedule), { flag: earlier === undefined ? 'wx' : 'w' });
    return path;
  }

  #taken(): readonly string[] {
    const paths: string[] = [];
    for (;;) {
      const path = this.#pathOf(paths.length + 1);
      if (lstatSync(path, { bigint: true, throwIfNoEntry: false }) === undefined) return paths;
      paths.push(path);
    }
  }

  #pathOf(number: number): string {
    return this.#kind === 'smallest' && number === 1 ? `${this.#stem}.txt` : `${this.#stem}-${number}.txt`;
  }
}

function withChecksum(schedule: string): string {
  const checksum = createHash('sha256').update(schedule).digest('hex').slice(0, 8);
  return `${schedule}\n# Saved by tikv-harness (${checksum}). The next search replaces this file, unless you edit it.\n`;
}

/** Returns the schedule in a file, or `undefined` if its checksum is missing or wrong, or it shows an outage. */
function savedIn(path: string): string | undefined {
  if (!lstatSync(path, { bigint: true }).isFile()) return undefined;
  try {
    const text = readTextFile(path, { maxBytes });
    const schedule = text.slice(0, text.lastIndexOf('\n#'));
    return text === withChecksum(schedule) && !showsOutage(schedule) ? schedule : undefined;
  } catch (error) {
    if (error instanceof TextFileError) return undefined;
    throw error;
  }
}
