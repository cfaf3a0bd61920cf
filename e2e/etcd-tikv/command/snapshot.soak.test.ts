import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { maintenanceMethods } from '@tikv-client/etcd-proto';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { runServer } from '../../../packages/etcd-raft/src/cli/run-server.js';
import { runSnapshot as raftSnapshot } from '../../../packages/etcd-raft/src/cli/run-snapshot.js';
import { Command } from '../../../packages/etcd-raft/test/cli/command.js';
import { runSnapshot } from '../../../packages/etcd-tikv/src/cli/run-snapshot.js';
import { connect, freeUrls, runCommand, startFrontEnd, startTikv } from './start-command.js';

async function run(program: typeof runSnapshot, ...args: string[]): Promise<readonly [code: number, output: string]> {
  const command = new Command(program, 'snapshot', ...args);
  return [await command.exitCode, command.out + command.lines.join('\n')];
}

test('a store moves to etcd-raft and back through snapshots', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-tikv-snapshot-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [out, back, torn] = [join(folder, 'out.db'), join(folder, 'back.db'), join(folder, 'torn.db')];
  const pd = `--pd=${(await startTikv()).pdEndpoints.join()}`;
  const first = await startFrontEnd('http', pd);
  const before = connect(first.url);
  for (const key of ['b', 'a', 'b', 'deleted']) await before.put(key, key);
  await before.delete('deleted');
  expect(await run(raftSnapshot, 'save', out, '--endpoints', first.url)).toEqual([0, expect.any(String)]);

  const dataDir = `--data-dir=${join(folder, 'raft')}`;
  expect(await run(raftSnapshot, 'restore', out, dataDir)).toEqual([0, expect.any(String)]);
  const { flags, url } = await freeUrls();
  const member = new Command(runServer, dataDir, '--engine=memory', ...flags);
  onTestFinished(async () => {
    member.stop();
    await member.exitCode;
  });
  await member.line('ready to serve client requests');
  const raft = connect(url);
  expect((await raft.range({ prefix: '' })).kvs).toEqual((await before.range({ prefix: '' })).kvs);
  // This snapshot has history: older records of a live key, and records of a deleted one.
  for (const key of ['a', 'c', 'a']) await raft.put(key, 'later');
  await raft.delete('b');
  expect(await run(raftSnapshot, 'save', back, '--endpoints', url)).toEqual([0, expect.any(String)]);

  const target = [pd, '--store', 'back'];
  writeFileSync(torn, readFileSync(back).subarray(0, -1));
  expect(await run(runSnapshot, 'restore', torn, ...target)).toEqual([1, expect.stringContaining('checksum')]);
  expect(await run(runSnapshot, 'restore', torn, '--check')).toEqual([1, expect.stringContaining('checksum')]);
  for (const flags of [[], target]) {
    const summary = expect.stringContaining('keys 2, leases 0, revision 10. Nothing was written');
    const outcome = await run(runSnapshot, 'restore', '--check', back, ...flags);
    expect([outcome, outcome[1].includes('Warning')]).toEqual([[0, summary], false]);
  }
  const early = runCommand(...(await freeUrls()).flags, ...target, '--initial-cluster-state=existing');
  expect([await early.exitCode, early.lines.at(-1)]).toEqual([1, expect.stringContaining('does not exist')]);
  const options = ['--cluster-id', '0xfedcba9876543210', '--bump-revision=100', '--mark-compacted'];
  expect(await run(runSnapshot, 'restore', ...options, back, ...target)).toEqual([
    0,
    expect.stringContaining('keys 2, leases 0, revision 110, cluster ID 0xfedcba9876543210'),
  ]);
  const last = await startFrontEnd('http', ...target, '--initial-cluster-state=existing');
  const { kvs, revision } = await connect(last.url).range({ prefix: '' });
  expect([kvs, revision]).toEqual([(await raft.range({ prefix: '' })).kvs, 110n]);
  expect(await last.command.line('"msg":"started"')).toContain('fedcba9876543210');
  // Each restore adds a million and its bump to the term in the file, and each start adds one.
  expect((await connect(last.url).maintenance.status()).raftTerm).toBe(2_000_103n);

  const channel = createGrpcTransport().open(new URL(url).host);
  onTestFinished(() => channel.close());
  const alarm = maintenanceMethods.Alarm.request.fromPartial({ action: 1, memberID: 5n, alarm: 1 });
  await callMethod(channel, maintenanceMethods.Alarm, alarm, { deadline: Infinity });
  expect(await run(raftSnapshot, 'save', out, '--endpoints', url)).toEqual([0, expect.any(String)]);
  for (const flags of [['--check'], [pd, '--store=alarmed']]) {
    expect(await run(runSnapshot, 'restore', out, ...flags)).toEqual([0, expect.stringContaining('has alarms')]);
  }
});

test.each(['-h', '--help', 'restore file -help'])('snapshot %s prints the flags', async (line) => {
  expect(await run(runSnapshot, ...line.split(' '))).toEqual([0, expect.stringContaining('--skip-hash-check')]);
});

test.each([
  ['restore a-h -host', 'not defined: -host'],
  ['save file', 'expected restore'],
  ['restore file', '--pd is required'],
  ['restore --pd 127.0.0.1:1', 'expected one FILE, got 0'],
  ['restore file --pd 127.0.0.1:1 --data-dir=x', 'not defined: -data-dir'],
  ['restore file --pd 127.0.0.1:1 --store a/b', '--store: must be'],
  ['restore file --pd 127.0.0.1:1 --bump-revision 5', 'must be used together'],
  ['restore file --pd 127.0.0.1:1 --bump-revision -5', 'must be an integer'],
  ['restore file --pd 127.0.0.1:1 --cluster-id cdf818194e3a8c32', 'hexadecimal after 0x'],
])('snapshot %s is a usage error', async (line, message) => {
  expect(await run(runSnapshot, ...line.split(' '))).toEqual([2, expect.stringContaining(message)]);
});

test.each([
  ['a text file', import.meta.url, 'not an etcd database'],
  ['a directory', new URL('.', import.meta.url).href, 'member/snap/db'],
])('%s is not mistaken for a corrupt snapshot', async (_, url, message) => {
  const outcome = await run(runSnapshot, 'restore', fileURLToPath(url), '--pd', '127.0.0.1:1');
  expect(outcome).toEqual([1, expect.stringContaining(message)]);
});
