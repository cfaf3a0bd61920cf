import type {
  OpenedClient,
  Pair,
  RawTarget,
  TransactionBody,
  TransactionHandle,
  TransactionMode,
  TxnTarget,
} from '@tikv-client/workloads';

type WithOptional<T, Names extends keyof T> = Omit<T, Names> & Partial<Pick<T, Names>>;

type MinimalBody = WithOptional<TransactionBody, 'batchGetForUpdate' | 'rollback'>;

/**
 * A `RawTarget` that may lack `delete` and `reverseScan`. Without `delete`, `runDemo` counts each delete as a failed
 * call. Without `reverseScan`, it scans forwards and reverses the result.
 */
export type MinimalRawTarget = WithOptional<RawTarget, 'delete' | 'reverseScan'>;

/** A `TxnTarget` whose transactions may lack `batchGetForUpdate` and, inside `runTransaction`, `rollback`. */
export interface MinimalTxnTarget extends Pick<TxnTarget, 'snapshot'> {
  /** Starts a transaction. */
  begin(mode: TransactionMode): Promise<WithOptional<TransactionHandle, 'batchGetForUpdate'>>;
  /** Runs `work` in a transaction and commits it, retrying after conflicts. */
  runTransaction<T>(mode: TransactionMode, work: (txn: MinimalBody) => Promise<T>): Promise<T>;
}

/** An `OpenedClient` whose raw and transactional targets may lack some methods. `runDemo` fills them in. */
export interface MinimalClient extends Omit<OpenedClient, 'raw' | 'txn'> {
  /** The raw key-value API. */
  readonly raw: MinimalRawTarget;
  /** The transactional API. */
  readonly txn: MinimalTxnTarget;
}

/** Fills in the methods that a client lacks. */
export function completeClient(client: MinimalClient): OpenedClient {
  return {
    get raw() {
      return completeRaw(client.raw);
    },
    get txn() {
      return completeTxn(client.txn);
    },
    get feed() {
      return client.feed;
    },
    get rawWirePrefix() {
      return client.rawWirePrefix;
    },
    backoffs: () => client.backoffs(),
    close: () => client.close(),
  };
}

const scanPageSize = 1024;

function isComplete(raw: MinimalRawTarget): raw is RawTarget {
  return raw.delete !== undefined && raw.reverseScan !== undefined;
}

function completeRaw(raw: MinimalRawTarget): RawTarget {
  if (isComplete(raw)) return raw;
  return {
    get: (key) => raw.get(key),
    put: (key, value) => raw.put(key, value),
    compareAndSwap: (key, expected, value) => raw.compareAndSwap(key, expected, value),
    scan: (start, end, limit) => raw.scan(start, end, limit),
    batchGet: (keys) => raw.batchGet(keys),
    batchPut: (pairs) => raw.batchPut(pairs),
    deleteRange: (start, end) => raw.deleteRange(start, end),
    // Do not emulate `delete` with `deleteRange`. The history has only the calls that a target passes through its
    // interceptors. No workload calls `deleteRange`, so a custom target may bypass the interceptors there, and the
    // checker would report the unrecorded deletion as a lost write.
    delete: (key) => raw.delete?.(key) ?? Promise.reject(new Error('this target does not implement delete')),
    reverseScan: (start, end, limit) => raw.reverseScan?.(start, end, limit) ?? scanBackwards(raw, start, end, limit),
  };
}

async function scanBackwards(
  raw: MinimalRawTarget,
  start: Uint8Array,
  end: Uint8Array,
  limit: number,
): Promise<Pair[]> {
  let found: Pair[] = [];
  for (let from = start; ;) {
    const page = await raw.scan(from, end, scanPageSize);
    found = [...page.toReversed(), ...found].slice(0, limit);
    const last = page.at(-1);
    if (last === undefined || page.length < scanPageSize) return found;
    from = successor(last.key);
  }
}

function successor(key: Uint8Array): Uint8Array {
  return Buffer.concat([key, Uint8Array.of(0)]);
}

/** Thrown through a target's `runTransaction` so that it rolls back. It carries the result of the work. */
class RollbackRequest<T> extends Error {
  readonly result: T;

  constructor(result: T) {
    super('the transaction was rolled back');
    this.result = result;
  }
}

function completeTxn(target: MinimalTxnTarget): TxnTarget {
  return {
    snapshot: (timestamp) => target.snapshot(timestamp),
    async begin(mode) {
      const txn = await target.begin(mode);
      return Object.assign(
        completeBody(txn, () => txn.rollback()),
        { commit: () => txn.commit() },
      );
    },
    async runTransaction<T>(mode: TransactionMode, work: (txn: TransactionBody) => Promise<T>): Promise<T> {
      let request: RollbackRequest<T> | undefined;
      try {
        return await target.runTransaction(mode, async (txn) => {
          let mustRollBack = false;
          const result = await work(
            completeBody(txn, async () => {
              mustRollBack = txn.rollback === undefined;
              await txn.rollback?.();
            }),
          );
          if (!mustRollBack) return result;
          request = new RollbackRequest(result);
          throw request;
        });
      } catch (error) {
        if (request === undefined || error !== request) throw error;
        return request.result;
      }
    },
  };
}

function completeBody(txn: MinimalBody, rollback: () => Promise<void>): TransactionBody {
  return {
    startTs: txn.startTs,
    get commitTs() {
      return txn.commitTs;
    },
    get: (key) => txn.get(key),
    batchGet: (keys) => txn.batchGet(keys),
    scan: (start, end, limit) => txn.scan(start, end, limit),
    put: (key, value) => txn.put(key, value),
    insert: (key, value) => txn.insert(key, value),
    delete: (key) => txn.delete(key),
    getForUpdate: (key) => txn.getForUpdate(key),
    batchGetForUpdate: (keys) => txn.batchGetForUpdate?.(keys) ?? getEachForUpdate(txn, keys),
    lockKeys: (keys) => txn.lockKeys(keys),
    rollback,
    ...(txn.outcome === undefined ? {} : { outcome: async () => txn.outcome?.() }),
  };
}

async function getEachForUpdate(txn: MinimalBody, keys: readonly Uint8Array[]): Promise<Pair[]> {
  const pairs: Pair[] = [];
  for (const key of keys) {
    const value = await txn.getForUpdate(key);
    if (value !== undefined) pairs.push({ key, value });
  }
  return pairs;
}
