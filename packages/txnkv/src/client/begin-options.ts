import type { CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { TransactionOptions } from '../transaction/transaction-options.js';
import { transactionOptionNames } from '../transaction/transaction-options.js';

/** Options of `begin`. */
export interface BeginOptions extends CallOptions, TransactionOptions {
  /**
   * `begin` only. Starts at this timestamp, which PD must have issued. The timestamp identifies the transaction, so
   * only one transaction that writes or locks may use it. Each key that is written or locked costs an extra request,
   * which detects reuse and then fails with `InvalidArgumentError`. Never write with the timestamp of a transaction
   * that is still open in another client, because that client cannot detect the reuse.
   * @default a new timestamp
   */
  readonly startTs?: bigint | undefined;
}

export const beginOptionNames: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...transactionOptionNames,
  'startTs' satisfies keyof BeginOptions,
]);
