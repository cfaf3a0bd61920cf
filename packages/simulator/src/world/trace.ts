/** The options of `Trace`. */
export interface TraceOptions {
  /** The number of most recent lines to keep. The hash covers all lines. @default 200 */
  readonly keepLines?: number | undefined;
  /** A callback that receives every line. */
  readonly onLine?: ((line: string) => void) | undefined;
}

/** The ordered log of a run. It keeps a hash of all lines to compare runs, and the last lines to explain a failure. */
export class Trace {
  readonly #keep: number;
  readonly #onLine: ((line: string) => void) | undefined;
  readonly #lines: string[] = [];
  #a = 0x811c9dc5;
  #b = 0x9e3779b9;
  #count = 0;

  /** @deprecated Pass `{ keepLines }`. */
  constructor(keepLines: number | undefined);
  constructor(options?: TraceOptions);
  constructor(options: TraceOptions | number = {}) {
    const { keepLines = 200, onLine }: TraceOptions = typeof options === 'number' ? { keepLines: options } : options;
    this.#keep = keepLines;
    this.#onLine = onLine;
  }

  /** Adds a line with its time in milliseconds. */
  add(time: number, what: string): void {
    const line = `${time.toFixed(3)} ${what}`;
    for (let at = 0; at < line.length; at++) {
      const code = line.charCodeAt(at);
      this.#a = Math.imul(this.#a ^ code, 0x01000193);
      this.#b = Math.imul(this.#b ^ code, 0x85ebca6b);
      this.#b = (this.#b << 13) | (this.#b >>> 19);
    }
    this.#count += 1;
    this.#lines.push(line);
    this.#onLine?.(line);
    if (this.#lines.length > 2 * this.#keep) this.#lines.splice(0, this.#lines.length - this.#keep);
  }

  /** The number of lines added so far. */
  get count(): number {
    return this.#count;
  }

  /** The hash as 16 hexadecimal digits. If one seed produces two hashes, the run is not deterministic. */
  get hash(): string {
    return [this.#a, this.#b].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
  }

  /** Returns the last lines. */
  tail(lines = this.#keep): string[] {
    const count = Math.min(lines, this.#keep);
    return count === 0 ? [] : this.#lines.slice(-count);
  }
}
