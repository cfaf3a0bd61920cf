import { EndableIterator } from '@tikv-client/runtime';
import type { TxnPair } from '../snapshot/snapshot-options.js';
import type { TransactionCore } from '../state/transaction-core.js';

/** Ends an iteration with an error when the transaction ends: its buffer may be empty by then. */
export function whileActive(
  core: TransactionCore,
  pairs: AsyncIterableIterator<TxnPair>,
): AsyncIterableIterator<TxnPair> {
  return new EndableIterator(steps(core, pairs), () => void pairs.return?.().catch(() => undefined));
}

async function* steps(core: TransactionCore, pairs: AsyncIterable<TxnPair>): AsyncGenerator<TxnPair, void, undefined> {
  for await (const pair of pairs) {
    core.assertActive();
    yield pair;
    core.assertActive();
  }
}
