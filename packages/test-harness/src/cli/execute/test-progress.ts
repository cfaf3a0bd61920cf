import type { Clock, Timer } from '@tikv-client/runtime';
import type { TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import { printable } from '../../report/printable.js';
import { testLine } from '../../report/test-summary.js';
import type { Job } from '../../run/tests/job.js';

/** The destination of progress output. */
export interface ProgressOutput {
  readonly printStatus: (line: string) => void;
  /** The stream behind `printStatus`. On a terminal, one status line is rewritten in place. */
  readonly progress?: Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'write'> | undefined;
}

const terminalIntervalMs = 200;
/** Without a terminal, the status is printed after this long without other output. */
const maxSilenceMs = 5000;

/**
 * Shows the progress of a test run. On a terminal it rewrites one status line. Elsewhere it prints a line per test, and
 * the status periodically during long tests.
 */
export class TestProgress {
  readonly #output: ProgressOutput;
  readonly #clock: Clock;
  readonly #start: number;
  /** When each running job started and how far it has come, by its id. */
  readonly #running = new Map<string, { readonly since: number; readonly progress: Job['progress'] }>();
  readonly #listed = new Set<string>();
  readonly #counts = { passed: 0, failed: 0, skipped: 0 };
  #timer: Timer | undefined;

  constructor(output: ProgressOutput, clock: Clock) {
    this.#output = output;
    this.#clock = clock;
    this.#start = clock.monotonic();
    this.#schedule();
  }

  jobStarted(id: string, progress?: Job['progress']): void {
    this.#running.set(id, { since: this.#clock.monotonic(), progress });
  }

  jobEnded(id: string): void {
    this.#running.delete(id);
  }

  /** Counts a finished test. `isPrinted` is true if the caller prints the test's line itself, as with `--verbose`. */
  testEnded(test: TestResult, isPrinted: boolean): void {
    this.#counts[test.outcome]++;
    if (this.#isTerminal) {
      if (isPrinted) this.#clear();
      return;
    }
    // With --repeat, a line for every round would flood the log.
    if (!isPrinted && this.#listed.has(test.id) && test.outcome !== 'failed') return;
    this.#listed.add(test.id);
    if (!isPrinted) this.#output.printStatus(`${this.#elapsed()} ${testLine(test)}`);
    this.#schedule();
  }

  stop(): void {
    this.#timer?.cancel();
    if (this.#isTerminal) this.#clear();
  }

  get #isTerminal(): boolean {
    return this.#output.progress?.isTTY === true;
  }

  #schedule(): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(this.#isTerminal ? terminalIntervalMs : maxSilenceMs, () => {
      const { progress, printStatus } = this.#output;
      if (progress?.isTTY === true) {
        this.#clear();
        progress.write(printable(this.#status()).slice(0, Math.max(20, progress.columns - 1)));
      } else printStatus(this.#status());
      this.#schedule();
    });
  }

  #status(): string {
    const { passed, failed, skipped } = this.#counts;
    const running = [...this.#running]
      .map(([id, { since, progress }]) => {
        const done = progress?.();
        return `${id} (${this.#secondsSince(since)} s${done === undefined ? '' : `, ${done}`})`;
      })
      .join(', ');
    return `${this.#elapsed()} ${passed} passed, ${failed} failed, ${skipped} skipped${running === '' ? '' : `; running ${shorten(running, 200)}`}`;
  }

  #elapsed(): string {
    return `[${this.#secondsSince(this.#start)} s]`;
  }

  #secondsSince(time: number): number {
    return Math.floor((this.#clock.monotonic() - time) / 1000);
  }

  #clear(): void {
    this.#output.progress?.write('\r\u001b[2K');
  }
}
