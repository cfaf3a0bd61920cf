// Common Redis commands and their equivalents in TiKV.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json, text } from 'tikv-client';

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ enableTtl: true });
  const client = await createTikvClient({ pd: cluster.pdEndpoints, raw: { atomic: true } });
  const strings = client.raw.prefix('cache/', text());

  // SET, GET, MGET, EXPIRE with the write, TTL, DEL
  await strings.put('greeting', 'hello', { ttlSeconds: 60 });
  print(`GET ${await strings.get('greeting')}, TTL ${await client.raw.getKeyTtl('cache/greeting')}`);
  print(`MGET ${(await strings.batchGet(['greeting', 'none'])).join()}`);
  await strings.delete('greeting');

  // SET NX
  const first = await client.raw.compareAndSwap('leader', { previous: undefined, value: 'a' });
  const second = await client.raw.compareAndSwap('leader', { previous: undefined, value: 'b' });
  print(`SET NX ${first.swapped}, ${second.swapped}`);

  // HSET, HGETALL: a prefix acts as a sorted hash that can span the whole cluster
  const users = client.raw.prefix('user/', json<{ age: number }>());
  await users.put('ada', { age: 36 });
  await users.put('grace', { age: 85 });
  for await (const { key, value } of users) print(`HGETALL ${key} ${value.age}`);

  await client.close();
  await cluster.close();
}
