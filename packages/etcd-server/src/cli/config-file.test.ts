import { expect, test } from 'vitest';
import { flagsOfFile } from './config-file.js';
import type { FlagKind } from './flag.js';
import { idleFlags, sharedFlags } from './flags.js';

const ofKind = (kind: FlagKind, names: string) => Object.fromEntries(names.split(' ').map((name) => [name, { kind }]));
const idle = {
  ...idleFlags,
  ...ofKind('text', 'data-dir wal-dir initial-cluster-token'),
  ...ofKind('text', 'discovery-token discovery-endpoints discovery-cacert discovery-user discovery-password'),
  ...ofKind('boolean', 'initial-corrupt-check pre-vote force-new-cluster discovery-insecure-transport'),
  ...ofKind('integer', 'snapshot-count snapshot-catchup-entries'),
  ...ofKind('duration', 'discovery-dial-timeout corrupt-check-time compact-hash-check-time'),
};
const read = (file: string) => flagsOfFile(file, { flags: sharedFlags, idle });

test('experimental keys set the flags that replaced them, unless the file has those too', () => {
  const file = `
experimental-initial-corrupt-check: true
experimental-watch-progress-notify-interval: 5000000000
experimental-snapshot-catch-up-entries: 7
corrupt-check-time: 2h
experimental-corrupt-check-time: 1h
experimental-nonsense: 1
`;
  expect(read(file)).toEqual({
    args: [
      '--initial-corrupt-check=true',
      '--watch-progress-notify-interval=5000000000ns',
      '--snapshot-catchup-entries=7',
      '--corrupt-check-time=1h',
      '--corrupt-check-time=2h',
    ],
    warnings: ['the configuration file has an unknown key: experimental-nonsense'],
  });
});

test('keys in sections map to prefixed flags', () => {
  const file = `
name: one
discovery-fallback: proxy
client-transport-security: { cert-file: a.pem, allowed-hostname: [x, y] }
peer-transport-security: { allowed-cn: z }
discovery-config:
  token: blue
  client:
    endpoints: ['http://a:2379', 'http://b:2379']
    dial-timeout: 1000000000
    secure: { cacert: ca.pem, insecure-transport: false }
    auth: { username: ann, password: secret }
later: 1
`;
  expect(read(file)).toEqual({
    args: [
      '--name=one',
      '--cert-file=a.pem',
      '--client-cert-allowed-hostname=x,y',
      '--peer-cert-allowed-cn=z',
      '--discovery-token=blue',
      '--discovery-endpoints=http://a:2379,http://b:2379',
      '--discovery-dial-timeout=1000000000ns',
      '--discovery-cacert=ca.pem',
      '--discovery-insecure-transport=false',
      '--discovery-user=ann',
      '--discovery-password=secret',
    ],
    warnings: ['the configuration file has an unknown key: later'],
  });
});

test('YAML 1.1 booleans, digit groups, merge keys, repeated keys and several documents are read as in etcd', () => {
  const file = `
defaults: &defaults { enable-pprof: on }
<<: *defaults
name: one
name: two
pre-vote: No
snapshot-count: 10_000
client-transport-security: { client-cert-auth: yes, auto-tls: off }
---
name: three
`;
  expect(read(file).args).toEqual([
    '--enable-pprof=true',
    '--name=two',
    '--pre-vote=false',
    '--snapshot-count=10000',
    '--client-cert-auth=true',
    '--auto-tls=false',
  ]);
});

test('empty settings count as unset', () => {
  expect(read('wal-dir: ""\nlog-level: ""\nlog-outputs: []\ninitial-cluster-state:\ndata-dir: d')).toEqual({
    args: ['--data-dir=d'],
    warnings: [],
  });
});

test.each([
  ['Name: a\nPEER-Transport-Security: { Auto-TLS: true }', ['--name=a', '--peer-auto-tls=true']],
  ['name: a\nName: b', ['--name=b', '--name=a']],
  ['name: "a"#comment\nlog-outputs: [stdout]#comment', ['--name=a', '--log-outputs=stdout']],
  ['quota-backend-bytes: 9223372036854775807', ['--quota-backend-bytes=9223372036854775807']],
  ['quota-backend-bytes: 8e9\nmax-txn-ops: 0x10', ['--quota-backend-bytes=8000000000', '--max-txn-ops=16']],
  [
    'corrupt-check-time: 1_000_000\ncompact-hash-check-time: 2m',
    ['--corrupt-check-time=1000000ns', '--compact-hash-check-time=2m'],
  ],
  ['socket-options: { reuse-port: true }', ['--socket-reuse-port=true']],
  ['self-signed-cert-validity: 0', []],
])('%j is read as etcd reads it', (file, args) => {
  expect(read(file)).toEqual({ args, warnings: [] });
});

test.each([
  ['client-transport-security: on', [], 'a single value for the section client-transport-security'],
  ['pre-vote: ""', [], 'an empty string for pre-vote'],
  ['initial-cluster-token: ""', [], 'an empty string for initial-cluster-token'],
  ['initial-cluster-token: 0123', ['--initial-cluster-token=123'], 'quote it'],
  ['name: no', ['--name=no'], 'quote it'],
  ['Force-New-Cluster: true', [], 'ignored unless it is in lower case'],
  ['# nothing yet', [], 'has no settings'],
])('%j, which etcd reads differently, gets a warning', (file, args, warning) => {
  expect(read(file)).toEqual({ args, warnings: [expect.stringContaining(warning)] });
});

test('broken YAML is rejected with its line', () => {
  expect(() => read('name: a\ndata-dir: "b')).toThrow(/line 2/);
});
