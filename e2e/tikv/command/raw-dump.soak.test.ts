import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { concatBytes, encodeBytes } from '@tikv-client/codec';
import type { RawPutPair, RpcInterceptor } from 'tikv-client';
import { expect, test } from 'vitest';
import { afterRequest, fill, jsonLines, scratchFile, setUp } from './run-command.js';
import { onSimulatedTime } from './simulated-command.js';

/** Enough pairs for a dump of two blocks. */
const pairs: RawPutPair[] = Array.from({ length: 1030 }, (_, n) => ({ key: `k/${10_000 + n}`, value: `v${n}` }));

test.each([
  ['v1', [' --raw', ''], 'only raw keys. Add --raw'],
  ['v2', [' --raw', ''], 'only raw keys. Add --raw'],
  ['v1', ['', ' --raw'], 'only transactional keys. Remove --raw'],
  ['v2', ['', ' --raw'], 'only transactional keys. Remove --raw'],
] as const)('under API %s, a dump of the other kind of keys fails: %j', async (apiVersion, [held, other], advice) => {
  const { tikv } = await setUp({ apiVersion });
  const file = scratchFile();
  // Under API v1, a long transactional value is stored among the raw keys.
  await tikv(`put a ${'x'.repeat(300)}${held}`);
  const rejected = await tikv(['dump', file, ...(other === '' ? [] : ['--raw'])]);
  expect([rejected, existsSync(file)]).toMatchObject([{ code: 5, stderr: expect.stringContaining(advice) }, false]);
  expect(await tikv(`dump -${held}`)).toMatchObject({ code: 0, stderr: expect.stringMatching(/^Dumped 1 /) });
  expect(await tikv(`dump - --prefix b${other}`)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^Dumped 0 /),
  });
  await tikv(`put c 1 --force${other}`);
  expect((await tikv(`dump -${other}`)).stderr).toMatch(/^warning: the range also holds .*\nDumped 1 /);
});

test.each(['v1', 'v2'] as const)('under API %s, a raw key that resembles a long value is dumped', (apiVersion) =>
  onSimulatedTime({ apiVersion }, async ({ client, tikv }) => {
    await client.raw.put(concatBytes(encodeBytes(Buffer.from('k')), new Uint8Array(8)), 'v');
    // Under API v1 it can be told from a transaction's value only as long as there are no transactions.
    if (apiVersion === 'v2') await tikv('put a 1');
    expect((await tikv('dump - --raw')).stderr).toMatch(/^Dumped 1 raw key/m);
  }),
);

test('under API v1, raw keys are found behind the long values of transactions, which are not dumped', () =>
  onSimulatedTime({}, async ({ client, tikv }) => {
    await fill(client, 'a', 20, 'x'.repeat(300));
    await client.raw.put('z', 'v');
    expect((await tikv('dump -')).stderr).toMatch(/^warning: the range also holds .*\nDumped 20 keys/);
    expect((await tikv('dump - --raw')).stderr).toMatch(/^Dumped 1 raw key/m);
  }));

test('a restored key expires when the original would have, and an expired one is skipped', () =>
  onSimulatedTime({ apiVersion: 'v2' }, async ({ client, clock, tikv }) => {
    for (const put of ['a 1 --ttl 10s', 'b 2 --ttl 100s', 'c 3', 'd 4']) await tikv(`put ${put} --raw`);
    const deps = afterRequest('RawScan', 1, async () => client.raw.delete('d'));
    const dump = await tikv('dump - --raw', { deps });
    expect(dump.stderr).toMatch(/^Dumped 3 raw keys .*not a snapshot/);
    await tikv('delete --all --raw --yes');
    await clock.sleep(20_000);
    const restored = await tikv('restore - --raw', { stdin: dump.bytes });
    expect(restored.stdout).toMatch(/^Restored 2 raw keys \(4 bytes.*; skipped 1 expired key\n/);
    const [a, b, c] = await Promise.all(['a', 'b', 'c'].map(async (key) => client.raw.getKeyTtl(key)));
    expect([a, Math.abs(Number(b) - 80) <= 2, c]).toEqual([undefined, true, 0n]);
    const resumed = await tikv('restore - --resume --json', { stdin: dump.bytes });
    expect(jsonLines(resumed.stdout)).toMatchObject([{ keys: 3, written: 0, expired: 1 }]);
    await tikv('put b 2 --raw');
    expect((await tikv('restore - --resume', { stdin: dump.bytes })).code).toBe(5);
  }));

test('a store that is slow to report a TTL changes no expiry', () =>
  onSimulatedTime({ apiVersion: 'v2' }, async ({ client, clock, tikv }) => {
    await client.raw.batchPut(pairs.slice(0, 2), { ttlSeconds: 100 });
    const expiry = clock.now() / 1000 + 100;
    let requests = 0;
    const slowOnce: RpcInterceptor = {
      name: 'slowOnce',
      async intercept(call, next) {
        if (call.command.name === 'RawGetKeyTTL' && (requests += 1) === 2) await clock.sleep(8000);
        return next(call);
      },
    };
    const { stdout } = await tikv('dump - --raw', { deps: { interceptors: [slowOnce] } });
    const dumped = jsonLines(stdout)[1]!['pairs'] as string[][];
    expect(dumped.map((pair) => Math.abs(Number(pair[2]) - expiry) < 2)).toEqual([true, true]);
  }));

test('a raw dump and its restore both resume', async () => {
  const { client, tikv } = await setUp();
  const file = scratchFile();
  await client.raw.batchPut(pairs);
  const contents = (await tikv('scan --raw')).stdout;
  await tikv(['dump', file, '--raw']);
  const whole = readFileSync(file);
  writeFileSync(file, whole.subarray(0, -200));
  expect((await tikv(['dump', file, '--resume'])).code).toBe(5);
  expect((await tikv(['dump', file, '--resume', '--raw'])).stderr).toContain('Resuming after 1,024');
  expect(readFileSync(file).equals(whole)).toBe(true);
  expect((await tikv(['restore', file])).code).toBe(5);

  // An interrupted batch can leave any part of the last block, but no gap in an earlier one.
  await client.raw.batchDelete(['k/11025', 'k/11029']);
  expect(jsonLines((await tikv(['restore', file, '--resume', '--json'])).stdout)).toMatchObject([{ written: 2 }]);
  await client.raw.delete('k/10001');
  expect([(await tikv(['restore', file, '--resume'])).code, await client.raw.get('k/10001')]).toEqual([5, undefined]);
  expect((await tikv(['restore', file, '--overwrite'])).code).toBe(0);
  expect((await tikv('scan --raw')).stdout).toBe(contents);
});

test('a restore writes nothing where it would lose TTLs or mix the kinds of keys', async () => {
  const [source, target, file] = [await setUp({ apiVersion: 'v1ttl' }), await setUp(), scratchFile()];
  await source.client.raw.batchPut([...pairs, { key: 'z', value: 'last', ttlSeconds: 3600 }]);
  await source.tikv(['dump', file, '--raw']);
  const lacksTtl = { code: 1, stderr: expect.stringContaining('cannot expire keys') };
  expect([await target.tikv(['restore', file]), await target.client.raw.scan({})]).toMatchObject([lacksTtl, []]);
  await fill(target.client, 't', 1);
  const mixes = { code: 5, stderr: expect.stringContaining('holds transactional keys') };
  expect(await target.tikv(['restore', file])).toMatchObject(mixes);
  const { bytes } = await target.tikv('dump -');
  expect((await target.tikv('restore - --raw --overwrite', { stdin: bytes })).code).toBe(2);
});
