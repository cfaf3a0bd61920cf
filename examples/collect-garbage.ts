// Old versions stay until somebody says that nobody needs them. TiDB does; without TiDB, your programs take turns.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

const minuteMs = 60_000;
const text = new TextDecoder();

/** Whether it is this process's turn: nobody has had one for ten minutes. */
function takeTurn(client: TikvClient, now: number): Promise<boolean> {
  return client.runTransaction(async (txn) => {
    const last = Number(text.decode(await txn.get('gc/last-turn')));
    if (now - last < 10 * minuteMs) return false;
    txn.put('gc/last-turn', String(now));
    return true;
  });
}

/** Gives up what was overwritten or deleted more than `keepMs` ago, and the transactions that are that old. */
async function collect(client: TikvClient, keepMs: number): Promise<void> {
  // Timestamps count milliseconds, and 18 bits within each.
  const target = (await client.pd.getTimestamp()) - (BigInt(keepMs) << 18n);
  // This covers the whole cluster: under API v2, every keyspace.
  await client.admin.collectGarbage(target);
}

export async function main(print: (line: string) => void): Promise<void> {
  await using cluster = await createEmbeddedCluster({ stores: 3 });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints });
  for (const price of ['10', '12', '11']) {
    await client.runTransaction(async (txn) => {
      txn.put('price', price);
    });
  }
  const versions = async (): Promise<number> => (await client.txn.history('price')).versions.length;
  print(`versions of the price: ${await versions()}`);

  // Every process asks now and then, by a timer; one of them gets the turn.
  const now = Date.now();
  const turns = await Promise.all([takeTurn(client, now), takeTurn(client, now)]);
  print(`turns taken: ${turns.filter(Boolean).length}`);

  // A program keeps an hour, say. Here the last version is all that is kept, and compaction frees the rest as soon as the
  // stores have polled the new safe point, which real ones do every 10 s.
  await collect(client, 0);
  await client.admin.compact();
  print(`versions after that: ${await versions()}`);
}
