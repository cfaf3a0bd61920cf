import type { Random } from '@tikv-client/runtime';
import type { TikvClient } from 'tikv-client';
import { Host } from './host.js';
import { between, seconds } from './run.js';
import type { Run } from './run.js';

/** The prefix of all transactional keys. */
export const dataPrefix = 'data/';
/** Enough keys for two blocks of a dump, and for several pages and output chunks of a scan. */
const keyCount = 1200;

/** Returns one of the application's keys. They sort by `index`. */
export function keyAt(index: number): string {
  return `${dataPrefix}${String(index).padStart(4, '0')}`;
}

/** Returns a value. Some are empty, and some exceed the 255 bytes that fit in a commit record. */
function valueOf(random: Random, version: string): string {
  const kind = random.below(20);
  return kind === 0 ? '' : version.padEnd(kind === 1 ? 300 : 170, '.');
}

/** Writes every key. */
export async function loadData(client: TikvClient, random: Random): Promise<void> {
  await client.runTransaction(async (txn) => {
    for (let index = 0; index < keyCount; index += 1) txn.put(keyAt(index), valueOf(random, 'first'));
  });
}

/** Overwrites and deletes random keys, so that an old snapshot needs versions that garbage collection can remove. */
export function runApplication(run: Run): Promise<void> {
  const host = new Host(run, 'application');
  const { random } = host;
  let version = 0;
  return host.service(run.source, async (client, process) => {
    const { clock, signal } = process;
    for (;;) {
      await clock.sleep(between(random, 1, 30) * seconds, signal);
      if (run.isInMaintenance) continue;
      run.writer = process;
      const txn = await client.begin({ signal });
      version += 1;
      for (let left = between(random, 1, 25); left > 0; left -= 1) {
        const key = keyAt(random.below(keyCount));
        if (random.below(6) === 0) txn.delete(key);
        else txn.put(key, valueOf(random, `v${version}`));
      }
      await txn.commit({ signal });
      run.writer = undefined;
      run.count('committed');
    }
  });
}
