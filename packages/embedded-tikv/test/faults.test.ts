import { SeededRandom } from '@tikv-client/runtime';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { tikvFault, tikvFaults } from '../src/index.js';
import type { FaultLimits } from '../src/index.js';
import { SimCluster, utf8 } from './sim-cluster.js';

let sim: SimCluster;
beforeEach(async () => {
  sim = await SimCluster.start({ pds: 3, electionTimeoutMs: 100 });
});
afterEach(() => sim.close());

/** Whether the region of `k` has a leader that accepts a write. */
async function serves(): Promise<boolean> {
  const { leaderStoreId } = sim.region('k');
  if (leaderStoreId === undefined) return false;
  const put = await sim.put('k', 'v').catch(() => undefined);
  return put !== undefined && put.regionError === undefined && put.error === '';
}

describe('the catalogue of faults', () => {
  test.each(tikvFaults.map(({ name }) => name))(
    '%s: the cluster recovers after the fault is generated, injected and undone',
    async (name) => {
      const random = new SeededRandom(11);
      for (let round = 0; round < 3; round += 1) {
        const limits: FaultLimits = {
          storeIds: sim.cluster.stores.map(({ id }) => id),
          pds: 3,
          keys: [utf8(`m${round}`)],
          methods: ['RawGet'],
        };
        // A merge needs a second region.
        if (name === 'merge') await sim.run(sim.cluster.splitRegion(utf8(`m${round}`)));
        const fault = tikvFault(name).draw(random, limits);
        expect(fault.name).toBe(name);
        expect(fault.text).not.toMatch(/undefined|object/);
        const undo = await sim.run(fault.perform(sim.cluster));
        await sim.clock.advance(300);
        await sim.run(Promise.resolve(undo()));
        // Undoing twice is harmless.
        await sim.run(Promise.resolve(undo()));
        await sim.clock.advance(2000);
        expect(await serves()).toBe(true);
        expect(sim.cluster.debugSnapshot()).toMatchObject({ pd: { leader: expect.stringMatching(/^pd-/) as string } });
      }
    },
  );

  test('the same seed generates the same faults, and names are unique', () => {
    const limits: FaultLimits = { storeIds: [1n, 2n, 3n], pds: 3, keys: [utf8('a'), utf8('b')], methods: ['RawPut'] };
    const all = (seed: number) => tikvFaults.map((row) => row.draw(new SeededRandom(seed), limits));
    expect(all(5).map(({ details }) => details)).toEqual(all(5).map(({ details }) => details));
    expect(new Set(all(5).map(({ name }) => name)).size).toBe(tikvFaults.length);
    expect(() => tikvFault('kill-store')).toThrow(/^no such fault: kill-store; use one of split, merge, /);
    expect(() => tikvFault('split').draw(new SeededRandom(1), { ...limits, keys: [] })).toThrow(
      'keys: there is no target for the fault',
    );
  });
});
