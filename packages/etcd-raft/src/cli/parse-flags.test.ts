import { durationMs, featureGates, FlagError, idleFlags, parseFlagsOf } from '@tikv-client/etcd-server/internal/cli';
import { readFile } from 'node:fs/promises';
import { describe, expect, test } from 'vitest';
import { discoveryOf } from './discovery/discovery-flags.js';
import { flags, flagTable } from './flags.js';
import { serverConfig } from './server-config.js';
import { usage } from './usage.js';

const read = (args: readonly string[], environment: Record<string, string> = {}) =>
  parseFlagsOf(flagTable, args, environment);

describe('flags', () => {
  test.each([
    [['--name=a'], 'a'],
    [['--name', 'a'], 'a'],
    [['-name', 'a'], 'a'],
    [['--name=a=b'], 'a=b'],
    [['--name', 'a', '--name=b'], 'b'],
  ])('%j names the member %s', (args, name) => {
    expect(read(args).values.name).toBe(name);
  });

  test('discovery uses plain text unless TLS is requested, as in etcd', () => {
    const registry = (...more: string[]) =>
      discoveryOf(read(['--discovery-token=t', '--discovery-endpoints=a:1', ...more]).values);
    expect([registry(), registry('--discovery-insecure-transport=false')]).toMatchObject([
      { isSecure: false },
      { isSecure: true },
    ]);
  });

  test('a boolean stands alone or has its value after an equals sign', () => {
    const { values } = read(['--force-new-cluster', '--strict-reconfig-check=false', '--name', 'a']);
    expect(values).toMatchObject({ 'force-new-cluster': 'true', 'strict-reconfig-check': 'false', name: 'a' });
  });

  test('environment variables apply to flags that are not on the command line', () => {
    const { values, warnings } = read(['--name', 'b'], {
      ETCD_NAME: 'a',
      ETCD_MAX_TXN_OPS: '5',
      ETCD_PORT_2379_TCP: 'tcp://10.0.0.1:2379',
      HOME: '/',
    });
    expect(values).toMatchObject({ name: 'b', 'max-txn-ops': '5' });
    expect(warnings).toEqual([
      'unrecognized environment variable ETCD_PORT_2379_TCP',
      expect.stringContaining('--name overrides'),
    ]);
  });

  test('an empty variable counts as unset, as compose files and charts need (bitnami/charts#16585)', () => {
    const environment = { ETCD_INITIAL_CLUSTER_STATE: '', ETCD_INITIAL_CLUSTER_TOKEN: '', ETCD_LISTEN_PEER_URLS: '' };
    expect(read([], environment)).toEqual(read([]));
  });

  test('experimental- names are still accepted, and flags without effect get a warning', () => {
    const { values, warnings } = read([
      '--experimental-watch-progress-notify-interval=5s',
      '--experimental-enable-distributed-tracing',
      '--max-wals',
      '5',
    ]);
    expect(values['watch-progress-notify-interval']).toBe('5s');
    expect(warnings).toEqual([
      '--experimental-enable-distributed-tracing is accepted for compatibility and has no effect',
      '--max-wals is accepted for compatibility and has no effect',
    ]);
  });

  test.each([
    [['--nonsense'], 'flag provided but not defined: -nonsense'],
    [['--experimental-nonsense'], 'flag provided but not defined: -experimental-nonsense'],
    [['start'], '"start" is not a valid flag'],
    [['--name'], 'flag needs an argument: -name'],
    [['--max-txn-ops=many'], 'invalid value "many" for flag -max-txn-ops: parse error'],
    [['--snapshot-count=-1'], 'invalid value "-1" for flag -snapshot-count: parse error'],
    [['--force-new-cluster=perhaps'], 'invalid boolean value "perhaps" for -force-new-cluster: parse error'],
  ])('%j is rejected', (args, message) => {
    expect(() => read(args)).toThrow(message);
  });

  test('an invalid environment variable is rejected with an error that names it', () => {
    const message = 'invalid value "many" for ETCD_MAX_TXN_OPS: parse error';
    const remedy = 'ETCD_MAX_TXN_OPS must be a non-negative 64-bit integer';
    expect(() => read([], { ETCD_MAX_TXN_OPS: 'many' })).toThrow(new FlagError(message, { remedy }));
  });

  const readManual = (page: string) => readFile(new URL(`../../../../docs/${page}`, import.meta.url), 'utf8');

  test('every flag is in --help', () => {
    const listed = usage().split(/\s+/);
    const names = [...Object.keys(flags), ...Object.keys(idleFlags)];
    expect(names.filter((name) => !listed.includes(`--${name}`))).toEqual([]);
  });

  test('every flag without effect is listed in the manual', async () => {
    const page = await readManual('reference/etcd-raft-cli.md');
    const listed = page.slice(page.indexOf('## Flags without effect'));
    expect(Object.keys(idleFlags).filter((name) => !listed.includes(`\`${name}\``))).toEqual([]);
  });

  test.each([
    ['', []],
    ['LeaseCheckpoint=true', ['LeaseCheckpoint']],
    ['AllAlpha=true,LeaseCheckpoint=false', ['InitialCorruptCheck', 'LeaseCheckpointPersist']],
  ])('the feature gates %j enable %j', (written, names) => {
    expect([...featureGates(written)]).toEqual(expect.arrayContaining([...names]));
    expect(featureGates(written).has('LeaseCheckpoint')).toBe(names.includes('LeaseCheckpoint'));
  });

  test.each([
    ['1h30m', 5_400_000],
    ['1.5s', 1_500],
    ['100ms', 100],
    ['0', 0],
    ['5', undefined],
    ['5 s', undefined],
    ['', undefined],
  ])('%j lasts %s ms', (written, ms) => {
    expect(durationMs(written)).toBe(ms);
  });
});

