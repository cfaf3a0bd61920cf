import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { probeIsolation } from '@tikv-client/sql-schedule';
import { openSqlServer } from '@tikv-client/sql-session';
import { runSqlWorkload, sqlWorkloads } from '@tikv-client/sql-test/suites';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startImportServer } from '../../src/index.js';
import { programInFolder } from './program.js';

const { call, folder, write } = programInFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const schedule = `setup: CREATE TABLE t (id INT)
A: INSERT INTO t VALUES (1)
B: INSERT INTO t VALUES (2)
finally: SELECT COUNT(*) FROM t => 3
`;

test('each command keeps the foreign files beside its output, and replaces its own output', async () => {
  await using server = await startImportServer();
  const foreign = ['notes', 'bug.smallest.txt', `new.txt.${process.pid}.tmp`, 'harness.log', 'harness.old.log'];
  for (const name of foreign) write(name, 'mine');
  write('bug.txt', schedule);
  write('new.txt', schedule.replace('=> 3', '=> 2'));
  for (const [command, code] of [
    ['run @bug.txt --interleavings 5 --log-file @harness.log', 1],
    ['run @new.txt --write-answers', 0],
    ['run @new.txt --json @r.json --junit @r.xml --report @r.html --record @r.jsonl', 0],
    ['generate-data @people.csv --rows 1', 0],
  ] as const) {
    for (const _ of ['first', 'again']) expect(await call(command, { TIDB_URL: server.url })).toMatchObject({ code });
  }
  expect(foreign.map(read)).toEqual(foreign.map(() => 'mine'));
  expect(readdirSync(folder).filter((name) => name.startsWith('bug.smallest-'))).toEqual(['bug.smallest-2.txt']);
});

test('a run without a search keeps the saved schedule of an earlier search', async () => {
  await using server = await startImportServer();
  write('plain.txt', schedule);
  await call('run @plain.txt --interleavings 5', { TIDB_URL: server.url });
  const saved = read('plain.smallest.txt');
  await call('run @plain.txt', { TIDB_URL: server.url });
  expect(read('plain.smallest.txt')).toBe(saved);
});

test('a saved schedule is kept once the user has edited it', async () => {
  await using server = await startImportServer();
  write('edited.txt', schedule);
  const search = () => call('run @edited.txt --interleavings 5', { TIDB_URL: server.url });
  await search();
  const edited = `# My analysis\n${read('edited.smallest.txt')}`;
  write('edited.smallest.txt', edited);
  expect((await search()).lines.join('\n')).toContain('edited.smallest-2.txt is the smallest schedule');
  expect(read('edited.smallest.txt')).toBe(edited);
});

test.each(['--json', '--junit', '--report', '--record'])('%s without its file name spares a test', async (flag) => {
  await using server = await startImportServer();
  for (const name of ['a.txt', 'b.txt']) write(name, schedule);
  const { code, lines } = await call(`run ${flag} @a.txt @b.txt`, { TIDB_URL: server.url });
  expect([code, lines[0], read('a.txt')]).toEqual([2, expect.stringContaining('not an earlier output'), schedule]);
});

test('a probe or a workload does not drop a table or schema that it could not create', async () => {
  await using mock = await startImportServer();
  await using server = await openSqlServer(mock.url);
  const connection = await server.connect();
  const database = 'workload_bank_7';
  for (const sql of [`CREATE DATABASE ${database}`, `USE ${database}`, 'CREATE TABLE test (id INT)']) {
    await connection.query(sql);
  }
  const now = vi.spyOn(Date, 'now').mockReturnValue(7);
  onTestFinished(() => now.mockRestore());
  await expect(probeIsolation(server, 'G0', { database })).rejects.toThrow('already exists');
  await expect(runSqlWorkload(server, sqlWorkloads['bank']!(), { operations: 1 })).rejects.toThrow('database exists');
  await expect(connection.query('SELECT COUNT(*) FROM test')).resolves.toBeDefined();
});
