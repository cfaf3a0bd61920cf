import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import { compare, operation } from '@tikv-client/etcd-client';
import type { EtcdClient, KeyValue, RangeResult } from '@tikv-client/etcd-client';
import type { Clock, Random } from '@tikv-client/runtime';
import { bytesOf, codeOf, textOf } from '@tikv-client/workloads';
import type { Pair, SnapshotHandle, TransactionHandle, TxnReads, TxnTarget } from '@tikv-client/workloads';
import { chunks, maxTxnOperations } from './transaction-limit.js';

/** etcd rejected a commit, and nothing was written. The codes are those of the TiKV client. */
class CommitRejectedError extends Error {
  override readonly name = 'CommitRejectedError';
  readonly code: 'KEY_WRITE_CONFLICT' | 'KEY_EXISTS';

  constructor(code: CommitRejectedError['code']) {
    super(
      code === 'KEY_EXISTS' ? 'an inserted key already exists' : 'a key was written since this transaction read it',
    );
    this.code = code;
  }
}

const maxAttempts = 50;
const conflictBackoff = { ...backoffKinds.txnLockFast, capMs: 100, jitter: 'full' } as const;

/**
 * Implements snapshot isolation on etcd, with revisions as timestamps. Reads use the revision at the start. Writes go
 * into one etcd transaction, on the condition that no written key has changed since. There are no locks: a locking read
 * returns the latest value, and the commit fails if that has changed.
 */
export function etcdTxnTarget(
  next: () => EtcdClient,
  { clock, random }: { readonly clock: Clock; readonly random: Random },
): TxnTarget {
  const revisionAt = async (etcd: EtcdClient): Promise<bigint> =>
    (await etcd.range('\0', { countOnly: true })).revision;
  const begin = async (): Promise<EtcdTransaction> => {
    const etcd = next();
    return new EtcdTransaction(etcd, await revisionAt(etcd));
  };
  return {
    begin,
    async runTransaction(_mode, work) {
      const backoffer = new Backoffer({ maxSleepMs: 0, lockFastMs: 2 }, { clock, random });
      for (let attempt = 1; ; attempt++) {
        const txn = await begin();
        try {
          const value = await work(txn);
          await txn.commit();
          return value;
        } catch (error) {
          if (codeOf(error) !== 'KEY_WRITE_CONFLICT' || attempt === maxAttempts) throw error;
          await backoffer.backoff(conflictBackoff, error as Error);
        }
      }
    },
    async snapshot(timestamp): Promise<SnapshotHandle> {
      const etcd = next();
      const revision = timestamp ?? (await revisionAt(etcd));
      return { timestamp: revision, ...readsAt(etcd, revision) };
    },
  };
}

function readsAt(etcd: EtcdClient, revision: bigint): TxnReads {
  return {
    get: async (key) => (await etcd.range(key, { revision })).kvs[0]?.value,
    batchGet: async (keys) => (await rangesOf(etcd, keys, revision)).map(({ key, value }) => ({ key, value })),
    scan: async (start, end, limit) =>
      (await etcd.range({ start, end }, { limit, revision })).kvs.map(({ key, value }) => ({ key, value })),
  };
}

/** Revision 0 reads the latest values. */
async function rangesOf(etcd: EtcdClient, keys: readonly Uint8Array[], revision: bigint): Promise<KeyValue[]> {
  const found: KeyValue[] = [];
  for (const some of chunks(keys)) {
    const { results } = await etcd.txn({ success: some.map((key) => operation.range(key, { revision })) });
    for (const { kvs } of results as readonly RangeResult[]) found.push(...kvs);
  }
  return found;
}

interface Write {
  readonly value: Uint8Array | undefined;
  readonly inserts: boolean;
}

class EtcdTransaction implements TransactionHandle {
  readonly startTs: bigint;
  commitTs: bigint | undefined;
  readonly #etcd: EtcdClient;
  readonly #reads: TxnReads;
  readonly #writes = new Map<string, Write>();
  /** The mod revision of each key that was read for update, or 0 if it did not exist. */
  readonly #locked = new Map<string, bigint>();

