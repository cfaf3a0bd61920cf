// @module-tag slow
import { expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { testEndings } from './write-endings.js';
import { writes } from './writes.js';

// The soak test runs every row.
testEndings(writes.filter(({ name }) => name === 'raw.compareAndSwap' || name === 'raw.increment'));

/** The methods that change no key's value, or only through a later `commit`. */
const others: Readonly<Record<string, string>> = {
  client: 'begin beginPipelined snapshot startGarbageCollector minSafeTs health debugSnapshot close',
  raw: 'get batchGet scan reverseScan batchScan scanIterator reverseScanIterator getKeyTtl prefix watch checksum',
  view: 'watch prefix',
  txn: `begin beginPipelined snapshot watch follow getOutcome askOutcome resolveLocks collectGarbage locks history
    backgroundIdle waitForBackground close debugSnapshot`,
  transaction: `get batchGet scan reverseScan scanIterator reverseScanIterator prefix put insert delete assertExists
    assertNotExists checkpoint revertToCheckpoint lockKeys beginStatement getForUpdate batchGetForUpdate rollback outcome`,
  pipelined: 'put insert delete get batchGet rollback outcome',
  admin: `detectApiVersion collectGarbage protectHistory unprotectHistory checkHistory holds removeHold findTidb compact
    splitRegions regions regionProperties lockWaits findTransaction`,
};

test(
  'every public method has a row in the table of writes, or is listed as not writing',
  { tags: 'quick' },
  async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const { raw, txn, admin } = client;
    const [transaction, pipelined] = await simulated.run(Promise.all([client.begin(), client.beginPipelined()]));
    const owners = { client, raw, view: raw.prefix('p'), txn, transaction, pipelined, admin };
    const writing = Object.entries(owners).flatMap(([owner, object]) => {
      const listed = ['constructor', ...(others[owner]?.split(/\s+/) ?? [])];
      return Object.entries(Object.getOwnPropertyDescriptors(Reflect.getPrototypeOf(object) ?? {}))
        .filter(([name, { value }]) => typeof value === 'function' && !listed.includes(name))
        .map(([name]) => `${owner}.${name}`);
    });
    expect(new Set(writing)).toEqual(new Set(writes.map(({ name }) => name.split(' ')[0])));
  },
);
