import { readFlagsOf } from '@tikv-client/etcd-server/internal/cli';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { flagTable } from './flags.js';
import { frontEndConfig } from './front-end-config.js';
import type { FrontEndConfig } from './front-end-config.js';

async function configOf(line: string, environment: Record<string, string> = {}): Promise<FrontEndConfig> {
  const io = { args: line.split(' ').filter(Boolean), environment };
  return frontEndConfig(await readFlagsOf(flagTable, io), io);
}

function configFile(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-tikv-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'etcd.yaml'), text);
  return join(folder, 'etcd.yaml');
}

test('by default a front end compacts hourly, collects garbage and logs no warning', async () => {
  expect(await configOf('--pd localhost:7')).toMatchObject({
    tikv: { pd: ['localhost:7'] },
    warnings: [],
    frontEnd: {
      store: 'default',
      clientAddresses: ['localhost:2379'],
      peerUrl: 'http://localhost:2380',
      retention: { mode: 'periodic', ms: 3_600_000 },
      garbageCollector: { retentionMs: 600_000 },
      services: { quotaBytes: 0, maxTxnOps: 128, electionTimeoutMs: 1000 },
    },
  });
});

test.each([
  ['--store=shop', { store: 'shop' }],
  ['--gc=false', { garbageCollector: false }],
  ['--gc-retention=1s', { garbageCollector: { retentionMs: 1000 } }],
  ['--initial-cluster-state=new', { mustExist: false }],
  ['--initial-cluster-state=existing', { mustExist: true }],
  ['--auto-compaction-retention=0', { retention: false }],
  ['--auto-compaction-mode=revision --auto-compaction-retention=100', { retention: { count: 100 } }],
  ['--listen-peer-urls=http://[::]:7', { peerUrl: 'http://localhost:7' }],
  ['--gc-retention=2h', { garbageCollector: { retentionMs: 7_200_000 } }],
  ['--max-command-bytes=2048 --max-read-bytes=4096', { maxCommandBytes: 2048, maxReadBytes: 4096 }],
  ['--auto-compaction-mode=revision --auto-compaction-retention=9', { retention: { mode: 'revision', count: 9 } }],
  ['--feature-gates=LeaseCheckpoint=true', { services: { leaseCheckpointIntervalMs: 300_000 } }],
  ['--election-timeout=100', { services: { electionTimeoutMs: 100 } }],
  ['--listen-peer-urls=http://10.0.0.1:7', { peerUrl: 'http://10.0.0.1:7' }],
  ['--listen-peer-urls=http://0.0.0.0:7', { peerUrl: 'http://localhost:7' }],
  ['--listen-peer-urls=http://127.0.0.1:0', { peerUrl: undefined }],
  ['--initial-advertise-peer-urls=http://a:7,http://b:7', { peerUrl: 'http://a:7' }],
])('%s sets its option', async (flags, options) => {
  expect((await configOf(`--pd=localhost:7 ${flags}`)).frontEnd).toMatchObject(options);
});

test('--pd takes addresses or a URL, from the command line, the environment or a file', async () => {
  const pd = ['a:7', 'b:2379'];
  expect((await configOf('--pd http://a:7,b')).tikv).toEqual({ pd });
  expect((await configOf('', { ETCD_PD: 'tikv://a:7,b?keyspace=shop' })).tikv).toMatchObject({ pd, keyspace: 'shop' });
  const config = await configOf(`--config-file=${configFile('pd: [a:7, b]\ngc: no\n')}`);
  expect(config).toMatchObject({ tikv: { pd }, frontEnd: { garbageCollector: false } });
});

test('without --pd the cluster is embedded, with a warning', async () => {
  expect(await configOf('')).toMatchObject({ tikv: undefined, warnings: [expect.stringContaining('DATA IS LOST')] });
  const unrelated = { MY_ETCD_PD: 'a:7', ETCD_PDF: 'a:7' };
  for (const name of ['a-pd', '-pdf', 'a-config-file']) {
    expect((await configOf(`--name ${name}`, unrelated)).tikv).toBeUndefined();
  }
});

test.each([
  ['--pd=', {}, '--pd is empty'],
  ['--pd=', { ETCD_PD: 'a:7' }, '--pd is empty'],
  ['', { ETCD_PD: '' }, 'ETCD_PD is empty'],
  ['', { ETCD_PD_ENDPOINTS: 'a:7' }, 'ETCD_PD_ENDPOINTS is not a setting'],
  ['', { ETCD_TIKV_PD: 'a:7' }, 'ETCD_TIKV_PD is not a setting'],
  ['', { ETCD_PDS: 'a:7' }, 'ETCD_PDS is not a setting'],
  ['--name -pd', {}, '--pd was read as the value'],
  ['--name --pd=a:7', {}, '--pd was read as the value'],
  ['--pd --name=a', {}, '--pd must be HOST:PORT'],
  ['--data-dir=data', {}, '--data-dir needs --pd'],
  ['', { ETCD_INITIAL_CLUSTER: 'a=http://a:7' }, '--initial-cluster needs --pd'],
  ['--store=shop', {}, '--store needs --pd'],
])('"%s" with %o does not select the embedded cluster', async (flags, environment, message) => {
  await expect(configOf(flags, environment)).rejects.toThrow(message);
});

