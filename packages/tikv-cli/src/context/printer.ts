import type { Clock } from 'tikv-client';
import { escapeMessage, toJson } from '../format/escape.js';
import { toLongJson } from '../format/long-text.js';
import type { LongText } from '../format/long-text.js';
import type { CommandIo } from './io.js';

/** Lines are batched up to this many characters, because each write is a system call. */
const batchLength = 2 ** 16;
const progressIntervalMs = { terminal: 200, log: 5000 };
const clearLine = '\r\u001b[K';

/** The reader of stdout is gone. */
export class StdoutClosedError extends Error {
  override readonly name = 'StdoutClosedError';
  readonly code = 'EPIPE';
}

/** Writes results to stdout as text or JSON lines, and messages and progress to stderr. */
export class Printer {
  readonly #io: CommandIo;
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #json: boolean;
  readonly #quiet: boolean;
  #pending = '';
  #progressAt: number;
  #showsProgress = false;

  constructor(io: CommandIo, clock: Clock, signal: AbortSignal, flags: { json?: boolean; quiet?: boolean }) {
    this.#io = io;
    this.#clock = clock;
    this.#signal = signal;
    this.#json = flags.json === true;
    this.#quiet = flags.quiet === true;
    this.#progressAt = clock.monotonic();
  }

  /** Queues one result as a line. Only the requested form is computed. `text` must already be escaped. */
  async result(text: () => LongText, json: () => object): Promise<void> {
    const line = this.#json ? toLongJson(json()) : text();
    for (const piece of typeof line === 'string' ? [line] : line) {
      if (this.#pending.length >= batchLength) await this.flush();
      this.#pending += piece;
    }
    this.#pending += '\n';
  }

  async flush(): Promise<void> {
    this.#toStderr('');
    const text = this.#pending;
    this.#pending = '';
    if (text !== '') await this.write(text);
  }

  /**
   * Writes to stdout unchanged. An interruption ends the wait for a reader that has stalled.
   *
   * @throws StdoutClosedError
   */
  async write(chunk: string | Uint8Array): Promise<void> {
    try {
      await untilAborted(Promise.resolve(this.#io.stdout.write(chunk)), this.#signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException | undefined)?.code !== 'EPIPE') throw error;
      throw new StdoutClosedError('stdout was closed', { cause: error });
    }
  }

  /** Prints a status message, unless `--quiet` is set. */
  note(message: string): void {
    if (!this.#quiet) this.#toStderr(`${escapeMessage(message)}\n`);
  }

  warn(message: string): void {
    this.#toStderr(`${this.#json ? toJson({ warning: message }) : `warning: ${escapeMessage(message)}`}\n`);
  }

  error(message: string, fields: object): void {
    this.#toStderr(`${this.#json ? toJson({ error: message, ...fields }) : `error: ${escapeMessage(message)}`}\n`);
  }

  /** Shows progress: in place on a terminal, and otherwise as a line every few seconds. */
  progress(message: () => string): void {
    const isTerminal = this.#io.stderr.isTerminal === true;
    const now = this.#clock.monotonic();
    if (this.#quiet || now - this.#progressAt < progressIntervalMs[isTerminal ? 'terminal' : 'log']) return;
    this.#progressAt = now;
    this.#toStderr(isTerminal ? message() : `${message()}\n`);
    this.#showsProgress = isTerminal;
  }

  #toStderr(text: string): void {
    const chunk = (this.#showsProgress ? clearLine : '') + text;
    this.#showsProgress = false;
    if (chunk !== '') writeMessage(this.#io, chunk);
  }
}

/** Writes to stderr. A failure has nowhere to be reported, and must not stop a restore. */
export function writeMessage(io: CommandIo, text: string): void {
  void (async () => io.stderr.write(text))().catch(() => undefined);
}

/** Settles as `work` does, or rejects with the signal's reason if that comes first. */
export async function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  let onAbort = (): void => undefined;
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(signal.reason as Error);
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
  try {
    return await Promise.race([work, aborted]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
