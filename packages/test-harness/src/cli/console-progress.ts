import { systemClock } from '@tikv-client/runtime';
import type { WorkloadResult } from '../run/result.js';
import type { WorkloadProgress } from '../run/run-workload.js';
import { forTerminal } from '../report/printable.js';
import { progressLine, workloadLine } from '../report/progress-line.js';

/**
 * Progress on a terminal: one line that is rewritten; elsewhere a plain line every two seconds. Whatever lasts longer than that says what
 * it is doing.
 */
export class ConsoleProgress {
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

  /** Between two workloads. */
  step(what: string): void {
    this.#latest = undefined;
    this.#step = { what, from: systemClock.monotonic() };
    if (this.#out.isTTY) this.#show();
  }

  update(progress: WorkloadProgress): void {
    this.#step = undefined;
    this.#latest = progress;
    const phase = `${progress.label} ${progress.phase}`;
    // Judging keeps the process busy: it is said beforehand.
    if (phase !== this.#phase && (this.#out.isTTY || progress.phase === 'verify')) this.#show();
    this.#phase = phase;
  }

  workload(result: WorkloadResult): void {
    this.#latest = undefined;
    this.#clear();
    this.#out.write(`${forTerminal(workloadLine(result))}\n`);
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
    return `${this.#step.what}, for ${((now - this.#step.from) / 1000).toFixed(0)} s`;
  }

  #clear(): void {
    if (this.#out.isTTY) this.#out.write('\r\u001b[2K');
  }
}
