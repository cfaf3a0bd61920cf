// Transactional keys that expire. Reads ignore an expired entry, and a sweeper deletes it through an index by time.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json, text, tuple } from 'tikv-client';
import type { TikvClient, Transaction } from 'tikv-client';

const entriesOf = (txn: Transaction) => txn.prefix('entry/', json<{ value: string; expiresAt: number }>());
const expiriesOf = (txn: Transaction) => txn.prefix('expiry/', { key: tuple('integer', 'string'), value: text() });

/** Writes or renews an entry. The sweeper removes the index row of an earlier write. */
export function put(txn: Transaction, key: string, value: string, expiresAt: number): void {
  entriesOf(txn).put(key, { value, expiresAt });
  expiriesOf(txn).put([expiresAt, key], '1');
}

export async function get(txn: Transaction, key: string, now: number): Promise<string | undefined> {
  const entry = await entriesOf(txn).get(key);
  return entry !== undefined && entry.expiresAt > now ? entry.value : undefined;
}

/** Deletes the expired entries in small transactions. A concurrent renewal is a write conflict, so it is never lost. */
export async function sweep(client: TikvClient, now: number, limit = 256): Promise<void> {
  let after: readonly [number, string] | undefined;
  do {
    after = await client.runTransaction(async (txn) => {
      const due = await expiriesOf(txn).scan({ after, end: [now + 1], limit });
      const entries = await entriesOf(txn).batchGet(due.map(({ key }) => key[1]));
      for (const [at, { key }] of due.entries()) {
        expiriesOf(txn).delete(key);
        if (entries[at]?.expiresAt === key[0]) entriesOf(txn).delete(key[1]);
      }
      return due[limit - 1]?.key;
    });
  } while (after !== undefined);
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster();
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  const start = Date.now();
  await client.runTransaction(async (txn) => {
    for (const seat of ['12A', '12B', '12C']) put(txn, seat, 'held', start + 60_000);
  });
  await client.runTransaction(async (txn) => put(txn, '12B', 'renewed', start + 600_000));

  const later = start + 120_000;
  const report = async (txn: Transaction): Promise<string> =>
    `12A ${await get(txn, '12A', later)}, 12B ${await get(txn, '12B', later)}, ` +
    `stored ${await entriesOf(txn).count()}, indexed ${await expiriesOf(txn).count()}`;
  print(`expired: ${await client.runTransaction(report)}`);
  await sweep(client, later, 2);
  print(`swept: ${await client.runTransaction(report)}`);

  await client.close();
  await cluster.close();
}
