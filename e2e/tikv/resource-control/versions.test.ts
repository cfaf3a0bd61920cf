import { describe, expect, test } from 'vitest';
import { expectTypedFailure, Simulated } from '../hostile/simulated.js';

const web = { name: 'web', unitsPerSecond: 100 };
const metered = { resourceControl: true, resourceGroup: 'web' };

describe.each(['7.1', '7.5', '8.1', '8.5', 'main'] as const)('resource groups on PD %s', (version) => {
  test('a missing group is reported without retries', async () => {
    const on = await Simulated.start({ version });
    const client = await on.client(metered);
    const groups = client.pd.resourceGroups;
    expect(await on.run(groups.get('web'))).toBeUndefined();
    for (const call of [async () => client.raw.put('k', 'v'), async () => groups.remove('web')]) {
      const outcome = await on.timed(call);
      expectTypedFailure(outcome, 0, 'PD');
      expect(outcome.error).toMatchObject({ kind: 'entryNotFound', message: expect.stringContaining('web') });
    }
  });

  test('a group can be created, changed and removed in a keyspace that has none', async () => {
    const on = await Simulated.start({ version });
    const groups = (await on.client()).pd.resourceGroups;
    const scope = { keyspaceId: 7 };
    await on.run(groups.put(web, scope));
    await on.run(groups.put({ ...web, priority: 3 }, scope));
    expect(await on.run(groups.get('web', scope))).toMatchObject({ ...web, priority: 3 });
    // Released versions of PD have one set of groups for the whole cluster.
    expect((await on.run(groups.get('web')))?.name).toBe(version === 'main' ? undefined : 'web');
    await on.run(groups.remove('web', scope));
    expect(await on.run(groups.get('web', scope))).toBeUndefined();
  });

  test("requests cost what this PD's configuration specifies", async () => {
    const on = await Simulated.start({ version, stores: 1 });
    const client = await on.client(metered);
    await on.run(client.pd.resourceGroups.put(web));
    expect(Object.keys(await on.run(client.pd.resourceGroups.unitCosts()))).toHaveLength(version === '7.1' ? 5 : 7);
    await on.run(client.raw.get('k'));
    const expected = version === '7.1' ? 1 / 4 : 1 / 8 + 0.7 / 2;
    expect(client.debugSnapshot().resourceGroups?.['web']?.readUnits).toBeCloseTo(expected);
  });
});

test('PD 6.5 has no resource control, and every call that needs it reports that', async () => {
  const on = await Simulated.start({ version: '6.5' });
  const client = await on.client(metered);
  const groups = client.pd.resourceGroups;
  const calls: (() => Promise<unknown>)[] = [
    async () => client.raw.put('k', 'v'),
    async () => client.runTransaction(async (txn) => Promise.resolve(txn.put('k', 'v'))),
    async () => groups.put(web),
    async () => groups.list(),
    async () => groups.unitCosts(),
  ];
  for (const call of calls) {
    const outcome = await on.timed(call);
    expectTypedFailure(outcome, 0, 'PD');
    expect(outcome.error).toMatchObject({ kind: 'unimplemented', message: expect.stringContaining('PD 7.1 or newer') });
  }
});