test.each(['name: a', 'pd:', 'pd: ""', 'pds: a:7'])(
  'a file with `%s` does not select the embedded cluster',
  async (text) => {
    const file = configFile(text);
    await expect(configOf(`--config-file ${file} --pd=a:7`)).rejects.toThrow('file must set pd');
    await expect(configOf(`-config-file=${file}`)).rejects.toThrow('file must set pd');
    await expect(configOf('', { ETCD_CONFIG_FILE: file })).rejects.toThrow('file must set pd');
  },
);

test("one warning names all of etcd's flags that have no effect", async () => {
  const { settings, warnings } = await configOf('--pd=localhost:7 --data-dir d --max-wals 5 --enable-pprof --pre-vote');
  expect(warnings).toEqual([expect.stringMatching(/ignoring --data-dir, --max-wals, --enable-pprof, --pre-vote$/)]);
  expect(settings).not.toHaveProperty('data-dir');
});

test.each([
  ['--pd=localhost:7 --auto-compaction-retention=0', 'TiKV cannot collect garbage'],
  ['--pd=localhost:7,pd2:7', 'cannot reach this one at http://localhost:2380'],
  ['--pd=pd1:7 --listen-peer-urls=http://0.0.0.0:7', 'cannot reach this one at http://localhost:7'],
  ['--pd=localhost.example:7', 'cannot reach this one'],
  ['--pd=not-localhost:7', 'cannot reach this one'],
  ['--pd=pd1:7 --initial-advertise-peer-urls=http://[::]:7', 'cannot reach this one'],
  ['--pd=pd1:7 --listen-peer-urls=unix://peer:7', 'cannot reach this one'],
  ['--pd=pd1:7 --initial-advertise-peer-urls=http://a:7,http://b:7', 'using only http://a:7'],
  ['--pd=localhost:7 --feature-gates=InitialCorruptCheck=true', 'ignoring InitialCorruptCheck'],
  ['--pd=localhost:7 --feature-gates=CompactHashCheck=true', 'ignoring CompactHashCheck'],
])('%s logs a warning', async (flags, warning) => {
  expect((await configOf(flags)).warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([
  '--pd=127.0.0.10:7,[::1]:7,[::]:7,0.0.0.0:7,LOCALHOST:7',
  '--pd=pd1:7 --initial-advertise-peer-urls=http://a:7',
])('%s logs no warning', async (flags) => {
  expect((await configOf(flags)).warnings).toEqual([]);
});

test.each([
  ['--pd=,', /^--pd must be/],
  ['--pd=a:7,b:7/path', /^--pd must be/],
  ['--pd=a:7x', /^--pd must be/],
  ['--pd=xtikv://a', /^--pd must be/],
  ['--pd=xhttp://a', /^--pd must be/],
  ['--pd=http://a/b', /^--pd must be/],
  ['--listen-peer-urls=', /^--listen-peer-urls must not be empty/],
  ['--listen-peer-urls=https://127.0.0.1:0', /set a port in --listen-peer-urls/],
  ['--auto-compaction-mode=revision --auto-compaction-retention=1h', /--auto-compaction-retention, got 1h$/],
  ['--pd=https://a:7', /^--pd must be .* For TLS, write tikv:/],
  ['--pd=a:70000', /^--pd: host 1 must be/],
  ['--pd=tikv://a?apiVersion=v9', /^--pd parameter apiVersion: must be/],
  ['--store=a/b', /^--store: must be/],
  ['--max-request-bytes=6000000', /^--max-request-bytes: must be/],
  ['--max-command-bytes=1', /^--max-command-bytes: must be/],
  ['--max-read-bytes=1', /^--max-read-bytes: must be/],
  ['--gc-retention=10ms', /^--gc-retention must be at least 1s/],
  ['--election-timeout=0', /^--election-timeout must be/],
  ['--auto-compaction-mode=revision', /needs a number of revisions in --auto-compaction-retention$/],
  ['--force-new-cluster', /^--force-new-cluster is not supported/],
  ['--listen-client-urls=http://127.0.0.1:7', /^--advertise-client-urls is required/],
  ['--listen-peer-urls=http://0.0.0.0:0', /set a port in --listen-peer-urls/],
])('%s is an error that names a flag', async (flag, message) => {
  await expect(configOf(`--pd=localhost:7 ${flag}`)).rejects.toThrow(message);
});
