// Keeps a copy of a key range in another store, across restarts of the consumer and after its history has been collected.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

const stock = { prefix: 'stock/', codec: json<number>() };

/** Represents a database or a search index, which outlives the consumer. */
interface Replica {
  readonly rows: Map<string, number>;
  position?: string;
}

/** Runs the consumer until the replica has everything that is committed now. A service would let it run until shutdown. */
async function catchUp(client: TikvClient, replica: Replica, print: (line: string) => void): Promise<void> {
  const now = await client.pd.getTimestamp();
  const stop = new AbortController();
  try {
    await client.txn.follow(stock, {
      after: replica.position,
      clear(reason) {
        print(`copying: ${reason}`);
        replica.rows.clear();
      },
      apply({ changes }) {
        for (const change of changes) {
          if (change.type === 'put') replica.rows.set(change.key, change.value);
          else replica.rows.delete(change.key);
        }
      },
      save(position) {
        replica.position = position;
      },
      onSynced(timestamp) {
        if (timestamp >= now) stop.abort();
      },
      signal: stop.signal,
    });
  } catch (error) {
    if (error !== stop.signal.reason) throw error;
  }
  print(`stock: ${Array.from(replica.rows, (row) => row.join(' ')).join(', ')}`);
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 1, cdcResolvedTsIntervalMs: 20 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  const setStock = (counts: Record<string, number>): Promise<void> =>
    client.runTransaction(async (txn) => {
      const view = txn.prefix(stock.prefix, stock.codec);
      for (const [item, count] of Object.entries(counts)) {
        if (count === 0) view.delete(item);
        else view.put(item, count);
      }
    });
  const replica: Replica = { rows: new Map() };

  // The first run copies the range.
  await setStock({ apples: 5, pears: 2 });
  await catchUp(client, replica, print);

  // The second run reads only the changes since its saved position.
  await setStock({ apples: 4, pears: 0, plums: 9 });
  await catchUp(client, replica, print);

  // Garbage collection removes a deletion that the consumer has not seen, so it copies again. `protect` would prevent that.
  await setStock({ apples: 0 });
  await client.admin.collectGarbage(await client.pd.getTimestamp());
  await catchUp(client, replica, print);

  await client.close();
  await cluster.close();
}
