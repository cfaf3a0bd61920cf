/** etcd's default limit on the operations in one transaction. */
export const maxTxnOperations = 128;

/** Splits items into chunks that each fit in one transaction. */
export function chunks<Item>(items: readonly Item[]): Item[][] {
  return Array.from({ length: Math.ceil(items.length / maxTxnOperations) }, (_, at) =>
    items.slice(at * maxTxnOperations, (at + 1) * maxTxnOperations),
  );
}
