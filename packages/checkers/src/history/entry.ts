import type { Value } from './value.js';

/**
 * The kind of a history entry.
 *
 * - `invoke`: the request was sent.
 * - `ok`: it succeeded, and its output is known.
 * - `fail`: it certainly had no effect.
 * - `info`: its outcome is unknown. The request stays open: it may take effect at any later time, or never.
 *
 * An attempt without a completion entry is open too.
 */
export type EntryKind = 'invoke' | 'ok' | 'fail' | 'info';

/** An operation on a register, which is one key that is read, written, deleted or swapped. */
export type RegisterOp = 'get' | 'put' | 'delete' | 'compareAndSwap';

/** The arguments of a register operation. */
export interface RegisterInput {
  /** The value that `put` or `compareAndSwap` writes. */
  readonly value?: Value | undefined;
  /** The value that `compareAndSwap` expects. `null` expects the key to be absent. */
  readonly expected?: Value | undefined;
}

/** The result of a register operation. */
export interface RegisterOutput {
  /** The value that `get` returned or `compareAndSwap` found. Undefined if the server did not report it. */
  readonly value?: Value | undefined;
  /** Whether `compareAndSwap` wrote. */
  readonly swapped?: boolean | undefined;
}

/**
 * One line of a history, in the plain JSON format that all checkers share. An entry belongs to an attempt, which is one
 * request that was sent. A call that the client retries has several attempts.
 */
export interface HistoryEntry {
  /** The position in the history's total order. It is unique among the entries of one key. */
  readonly index: number;
  /**
   * The time in milliseconds, on one clock for the whole history. It is used for display and merging: `index` defines
   * the order.
   */
  readonly time: number;
  /** The client that sent the request. It is used only for display. */
  readonly process: string | number;
  /** The id that links an attempt's invocation and completion. */
  readonly attempt: number;
  /** Whether this is an invocation or a completion, and with which outcome. */
  readonly kind: EntryKind;
  /** The operation. */
  readonly op: RegisterOp;
  /** The key, as `keyOf` represents it. */
  readonly key: string;
  /** The arguments of the operation. */
  readonly input: RegisterInput;
  /** The result. Only `ok` entries have one. */
  readonly output?: RegisterOutput | undefined;
}
