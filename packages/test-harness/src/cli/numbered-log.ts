import { appendFileSync, closeSync, fstatSync, mkdirSync, openSync, readdirSync, unlinkSync } from 'node:fs';
import { basename, dirname, extname, sep } from 'node:path';

/** The number of its own files that a run keeps, including the current one. */
const keptFiles = 6;

/**
 * A log in numbered files: `harness.log` becomes `harness.1.log`, `harness.2.log` and so on. It continues the file with the
 * highest number, and deletes only files that hold nothing but its own lines.
 */
export class NumberedLog {
  readonly #stem: string;
  readonly #extension: string;
  readonly #maxBytes: number;
  readonly #written: string[] = [];
  #number: number;
  #descriptor: number | undefined;
  #bytes = 0;
  #failure: Error | undefined;

  /** @throws the system's error if the file cannot be opened */
  constructor(file: string, maxBytes: number) {
    const path = file.endsWith('/') || file.endsWith(sep) ? `${file}app` : file;
    const extension = extname(path);
    this.#stem = `${path.slice(0, path.length - extension.length)}.`;
    this.#extension = extension.length > 1 ? extension : '.log';
    this.#maxBytes = maxBytes;
    mkdirSync(dirname(path), { recursive: true });
    this.#number = readdirSync(dirname(path)).reduce((highest, name) => Math.max(highest, this.#numberOf(name)), 1);
    this.#descriptor = this.#open();
  }

  /** Writes a line synchronously. A failure stops the log but not the run, and `close` reports it. */
  write(line: string): void {
    if (this.#descriptor === undefined || this.#failure !== undefined) return;
    try {
      if (this.#bytes >= this.#maxBytes) {
        const full = this.#descriptor;
        this.#number += 1;
        this.#descriptor = this.#open();
        closeSync(full);
      }
      appendFileSync(this.#descriptor, line);
      this.#bytes += Buffer.byteLength(line);
    } catch (error) {
      this.#failure = error as Error;
    }
  }

  /** @throws the system's error if a line could not be written */
  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** The number in the name of one of this log's files, or 0 for any other name. */
  #numberOf(name: string): number {
    const prefix = basename(this.#stem);
    const digits = name.slice(prefix.length, -this.#extension.length);
    return /^\d+$/.test(digits) && name === prefix + digits + this.#extension ? Number(digits) : 0;
  }

  #open(): number {
    const path = `${this.#stem}${this.#number}${this.#extension}`;
    const descriptor = openSync(path, 'a');
    this.#bytes = Number(fstatSync(descriptor, { bigint: true }).size);
    if (this.#bytes === 0) this.#written.push(path);
    try {
      for (const old of this.#written.splice(0, this.#written.length - keptFiles)) unlinkSync(old);
    } catch {
      // Another program has removed the old file, or holds it open on Windows. The log can continue.
    }
    return descriptor;
  }
}
