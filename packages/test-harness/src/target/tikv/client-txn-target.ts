import type {
  Pair,
  SnapshotHandle,
  TransactionBody,
  TransactionHandle,
  TransactionMode,
  TxnReads,
  TxnTarget,
} from '@tikv-client/workloads';
import { pairsOf } from '@tikv-client/workloads/internal';

/** The timeout that an adapter passes to each call. */
export interface CallTiming {
  /** The deadline of each call, in milliseconds. @default the client's timeout */
  readonly timeoutMs?: number;
}

/** The options of `txnTargetOf`. */
export interface TxnTargetOptions extends CallTiming {
  /** The replicas that snapshots read from. @default 'leader' */
  readonly replicaRead?: 'leader' | 'follower' | 'mixed';
}

interface BeginOptions extends CallTiming {
  readonly mode: TransactionMode;
  readonly isolation?: 'serializable';
}

interface ClientReads {
  get(key: Uint8Array, timing: CallTiming): Promise<Uint8Array | undefined>;
  batchGet(keys: readonly Uint8Array[], timing: CallTiming): Promise<ReadonlyArray<Uint8Array | undefined>>;
  scan(
    range: { readonly start: Uint8Array; readonly end: Uint8Array },
    options: CallTiming & { readonly limit: number },
  ): Promise<readonly Pair[]>;
}

interface ClientTransaction extends ClientReads {
  readonly startTs: bigint;
  readonly commitTs: bigint | undefined;
  readonly state: string;
  put(key: Uint8Array, value: Uint8Array): void;
  insert(key: Uint8Array, value: Uint8Array): void;
  delete(key: Uint8Array): void;
  getForUpdate(key: Uint8Array, timing: CallTiming): Promise<Uint8Array | undefined>;
  batchGetForUpdate(keys: readonly Uint8Array[], timing: CallTiming): Promise<ReadonlyArray<Uint8Array | undefined>>;
  lockKeys(keys: readonly Uint8Array[], timing: CallTiming): Promise<unknown>;
  commit(timing: CallTiming): Promise<unknown>;
  rollback(timing: CallTiming): Promise<unknown>;
  outcome(timing: CallTiming): Promise<{ readonly kind: string; readonly commitTs?: bigint | undefined }>;
}

/** The part of `TikvClient` that `txnTargetOf` needs. It is structural, so that tests can pass a fake. */
export interface TransactionalClient {
  /** Starts a transaction. */
  begin(options: BeginOptions): Promise<ClientTransaction>;
  /** Runs `work` in a transaction and commits it, retrying after conflicts. */
  runTransaction<T>(work: (txn: ClientTransaction) => Promise<T>, options: BeginOptions): Promise<T>;
  /** Opens a read-only snapshot. */
  snapshot(
    options: TxnTargetOptions & { readonly timestamp?: bigint },
  ): Promise<ClientReads & { readonly timestamp: bigint }>;
}

/** Adapts a TiKV client's transactional API to the `TxnTarget` that workloads use. */
export function txnTargetOf(client: TransactionalClient, options: TxnTargetOptions = {}): TxnTarget {
  const timing: CallTiming = options.timeoutMs === undefined ? {} : { timeoutMs: options.timeoutMs };
  const readsOf = (from: ClientReads): TxnReads => ({
    get: (key) => from.get(key, timing),
    batchGet: async (keys) => pairsOf(keys, await from.batchGet(keys, timing)),
    scan: (start, end, limit) => from.scan({ start, end }, { limit, ...timing }),
  });
  const bodyOf = (txn: ClientTransaction): TransactionBody => ({
    ...readsOf(txn),
    startTs: txn.startTs,
    get commitTs() {
      return txn.commitTs;
    },
    put: (key, value) => txn.put(key, value),
    insert: (key, value) => txn.insert(key, value),
    delete: (key) => txn.delete(key),
    getForUpdate: (key) => txn.getForUpdate(key, timing),
    batchGetForUpdate: async (keys) => pairsOf(keys, await txn.batchGetForUpdate(keys, timing)),
    lockKeys: async (keys) => void (await txn.lockKeys(keys, timing)),
    rollback: async () => {
      if (txn.state === 'active') await txn.rollback(timing);
    },
    outcome: async () => {
      const { kind, commitTs } = await txn.outcome(timing);
      return { committed: kind === 'committed', commitTs };
    },
  });
  return {
    hasSerializable: true,
    async begin(mode, isolation): Promise<TransactionHandle> {
      const txn = await client.begin({ mode, ...(isolation && { isolation }), ...timing });
      return Object.assign(bodyOf(txn), { commit: async () => void (await txn.commit(timing)) });
    },
    runTransaction: (mode, work, isolation) =>
      client.runTransaction((txn) => work(bodyOf(txn)), { mode, ...(isolation && { isolation }), ...timing }),
    async snapshot(timestamp): Promise<SnapshotHandle> {
      const snapshot = await client.snapshot({ ...options, ...(timestamp === undefined ? {} : { timestamp }) });
      return { timestamp: snapshot.timestamp, ...readsOf(snapshot) };
    },
  };
}
