// Situations from the bug reports of other dump and restore tools.
import { execFileSync } from 'node:child_process';
import { open } from 'node:fs/promises';
import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { withTxn } from '../txn/txn-setup.js';
import { afterRequest, commandFor, fill, jsonLines, scratchFile, setUp } from './run-command.js';

test.each([
  ['restore - --resume --json', { keys: 2100, written: 0 }],
  ['delete --prefix k/ --yes --json', { deleted: 2100 }],
])('%s outlasts the GC lifetime', (args, result) =>
  withTxn(async ({ client, cluster, setup }) => {
    const { clock, network, random } = setup.sim;
    const tikv = commandFor(cluster.pdEndpoints.join(','));
    const deps = { clock, transport: network.from('command'), random: random.fork('command') };
    await fill(client, 'k/', 2100);
    const { bytes } = await tikv('dump -', { deps });
    let scans = 0;
    const slowScans: RpcInterceptor = {
      name: 'slowScans',
      async intercept(call, next) {
        if (call.command.name !== 'KvScan') return next(call);
        await clock.sleep(5000);
        if ((scans += 1) === 3) await client.admin.collectGarbage(await client.pd.getTimestamp());
        return next(call);
      },
    };
    const { stdout, stderr } = await tikv(`${args} --quiet`, {
      stdin: bytes,
      deps: { ...deps, interceptors: [slowScans] },
    });
    expect([stderr, jsonLines(stdout)]).toMatchObject(['', [result]]);
  }),
);

test('an interrupted dump stays protected after it was repeated without --resume', async () => {
  const { client, tikv } = await setUp();
  await fill(client, 'k/', 300);
  const args = ['dump', scratchFile(), '--at', String(await client.pd.getTimestamp())];
  const interruption = new AbortController();
  const deps = afterRequest('KvScan', 1, () => interruption.abort());
  expect((await tikv(args, { signal: interruption.signal, deps })).code).toBe(130);
  expect((await tikv(args)).code).toBe(5);
  await client.admin.collectGarbage(await client.pd.getTimestamp());
  expect((await tikv([...args, '--resume'])).code).toBe(0);
});

describe('a named pipe', () => {
  function namedPipe(): string {
    needProgram('mkfifo');
    const path = scratchFile();
    execFileSync('mkfifo', [path]);
    return path;
  }

  test('carries a dump to a restore', async () => {
    const [source, target, pipe] = [await setUp(), await setUp(), namedPipe()];
    await fill(source.client, 'k/', 300, 'v'.repeat(1000));
    const results = await Promise.all([source.tikv(['dump', pipe]), target.tikv(['restore', pipe])]);
    expect(results).toMatchObject([{ code: 0, stdout: '' }, { code: 0 }]);
    expect((await target.tikv('scan')).stdout).toBe((await source.tikv('scan')).stdout);
  });

  test.each([
    ['dump', 'r'],
    ['restore', 'w'],
  ])('whose other end has stalled does not keep %s from being interrupted', async (name, flags) => {
    const { client, tikv } = await setUp();
    await fill(client, 'k/', 300, 'v'.repeat(5000));
    const [pipe, interruption] = [namedPipe(), new AbortController()];
    const result = tikv([name, pipe], { signal: interruption.signal });
    // This resolves once the command has opened its end.
    const otherEnd = await open(pipe, flags);
    onTestFinished(() => otherEnd.close());
    interruption.abort();
    // Only Linux can interrupt a read from a named pipe.
    if (process.platform !== 'linux') await otherEnd.close();
    expect((await result).code).toBe(130);
    expect((await client.admin.collectGarbage(await client.pd.getTimestamp())).blockedBy).toBeUndefined();
  });
});
