import type { EntryKind } from '../entry.js';
import type { Value } from '../value.js';

/** An element of a list. It must be unique among the appends to that list in one history. */
export type ListElement = string | number;

/**
 * One step of a transaction on a key or range. Registers are read and written, lists are appended to, and accounts hold
 * integers.
 *
 * The result of a read is absent until the transaction reports it. `current` marks a pessimistic transaction's locking
 * read, which sees the data committed when the lock is granted instead of the snapshot.
 */
export type TransactionStep =
  | { readonly op: 'get'; readonly key: string; readonly value?: Value | undefined; readonly current?: boolean }
  | { readonly op: 'put'; readonly key: string; readonly value: Value }
  | {
      readonly op: 'scan';
      readonly start: string;
      /** The exclusive end of the range. An empty string means no bound. */
      readonly end: string;
      readonly limit: number;
      readonly pairs?: ReadonlyArray<readonly [key: string, value: string]> | undefined;
    }
  | { readonly op: 'append'; readonly key: string; readonly element: ListElement }
  | {
      readonly op: 'list';
      readonly key: string;
      readonly elements?: readonly ListElement[] | undefined;
      readonly current?: boolean;
    }
  | { readonly op: 'add'; readonly key: string; readonly amount: number; readonly found?: number | undefined }
  | { readonly op: 'balance'; readonly key: string; readonly found?: number | undefined };

/** The plan of a transaction, recorded when it begins. */
export interface TransactionInput {
  /** The name by which the data refers to the transaction, as a transfer's record does. */
  readonly id?: string | undefined;
  /** The planned steps, without the results of reads. If the outcome stays unknown, the history has only these. */
  readonly steps: readonly TransactionStep[];
  /** The locking mode. @default 'optimistic' */
  readonly mode?: 'optimistic' | 'pessimistic' | undefined;
  /** The snapshot's timestamp in decimal, if it is known. */
  readonly startTs?: string | undefined;
}

/** The result of a committed transaction. */
export interface TransactionOutput {
  /** The steps performed, with the results of reads. @default the steps of the input */
  readonly steps?: readonly TransactionStep[] | undefined;
  /** The start timestamp in decimal. */
  readonly startTs?: string | undefined;
  /** The commit timestamp in decimal. It is absent if nothing was written, or if the client did not report it. */
  readonly commitTs?: string | undefined;
}

/**
 * One line of a history for a transaction. Its `kind` is `ok` if the transaction committed, and `fail` if it never
 * will. With `info`, or without a completion entry, it may have committed or may still commit.
 */
export interface TransactionEntry {
  /** The position in the history's total order. */
  readonly index: number;
  /** The time in milliseconds, on the history's clock. */
  readonly time: number;
  /** The client that sent the request. It is used only for display. */
  readonly process: string | number;
  /** The id that links the transaction's invocation and completion. */
  readonly attempt: number;
  /** Whether this is an invocation or a completion, and with which outcome. */
  readonly kind: EntryKind;
  /** The marker that distinguishes a transaction from a register operation. */
  readonly op: 'transaction';
  /** The plan of the transaction. */
  readonly input: TransactionInput;
  /** The result. Only `ok` entries have one. */
  readonly output?: TransactionOutput | undefined;
}
