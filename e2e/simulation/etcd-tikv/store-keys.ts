import { encodeBytes } from '@tikv-client/codec';
import type { EtcdFrontEndSeams } from '@tikv-client/etcd-tikv';
import { bytesOf } from '../etcd/etcd-client.js';

/** The transactions and snapshots through which a front end uses its store. */
export type TikvAccess = ReturnType<NonNullable<EtcdFrontEndSeams['tikv']>>;

/** The prefix of the store's rows. */
export const prefix = 'etcd/default/';

/** Returns the TiKV key of a row of the store. */
export function storeKey(name: string): Uint8Array {
  return bytesOf(prefix + name);
}

/** Returns whether a TiKV key is in one of the store's tables, as `docs/internals/etcd-on-tikv.md` names them. */
export function isRow(key: unknown, table: 'H' | 'O' | 'P' | 'R' | 'e' | 'k' | 'l' | 'st'): boolean {
  return (
    key instanceof Uint8Array &&
    Buffer.from(key)
      .toString('latin1')
      .startsWith(prefix + table)
  );
}

/** The keys at which regions split and merge: between the store's tables, among its keys and inside its log. */
export const splitKeys: readonly Uint8Array[] = [
  ...['H', 'O', 'e', 'f', 'k', 'kc', 'klease/h2', 'kmany/2', 'l', 's'].map(storeKey),
  ...[40, 120, 250].map((revision) => Buffer.concat([bytesOf(`${prefix}l`), Buffer.alloc(7), Uint8Array.of(revision)])),
].map((key) => encodeBytes(key));
