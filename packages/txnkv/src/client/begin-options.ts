import type { CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import type { TransactionOptions } from '../transaction/transaction-options.js';
import { transactionOptionNames } from '../transaction/transaction-options.js';

export interface BeginOptions extends CallOptions, TransactionOptions {
  /**
   * Begin at this timestamp instead of a new one; PD must have issued it. It identifies the transaction, so only one transaction that
   * writes or locks may use it. Each key costs one more request, which rejects reuse with `InvalidArgumentError`. Never write
   * with the timestamp of a transaction that is still open in another client: that one cannot detect it.
   */
  readonly startTs?: bigint | undefined;
}

export const beginOptionNames: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...transactionOptionNames,
  'startTs' satisfies keyof BeginOptions,
]);
