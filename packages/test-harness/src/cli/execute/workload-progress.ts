import { systemClock } from '@tikv-client/runtime';
import { forTerminal } from '../../report/printable.js';
import { progressLine } from '../../report/progress-line.js';
import type { WorkloadProgress } from '../../run/measure-workload.js';

/** Shows the progress of workloads: a status line on a terminal, and elsewhere a line every two seconds. */
export class WorkloadProgressDisplay {
  readonly #out: NodeJS.WriteStream;
  readonly #timer: NodeJS.Timeout;
  #latest: WorkloadProgress | undefined;
  #step: { readonly what: string; readonly from: number } | undefined;
  #phase = '';

  constructor(out: NodeJS.WriteStream) {
    this.#out = out;
    this.#timer = setInterval(() => this.#show(), out.isTTY ? 200 : 2000);
    this.#timer.unref();
  }

  /** Shows an activity between workloads, such as connecting. */
  step(what: string): void {
    this.#latest = undefined;
    this.#step = { what, from: systemClock.monotonic() };
    if (this.#out.isTTY) this.#show();
  }

  update(progress: WorkloadProgress): void {
    this.#step = undefined;
    this.#latest = progress;
    const phase = `${progress.label} ${progress.phase}`;
    // Checking blocks the event loop, so it is announced before it starts.
    if (phase !== this.#phase && (this.#out.isTTY || progress.phase === 'verify')) this.#show();
    this.#phase = phase;
  }

  /** Erases the status line, so that another line can be printed. */
  clear(): void {
    this.#latest = undefined;
    this.#clear();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#latest = undefined;
    this.#step = undefined;
    this.#clear();
  }

  #show(): void {
    const text = this.#line();
    if (text === undefined) return;
    const line = forTerminal(text);
    if (!this.#out.isTTY) {
      this.#out.write(`${line}\n`);
      return;
    }
    this.#clear();
    this.#out.write(line.slice(0, Math.max(20, this.#out.columns - 1)));
  }

  #line(): string | undefined {
    const now = systemClock.monotonic();
    if (this.#latest !== undefined) return progressLine(this.#latest, now);
    if (this.#step === undefined) return undefined;
    return `${this.#step.what} (${((now - this.#step.from) / 1000).toFixed(0)} s)`;
  }

  #clear(): void {
    if (this.#out.isTTY) this.#out.write('\r\u001b[2K');
  }
}
