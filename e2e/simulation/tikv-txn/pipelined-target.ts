import type { Random } from '@tikv-client/runtime';
import { bytesOf, InvariantViolation, textOf } from '@tikv-client/workloads';
import type { TransactionHandle, TxnTarget } from '@tikv-client/workloads';
import { InvalidArgumentError } from 'tikv-client';
import type { PipelinedTransaction, TikvClient } from 'tikv-client';

interface Parts {
  readonly timeoutMs: number;
  readonly random: Random;
  /** Told of a transaction that reads back something else than it wrote. */
  readonly onBroken: (promise: InvariantViolation) => void;
}

/** Every write is due at once, and goes out as soon as the flush before it has ended. */
const flushing = { flushKeys: 1, flushBytes: 1, maxBufferedBytes: 1 } as const;

/**
 * A client whose transactions are pipelined, for workloads that neither scan nor lock. Many of their values replace one that is flushed
 * before, and now and then all is read back before the commit.
 */
export function pipelinedTarget(client: TikvClient, parts: Parts): TxnTarget {
  return {
    begin: async () => {
      const { timeoutMs } = parts;
      return handleOf(await client.beginPipelined({ timeoutMs, ...flushing }), parts);
    },
    runTransaction: () => isUnsupported('repetition by the client'),
    snapshot: () => isUnsupported('snapshots'),
  };
}

function handleOf(txn: PipelinedTransaction, { timeoutMs, random, onBroken }: Parts): TransactionHandle {
  const timing = { timeoutMs };
  /** The time of a commit is shared with the reads before it. */
  const half = { timeoutMs: timeoutMs / 2 };
  const written = new Map<string, string | undefined>();
  const write = (key: Uint8Array, value: Uint8Array): void => {
    const draft = random.below(4);
    if (draft === 0) void txn.put(key, bytesOf('draft')).catch(heardAtCommit);
    if (draft === 1) void txn.delete(key).catch(heardAtCommit);
    void txn.put(key, value).catch(heardAtCommit);
    written.set(textOf(key), textOf(value));
  };
  /** What is not as it was written. */
  const readBack = async (): Promise<string | undefined> => {
    const keys = [...written.keys()];
    const values = await txn.batchGet(keys.map(bytesOf), half);
    for (const [at, key] of keys.entries()) {
      const value = values[at] === undefined ? undefined : textOf(values[at]);
      if (value !== written.get(key)) return `reads ${value} of ${key}, where it has written ${written.get(key)}`;
    }
    return undefined;
  };
  return {
    startTs: txn.startTs,
    get commitTs() {
      return txn.commitTs;
    },
    get: (key) => txn.get(key, timing),
    async batchGet(keys) {
      const values = await txn.batchGet(keys, timing);
      return keys.flatMap((key, at) => {
        const value = values[at];
        return value === undefined ? [] : [{ key, value }];
      });
    },
    scan: () => isUnsupported('scans'),
    put: write,
    insert: write,
    delete(key) {
      void txn.delete(key).catch(heardAtCommit);
      written.set(textOf(key), undefined);
    },
    getForUpdate: () => isUnsupported('locks'),
    batchGetForUpdate: () => isUnsupported('locks'),
    lockKeys: () => isUnsupported('locks'),
    async rollback() {
      if (txn.state === 'active') await txn.rollback();
    },
    async outcome() {
      const outcome = await txn.outcome(timing);
      return { committed: outcome.kind === 'committed', commitTs: txn.commitTs };
    },
    async commit() {
      const mistake = random.below(2) === 0 ? await readBack() : undefined;
      await txn.commit(half);
      // One that others have rolled back meanwhile sees its writes no more, and cannot commit.
      if (mistake !== undefined) onBroken(new InvariantViolation(`${txn.startTs} ${mistake}, and commits`));
    },
  };
}

function isUnsupported(what: string): Promise<never> {
  return Promise.reject(new InvalidArgumentError('workload', `one without ${what}`));
}

function heardAtCommit(): void {
  // What a flush failed with ends the transaction, and is told by whichever call comes next.
}
