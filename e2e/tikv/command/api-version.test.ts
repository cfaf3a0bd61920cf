import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { jsonLines, scratchFile, setUp } from './run-command.js';
import type { Result } from './run-command.js';
import { onSimulatedTime } from './simulated-command.js';
import type { SimulatedSetup } from './simulated-command.js';

/** Runs a command while the only store is cut off for longer than the client's detection of the API version. */
async function startSlowly(
  { cluster, clock, tikv }: SimulatedSetup,
  args: string,
  query = '',
  stdin = '',
): Promise<Result> {
  cluster.partitionStore(1n);
  clock.setTimer(5000, () => cluster.healStore(1n));
  return tikv(`${args} --url tikv://${cluster.pdEndpoints.join(',')}${query}`, { stdin });
}

test.each(['v1ttl', 'v2'] as const)('under API %s, a slow start of a dump or a restore loses no TTL', (apiVersion) =>
  onSimulatedTime({ apiVersion }, async (setup) => {
    const { raw } = setup.client;
    await raw.put('session', 'ada', { ttlSeconds: 600 });
    const { code, stdout } = await startSlowly(setup, 'dump - --raw');
    expect([code, jsonLines(stdout)[0]]).toMatchObject([0, { apiVersion }]);
    await raw.delete('session');
    expect((await startSlowly(setup, 'restore -', '', stdout)).code).toBe(0);
    expect(await raw.getKeyTtl('session')).toBeGreaterThan(500n);
  }),
);

test.each([
  ['v1ttl', 'v1', 'dump - --raw'],
  ['v2', 'v1', 'put tenant x --force'],
  ['v1', 'v1ttl', 'put a x --raw'],
] as const)('under API %s, a URL with apiVersion=%s fails "%s"', (apiVersion, wrong, args) =>
  onSimulatedTime({ apiVersion }, async (setup) => {
    const stderr = expect.stringContaining(`is '${wrong}', but the cluster runs '${apiVersion}'`);
    expect(await startSlowly(setup, args, `?apiVersion=${wrong}`)).toMatchObject({ code: 2, stdout: '', stderr });
  }),
);

test('without a store, a dump fails with the cause, and health and holds work', () =>
  onSimulatedTime({}, async ({ cluster, tikv }) => {
    await cluster.stopStore(1n);
    const stderr = expect.stringContaining('the detection of the API version');
    expect(await tikv('dump - --raw')).toMatchObject({ code: 1, stdout: '', stderr });
    expect([(await tikv('holds')).code, (await tikv('health')).stdout]).toEqual([
      0,
      expect.stringContaining('store 1'),
    ]);
  }));

test('a dump that was begun for another API version is not resumed', async () => {
  const [{ tikv }, file] = [await setUp({ apiVersion: 'v1ttl' }), scratchFile()];
  const { sha256: _sha256, ...fields } = jsonLines((await tikv('dump - --raw')).stdout)[0]!;
  const body = JSON.stringify({ ...fields, apiVersion: 'v1' }).slice(0, -1);
  writeFileSync(file, `${body},"sha256":"${createHash('sha256').update(body).digest('hex')}"}\n`);
  const rejected = { code: 5, stderr: expect.stringContaining('made for API v1, but the cluster runs v1ttl') };
  expect(await tikv(['dump', file, '--raw', '--resume'])).toMatchObject(rejected);
});
