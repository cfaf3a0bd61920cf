import type { TransactionIsolation } from '../state/transaction-core.js';

/** A serializable read can fail if it outlasts the commit. That must not end the process if it was abandoned. */
export function abandonable<T>(isolation: TransactionIsolation | undefined, read: Promise<T>): Promise<T> {
  if (isolation === 'serializable') read.catch(() => undefined);
  return read;
}
