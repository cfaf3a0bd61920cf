import { expect, test } from 'vitest';
import { jobs } from '../../peers/src/jobs.js';
import { landing, release, unscheduled } from './tiers.js';

const parts = [...landing, ...release];

test('every peer job is in a tier of tools/ci/src/tiers.ts, or has a reason for being in none', () => {
  const left = jobs.filter(
    ({ name }) =>
      !parts.some(({ command }) => command.includes(' tools/peers/src/main.ts') && command.split(' ').includes(name)),
  );
  expect(left.map(({ name }) => name).toSorted()).toEqual(Object.keys(unscheduled).toSorted());
});

test('every step of "npm run check" is in a tier', async () => {
  const { checks } = (await import(new URL('../../checks.mjs', import.meta.url).href)) as { checks: object };
  const run = parts.flatMap(({ command }) => /^npm run check (.*)/.exec(command)?.[1]?.split(' ') ?? []);
  expect(run.toSorted()).toEqual(Object.keys(checks).toSorted());
});

test('no two parts have the same name', () => {
  const names = parts.map(({ name }) => name);
  expect(names).toEqual([...new Set(names)]);
});
