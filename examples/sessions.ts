// Sessions that expire, and a rate limiter that many processes share.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

interface Session {
  readonly user: string;
}

/** At most `limit` calls a minute for each name, counted over all processes. */
async function isAllowed(client: TikvClient, name: string, limit: number, now: Date): Promise<boolean> {
  const key = `rate/${name}/${now.toISOString().slice(0, 16)}`;
  let allowed = false;
  // Each minute has a counter that expires. Every write has to set the TTL again.
  await client.raw.update(
    key,
    (counted) => {
      const count = Number(Buffer.from(counted ?? []));
      allowed = count < limit; // Runs again with the new count if another process wrote first.
      return allowed ? String(count + 1) : undefined;
    },
    { ttlSeconds: 120 },
  );
  return allowed;
}

export async function main(print: (line: string) => void): Promise<void> {
  // Your own stores need `storage.enable-ttl = true`, or API version 2.
  const cluster = await createEmbeddedCluster({ enableTtl: true });
  const client = await createTikvClient({ pd: cluster.pdEndpoints, raw: { atomic: true } });

  const sessions = client.raw.prefix('session/', json<Session>());
  await sessions.put('4711', { user: 'Ada' }, { ttlSeconds: 3600 });
  print(`session of ${(await sessions.get('4711'))?.user}, ${await client.raw.getKeyTtl('session/4711')} s left`);

  const now = new Date();
  const results = await Promise.all(Array.from({ length: 8 }, () => isAllowed(client, 'Ada', 5, now)));
  print(`${results.filter(Boolean).length} of ${results.length} calls allowed`);

  await client.close();
  await cluster.close();
}