describe('configuration', () => {
  const configure = (...args: string[]) => serverConfig(read(args));

  test('--batch-appends is accepted with a warning and changes nothing', () => {
    const { member, warnings } = configure('--batch-appends=false');
    expect(member).toEqual(configure().member);
    expect(warnings).toEqual(['--batch-appends is deprecated and has no effect']);
  });

  test('inline WAL writes and deferred BDP ping acks are off unless their flags are set', () => {
    expect(configure()).toMatchObject({ inlineWalWrites: false, deferBdpPingAcks: false });
    expect(configure('--inline-wal-writes')).toMatchObject({ inlineWalWrites: true, deferBdpPingAcks: false });
    expect(configure('--defer-bdp-ping-acks')).toMatchObject({ inlineWalWrites: false, deferBdpPingAcks: true });
  });

  test('without flags, it is a single member on the default ports of etcd', () => {
    const { dataDir, member } = configure();
    expect(dataDir).toBe('default.etcd');
    expect(member).toMatchObject({
      initialCluster: {
        name: 'default',
        state: 'new',
        token: 'etcd-cluster',
        members: [{ name: 'default', peerUrls: ['http://localhost:2380'] }],
      },
      peerAddresses: ['localhost:2380'],
      clientAddresses: ['localhost:2379'],
      clientUrls: ['http://localhost:2379'],
    });
    expect(member.retention).toBeUndefined();
  });

  test('all settings except passwords are logged', () => {
    const { settings } = configure(
      '--snapshot-catchup-entries=0x1F',
      '--discovery-password=secret',
      '--pre-vote=false',
    );
    expect(settings).toMatchObject({
      name: 'default',
      'snapshot-catchup-entries': 31,
      'pre-vote': false,
      'listen-client-urls': ['http://localhost:2379'],
    });
    expect(JSON.stringify(settings)).not.toContain('secret');
  });

  test.each([
    [[], { atStart: false, everyMs: 0, compactionsEveryMs: 0 }],
    [['--experimental-initial-corrupt-check=true', '--corrupt-check-time=4h'], { atStart: true, everyMs: 14_400_000 }],
    [['--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true'], { atStart: true, compactionsEveryMs: 60_000 }],
  ])('%j selects the corruption checks %j', (args, checks) => {
    expect(configure(...args).member.corruptionChecks).toMatchObject(checks);
  });

  test('several URLs with one name belong to one member', () => {
    const { member } = configure('--name=b', '--initial-cluster=a=http://a:1,b=http://b:1,b=http://b:2');
    expect(member.initialCluster.members).toEqual([
      { name: 'a', peerUrls: ['http://a:1'] },
      { name: 'b', peerUrls: ['http://b:1', 'http://b:2'] },
    ]);
  });

  test('with SRV discovery, peer certificates must be valid for the domain, unless a CA is given', () => {
    const flags = ['--peer-cert-file=a', '--peer-key-file=b', '--listen-peer-urls=https://localhost:2380'];
    const filesOf = (...more: string[]) => configure(...flags, ...more).peerTls!.files;
    expect(filesOf('--discovery-srv=example.com').serverName).toBe('example.com');
    expect(filesOf('--discovery-srv=example.com', '--peer-trusted-ca-file=c').serverName).toBeUndefined();
  });

  test.each([
    [[], undefined],
    [['--set-member-localaddr'], '10.0.0.7'],
    [['--feature-gates=SetMemberLocalAddr=true'], '10.0.0.7'],
  ])('%j sets the local address of peer connections to %s', (args, address) => {
    const urls = ['http://localhost:1', 'http://127.0.0.1:1', 'http://10.0.0.7:1'].join();
    expect(configure(`--initial-advertise-peer-urls=${urls}`, ...args).localAddress).toBe(address);
  });

  test.each(['', 'peer-'])('--%sauto-tls warns when it ignores client authentication', (side) => {
    for (const flag of ['client-cert-auth', 'trusted-ca-file=ca.pem']) {
      expect(configure(`--${side}auto-tls`, `--${side}${flag}`).warnings.join()).toMatch('anyone can connect');
    }
    expect(configure(`--${side}auto-tls`).warnings.join()).not.toMatch('anyone can connect');
  });

  test('Unix sockets have a path instead of an address', () => {
    const urls = ['unix:///run/a.sock', 'unixs://b.sock:1'].join();
    const { clientTls, member } = configure(
      `--listen-client-urls=${urls}`,
      `--advertise-client-urls=${urls}`,
      '--auto-tls',
    );
    expect(member).toMatchObject({
      clientAddresses: ['unix:/run/a.sock', 'unix:b.sock:1'],
      clientUrls: urls.split(','),
    });
    expect([...clientTls!.addresses]).toEqual(['unix:b.sock:1']);
  });

  test.each([
    [['--auto-compaction-retention=2'], { mode: 'periodic', ms: 7_200_000 }],
    [['--auto-compaction-retention=10m'], { mode: 'periodic', ms: 600_000 }],
    [['--auto-compaction-mode=revision', '--auto-compaction-retention=1000'], { mode: 'revision', count: 1_000 }],
    [['--auto-compaction-mode=revision', '--auto-compaction-retention=1h'], { mode: 'revision', count: 3.6e12 }],
  ])('%j sets the compaction retention to %j', (args, retention) => {
    expect(configure(...args).member.retention).toEqual(retention);
  });

  test.each([
    [['--initial-cluster=a'], 'error setting up initial cluster: URL scheme must be http'],
    [
      ['--initial-cluster=default=http://a:1', '--initial-advertise-peer-urls=http://b:1'],
      'missing from --initial-advertise-peer-urls',
    ],
  ])('%j is an error only when the member bootstraps', (args, message) => {
    expect(configure(...args).member.initialCluster.mistake).toContain(message);
  });

  test.each([
    [['--heartbeat-interval=0'], '--heartbeat-interval must be >0 (set to 0ms)'],
    [['--election-timeout=300'], 'at least as 5 times'],
    [['--listen-client-urls=http://0.0.0.0:2379'], '--advertise-client-urls is required'],
    [
      ['--listen-peer-urls=https://localhost:2380'],
      'cannot listen on TLS for localhost:2380: KeyFile and CertFile are not presented',
    ],
    [['--listen-peer-urls=localhost:2380'], 'URL scheme must be http, https, unix, or unixs: localhost:2380'],
    [['--listen-peer-urls=http://a.example:1'], 'expected IP in URL for binding (http://a.example:1)'],
    [['--advertise-client-urls=http://:1'], 'unexpected empty host (http://:1)'],
    [['--discovery-token=a'], 'both --discovery-token and --discovery-endpoints must be set'],
    [['--discovery-endpoints=a:1,', '--discovery-token=a'], 'must not contain empty endpoints'],
    [
      ['--discovery-srv=example.com', '--initial-cluster=a=http://a:1'],
      'multiple discovery or bootstrap flags are set',
    ],
    [['--discovery-fallback=proxy'], `--discovery-fallback can't be configured as "proxy"`],
    [['--initial-cluster-state=old'], 'invalid value "old" for flag -initial-cluster-state: invalid value'],
    [['--auto-compaction-mode=never'], 'unknown auto-compaction-mode "never"'],
  ])('%j is rejected', (args, message) => {
    expect(() => configure(...args)).toThrow(message);
  });
});
