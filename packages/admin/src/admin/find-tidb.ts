import { PdError } from '@tikv-client/errors';
import type { PdCallOptions, PdClient } from '@tikv-client/pd-client';
import { pdEtcdOf } from '@tikv-client/pd-client/internal';
import type { PdEtcd } from '@tikv-client/pd-client/internal';

/** A TiDB that uses the cluster. */
export interface TidbPresence {
  /** Whether a TiDB server is registered now. If false, one has used the cluster before, and its data may still be there. */
  readonly isRunning: boolean;
  /** TiDB's keyspace, or undefined if it has none. */
  readonly keyspaceId: number | undefined;
}

/** A TiDB in a keyspace puts `${keyspacesRoot}/${id}` before all its keys in PD's etcd. */
const keyspacesRoot = '/keyspaces/tidb';
/** Each running server has a key below this one, with a lease. */
const serversRoot = '/tidb/server/info';
/** Written at bootstrap, and never removed. */
const schemaVersionKey = '/tidb/ddl/global_schema_version';

/** The etcd inside PD. */
export function etcdOf(pd: PdClient): PdEtcd {
  const etcd = pdEtcdOf(pd);
  if (etcd === undefined)
    throw new PdError({ kind: 'unimplemented', message: "this PD client cannot reach PD's etcd" });
  return etcd;
}

/**
 * Looks for a TiDB whose old versions a garbage collection would remove, and prefers a running TiDB. A TiDB in a
 * keyspace with its own safe point counts only if `advances` returns true for that keyspace.
 */
export async function findTidb(
  pd: PdClient,
  advances: (keyspaceId: number) => boolean,
  options: PdCallOptions,
): Promise<TidbPresence | undefined> {
  const etcd = etcdOf(pd);
  let stopped: TidbPresence | undefined;
  for await (const keyspaceId of namespaces(etcd, options)) {
    const root = keyspaceId === undefined ? '' : `${keyspacesRoot}/${keyspaceId}`;
    const isRunning = (await etcd.first(`${root}${serversRoot}/`, endOf(root + serversRoot), options)) !== undefined;
    if (!isRunning && (await etcd.get(root + schemaVersionKey, options)) === undefined) continue;
    if (keyspaceId !== undefined && !advances(keyspaceId) && (await hasOwnSafePoint(pd, keyspaceId, options))) continue;
    if (isRunning) return { isRunning, keyspaceId };
    stopped ??= { isRunning, keyspaceId };
  }
  return stopped;
}

/** Whether a keyspace has keyspace-level GC. False on PD up to 8.5, and for a keyspace that PD does not know. */
export async function hasOwnSafePoint(pd: PdClient, keyspaceId: number, options: PdCallOptions): Promise<boolean> {
  try {
    return (await pd.getGcState(keyspaceId, options))?.isKeyspaceLevelGc === true;
  } catch (error) {
    if (!(error instanceof PdError)) throw error;
    if (error.kind === 'unimplemented' || (await pd.keyspaces.byId(keyspaceId, options)) === undefined) return false;
    throw error;
  }
}

/** Yields undefined for the root, and then the id of each keyspace that has keys in etcd. */
async function* namespaces(etcd: PdEtcd, options: PdCallOptions): AsyncGenerator<number | undefined> {
  yield undefined;
  for (let start = `${keyspacesRoot}/`; ;) {
    const entry = await etcd.first(start, endOf(keyspacesRoot), options);
    if (entry === undefined) return;
    const id = /^\/keyspaces\/tidb\/(\d+)\//.exec(entry.key)?.[1];
    if (id !== undefined) yield Number(id);
    start = id === undefined ? `${entry.key}\0` : endOf(`${keyspacesRoot}/${id}`);
  }
}

/** The exclusive end of the range of keys below a path. In ASCII, `0` is the character after `/`. */
function endOf(path: string): string {
  return `${path}0`;
}
