import { messageOf, Refusal } from '@tikv-client/etcd-server/internal';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { TikvError } from 'tikv-client';
import type { Position } from '../format/head.js';
import { readOwnership } from '../sequencer/takeover.js';
import { saveStore } from './save-store.js';
import type { SaveDeps, SavedStore } from './save-store.js';

/** Each open snapshot takes a sort buffer, and a temporary file of the store's size. */
const maxOpen = 4;

/**
 * Returns the function that serves `Maintenance.Snapshot`. It reads the latest state from TiKV and needs no sequencer,
 * so a front end that is cut off from the others still gives a current backup.
 */
export function snapshotSource(
  deps: SaveDeps & { readonly store: { readonly position: Position } },
): (signal: AbortSignal) => Promise<SavedStore> {
  const { layout, logger, store } = deps;
  const open = new Set<object>();
  return async (signal) => {
    if (open.size >= maxOpen) {
      throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, `etcdserver: ${maxOpen} snapshots are already in progress`);
    }
    const slot = {};
    open.add(slot);
    try {
      const { batch, clusterId } = store.position;
      const found = await readOwnership(deps);
      // The caller was authorized against the store that this front end serves, so do not send a store that has
      // replaced it.
      if (found?.head.clusterId !== clusterId || found.head.batch < batch) {
        throw new Error(`the store ${JSON.stringify(layout.name)} was deleted or restored`);
      }
      const saved = await saveStore(deps, found, signal);
      logger.info('sending a snapshot', { revision: found.head.revision, keys: found.head.keyCount });
      return {
        pairs: () => saved.pairs(),
        close() {
          open.delete(slot);
          saved.close();
        },
      };
    } catch (error) {
      open.delete(slot);
      signal.throwIfAborted();
      logger.warn('failed to take a snapshot', { error: messageOf(error) });
      // TiKV's errors may name other users' keys, so they are only logged.
      if (error instanceof TikvError) throw new Refusal('timeout');
      throw new StatusError(StatusCode.INTERNAL, `etcdserver: failed to take a snapshot: ${messageOf(error)}`);
    }
  };
}
