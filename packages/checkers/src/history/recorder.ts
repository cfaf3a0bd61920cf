import type { Attempt, AttemptOutcome } from './attempt.js';
import { entriesOf } from './attempt.js';
import type { HistoryEntry, RegisterInput, RegisterOp, RegisterOutput } from './entry.js';

/** The position in a history at which an attempt (one request of a client) was sent. */
export interface HistoryMark {
  /** The position in the history's total order. */
  readonly index: number;
  /** The time in milliseconds, on the history's clock. */
  readonly time: number;
}

/**
 * A handle that completes an attempt in progress. Only the first completion counts. If no method is called, the attempt
 * stays open: its outcome is unknown.
 */
export interface RecordedAttempt {
  /** Records success and its output. */
  ok(output?: RegisterOutput): void;
  /** Records a failure. Call it only if the attempt certainly had no effect. */
  fail(): void;
  /** Records that the outcome is unknown. This is equivalent to never completing the attempt. */
  info(): void;
}

/** The options of `HistoryRecorder`. */
export interface RecorderOptions {
  /** Returns monotonic time in milliseconds, such as `clock.monotonic()`. */
  readonly time: () => number;
  /**
   * The maximum number of attempts in memory. Whenever it is exceeded, the recorder drops the whole history of a random
   * half of the keys. The remaining histories are complete, and `coverage()` reports their share.
   * @default 1000000
   */
  readonly maxAttempts?: number | undefined;
  /** The seed that, with each key's text, selects the keys to drop. @default 0 */
  readonly seed?: number | undefined;
}

interface MutableAttempt extends Attempt {
  output: RegisterOutput | undefined;
  outcome: AttemptOutcome;
  completed: number;
  completedTime: number;
}

/**
 * A recorder for register operations. It groups their attempts by key.
 *
 * @example
 * ```ts
 * const recorder = new HistoryRecorder({ time: () => performance.now() });
 * const put = recorder.invoke('writer', 'put', 'k', { value: '1' });
 * put.ok();
 * const { ok } = checkLinearizability(recorder.history());
 * ```
 */
export class HistoryRecorder {
  readonly #time: () => number;
  readonly #maxAttempts: number;
  readonly #seed: number;
  /** The attempts of each key, or `null` if the key was dropped. */
  readonly #keys = new Map<string, MutableAttempt[] | null>();
  #sampled = 2 ** 32;
  #next = 0;
  #ids = 0;
  #kept = 0;
  #seen = 0;

  constructor(options: RecorderOptions) {
    this.#time = options.time;
    this.#maxAttempts = options.maxAttempts ?? 1_000_000;
    this.#seed = options.seed ?? 0;
  }

  /**
   * Returns the current position. Pass it to `invoke` later if a request's keys are known only from its response, as
   * for a scan.
   */
  mark(): HistoryMark {
    return { index: this.#next++, time: this.#time() };
  }

  /** Records that an attempt was sent. */
  invoke(
    process: string | number,
    op: RegisterOp,
    key: string,
    input: RegisterInput = {},
    at?: HistoryMark,
  ): RecordedAttempt {
    this.#seen += 1;
    const list = this.#listOf(key);
    if (list === null) return untracked;
    const mark = at ?? this.mark();
    const attempt: MutableAttempt = {
      id: this.#ids++,
      process,
      op,
      key,
      input,
      output: undefined,
      outcome: 'info',
      invoked: mark.index,
      completed: Infinity,
      invokedTime: mark.time,
      completedTime: Infinity,
    };
    list.push(attempt);
    this.#kept += 1;
    if (this.#kept > this.#maxAttempts) this.#halve();
    return this.#ending(attempt);
  }

  /** Returns whether the history of `key` is still kept. */
  tracks(key: string): boolean {
    return this.#listOf(key) !== null;
  }

  /** Returns the attempts of every kept key, in invocation order. */
  byKey(): Map<string, readonly Attempt[]> {
    const result = new Map<string, readonly Attempt[]>();
    for (const [key, list] of this.#keys) {
      if (list !== null && list.length > 0)
        result.set(
          key,
          [...list].sort((a, b) => a.invoked - b.invoked),
        );
    }
    return result;
  }

  /** Returns the kept attempts as history entries. */
  history(): HistoryEntry[] {
    return entriesOf([...this.byKey().values()].flat());
  }

  /** Returns how many keys and attempts were recorded, and how many of them are kept. */
  coverage(): {
    readonly keys: number;
    readonly keptKeys: number;
    readonly attempts: number;
    readonly keptAttempts: number;
  } {
    let keptKeys = 0;
    for (const list of this.#keys.values()) if (list !== null) keptKeys += 1;
    return { keys: this.#keys.size, keptKeys, attempts: this.#seen, keptAttempts: this.#kept };
  }

  #ending(attempt: MutableAttempt): RecordedAttempt {
    let ended = false;
    const end = (outcome: AttemptOutcome, output?: RegisterOutput): void => {
      if (ended) return;
      ended = true;
      if (outcome === 'info') return;
      attempt.outcome = outcome;
      attempt.output = output;
      attempt.completed = this.#next++;
      attempt.completedTime = this.#time();
    };
    return { ok: (output) => end('ok', output), fail: () => end('fail'), info: () => end('info') };
  }

  #listOf(key: string): MutableAttempt[] | null {
    let list = this.#keys.get(key);
    if (list === undefined) {
      list = hashOf(key, this.#seed) < this.#sampled ? [] : null;
      this.#keys.set(key, list);
    }
    return list;
  }

  #halve(): void {
    while (this.#kept > this.#maxAttempts && this.#sampled >= 1) {
      this.#sampled /= 2;
      for (const [key, list] of this.#keys) {
        if (list !== null && hashOf(key, this.#seed) >= this.#sampled) {
          this.#kept -= list.length;
          this.#keys.set(key, null);
        }
      }
    }
  }
}

const untracked: RecordedAttempt = { ok: () => undefined, fail: () => undefined, info: () => undefined };

function hashOf(key: string, seed: number): number {
  let hash = 0x811c9dc5 ^ seed;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
