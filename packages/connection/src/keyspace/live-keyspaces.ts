import type { Keyspace, PdCallOptions, PdClient } from '@tikv-client/pd-client';

const keyspacesPerPage = 1000;

/** Yields the keyspaces that can hold data. Disabled keyspaces count, because they can be enabled again. */
export async function* liveKeyspaces(
  pd: Pick<PdClient, 'keyspaces'>,
  options: PdCallOptions | undefined,
): AsyncGenerator<Keyspace> {
  // Each page starts at the last id of the previous page, because that id plus one may be outside the valid range.
  for (let lastId: number | undefined; ;) {
    const page = await pd.keyspaces.list(lastId, keyspacesPerPage, options);
    for (const keyspace of page) {
      const isGone = keyspace.state === 'ARCHIVED' || keyspace.state === 'TOMBSTONE';
      if (!isGone && keyspace.id !== lastId) yield keyspace;
    }
    if (page.length < keyspacesPerPage) return;
    lastId = page.at(-1)?.id;
  }
}

/** Whether the keyspace is configured to have its own safe point. PD up to 8.5 ignores the setting. */
export function isKeyspaceLevel(keyspace: Keyspace): boolean {
  return keyspace.config.get('gc_management_type') === 'keyspace_level';
}
