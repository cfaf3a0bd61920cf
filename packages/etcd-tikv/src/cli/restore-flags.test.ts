import { expect, test } from 'vitest';
import { restoreConfig } from './restore-flags.js';

const environment = { ETCD_PD: 'localhost:7', ETCD_NAME: 'ignored' };

test.each([
  ['file', { store: 'default', bump: 0, clusterId: undefined, isTrusted: false, isCheck: false }],
  ['file --pd=localhost:8', { tikv: { pd: ['localhost:8'], txn: { timeoutMs: 60_000 } } }],
  ['--skip-hash-check file', { isTrusted: true }],
  ['-check file', { isCheck: true }],
  ['--store shop file', { store: 'shop' }],
  ['--store=shop file', { store: 'shop' }],
  ['--store -shop file', { store: '-shop' }],
  ['--max-command-bytes 2048 file', { maxCommandBytes: 2048 }],
  ['--bump-revision 999999999999999 --mark-compacted file', { bump: 999_999_999_999_999 }],
  ['file --cluster-id 18446744073709551615', { clusterId: 2n ** 64n - 1n }],
  ['file --cluster-id 0XaB1', { clusterId: 0xab1n }],
])('restore %s sets its options', (line, config) => {
  const variables = line.includes('--pd') ? {} : environment;
  expect(restoreConfig(line.split(' '), variables)).toMatchObject({ file: 'file', ...config });
});

test.each([
  ['file other', 'expected one FILE, got 2'],
  ['file --store --check', '--store needs a value'],
  ['file --store --check=true', '--store needs a value'],
  ['file --store -check', '--store needs a value'],
  ['file --store --skip-hash-check', '--store needs a value'],
  ['file --data-dir x', 'not defined: -data-dir'],
  ['file --mark-compacted', 'must be used together'],
  ['file --mark-compacted --bump-revision 1000000000000000', 'up to 15 digits'],
  ['file --mark-compacted --bump-revision 5x', 'up to 15 digits'],
  ...['0', '18446744073709551616', 'x1', '1x', '0x'].map((id) => [`file --cluster-id ${id}`, 'nonzero 64-bit number']),
])('restore %s is an error', (line, message) => {
  expect(() => restoreConfig(line.split(' '), environment)).toThrow(message);
});
