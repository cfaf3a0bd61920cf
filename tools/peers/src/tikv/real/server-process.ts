import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';

/** Servers that must not outlive the runner, even if it exits on an uncaught error. */
const running = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** A `pd-server` or `tikv-server` that can be killed, paused and restarted. Its output goes to a log file. */
export class ServerProcess {
  readonly #program: string;
  readonly #args: readonly string[];
  readonly #logFile: string;
  #child: ChildProcess | undefined;
  #crash: string | undefined;

  constructor(program: string, args: readonly string[], logFile: string) {
    this.#program = program;
    this.#args = args;
    this.#logFile = logFile;
  }

  /** Describes the first exit that `kill` did not cause. */
  get crash(): string | undefined {
    return this.#crash;
  }

  /** Does nothing if the process is running. */
  start(): void {
    if (this.#child !== undefined) return;
    const log = openSync(this.#logFile, 'a');
    const child = spawn(this.#program, this.#args, { stdio: ['ignore', log, log] });
    closeSync(log);
    this.#child = child;
    running.add(child);
    const onEnd = (cause: string): void => {
      running.delete(child);
      if (this.#child !== child) return;
      this.#child = undefined;
      this.#crash ??= `${basename(this.#program)} ${cause}: ${this.#fatalLine()}`;
    };
    child.once('error', (error) => onEnd(`did not start (${error.message})`));
    child.once('exit', (code, signal) => onEnd(`exited with ${code ?? signal}`));
  }

  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }

  #fatalLine(): string {
    const lines = readFileSync(this.#logFile, 'utf8').trimEnd().split('\n');
    return (lines.findLast((line) => line.includes('[FATAL]')) ?? lines.at(-1) ?? '').slice(0, 400);
  }
}
