import { TxnAbortedError } from './key-errors.js';

/** @deprecated Use `TxnAbortedError`, which is the same class. Its `code` is `KEY_TXN_ABORTED`. */
export const AbortError = TxnAbortedError;
/** @deprecated Use `TxnAbortedError`. */
export type AbortError = TxnAbortedError;
