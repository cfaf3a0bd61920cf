import type { Readable } from 'node:stream';
import { createInterface } from 'node:readline';
import type { Verdict } from './peer-result.js';

/**
 * Finds broken client connections in the log of one of our servers, whichever side closed them. Most clients reconnect
 * silently and still pass every case, so disconnections are reported as a separate case.
 */
export class Disconnections {
  readonly #lines: string[] = [];

  /** Reads a server's log, and by default copies it to standard error. */
  follow(log: Readable, isForwarded = true): void {
    createInterface({ input: log }).on('line', (line) => {
      if (isForwarded) process.stderr.write(`${line}\n`);
      if (line.includes('HTTP/2 client')) this.#lines.push(line);
    });
  }

  /** Returns the number of disconnections and the first one's log line. Empty if there was none. */
  report(): string {
    const [first] = this.#lines;
    return first === undefined ? '' : `${this.#lines.length} times, first ${first}`;
  }

  verdict(id: string): Verdict {
    const detail = this.report();
    return detail === '' ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail };
  }
}
