import { RetryableError, bigint } from 'tikv-client';
import type { CallOptions, RunOptions, TikvClient, Transaction } from 'tikv-client';

/** The arguments of one write. Both keys hold `1`, and lie in different regions. */
export interface Target {
  readonly client: TikvClient;
  readonly keys: readonly [string, string];
  readonly options: CallOptions;
}

export interface Write {
  /** The public method that the row covers, and its variant in parentheses. */
  readonly name: string;
  readonly data: 'raw' | 'txn';
  /**
   * A `truthful` write is atomic, and fails only if nothing was applied. An `idempotent` write may be applied, wholly or
   * in part, although it has failed.
   */
  readonly promise: 'truthful' | 'idempotent';
  /** The values of both keys after the write. */
  readonly after: readonly [string | undefined, string | undefined];
  readonly run: (target: Target) => Promise<unknown>;
}

const rowOf =
  (data: Write['data'], promise: Write['promise']) =>
  (name: string, after: Write['after'], run: Write['run']): Write => ({ name, data, promise, after, run });
const plain = rowOf('raw', 'idempotent');
const atomic = rowOf('raw', 'truthful');
const transaction = rowOf('txn', 'truthful');
const bulk = rowOf('txn', 'idempotent');
const gone = undefined;

async function increment(txn: Transaction, keys: readonly string[]): Promise<void> {
  for (const key of keys) txn.put(key, String(Number(new TextDecoder().decode(await txn.get(key))) + 1));
}

function runWith(settings: RunOptions, keyCount = 2): Write['run'] {
  return ({ client, keys, options }) =>
    client.runTransaction((txn) => increment(txn, keys.slice(0, keyCount)), { ...settings, ...options });
}

/** Every public call that changes keys. */
export const writes: readonly Write[] = [
  plain('raw.put', ['2', '1'], ({ client, keys, options }) => client.raw.put(keys[0], '2', options)),
  plain('raw.batchPut', ['2', '2'], ({ client, keys, options }) =>
    client.raw.batchPut(
      keys.map((key) => ({ key, value: '2' })),
      options,
    ),
  ),
  plain('raw.delete', [gone, '1'], ({ client, keys, options }) => client.raw.delete(keys[0], options)),
  plain('raw.batchDelete', [gone, gone], ({ client, keys, options }) => client.raw.batchDelete(keys, options)),
  plain('raw.deleteRange', [gone, gone], ({ client, keys, options }) =>
    client.raw.deleteRange({ start: keys[0], end: `${keys[1]}~` }, options),
  ),
  atomic('raw.compareAndSwap', ['2', '1'], ({ client, keys, options }) =>
    client.raw.compareAndSwap(keys[0], { previous: '1', value: '2' }, options),
  ),
  atomic('raw.update', ['11', '1'], ({ client, keys, options }) =>
    client.raw.update(keys[0], (value) => `${new TextDecoder().decode(value)}1`, options),
  ),
  atomic('raw.increment', ['2', '1'], ({ client, keys, options }) => client.raw.increment(keys[0], 1n, options)),
  plain('view.put', ['2', '1'], ({ client, keys, options }) =>
    client.raw.prefix('a', bigint()).put(keys[0].slice(1), 2n, options),
  ),
  plain('view.delete', [gone, '1'], ({ client, keys, options }) =>
    client.raw.prefix('a').delete(keys[0].slice(1), options),
  ),
  plain('view.deleteAll', [gone, '1'], ({ client, keys, options }) => client.raw.prefix(keys[0]).deleteAll(options)),
  atomic('view.update', ['2', '1'], ({ client, keys, options }) =>
    client.raw.prefix('a', bigint()).update(keys[0].slice(1), (count = 0n) => count + 1n, options),
  ),
  transaction('client.runTransaction (one-phase commit)', ['2', '1'], runWith({}, 1)),
  transaction('client.runTransaction (async commit)', ['2', '2'], runWith({})),
  transaction('client.runTransaction (two-phase commit)', ['2', '2'], runWith({ asyncCommit: false })),
  transaction('client.runTransaction (pessimistic)', ['2', '2'], ({ client, keys, options }) =>
    client.runTransaction(
      async (txn) => {
        await txn.lockKeys(keys);
        await increment(txn, keys);
      },
      { mode: 'pessimistic', ...options },
    ),
  ),
  transaction('txn.runTransaction (after a conflict)', ['2', '2'], ({ client, keys, options }) => {
    let attempts = 0;
    return client.txn.runTransaction(async (txn) => {
      attempts += 1;
      if (attempts === 1) throw new RetryableError('conflict');
      await increment(txn, keys);
    }, options);
  }),
  transaction('transaction.commit', ['2', gone], async ({ client, keys, options }) => {
    await using txn = await client.begin(options);
    txn.put(keys[0], '2');
    txn.delete(keys[1]);
    await txn.commit(options);
  }),
  transaction('pipelined.commit', ['2', gone], async ({ client, keys, options }) => {
    await using txn = await client.beginPipelined(options);
    await txn.put(keys[0], '2');
    await txn.delete(keys[1]);
    await txn.commit(options);
  }),
  bulk('txn.deleteRange', [gone, gone], ({ client, keys, options }) =>
    client.txn.deleteRange({ start: keys[0], end: `${keys[1]}~` }, options),
  ),
  bulk('admin.unsafeDestroyRange', [gone, '1'], ({ client, keys, options }) =>
    client.admin.unsafeDestroyRange({ prefix: keys[0] }, options),
  ),
];
