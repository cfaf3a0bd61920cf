import { decodeHead, decodeOwner } from '../format/head.js';
import type { Head, Owner } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import { EtcdStoreError, incomplete } from '../format/store-error.js';
import type { TikvAccess } from './tikv-access.js';

interface OwnershipDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
}

/** A store's head (its metadata row) and owner (the row that names the sequencer), read from one snapshot. */
export interface Ownership {
  readonly head: Head;
  readonly owner: Owner;
  readonly readTs: bigint;
}

/** Reads the current head and owner. Returns `undefined` if the store does not exist. @throws EtcdStoreError */
export async function readOwnership({ tikv, layout }: OwnershipDeps): Promise<Ownership | undefined> {
  const snapshot = await tikv.snapshot();
  snapshot.release();
  const keys = [layout.head, layout.owner, layout.lastRow, layout.restoreMarker];
  const [stored, owner, lastRow, restoreMarker] = await snapshot.batchGet(keys);
  if (stored !== undefined) {
    const head = decodeHead(stored);
    if (restoreMarker !== undefined) throw incomplete(layout, 'repeat `etcd-tikv snapshot restore`');
    if (owner === undefined || lastRow === undefined) throw incomplete(layout);
    return { head, owner: decodeOwner(owner), readTs: snapshot.timestamp };
  }
  const found = await snapshot.scan({ prefix: layout.prefix }, { limit: 1, keyOnly: true });
  if (found.length === 0) return undefined;
  const problem = `TiKV has keys under ${JSON.stringify(layout.prefix)} that are not a complete store`;
  const advice = 'choose another store name, or repeat the `tikv delete` that was interrupted';
  throw new EtcdStoreError('not-a-store', `${problem}; ${advice}`);
}
