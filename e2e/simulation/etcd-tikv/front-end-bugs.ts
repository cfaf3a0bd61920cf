import { WriteConflictError } from 'tikv-client';
import type { Transaction } from 'tikv-client';
import { over } from '../over.js';
import { isRow } from './store-keys.js';
import type { TikvAccess } from './store-keys.js';

/** Bugs that the simulation has to find, by the names that the command line takes. Each wraps one front end's access to TiKV. */
export const frontEndBugs: Readonly<Record<string, (tikv: TikvAccess) => TikvAccess>> = {
  'missing-fence': missingFence,
  'published-before-commit': publishedBeforeCommit,
  'skipped-log-row': skippedLogRow,
  'guessed-commit-timestamp': guessedCommitTimestamp,
  'unconfirmed-empty-batch': unconfirmedEmptyBatch,
  'unread-challenge': unreadChallenge,
};

/** A batch reads the head that its own front end committed last, so it never sees another epoch. */
function missingFence(tikv: TikvAccess): TikvAccess {
  let ownHead: Uint8Array | undefined;
  return {
    async begin(options) {
      const txn = await tikv.begin(options);
      let head: Uint8Array | undefined;
      return over(txn, {
        put(key, value) {
          if (isRow(key, 'H')) head = value as Uint8Array;
          txn.put(key, value);
        },
        async commit(limits) {
          if (head === undefined) return txn.commit(limits);
          const before = ownHead;
          ownHead = undefined;
          const result = await txn.commit(limits).catch((error: unknown) => {
            if (error instanceof WriteConflictError) ownHead = before;
            throw error;
          });
          ownHead = head;
          return result;
        },
      });
    },
    async snapshot(options) {
      // Only an election reads without a timestamp, and it has to see the real head.
      if (options === undefined) ownHead = undefined;
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        get: async (key, limits) => (isRow(key, 'H') ? ownHead : undefined) ?? snapshot.get(key, limits),
      });
    },
  };
}

/** A batch with changes counts as committed as soon as its commit has started. */
function publishedBeforeCommit(tikv: TikvAccess): TikvAccess {
  let committing: Promise<unknown> | undefined;
  return {
    snapshot: (options) => tikv.snapshot(options),
    async begin(options) {
      await committing;
      const txn = await tikv.begin(options);
      let hasChanges = false;
      return over(txn, {
        put(key, value) {
          hasChanges ||= isRow(key, 'l');
          txn.put(key, value);
        },
        async commit(limits) {
          if (!hasChanges) return txn.commit(limits);
          committing = txn.commit(limits).catch(() => undefined);
          const now = await tikv.snapshot();
          now.release();
          return { commitTs: now.timestamp } as Awaited<ReturnType<Transaction['commit']>>;
        },
      });
    },
  };
}

/** Every tenth log row is not written. */
function skippedLogRow(tikv: TikvAccess): TikvAccess {
  let rows = 0;
  return {
    snapshot: (options) => tikv.snapshot(options),
    async begin(options) {
      const txn = await tikv.begin(options);
      return over(txn, {
        put(key, value) {
          if (!isRow(key, 'l') || ++rows % 10 !== 0) txn.put(key, value);
        },
      });
    },
  };
}

/** A commit with causal consistency is taken to have the lowest timestamp that TiKV could have given it. */
function guessedCommitTimestamp(tikv: TikvAccess): TikvAccess {
  return {
    snapshot: (options) => tikv.snapshot(options),
    async begin(options) {
      const txn = await tikv.begin(options);
      if (options?.causalConsistency !== true) return txn;
      return over(txn, { commit: async (limits) => ({ ...(await txn.commit(limits)), commitTs: txn.startTs + 1n }) });
    },
  };
}

/** A batch without effect trusts the head that it has read in a transaction which was opened ahead. */
function unconfirmedEmptyBatch(tikv: TikvAccess): TikvAccess {
  let lastHead: Uint8Array | undefined;
  return {
    begin: (options) => tikv.begin(options),
    async snapshot(options) {
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        async get(key, limits) {
          if (!isRow(key, 'H')) return snapshot.get(key, limits);
          if (snapshot.timestamp !== 2n ** 64n - 1n) lastHead = await snapshot.get(key, limits);
          return lastHead;
        },
      });
    },
  };
}

/** A sequencer reports that it has found the row of every challenge, so the secret alone admits a front end. */
function unreadChallenge(tikv: TikvAccess): TikvAccess {
  return {
    begin: (options) => tikv.begin(options),
    async snapshot(options) {
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        get: async (key, limits) => (isRow(key, 'P') ? Uint8Array.of(0) : snapshot.get(key, limits)),
      });
    },
  };
}
