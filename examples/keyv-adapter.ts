// A storage adapter for Keyv 5, the cache interface under libraries such as cache-manager.
import { EventEmitter } from 'node:events';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { Keyv } from 'keyv';
import type { KeyvStoreAdapter, StoredData } from 'keyv';
import { createTikvClient, text } from 'tikv-client';
import type { RawPrefix, TikvClient } from 'tikv-client';

/** Stores Keyv's entries as raw keys under `prefix`. The cluster needs TTL support, and the client stays open. */
export class KeyvTikv extends EventEmitter implements KeyvStoreAdapter {
  /** Keyv offers `iterator()` only for the dialects that it knows. */
  readonly opts = { dialect: 'etcd' };
  /** Set by Keyv, which starts each key with it and a colon. Two `Keyv`s must therefore not share an adapter. */
  namespace?: string;
  readonly #entries: RawPrefix<string>;

  constructor(client: TikvClient, prefix = 'keyv/') {
    super();
    this.#entries = client.raw.prefix(prefix, text());
  }

  // Keyv deserializes the text, although its types do not show that.
  get<Value>(key: string): Promise<StoredData<Value>> {
    return this.#entries.get(key) as Promise<StoredData<Value>>;
  }

  getMany<Value>(keys: string[]): Promise<StoredData<Value>[]> {
    return this.#entries.batchGet(keys) as Promise<StoredData<Value>[]>;
  }

  set(key: string, value: string, ttlMs?: number): Promise<void> {
    // Keyv checks the exact expiry on each read. TiKV's TTL only frees the space. It can expire up to a second early,
    // so add one second.
    return this.#entries.put(key, value, ttlMs ? { ttlSeconds: Math.max(Math.ceil(ttlMs / 1000), 0) + 1 } : {});
  }

  /** Two concurrent calls for one key may both return true. */
  async delete(key: string): Promise<boolean> {
    const existed = (await this.#entries.get(key)) !== undefined;
    await this.#entries.delete(key);
    return existed;
  }

  clear(): Promise<void> {
    return this.#within(this.namespace).deleteAll();
  }

  async *iterator<Value>(namespace?: string): AsyncGenerator<(string | Awaited<Value>)[], void> {
    for await (const { key, value } of this.#within(namespace)) yield [namespace ? `${namespace}:${key}` : key, value];
  }

  #within(namespace: string | undefined): RawPrefix<string> {
    return namespace ? this.#entries.prefix(`${namespace}:`, text()) : this.#entries;
  }
}

export async function main(print: (line: string) => void): Promise<void> {
  await using cluster = await createEmbeddedCluster({ stores: 1, enableTtl: true });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints });
  const users = new Keyv<{ name: string }>({ store: new KeyvTikv(client), namespace: 'users' });

  await users.set('ada', { name: 'Ada' }, 60_000);
  print(`cached: ${(await users.get('ada'))?.name}`);
  print(`expires in TiKV: ${((await client.raw.getKeyTtl('keyv/users:ada')) ?? 0n) > 0n}`);
  await users.clear();
  print(`after clear: ${await users.has('ada')}`);
}
