import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/** The options of `ServerProcess`. */
export interface ServerProcessOptions {
  /** The program and its arguments, or a shell command line. The program must stay in the foreground. */
  readonly command: string | readonly [program: string, ...args: string[]];
  /** The environment variables. @default those of this process */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/** The number of output characters that are kept. */
const keptOutput = 4000;
/** The maximum wait for a killed process group to exit after its leader, and the polling interval, in milliseconds. */
const exitTimeoutMs = 5_000;
const pollMs = 10;

/**
 * A server in a child process that a test can kill, pause and restart with its existing data. Signals go to the
 * server's whole process group. It works only on POSIX systems.
 */
export class ServerProcess implements AsyncDisposable {
  readonly #options: ServerProcessOptions;
  readonly #clock: Clock;
  #child: ChildProcess | undefined;
  #output = '';

  /** Starts the server. A failure to start is reported in `output`. */
  constructor(options: ServerProcessOptions, deps: { readonly clock?: Clock | undefined } = {}) {
    this.#options = options;
    this.#clock = deps.clock ?? systemClock;
    this.start();
  }

  /** Whether the process has started and not exited. */
  get running(): boolean {
    return this.#child !== undefined;
  }

  /** The most recent output of the server. */
  get output(): string {
    return this.#output;
  }

  /** Restarts the server, unless it is running. */
  start(): void {
    if (this.#child !== undefined) return;
    const { command, env } = this.#options;
    const [program, ...args] = typeof command === 'string' ? [inPlaceOfShell(command)] : command;
    // In a separate process group, signals reach all of the server's processes, and Ctrl-C in the terminal does not.
    const child = spawn(program!, args, {
      shell: typeof command === 'string',
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env,
    });
    this.#child = child;
    const keep = (text: string): void => {
      this.#output = (this.#output + text).slice(-keptOutput);
    };
    child.stdout.on('data', (chunk: Buffer) => keep(chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => keep(chunk.toString()));
    // Kill the server if this process exits first.
    const killOnExit = (): void => this.#signal('SIGKILL');
    process.once('exit', killOnExit);
    const over = (): void => {
      process.off('exit', killOnExit);
      if (this.#child === child) this.#child = undefined;
    };
    child.once('exit', over);
    child.once('error', (error) => {
      keep(error.message);
      over();
    });
  }

  /** Kills the server with SIGKILL. Data that it has passed to the operating system survives. */
  kill(): Promise<void> {
    return this.#end('SIGKILL');
  }

  /** Suspends the server until `resume`. Its connections stay open. */
  pause(): void {
    this.#signal('SIGSTOP');
  }

  /** Continues a paused server. */
  resume(): void {
    this.#signal('SIGCONT');
  }

  /** Stops the server with SIGTERM, and kills it if it is still running after `graceMs`. */
  async stop(graceMs = 10_000): Promise<void> {
    const late = this.#clock.setTimer(graceMs, () => this.#signal('SIGKILL'));
    await this.#end('SIGTERM');
    late.cancel();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === undefined) return;
    const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
    this.#signal(signal);
    // A paused process handles the signal only after it has been resumed.
    this.resume();
    await ended;
    if (child.pid !== undefined) await this.#untilGone(child.pid);
  }

  /**
   * Waits until the whole process group has exited, for at most `exitTimeoutMs`. The shell of a compound command can
   * exit while the server still holds its files and locks.
   */
  async #untilGone(group: number): Promise<void> {
    const giveUpAt = this.#clock.monotonic() + exitTimeoutMs;
    while (groupExists(group) && this.#clock.monotonic() < giveUpAt) await this.#clock.sleep(pollMs);
  }

  #signal(signal: NodeJS.Signals): void {
    const pid = this.#child?.pid;
    if (pid === undefined) return;
    try {
      process.kill(-pid, signal);
    } catch (error) {
      // The process has just exited.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

function groupExists(group: number): boolean {
  try {
    process.kill(-group, 0);
    return true;
  } catch {
    return false;
  }
}

/**
 * Prefixes a simple command with `exec`, so that the server replaces its shell. Otherwise a kill would end both the
 * shell and the server, and leave no parent to reap the server's process. Some servers refuse to start while their
 * previous process still exists (MySQL: "Another process with pid … is using unix socket file").
 */
function inPlaceOfShell(line: string): string {
  const isProgram = !/[;&|()`\n]/.test(line) && !/^\s*(?:\S*=|(?:[!.]|cd|command|eval|exec|source|time)\s)/.test(line);
  return isProgram ? `exec ${line}` : line;
}