  constructor(etcd: EtcdClient, startTs: bigint) {
    this.#etcd = etcd;
    this.startTs = startTs;
    this.#reads = readsAt(etcd, startTs);
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    const own = this.#writes.get(textOf(key));
    return own === undefined ? this.#reads.get(key) : own.value;
  }

  async batchGet(keys: readonly Uint8Array[]): Promise<readonly Pair[]> {
    return this.#merged(await this.#reads.batchGet(keys), new Set(keys.map((key) => textOf(key))));
  }

  async scan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]> {
    const [from, to] = [textOf(start), textOf(end)];
    const own = [...this.#writes.keys()].filter((key) => key >= from && key < to);
    const found = await this.#reads.scan(start, end, limit + own.length);
    // If the page is full, etcd may hold more keys after its last one. Merge only the buffered writes up to that key.
    const last = found.length === limit + own.length ? found.at(-1) : undefined;
    const seen = own.filter((key) => last === undefined || key <= textOf(last.key));
    return this.#merged(found, new Set([...found.map(({ key }) => textOf(key)), ...seen])).slice(0, limit);
  }

  put(key: Uint8Array, value: Uint8Array): void {
    this.#writes.set(textOf(key), { value, inserts: false });
  }

  insert(key: Uint8Array, value: Uint8Array): void {
    this.#writes.set(textOf(key), { value, inserts: true });
  }

  delete(key: Uint8Array): void {
    this.#writes.set(textOf(key), { value: undefined, inserts: false });
  }

  async getForUpdate(key: Uint8Array): Promise<Uint8Array | undefined> {
    return (await this.batchGetForUpdate([key]))[0]?.value;
  }

  async batchGetForUpdate(keys: readonly Uint8Array[]): Promise<readonly Pair[]> {
    const found = await rangesOf(this.#etcd, keys, 0n);
    for (const key of keys) this.#locked.set(textOf(key), 0n);
    for (const { key, modRevision } of found) this.#locked.set(textOf(key), modRevision);
    return this.#merged(found, new Set(keys.map((key) => textOf(key))));
  }

  async lockKeys(keys: readonly Uint8Array[]): Promise<void> {
    await this.batchGetForUpdate(keys);
  }

  async rollback(): Promise<void> {
    this.#writes.clear();
    this.#locked.clear();
  }

  async commit(): Promise<void> {
    if (this.#writes.size === 0) return;
    const writes = [...this.#writes];
    const unread = writes.filter(([key, { inserts }]) => !inserts && !this.#locked.has(key)).map(([key]) => key);
    const expected = new Map([...unread.map((key) => [key, 0n] as const), ...this.#locked]);
    for (const { key, modRevision } of await rangesOf(this.#etcd, unread.map(bytesOf), this.startTs))
      expected.set(textOf(key), modRevision);
    const inserted = writes.filter(([, { inserts }]) => inserts).map(([key]) => bytesOf(key));
    const conditions = [
      ...[...expected].map(([key, revision]) => compare.modRevision(bytesOf(key), '=', revision)),
      ...inserted.map((key) => compare.absent(key)),
    ];
    if (Math.max(conditions.length, writes.length) > maxTxnOperations)
      throw new RangeError(`an etcd transaction can have at most ${maxTxnOperations} keys, got ${conditions.length}`);
    const response = await this.#etcd.txn({
      compare: conditions,
      success: writes.map(([key, { value }]) =>
        value === undefined ? operation.delete(bytesOf(key)) : operation.put(bytesOf(key), value),
      ),
      failure: inserted.map((key) => operation.range(key, { countOnly: true })),
    });
    if (response.succeeded) this.commitTs = response.revision;
    else {
      const exists = (response.results as readonly RangeResult[]).some(({ count }) => count > 0n);
      throw new CommitRejectedError(exists ? 'KEY_EXISTS' : 'KEY_WRITE_CONFLICT');
    }
  }

  /** Overlays the transaction's writes on the pairs that were read, and sorts them. */
  #merged(found: readonly Pair[], keys: ReadonlySet<string>): Pair[] {
    const values = new Map(found.map(({ key, value }) => [textOf(key), value]));
    for (const key of keys) {
      const own = this.#writes.get(key);
      if (own?.value !== undefined) values.set(key, own.value);
      else if (own !== undefined) values.delete(key);
    }
    return [...values].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => ({ key: bytesOf(key), value }));
  }
}
