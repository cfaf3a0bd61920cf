// Writes the keys that `feed-consumer` watches, and exits.
// Arguments: `bulk KEYS CHANGES KEYS_PER_TRANSACTION PD` or `paced KEYS PER_SECOND SECONDS PD`.
import { setTimeout as sleep } from 'node:timers/promises';
import { createTikvClient } from 'tikv-client';
import { valueBytes } from '../measure/settings.js';
import { feedKey } from './keys.js';

const inFlight = 16;
const paceMs = 2;

const [mode, ...rest] = process.argv.slice(2);
const [keys = 0, first = 0, second = 0] = rest.map(Number);
await using client = await createTikvClient({ pd: rest.slice(3) });
await (mode === 'paced' ? paced(first, second) : bulk(first, second));
await client.txn.backgroundIdle();

/** Each transaction spans all regions. Concurrent transactions write different keys. */
async function bulk(changes: number, perTransaction: number): Promise<void> {
  const value = Buffer.alloc(valueBytes);
  const stride = keys / perTransaction;
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < changes / perTransaction) {
      const offset = next++ % stride;
      await client.runTransaction(async (txn) => {
        for (let at = 0; at < perTransaction; at += 1) txn.put(feedKey(offset + at * stride), value);
      });
    }
  };
  await Promise.all(Array.from({ length: inFlight }, write));
}

/** Open-loop single-key transactions. Each value starts with the wall time at which its commit began. */
async function paced(perSecond: number, seconds: number): Promise<void> {
  const commits: Promise<unknown>[] = [];
  const start = performance.now();
  while (commits.length < perSecond * seconds) {
    const due = Math.min(perSecond * seconds, ((performance.now() - start) * perSecond) / 1000);
    while (commits.length < due) {
      const key = feedKey((commits.length * 7919) % keys);
      const commit = client.runTransaction(async (txn) => {
        const value = Buffer.alloc(valueBytes);
        value.writeDoubleBE(Date.now());
        txn.put(key, value);
      });
      commits.push(commit);
    }
    await sleep(paceMs);
  }
  await Promise.all(commits);
}
