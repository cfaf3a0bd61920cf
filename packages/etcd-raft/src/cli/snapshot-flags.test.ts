import { UsageError } from '@tikv-client/etcd-server/internal/cli';
import { expect, test } from 'vitest';
import { snapshotFlags } from './snapshot-flags.js';

test('flags may precede and follow the file, and -w is --write-out', () => {
  const { file, options, given } = snapshotFlags(['-w', 'table', 'snap.db', '--name=one']);
  expect([file, options['write-out'], options.name, ...given]).toEqual([
    'snap.db',
    'table',
    'one',
    'write-out',
    'name',
  ]);
});

test('a value may start with a dash, and after an equals sign even be a flag', () => {
  const { options } = snapshotFlags(['snap.db', '--initial-cluster-token', '-x7', '--name=--check']);
  expect(options).toMatchObject({ 'initial-cluster-token': '-x7', name: '--check' });
});

test.each(['', 'no', '1', 'True'])('the value %j neither skips the checksum nor requires a bump', (value) => {
  const flags = snapshotFlags(['snap.db', `--skip-hash-check=${value}`, `--mark-compacted=${value}`]);
  expect(flags).toMatchObject({ isTrusted: false, bump: 0 });
});

test.each([
  ['snap.db --endpoint x', 'unknown flag --endpoint, did you mean --endpoints?'],
  ['snap.db --endpionts=x', 'unknown flag --endpionts, did you mean --endpoints?'],
  ['snap.db --data x', 'unknown flag --data, did you mean --data-dir?'],
  ['snap.db -x 1', 'unknown flag -x'],
  ['snap.db --user', '--user needs a value'],
  ['snap.db --replace --initial-cluster-token --check', '--initial-cluster-token needs a value'],
  ['snap.db --initial-cluster-token --check=true', '--initial-cluster-token needs a value'],
  ['snap.db --name -check', '--name needs a value'],
  ['snap.db --data-dir --replace', '--data-dir needs a value'],
  ['snap.db --wal-dir --name=one', '--wal-dir needs a value'],
  [' --name=one', 'FILE is empty'],
  ['snap.db -w yaml', '--write-out must be one of simple, json, table, fields, got "yaml"'],
  ['snap.db --bump-revision 1000', '--bump-revision NUMBER and --mark-compacted must be used together'],
  ['snap.db --mark-compacted', '--bump-revision NUMBER and --mark-compacted must be used together'],
  [
    '--mark-compacted snap.db --bump-revision=-1',
    '--bump-revision must be an integer of up to 15 digits, without a sign, got "-1"',
  ],
  ['snap.db --check=', '--check must be true or false, got ""'],
  ['snap.db --replace=yes', '--replace must be true or false, got "yes"'],
  ['--name one', 'expected one FILE, got 0'],
  ['one two', 'expected one FILE, got 2'],
])('%s is rejected', (line, message) => {
  expect(() => snapshotFlags(line.split(' '))).toThrow(new UsageError(message));
});
