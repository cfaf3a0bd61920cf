import type { Random } from '@tikv-client/runtime';
import type { TikvClient } from 'tikv-client';
import type { ClientHost } from '../tikv-txn/client-host.js';
import { assertExpected } from '../tikv-txn/life.js';

/** These keys lie on both sides of a region boundary, so that a transaction can need more than one phase. */
export const bulkKeys: readonly string[] = ['b0', 'b1', 'b1\0', 'm0', 'm1', 'm2'];

/** The old and new values of all keys together fit in the smallest feed buffer, and about ten transactions fill it. */
const maxValueBytes = 3000;
const meanPauseMs = 15;
const timeoutMs = 1000;

export interface BulkWriterParts {
  readonly host: ClientHost;
  readonly random: Random;
  readonly mayPipeline: boolean;
}

/** Writes what the transaction workloads do not: long values, which commit events leave out. */
export async function writeBulk(parts: BulkWriterParts, transactions: number): Promise<void> {
  const { host, random, mayPipeline } = parts;
  for (let made = 0; made < transactions; made += 1) {
    await host.machine.clock.sleep(random.next() * 2 * meanPauseMs);
    const client = await host.client();
    const { generation } = host;
    const keys = bulkKeys.filter((_, at) => at === made % bulkKeys.length || random.below(4) === 0);
    try {
      await (mayPipeline && random.below(4) === 0 ? pipelined : buffered)(client, keys, random);
    } catch (error) {
      if (host.generation === generation) assertExpected(error);
    }
  }
}

async function buffered(client: TikvClient, keys: readonly string[], random: Random): Promise<void> {
  const txn = await client.begin({ timeoutMs });
  for (const key of keys) {
    const value = randomValue(random);
    if (value === undefined) txn.delete(key);
    else txn.put(key, value);
  }
  await txn.commit({ timeoutMs });
}

/** Flushes each key twice, so that the feed sees two prewrites with different values. */
async function pipelined(client: TikvClient, keys: readonly string[], random: Random): Promise<void> {
  const txn = await client.beginPipelined({ timeoutMs, flushKeys: 1, flushBytes: 1, maxBufferedBytes: 1 });
  try {
    for (const key of [...keys, ...keys]) {
      const value = randomValue(random);
      await (value === undefined ? txn.delete(key) : txn.put(key, value));
    }
    await txn.commit({ timeoutMs });
  } finally {
    // A write that times out leaves the transaction active, and its heartbeats would hold every feed back.
    if (txn.state === 'active') await txn.rollback();
  }
}

/** Returns a random value, or `undefined` for a deletion. */
function randomValue(random: Random): Uint8Array | undefined {
  const kind = random.below(8);
  if (kind === 0) return undefined;
  const length = kind === 1 ? 255 + random.below(2) : 1 + random.below(maxValueBytes);
  return Buffer.alloc(length, `${random.below(1_000_000)}.`);
}
