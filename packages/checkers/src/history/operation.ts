import type { AttemptOutcome } from './attempt.js';

/** An operation of any system, with its invocation and completion joined. It is the input of `checkModel`. */
export interface Operation<Input, Output> {
  /** The client that sent the request. It is used only for display. */
  readonly process: string | number;
  /** The arguments of the operation. */
  readonly input: Input;
  /** The result, if the outcome is `ok`. */
  readonly output: Output | undefined;
  /** Whether it succeeded, failed or has an unknown outcome. */
  readonly outcome: AttemptOutcome;
  /** The position of the invocation in the history. */
  readonly invoked: number;
  /**
   * The position of the completion. `Infinity` marks an open operation, which may take effect at any later time, or
   * never.
   */
  readonly completed: number;
}

/**
 * A handle that completes an operation in progress. Only the first completion counts. If neither method is called, the
 * operation stays open: its outcome is unknown.
 */
export interface RecordedOperation<Output> {
  /** Records success and its output. */
  ok(output: Output): void;
  /** Records a failure. Call it only if the operation certainly had no effect. */
  fail(): void;
}

/** A recorder for the operations of any system, to be checked with `checkModel`. */
export class OperationRecorder<Input, Output> {
  readonly #operations: Operation<Input, Output>[] = [];
  #next = 0;

  /** Records that an operation was sent. */
  begin(process: string | number, input: Input): RecordedOperation<Output> {
    const at = this.#operations.length;
    const open = { process, input, output: undefined, outcome: 'info', invoked: this.#next++ } as const;
    this.#operations.push({ ...open, completed: Infinity });
    const end = (outcome: AttemptOutcome, output: Output | undefined): void => {
      if (this.#operations[at]?.completed !== Infinity) return;
      this.#operations[at] = { ...open, output, outcome, completed: this.#next++ };
    };
    return { ok: (output) => end('ok', output), fail: () => end('fail', undefined) };
  }

  /** Returns the operations recorded so far, in invocation order. */
  operations(): readonly Operation<Input, Output>[] {
    return [...this.#operations];
  }
}
