import { Command, InvalidArgumentError, Option } from 'commander';
import { expect, test } from 'vitest';
import { commandRows, flagRows } from './flag-rows.js';
import { formatList, listRemovals } from './name-list.js';
import type { Row } from './name-list.js';
import { routeRows } from './route-rows.js';
import { keysOfTable } from './source-tables.js';

const linesOf = (rows: Row[]): string[] => formatList('', rows).trimEnd().split('\n').slice(1);

function program(modes: readonly string[]): Row[] {
  const parseMode = (value: string): string => {
    if (!modes.includes(value)) throw new InvalidArgumentError('unknown mode');
    return value;
  };
  const command = new Command('tool').option('-n, --name <text>', 'any text', (value) => value);
  command
    .command('run')
    .alias('r')
    .option('--mode <mode>', 'raw or txn', parseMode)
    .addOption(new Option('--format <name>').choices(['json', 'csv']).hideHelp());
  return commandRows(command, '');
}

test('a command is read with its aliases, short flags, hidden flags and enumerated values', () => {
  expect(linesOf(program(['raw', 'txn']))).toEqual([
    'tool',
    'tool --name',
    'tool -n',
    'tool r',
    'tool run',
    'tool run --format: csv json',
    'tool run --mode: raw txn',
  ]);
});

test('a value that the parser no longer accepts is a removal, even if the help still lists it', () => {
  const [before, after] = [program(['raw', 'txn']), program(['raw'])];
  expect(listRemovals(formatList('', before), formatList('', after))).toEqual(['tool run --mode: txn']);
});

test('a table that has moved is an error, not an empty list', () => {
  expect(() => keysOfTable('etcd-server/src/cli/flags.ts', 'noSuchTable')).toThrow('has no table "noSuchTable"');
});

test('flags are read from each program, with deprecated values', async () => {
  expect(linesOf(await flagRows())).toEqual(
    expect.arrayContaining([
      'embedded-tikv --stores',
      'etcd-raft --engine: memory rocksdb',
      'etcd-raft migrate --passwords',
      'etcd-tikv --auto-compaction-mode: periodic revision',
      'etcd-tikv --pd',
      'tikv-harness run --record',
      'tikv-harness variable TIDB_URL',
      expect.stringMatching(/^tikv-harness --faults on embedded tikv: .*\bkill-store\b/),
      expect.stringMatching(/^tikv-harness --faults on embedded etcd: (?!.*kill-store)/),
    ]),
  );
});

test('routes are read from each server, and a path that is not served is not listed', async () => {
  const lines = linesOf(await routeRows());
  expect(lines).toEqual(
    expect.arrayContaining([
      'embedded-tikv pd /version: GET',
      'embedded-tikv pd /embedded/v1/split: POST',
      'embedded-tikv store /status: GET',
      'embedded-tikv store /config: GET POST',
      'embedded-tikv store /region/{id}: GET',
      'etcd-raft client /v3beta/*: POST',
      'etcd-raft client /v3/kv/put: POST',
      'etcd-raft client /readyz/data_corruption: GET',
      'etcd-raft kv /{key}: DELETE GET POST PUT',
      'etcd-raft peer /members',
      'etcd-tikv client /health: GET',
    ]),
  );
  expect(lines).not.toContain('etcd-raft client /livez/data_corruption: GET');
});
