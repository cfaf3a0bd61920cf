import { spawn } from 'node:child_process';
import type { ChildProcess, StdioOptions } from 'node:child_process';
import { appendFileSync, closeSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/** The options of `ServerProcess`. */
export interface ServerProcessOptions {
  /** The program and its arguments or, except on Windows, a shell command line. The program must stay in the foreground. */
  readonly command: string | readonly [program: string, ...args: string[]];
  /** The environment variables. @default those of this process */
  readonly env?: NodeJS.ProcessEnv | undefined;
  /** The working directory. @default that of this process */
  readonly cwd?: string | undefined;
  /** The user to run as. @default that of this process */
  readonly uid?: number | undefined;
  /** The group to run as. @default that of this process */
  readonly gid?: number | undefined;
  /**
   * Whether the server gets a separate process group. Signals from this class then reach all of its processes, and
   * Ctrl-C in the terminal reaches none. It is ignored on Windows, which has no such groups. @default true
   */
  readonly detached?: boolean | undefined;
  /** The streams, as for `spawn`. `output` and `readyLine` see only pipes. @default ['ignore', 'pipe', 'pipe'] */
  readonly stdio?: StdioOptions | undefined;
  /** A file to which the server appends its standard output and error directly. It replaces `stdio`. */
  readonly logFile?: string | undefined;
  /** Matches the line of output that `untilReady` waits for. */
  readonly readyLine?: RegExp | undefined;
  /** Called with a cause such as `exited with 1` if the server fails to start, or exits without having been stopped. */
  readonly onCrash?: ((cause: string) => void) | undefined;
}

/** The state of one start of the server. */
interface Run {
  readonly child: ChildProcess;
  /** Resolves to the line that matched `readyLine`. */
  readonly ready: Promise<string>;
  /** Resolves to the cause of the exit, after the output has been read. */
  readonly closed: Promise<string>;
  state: 'running' | 'stopping' | 'exited';
}

/** The number of output characters that are kept. */
const keptOutput = 4000;
/** The maximum wait for the server's other processes after it has exited, and the polling interval, in milliseconds. */
const exitTimeoutMs = 5_000;
const pollMs = 10;

/** A server in a child process that a test can kill, pause and restart with its existing data. */
export class ServerProcess implements AsyncDisposable {
  readonly #options: ServerProcessOptions;
  readonly #clock: Clock;
  readonly #detached: boolean;
  #run: Run;
  #output = '';

  /** Starts the server. A failure to start is reported in `output`. */
  constructor(options: ServerProcessOptions, deps: { readonly clock?: Clock | undefined } = {}) {
    const isWindows = process.platform === 'win32';
    // A kill would end only the shell there, and leave the server running.
    if (isWindows && typeof options.command === 'string')
      throw new TypeError('on Windows, command must be an array of the program and its arguments');
    this.#options = options;
    this.#clock = deps.clock ?? systemClock;
    this.#detached = !isWindows && (options.detached ?? true);
    this.#run = this.#launch();
  }

  /** Whether the process has started and not exited. */
  get running(): boolean {
    return this.#run.state !== 'exited';
  }

  /** The most recent output of the server. */
  get output(): string {
    return this.#output;
  }

  /** The process of the latest start, for its ID, exit code, streams and IPC channel. */
  get child(): ChildProcess {
    return this.#run.child;
  }

  /** Restarts the server, unless it is running. */
  start(): void {
    if (!this.running) this.#run = this.#launch();
  }

  /**
   * Resolves to the first line since the latest start that matches `readyLine`, even if it was printed before this
   * call. Rejects with the last output if the server exits without printing one.
   */
  async untilReady(): Promise<string> {
    if (this.#options.readyLine === undefined) throw new TypeError('untilReady() needs the option readyLine');
    const { child, ready, closed } = this.#run;
    const failed = closed.then((cause) => {
      throw new Error(`${child.spawnargs.join(' ').slice(0, 200)} ${cause}: ${this.#output.slice(-2000)}`);
    });
    return Promise.race([ready, failed]);
  }

  /** Kills the server with SIGKILL. Data that it has passed to the operating system survives. */
  kill(): Promise<void> {
    return this.stopWith('SIGKILL');
  }

  /** Suspends the server until `resume`. Its connections stay open. Windows cannot suspend a process. */
  pause(): void {
    this.#signal('SIGSTOP');
  }

  /** Continues a paused server. */
  resume(): void {
    if (process.platform !== 'win32') this.#signal('SIGCONT');
  }

  /** Stops the server with SIGTERM, and kills it if it is still running after `graceMs`. */
  async stop(graceMs = 10_000): Promise<void> {
    const late = this.#clock.setTimer(graceMs, () => this.#signal('SIGKILL'));
    await this.stopWith('SIGTERM');
    late.cancel();
  }

  /** Sends a signal, and waits without a time limit until the server has exited and its output has been read. */
  async stopWith(signal: NodeJS.Signals): Promise<void> {
    const run = this.#run;
    const group = this.running && this.#detached ? run.child.pid : undefined;
    if (this.running) run.state = 'stopping';
    this.#signal(signal);
    // A paused process handles the signal only after it has been resumed.
    this.resume();
    await run.closed;
    if (group !== undefined) await this.#untilGone(group);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #launch(): Run {
    const child = this.#spawn();
    const run: Run = { child, ready: this.#read(child), closed: this.#untilClosed(child), state: 'running' };
    const cancelKill = atExit(() => this.#signal('SIGKILL'));
    onEnd(child, (cause) => {
      const isCrash = run.state === 'running';
      run.state = 'exited';
      cancelKill();
      const { logFile, onCrash } = this.#options;
      if (child.pid === undefined) {
        this.#keep(cause);
        if (logFile !== undefined) appendFileSync(logFile, `${cause}\n`);
      }
      if (isCrash) onCrash?.(cause);
    });
    return run;
  }

  #spawn(): ChildProcess {
    const { command, env, cwd, uid, gid, logFile, stdio = ['ignore', 'pipe', 'pipe'] } = this.#options;
    const shell = typeof command === 'string';
    const [program, ...args] = shell ? [inPlaceOfShell(command)] : command;
    const options = { shell, detached: this.#detached, env, cwd, uid, gid };
    const log = logFile === undefined ? undefined : openSync(logFile, 'a');
    try {
      return spawn(program!, args, { ...options, stdio: log === undefined ? stdio : ['ignore', log, log] });
    } finally {
      if (log !== undefined) closeSync(log);
    }
  }

  /** Records the output, and resolves to its first line that matches `readyLine`. */
  #read({ stdout, stderr }: ChildProcess): Promise<string> {
    const { readyLine } = this.#options;
    return new Promise((resolve) => {
      for (const input of [stdout, stderr]) {
        if (!input) continue;
        input.on('data', (chunk: Buffer) => this.#keep(chunk.toString()));
        if (readyLine !== undefined)
          createInterface({ input }).on('line', (line) => line.search(readyLine) >= 0 && resolve(line));
      }
    });
  }

  #keep(text: string): void {
    this.#output = (this.#output + text).slice(-keptOutput);
  }

  /** The wait for the end of the output is limited, because a process that outlives the server can hold its pipes. */
  #untilClosed(child: ChildProcess): Promise<string> {
    return new Promise((resolve) => {
      onEnd(child, (cause) => {
        const limit = this.#clock.setTimer(exitTimeoutMs, () => resolve(cause));
        child.once('close', () => {
          limit.cancel();
          resolve(cause);
        });
      });
    });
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
    const { pid } = this.#run.child;
    if (pid === undefined || !this.running) return;
    try {
      process.kill(this.#detached ? -pid : pid, signal);
    } catch (error) {
      // The process has just exited.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

/** Calls `listener` when the process has exited or has failed to start. */
function onEnd(child: ChildProcess, listener: (cause: string) => void): void {
  if (child.pid === undefined) child.once('error', (error) => listener(`did not start (${error.message})`));
  else child.once('exit', (code, signal) => listener(`exited with ${code ?? signal}`));
}

/** One listener serves all servers, because Node warns about more than ten. */
const exitActions = new Set<() => void>();
const runExitActions = (): void => exitActions.forEach((action) => action());

/** Runs `action` if this process exits before the returned function is called. */
function atExit(action: () => void): () => void {
  if (exitActions.size === 0) process.once('exit', runExitActions);
  exitActions.add(action);
  return () => {
    exitActions.delete(action);
    if (exitActions.size === 0) process.off('exit', runExitActions);
  };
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
