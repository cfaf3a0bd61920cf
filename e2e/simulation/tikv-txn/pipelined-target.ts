import type { Random } from '@tikv-client/runtime';
import { bytesOf, InvariantViolation, textOf } from '@tikv-client/workloads';
import type { TransactionHandle, TxnTarget } from '@tikv-client/workloads';
import { InvalidArgumentError } from 'tikv-client';
import type { PipelinedTransaction, TikvClient } from 'tikv-client';

interface Parts {
  readonly timeoutMs: number;
  readonly random: Random;
  /** Called if a transaction reads back something other than what it wrote. */
  readonly onViolation: (violation: InvariantViolation) => void;
}

/** Flush every write as soon as the previous flush has completed. */
const flushing = { flushKeys: 1, flushBytes: 1, maxBufferedBytes: 1 } as const;

/**
 * A target whose transactions are pipelined, for workloads that neither scan nor lock. Many writes overwrite a value
 * that was flushed earlier, and half of the transactions read all their writes back before they commit.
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

function handleOf(txn: PipelinedTransaction, { timeoutMs, random, onViolation }: Parts): TransactionHandle {
  const timing = { timeoutMs };
  /** The commit shares its timeout with the preceding read-back. */
  const half = { timeoutMs: timeoutMs / 2 };
  const written = new Map<string, string | undefined>();
  const write = (key: Uint8Array, value: Uint8Array): void => {
    const draft = random.below(4);
    if (draft === 0) void txn.put(key, bytesOf('draft')).catch(reportedAtCommit);
    if (draft === 1) void txn.delete(key).catch(reportedAtCommit);
    void txn.put(key, value).catch(reportedAtCommit);
    written.set(textOf(key), textOf(value));
  };
  /** Describes the first key that does not read back as it was written. */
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
      void txn.delete(key).catch(reportedAtCommit);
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
      // A transaction that another one rolled back no longer sees its writes, but then its commit must fail.
      if (mistake !== undefined) onViolation(new InvariantViolation(`${txn.startTs} ${mistake}, and commits`));
    },
  };
}

function isUnsupported(what: string): Promise<never> {
  return Promise.reject(new InvalidArgumentError('workload', `one without ${what}`));
}

function reportedAtCommit(): void {
  // A failed flush fails the transaction, and the next call reports the error.
}
