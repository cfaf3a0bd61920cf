import type { TransactionIsolation } from '../state/transaction-core.js';

/** A serializable commit fails a slow point read. That must not end the process if the caller has abandoned the read. */
export function abandonable<T>(isolation: TransactionIsolation, read: Promise<T>): Promise<T> {
  if (isolation === 'serializable') read.catch(() => undefined);
  return read;
}
