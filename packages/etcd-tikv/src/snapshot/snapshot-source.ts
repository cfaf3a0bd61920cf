import { Refusal } from '@tikv-client/etcd-server/internal';
import type { Capabilities } from '@tikv-client/etcd-server/internal';
import { etcdMessageOf } from '@tikv-client/etcd-server/internal/cli';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { TikvError, TxnAbortedByGcError } from 'tikv-client';
import { readOwnership } from '../read/ownership.js';
import type { Ownership } from '../read/ownership.js';
import { scanRows } from '../read/scan-rows.js';
import { readAt } from '../read/tikv-access.js';
import { tags } from '../state/small-tables.js';
import type { TikvStore } from '../store/tikv-store.js';
import { saveStore } from './save-store.js';
import type { SaveDeps, SavedStore } from './save-store.js';

/** The resources of `snapshotSource`. */
export interface SnapshotSourceDeps extends SaveDeps {
  readonly store: Pick<TikvStore, 'position' | 'tables'>;
  /** Resolves when `store` has all acknowledged changes, or when the sequencer has not responded in time. */
  readonly catchUp: () => Promise<void>;
}

/** Each open snapshot takes a sort buffer, and a temporary file of the store's size. */
const maxOpen = 4;

/**
 * Returns the function that serves `Maintenance.Snapshot`. It reads the latest state from TiKV, so a front end that is
 * cut off from the sequencer still gives a current backup, as long as it has the current users and roles.
 */
export function snapshotSource(deps: SnapshotSourceDeps): Capabilities['takeSnapshot'] {
  const { logger } = deps;
  const open = new Set<object>();
  return async (signal) => {
    if (open.size >= maxOpen) {
      throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, `etcdserver: ${maxOpen} snapshots are already in progress`);
    }
    const slot = {};
    open.add(slot);
    const fail = (error: unknown): never => {
      open.delete(slot);
      signal.throwIfAborted();
      logger.warn('failed to take a snapshot', { error: etcdMessageOf(error) });
      throw clientError(error);
    };
    const found = await latestState(deps).catch(fail);
    // The keys are read on first use, which is after the caller has been authorized.
    let saved: SavedStore | undefined;
    return {
      term: found.head.epoch,
      async *pairs() {
        if (saved === undefined) {
          saved = await saveStore(deps, found, signal).catch(fail);
          logger.info('sending a snapshot', { revision: found.head.revision, keys: found.head.keyCount });
        }
        yield* saved.pairs();
      },
      close() {
        open.delete(slot);
        saved?.close();
      },
    };
  };
}

/** Returns the latest committed state. Rejects unless the users and roles in memory can authorize access to it. */
async function latestState(deps: SnapshotSourceDeps): Promise<Ownership> {
  const { catchUp, layout, store } = deps;
  const { batch, clusterId } = store.position;
  const found = await readOwnership(deps);
  if (found?.head.clusterId !== clusterId || found.head.batch < batch) {
    throw new Error(`the store ${JSON.stringify(layout.name)} was deleted or restored`);
  }
  if (await hasSameAuth(deps, found.readTs)) return found;
  await catchUp();
  if (store.position.readTs >= found.readTs || (await hasSameAuth(deps, found.readTs))) return found;
  throw unavailable('this front end does not have the current users and roles; use another one');
}

/**
 * Returns whether the users, the roles and the state of authentication at `readTs` are those in memory. A deletion shows
 * in the row of the auth revision.
 */
async function hasSameAuth({ layout, store, tikv }: SnapshotSourceDeps, readTs: bigint): Promise<boolean> {
  const tag = tags['auth']!;
  const known = store.tables.rows;
  for await (const rows of scanRows(await readAt(tikv, readTs), layout.small.within(tag))) {
    for (const { name, value } of rows) {
      const inMemory = known.get(tag + name);
      if (inMemory === undefined || Buffer.compare(inMemory, value) !== 0) return false;
    }
  }
  return true;
}

function clientError(error: unknown): unknown {
  if (error instanceof StatusError) return error;
  if (error instanceof TxnAbortedByGcError) {
    return unavailable("a garbage collector of TiKV ignored the snapshot's hold; try again");
  }
  // TiKV's errors may name other users' keys, so they are only logged.
  if (error instanceof TikvError) return new Refusal('timeout');
  return new StatusError(StatusCode.INTERNAL, `etcdserver: failed to take a snapshot: ${etcdMessageOf(error)}`);
}

function unavailable(reason: string): StatusError {
  return new StatusError(StatusCode.UNAVAILABLE, `etcdserver: failed to take a snapshot: ${reason}`);
}
