import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Duplex } from 'node:stream';
import type { Clock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import { NotRecordedError, SqlError } from '@tikv-client/sql-session';
import { createMessageConnection, ResponseError, StreamMessageReader, StreamMessageWriter } from 'vscode-jsonrpc/node';
import type { MessageConnection } from 'vscode-jsonrpc/node';

/** The Python interpreter cannot be started. */
export class PythonMissingError extends Error {
  override readonly name = 'PythonMissingError';
}

/** The process of a plugin (a Python file of test handlers) exited unexpectedly. */
export class PythonEndedError extends Error {
  override readonly name = 'PythonEndedError';
}

export interface PythonProcessOptions {
  /** The interpreter. */
  readonly python: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly clock: Clock;
  /** Handles a request from the plugin. `errorData` encodes a rejection. */
  readonly handle: (method: string, parameters: unknown) => Promise<unknown>;
  readonly onPhase: (phase: string) => void;
  /** Called for each statement that is sent to a mock connection. */
  readonly onStatement: (sent: { readonly name: string; readonly statement: string }) => void;
}

/** The number of characters kept from the end of a plugin's output. */
const keptOutput = 64 * 1024;

/**
 * A Python process that runs python/bridge.py, which loads a plugin and runs its handlers. JSON-RPC uses a dedicated
 * socket, the child's descriptor 3, so a plugin may freely print, read its input and start processes.
 */
export class PythonProcess {
  readonly #child: ChildProcess;
  readonly #connection: MessageConnection;
  readonly #clock: Clock;
  /** Rejects when the process exits. */
  readonly #ended: Promise<never>;
  #output = '';
  #closing = false;

  private constructor(child: ChildProcess, { handle, onPhase, onStatement, clock }: PythonProcessOptions) {
    this.#child = child;
    this.#clock = clock;
    const pipe = child.stdio[3] as Duplex;
    pipe.on('error', () => undefined);
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#output = (this.#output + text).slice(-keptOutput);
      });
    this.#ended = new Promise((_, reject) => {
      child.once('close', (code, signal) => reject(new PythonEndedError(this.#describeExit(code, signal))));
      child.once('exit', () => this.#killGroup());
    });
    this.#ended.catch(() => undefined);
    this.#connection = createMessageConnection(new StreamMessageReader(pipe), new StreamMessageWriter(pipe));
    this.#connection.onError(() => undefined);
    this.#connection.onNotification('phase', ({ phase }: { readonly phase: string }) => onPhase(phase));
    this.#connection.onNotification('noted', onStatement);
    for (const method of ['connect', 'query', 'blocked', 'reconnect', 'close', 'fault', 'heal']) {
      this.#connection.onRequest(method, async (parameters: unknown) => {
        try {
          return await handle(method, parameters);
        } catch (error) {
          throw new ResponseError(1, serverMessageOf(error), errorData(error));
        }
      });
    }
    this.#connection.listen();
  }

  /** Throws PythonMissingError. */
  static async start(options: PythonProcessOptions): Promise<PythonProcess> {
    // The bridge needs a socket as its descriptor 3, SIGUSR1 and a process group.
    if (process.platform === 'win32')
      throw new PythonMissingError('Python plugins are not supported on Windows: run the harness in WSL');
    const folder = dirname(createRequire(import.meta.url).resolve('@tikv-client/test-harness/package.json'));
    const child = spawn(options.python, [join(folder, 'python/bridge.py')], {
      // A separate process group, so that the plugin's children are killed with it.
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
      env: { ...options.environment, PYTHONUNBUFFERED: '1', PYTHONIOENCODING: 'utf-8' },
    });
    await new Promise<void>((resolve, reject) => {
      child.once('spawn', resolve);
      child.once('error', (cause) =>
        reject(
          new PythonMissingError(
            `${options.python} cannot be started (${(cause as NodeJS.ErrnoException).code ?? cause.message}): install Python 3.8 or later, or specify the interpreter with --python`,
            { cause },
          ),
        ),
      );
    });
    return new PythonProcess(child, options);
  }

  /** Sends a request to the bridge. Rejects with PythonEndedError if the process exits first. */
  async request<T>(method: string, parameters: unknown): Promise<T> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return this.#ended;
    return Promise.race([this.#connection.sendRequest<T>(method, parameters), this.#ended]);
  }

  /** Returns the process's output since the last call. */
  async takeOutput(): Promise<string> {
    // Output written before a response or an exit is already in the pipes, but may not have been read yet. Yield to the
    // event loop eight times: each iteration reads one JSON-RPC notification, and a handler sends five.
    for (let turn = 0; turn < 8; turn++) await new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
    const output = this.#output;
    this.#output = '';
    return output;
  }

  /** Makes a hung process print its stack, then kills it. Returns the stack, which may be empty. */
  async dumpStackAndClose(): Promise<string> {
    const printed = this.#output;
    this.#output = '';
    this.#child.kill('SIGUSR1');
    for (let tries = 0; tries < 50 && !this.#output.includes('most recent call first'); tries++)
      await this.#clock.sleep(10);
    await this.#clock.sleep(10);
    const stack = this.#output;
    this.#output = printed;
    await this.close();
    return stack;
  }

  async close(): Promise<void> {
    this.#closing = true;
    this.#connection.dispose();
    this.#killGroup();
    await this.#ended.catch(() => undefined);
  }

  #killGroup(): void {
    try {
      if (this.#child.pid !== undefined) process.kill(-this.#child.pid, 'SIGKILL');
    } catch {
      // The process group has already exited.
    }
  }

  #describeExit(code: number | null, signal: NodeJS.Signals | null): string {
    if (this.#closing) return 'python3 was stopped';
    return signal === null ? `python3 exited with code ${code}` : `python3 was killed by ${signal}`;
  }
}

function serverMessageOf(error: unknown): string {
  return error instanceof Error && 'serverMessage' in error ? String(error.serverMessage) : messageOf(error);
}

function errorData(error: unknown): unknown {
  // A statement that the recording lacks is reported like a mock statement with no stubbed result. If it were reported
  // as a server error, a plugin that expects an error could pass by mistake.
  if (error instanceof NotRecordedError) return { unanswered: true };
  if (error instanceof RangeError) return { wrongCall: true };
  return error instanceof SqlError
    ? { errno: error.errno, sqlState: error.sqlState, errorClass: error.class }
    : undefined;
}
