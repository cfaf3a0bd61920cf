import type { EtcdClient } from '@tikv-client/etcd-client';

/** Makes writes, and computes from their responses what each revision holds. */
export class WrittenHistory {
  revision = 1;
  readonly #changes = new Map<number, { readonly key: string; readonly value: string | undefined }>();
  #writes = 0;

  /** Each round changes four keys twice. Its writes are concurrent, so that they share batches. */
  async write(etcd: EtcdClient, rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round += 1) {
      await Promise.all(Array.from('abcdabcd', (key) => this.#change(etcd, key)));
    }
  }

  /** Returns the `key=value` pairs of a revision, in key order. */
  at(revision: number): string[] {
    const values = new Map<string, string>();
    for (let at = 2; at <= revision; at += 1) {
      const { key, value } = this.#changes.get(at)!;
      if (value === undefined) values.delete(key);
      else values.set(key, value);
    }
    return Array.from(values, ([key, value]) => `${key}=${value}`).toSorted();
  }

  async #change(etcd: EtcdClient, key: string): Promise<void> {
    this.#writes += 1;
    // TiKV stores values of over 255 bytes in another column family.
    const value = this.#writes % 5 === 0 ? undefined : String(this.#writes).repeat(this.#writes % 3 === 0 ? 300 : 1);
    const result = await (value === undefined ? etcd.delete(key) : etcd.put(key, value));
    if ('deleted' in result && result.deleted === 0n) return;
    this.#changes.set(Number(result.revision), { key, value });
    this.revision = Math.max(this.revision, Number(result.revision));
  }
}

/** Reads the `key=value` pairs of a revision, by default the current one. */
export async function pairsAt(etcd: EtcdClient, revision = 0): Promise<string[]> {
  const { kvs } = await etcd.range({ prefix: '' }, { revision: BigInt(revision) });
  return kvs.map(({ keyText, text }) => `${keyText}=${text}`);
}
