import type { BeginOptions, Snapshot, TikvClient } from 'tikv-client';
import { rawKey, txnKey } from './keys.js';

/** One call of the load; `worker` is the number of the loop that makes it. */
export type Operation = (worker: number) => Promise<unknown>;

export interface Load {
  readonly inFlight: number;
  readonly keys: number;
  readonly value: Uint8Array;
}

/** The number of keys in one scan or batch get. */
const many = 100;
/** Keys that all workers of the contention load compete for. */
const hotKeys = 16;
const accounts = 10;
const twoPhases: BeginOptions = { onePhaseCommit: false, asyncCommit: false };

/** The operations that can be measured, by the names that the load generators accept. */
export const operations: Readonly<Record<string, (client: TikvClient, load: Load) => Operation | Promise<Operation>>> =
  {
    get({ raw }, { keys }) {
      const names = Array.from({ length: keys }, (_, index) => rawKey(index));
      return () => raw.get(anyOf(names));
    },
    put({ raw }, { keys, value }) {
      const names = Array.from({ length: keys }, (_, index) => rawKey(index));
      return () => raw.put(anyOf(names), value);
    },
    'get-anywhere'({ raw }, { keys }) {
      const names = Array.from({ length: keys }, (_, index) => txnKey(index));
      return () => raw.get(anyOf(names));
    },
    scan({ raw }, { keys }) {
      const names = Array.from({ length: keys }, (_, index) => txnKey(index));
      return () => raw.scan({ start: anyOf(names) }, { limit: many });
    },
    'batch-get'({ raw }, { keys }) {
      const list = manyKeys(keys);
      return () => raw.batchGet(list());
    },
    'large-scan':
      ({ raw }) =>
      async () => {
        const pairs = await raw.scan({ start: 'large/', end: 'large0' }, { limit: 10 });
        if (pairs.some(({ value }) => value.length !== 1024 * 1024)) throw new Error('a large value was truncated');
      },
    async 'snapshot-get'(client, { keys }) {
      const names = Array.from({ length: keys }, (_, index) => txnKey(index));
      // client-go v2.0.7 caches the results of batch gets, but not of single gets.
      const snapshot = await client.snapshot({ cache: false });
      return () => snapshot.get(anyOf(names));
    },
    async 'snapshot-scan'(client, load) {
      const names = Array.from({ length: load.keys }, (_, index) => txnKey(index));
      const snapshots = await snapshotEach(client, load);
      return async (worker) => snapshots[worker]?.scan({ start: anyOf(names) }, { limit: many });
    },
    async 'snapshot-batch-get'(client, load) {
      const list = manyKeys(load.keys);
      const snapshots = await snapshotEach(client, load);
      return async (worker) => {
        const snapshot = snapshots[worker];
        // Clear the cache, because a snapshot keeps the values that it has read.
        snapshot?.cleanCache();
        return snapshot?.batchGet(list());
      };
    },
    'begin-get'(client, { keys }) {
      const names = Array.from({ length: keys }, (_, index) => txnKey(index));
      return async () => {
        const txn = await client.begin();
        await txn.get(anyOf(names));
        await txn.rollback();
      };
    },
    'run-transaction'(client, load) {
      const nextKey = ownKeys(load);
      return (worker) => client.runTransaction(async (txn) => txn.put(nextKey(worker), load.value));
    },
    'txn-1': (client, load) => transactions(client, load, 1),
    'txn-10': (client, load) => transactions(client, load, 10),
    'txn-1-2pc': (client, load) => transactions(client, load, 1, twoPhases),
    'txn-10-2pc': (client, load) => transactions(client, load, 10, twoPhases),
    transfers: (client, load) => transfers(client, load),
    'transfers-2pc': (client, load) => transfers(client, load, twoPhases),
    contention: (client, load) => contention(client, load),
    'contention-2pc': (client, load) => contention(client, load, twoPhases),
  };

/** Each worker cycles through its own keys, so that workers never conflict on locks. */
function ownKeys({ inFlight, keys }: Load): (worker: number) => Buffer {
  const names = Array.from({ length: keys }, (_, index) => txnKey(index));
  const slots = Math.floor(keys / inFlight);
  const next = Array.from({ length: inFlight }, () => 0);
  return (worker) => {
    const slot = next[worker] ?? 0;
    next[worker] = (slot + 1) % slots;
    return names[slot * inFlight + worker] as Buffer;
  };
}

function transactions(client: TikvClient, load: Load, size: number, options?: BeginOptions): Operation {
  const nextKey = ownKeys(load);
  return async (worker) => {
    const txn = await client.begin(options);
    for (let i = 0; i < size; i += 1) txn.put(nextKey(worker), load.value);
    await txn.commit();
  };
}

/** Locks and reads one hot key in a pessimistic transaction, writes it and commits. */
function contention(client: TikvClient, { value }: Load, options?: BeginOptions): Operation {
  const names = Array.from({ length: hotKeys }, (_, index) => txnKey(index));
  return async () => {
    const txn = await client.begin({ ...options, mode: 'pessimistic' });
    const key = anyOf(names);
    await txn.getForUpdate(key);
    txn.put(key, value);
    await txn.commit();
  };
}

/** Reads and writes two accounts, usually of different regions. Like the load in Go, it retries until it commits. */
function transfers(client: TikvClient, { value }: Load, options?: BeginOptions): Operation {
  const names = Array.from({ length: accounts }, (_, index) => txnKey(index));
  const untilCommitted = { ...options, maxRetries: 10_000, timeoutMs: 600_000 };
  return async () => {
    const from = anyOf(names);
    const keys = [from, anyOf(names.filter((name) => name !== from))];
    await client.runTransaction(async (txn) => {
      await txn.batchGet(keys);
      for (const key of keys) txn.put(key, value);
    }, untilCommitted);
  };
}

/** A snapshot for every worker, all at one timestamp. */
async function snapshotEach(client: TikvClient, { inFlight }: Load): Promise<Snapshot[]> {
  const { timestamp } = await client.snapshot();
  return Promise.all(Array.from({ length: inFlight }, () => client.snapshot({ timestamp })));
}

/** Returns a generator of key lists. Each list has consecutive indexes, which `txnKey` scatters over the key space. */
function manyKeys(keys: number): () => Buffer[] {
  const names = Array.from({ length: keys + many }, (_, index) => txnKey(index % keys));
  return () => {
    const first = Math.floor(Math.random() * keys);
    return names.slice(first, first + many);
  };
}

function anyOf(names: readonly Buffer[]): Buffer {
  return names[Math.floor(Math.random() * names.length)] as Buffer;
}
