// @module-tag slow
import { freePorts } from '@tikv-client/simulator';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { createTikvClient } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '../../../packages/etcd-tikv/package.json';
import { connect, freeUrls, runCommand, startFrontEnd, startTikv } from './start-command.js';

const program = fileURLToPath(new URL('../../../packages/etcd-tikv/dist/cli/main.js', import.meta.url));

test('--version, --help and an unknown flag start nothing', async () => {
  const [version, help, unknown] = [runCommand('--version'), runCommand('--help'), runCommand('--pds=a')];
  expect(await Promise.all([version.exitCode, help.exitCode, unknown.exitCode])).toEqual([0, 0, 2]);
  expect(version.out).toMatch(/^etcd Version: 3\.\d+\.\d+\nGit SHA: etcd-tikv\n/);
  expect(version.out).toContain(
    `\ntikv-toolkit Version: ${manifest.toolkitVersion}\netcd-tikv Version: ${manifest.version}\n`,
  );
  expect(help.out).toContain('\nTiKV:\n  --pd HOST:PORT');
  expect(unknown.lines[0]).toBe('flag provided but not defined: -pds');
});

test(
  'on an embedded cluster it serves the JSON gateway, the key API, health and metrics',
  { tags: 'quick' },
  async () => {
    const [status, keys] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    const { url, command } = await startFrontEnd('http', `--listen-metrics-urls=${status}`, `--listen-kv-urls=${keys}`);
    expect(JSON.parse(command.lines[0]!)).toMatchObject({
      level: 'warn',
      msg: expect.stringContaining('DATA IS LOST'),
    });
    const body = JSON.stringify({ key: btoa('color'), value: btoa('blue') });
    const put = await fetch(`${url}/v3/kv/put`, { method: 'POST', body });
    expect(await put.json()).toMatchObject({ header: { revision: '2' } });
    expect(await (await fetch(`${keys}/color`)).text()).toBe('blue');
    expect(await (await fetch(`${url}/health`)).json()).toMatchObject({ health: 'true' });
    const metrics = await (await fetch(`${status}/metrics`)).text();
    expect(metrics).toMatch(/^etcd_server_has_leader 1$/m);
    expect(metrics).toMatch(/^process_cpu_seconds_total /m);
    command.stop();
    expect(await command.exitCode).toBe(0);
  },
);

test.each(['SIGTERM', 'SIGHUP'] as const)(
  'on %s the built program hands over to the other front end',
  async (signal) => {
    // A takeover without a handover would wait for 150 s, which is longer than this test may run.
    const common = [`--pd=${(await startTikv()).pdEndpoints.join()}`, '--election-timeout=50000'];
    const { url, flags } = await freeUrls();
    const child = spawn(process.execPath, [program, ...flags, ...common, '--name=first'], { env: {} });
    onTestFinished(() => void child.kill('SIGKILL'));
    const exited = once(child, 'exit');
    for await (const line of createInterface(child.stderr)) if (line.includes('ready to serve client requests')) break;
    const second = await startFrontEnd('http', ...common, '--name=second');
    const etcd = connect(second.url);
    await connect(url).put('a', '1');
    expect((await etcd.members.list()).map(({ name }) => name).toSorted()).toEqual(['first', 'second']);

    child.kill(signal);
    expect(await exited).toEqual([null, signal]);
    await second.command.line('became the sequencer');
    await etcd.put('b', '2');
    expect((await etcd.get('a'))?.text).toBe('1');
  },
);

test('a signal stops a front end that is waiting for PD', async () => {
  const tikv = await startTikv();
  tikv.setPdLeaderless(true);
  const command = runCommand(
    ...(await freeUrls()).flags,
    `--pd=tikv://${tikv.pdEndpoints.join()}?startTimeoutMs=600000`,
  );
  await command.line('starting an etcd server');
  command.stop();
  expect(await command.exitCode).toBe(0);
  expect(command.lines.at(-1)).toContain('stopped the etcd server');
});

test('it exits with 1 if its store is replaced, and does not start on other data', async () => {
  const pd = (await startTikv()).pdEndpoints;
  const flags = [`--pd=${pd.join()}`, '--store=shop', '--election-timeout=200'];
  const { command } = await startFrontEnd('http', ...flags);
  await using client = await createTikvClient({ pd });
  await client.txn.runTransaction(async (txn) => {
    for (const row of ['H', 'O']) txn.delete(`etcd/shop/${row}`);
    txn.put('etcd/shop/other', 'data');
  });
  expect(await command.exitCode).toBe(1);
  expect(JSON.parse(await command.line('can no longer be served'))).toMatchObject({ level: 'fatal' });

  const next = runCommand(...(await freeUrls()).flags, ...flags);
  expect(await next.exitCode).toBe(1);
  expect(await next.line('failed to start')).toContain('not a complete store');
});
