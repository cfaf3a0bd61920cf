// `npm run peers simulated-applications` runs 1,000 seeds of the corrected versions, and replays on another Node.
import { SimulationError } from '@tikv-client/app-simulator';
import { assert, expect, test } from 'vitest';
import { etcdApplications } from './etcd-applications.js';
import { recipes } from './recipes.js';
import { tikvApplications } from './tikv-applications.js';

test.for(Object.entries({ ...tikvApplications, ...etcdApplications }))(
  'the default settings find %s',
  { timeout: 180_000 },
  async ([, application], { signal }) => {
    const error = await application(false, { signal }).catch((thrown: unknown) => thrown);
    assert.instanceOf(error, SimulationError);
    expect(error.kind).toMatch(/^(check|process)$/);
    expect(error.cause).toMatchObject({ name: 'AssertionError' });
    expect(error.message.split('\n').length).toBeLessThanOrEqual(35);
  },
);

test.each(Object.entries(recipes))('the recipe %s keeps its guarantees', async (_, recipe) => {
  expect((await recipe({ seeds: 2 })).runs).toBe(3);
});
