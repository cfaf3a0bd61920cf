import { isDeepStrictEqual } from 'node:util';
import { over } from '../over.js';
import { isRow, storeKey } from './store-keys.js';
import type { TikvAccess } from './store-keys.js';

/** Bugs that the restore scenario has to find. Each wraps the access to TiKV of every front end and every restore. */
export const restoreBugs: Readonly<Record<string, (tikv: TikvAccess) => TikvAccess>> = {
  'unfenced-restore': unfencedRestore,
  'unfinished-rows-kept': unfinishedRowsKept,
  'partial-store-served': partialStoreServed,
};

/** A restore writes its marker once, and then takes it for granted. */
function unfencedRestore(tikv: TikvAccess): TikvAccess {
  let marker: Uint8Array | undefined;
  return {
    async begin(options) {
      const txn = await tikv.begin(options);
      return over(txn, {
        put(key, value) {
          if (isRow(key, 'R') && marker !== undefined) return;
          if (isRow(key, 'R')) marker = value as Uint8Array;
          txn.put(key, value);
        },
      });
    },
    async snapshot(options) {
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        get: async (key, limits) => (isRow(key, 'R') ? marker : undefined) ?? snapshot.get(key, limits),
      });
    },
  };
}

/** A restore does not delete the keys that an interrupted one has left. */
function unfinishedRowsKept(tikv: TikvAccess): TikvAccess {
  return {
    begin: (options) => tikv.begin(options),
    async snapshot(options) {
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        async scan(range, limits) {
          const pairs = await snapshot.scan(range, limits);
          // Only the search for rows to delete reads keys without values from the lease table on.
          const isClearing = limits?.keyOnly === true && 'start' in range && isRow(range.start, 'e');
          return isClearing ? pairs.filter(({ key }) => !isRow(key, 'k')) : pairs;
        },
      });
    },
  };
}

/** A front end does not notice that the last row of its store is missing. */
function partialStoreServed(tikv: TikvAccess): TikvAccess {
  const lastRow = { key: storeKey('st'), value: new Uint8Array(32) };
  return {
    begin: (options) => tikv.begin(options),
    async snapshot(options) {
      const snapshot = await tikv.snapshot(options);
      return over(snapshot, {
        async batchGet(keys, limits) {
          const list = [...keys];
          const values = await snapshot.batchGet(list, limits);
          return values.map((value, at) => value ?? (isRow(list[at], 'st') ? lastRow.value : undefined));
        },
        async scan(range, limits) {
          const pairs = await snapshot.scan(range, limits);
          const isOfSmallTables =
            'start' in range && isDeepStrictEqual(Buffer.from(range.start ?? ''), Buffer.from(storeKey('s')));
          return pairs.length === 0 && isOfSmallTables ? [lastRow] : pairs;
        },
      });
    },
  };
}
