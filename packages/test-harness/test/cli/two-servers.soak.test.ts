import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSqlServer } from '@tikv-client/sql-session';
import { expect, test } from 'vitest';
import { settingsOfSides } from '../../src/config/session-settings.js';
import { startImportServer } from '../../src/index.js';
import { SavedSchedules } from '../../src/plugin/saved-schedules.js';
import type { TestRunResult } from '../../src/run/tests/run-result.js';
import { programInFolder } from './program.js';

const { call, folder, statusLines, write } = programInFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
// `call` replaces each @ with the folder.
const withoutUser = ({ url }: { readonly url: string }): string => url.replace(/\/\/.*@/, '//');

const inserts = `setup: CREATE TABLE t (id INT PRIMARY KEY)
A: INSERT INTO t VALUES (1)
A: SELECT COUNT(*) FROM t
B: INSERT INTO t VALUES (2)
`;

test('two servers that agree are the same in all orders, and the upper bound is printed first', async () => {
  await using first = await startImportServer();
  await using second = await startImportServer();
  write('same.txt', inserts);
  const saved = new SavedSchedules(join(folder, 'same.txt'), 'difference');
  write('same.difference-1.txt', 'notes of a user');
  const earlier = saved.write('from an earlier run');
  const { code, lines } = await call(`run @same.txt --against ${withoutUser(second)}`, { TIDB_URL: first.url });
  expect([code, statusLines[0], lines[0]?.split('\n')[0]]).toEqual([
    0,
    'same: at most 3 orders',
    'same: the same in all 3 orders',
  ]);
  expect([read('same.difference-1.txt'), existsSync(earlier)]).toEqual(['notes of a user', false]);
});

test('the saved differences of a file whose test does not run are kept', async () => {
  await using first = await startImportServer();
  await using second = await startImportServer();
  for (const name of ['chosen.txt', 'other.txt']) write(name, inserts);
  new SavedSchedules(join(folder, 'other.txt'), 'difference').write('from another shard');
  const command = `run @chosen.txt @other.txt --tests chosen --against ${withoutUser(second)}`;
  expect((await call(command, { TIDB_URL: first.url })).code).toBe(0);
  expect(read('other.difference-1.txt')).toContain('from another shard');
});

test('a difference is shown side by side in every report, and saved as a schedule that replays', async () => {
  await using first = await startImportServer();
  await using second = await startImportServer();
  for (const [{ url }, name] of [
    [first, 'Ann'],
    [second, 'Bob'],
  ] as const) {
    await using server = await openSqlServer(url);
    const connection = await server.connect();
    for (const sql of [
      'CREATE DATABASE shop',
      'USE shop',
      'CREATE TABLE owner (name VARCHAR(20))',
      `INSERT INTO owner VALUES ('${name}')`,
    ])
      await connection.query(sql);
  }
  write('owner.txt', `${inserts}B: USE shop\nB: SELECT name FROM owner\n`);
  const flags = '--allow schemas --json @r.json --junit @r.xml --report @r.html';
  const { code, lines } = await call(`run @owner.txt --against ${withoutUser(second)} ${flags}`, {
    TIDB_URL: first.url,
  });
  const row = /^> B: SELECT name FROM owner \| 'Ann' +\| 'Bob'$/m;
  expect([code, lines.join('\n')]).toEqual([1, expect.stringMatching(row)]);
  expect(lines.join('\n')).toContain('owner: different in 10 of 10 orders');
  expect(read('r.xml')).toMatch(row);
  const [result] = (JSON.parse(read('r.json')) as TestRunResult).tests;
  expect(result?.orders?.groups).toMatchObject([{ verdict: 'differs' }]);
  expect(read('owner.difference-1.txt')).toContain(result?.orders?.groups?.[0]?.schedule);
  await call('report @r.json --report @again.html');
  for (const page of ['r.html', 'again.html'])
    expect(read(page)).toContain(`["B: SELECT name FROM owner","'Ann'","'Bob'"]]`);
  expect((await call('run @owner.difference-1.txt --allow schemas', { TIDB_URL: first.url })).code).toBe(0);
  expect((await call('run @owner.difference-1.txt --allow schemas', { TIDB_URL: second.url })).code).toBe(1);
});

test('the password of the second server is in no output', async () => {
  await using mock = await startImportServer();
  write(
    'secret.txt',
    `setup: CREATE TABLE t (id INT)\nA: SELECT * FROM t WHERE id = 's3cret-word'\nA: SELECT COUNT(*) FROM t`,
  );
  write('password', 's3cret-word\n');
  write('config.toml', `[run]\nagainst = "${mock.url.replace('@', ':other-s3cret@')}"\n`);
  const flags = `--against ${withoutUser(mock)} --against-password-file @password --json @secret.json`;
  const fromFile = await call(`run @secret.txt ${flags}`, { TIDB_URL: mock.url });
  const shown = await call('config print --config @config.toml');
  expect([fromFile.code, shown.lines.join('\n')]).toEqual([0, expect.stringContaining('run.against')]);
  expect([...fromFile.lines, ...shown.lines, read('secret.json')].join('\n')).not.toContain('s3cret');
});

test('--all-orders checks the rules on one server, and samples above --max-orders', async () => {
  await using mock = await startImportServer();
  const target = { TIDB_URL: mock.url };
  write('rule.txt', `${inserts}finally: SELECT COUNT(*) FROM t => 2\n`);
  expect((await call('run @rule.txt --all-orders', target)).lines[0]).toContain('rule: the rules hold in all 3 orders');
  const sampled = await call('run @rule.txt --all-orders --max-orders 2', target);
  expect([statusLines[0], sampled.lines[0]]).toEqual([
    'rule: at most 3 orders; trying a sample of 2',
    expect.stringContaining('the rules hold in 2 sampled orders (66.66% of at most 3)'),
  ]);
  write('broken.txt', `${inserts}finally: SELECT COUNT(*) FROM t => 3\n`);
  const { lines } = await call('run @broken.txt --all-orders --max-orders 2', target);
  expect(lines.join('\n')).toMatch(/^rerun: .*tikv-harness run \S+broken\.smallest\.txt$/m);
});

test.each([
  ['txn --against mysql://127.0.0.1:CLOSED', '--against: takes only schedules and pasted reports'],
  ['@flags.txt --against tikv', '--against: address must look like mysql://'],
  ['@flags.txt --against mysql://127.0.0.1:CLOSED', '--against: cannot log in to 127.0.0.1:CLOSED as root'],
  ['@flags.txt --against mysql://127.0.0.1:CLOSED --target tikv', '--against: needs a SQL server as --target'],
  [
    '@flags.txt --against mysql://127.0.0.1:CLOSED --write-answers',
    '--write-answers: cannot be combined with --against',
  ],
  [
    '@flags.txt --all-orders --interleavings 5',
    '--interleavings: cannot be combined with --all-orders; use --max-orders',
  ],
  ['@flags.txt --all-orders', 'interleaving needs a rule to check'],
  ['@flags.txt --against-set a=1', '--against-set: needs --against'],
  ['@flags.txt --target-set isolation=high', 'isolation must be read-uncommitted'],
  ['@flags.txt --target-set a=1 --all-orders', '--target-set: cannot be combined'],
  ['@flags.txt --max-orders 5', '--max-orders: needs --all-orders or --against'],
  ['@flags.txt --against-password-file @password', '--against-password-file: needs --against'],
  ['@lost.txt --against mysql://127.0.0.1:CLOSED', 'line 1: only plain statements can be interleaved'],
])('run %s is rejected', async (words, why) => {
  await using mock = await startImportServer();
  write('flags.txt', inserts);
  write('lost.txt', 'A: [lose answer] COMMIT');
  const { code, lines } = await call(`run ${words}`, { TIDB_URL: mock.url });
  expect([code, lines]).toEqual([2, [expect.stringContaining(why)]]);
});

test("a comparison prints a pasted report's preparation and warnings", async () => {
  await using mock = await startImportServer();
  write(
    'pasted.txt',
    `Isolation level: serializable.

/* init */ CREATE TABLE t (id INT PRIMARY KEY);
/* s1 */ INSERT INTO t VALUES (1);
/* s2 */ SELECT COUNT(*) FROM t;`,
  );
  const { code, lines } = await call(`run @pasted.txt --against ${withoutUser(mock)}`, { TIDB_URL: mock.url });
  expect([code, lines.join('\n')]).toEqual([
    0,
    expect.stringMatching(/mentions an isolation level.*Preparation.*init: CREATE.*all 2 orders/s),
  ]);
});

test('a list of settings may have commas in its values', () => {
  expect(
    settingsOfSides({ 'run.againstSet': "tx_isolation=READ-COMMITTED,sql_mode=A,B, n=1,switch='a=on,b=off'" }),
  ).toEqual([{}, { isolation: 'READ COMMITTED', settings: { sql_mode: "'A,B'", n: '1', switch: "'a=on,b=off'" } }]);
});

test.each([
  ['version = 3\naccepted = []', 'version: must be 1 or 2'],
  ['\uFEFFversion = 1\r\naccepted = ["deadlock"]', 'accepted.0: must be a signature'],
  ['version = 1', 'accepted: must be a list'],
  ['version = 1\naccepted = [', 'line 2'],
])('fuzz rejects the accepted differences %j', async (text, why) => {
  await using mock = await startImportServer();
  write('known.toml', text);
  const { code, lines } = await call(`fuzz --against ${withoutUser(mock)} --accepted @known.toml`, {
    TIDB_URL: mock.url,
  });
  expect([code, lines]).toEqual([2, [expect.stringContaining(`known.toml: ${why}`)]]);
});

test('fuzz warns of accepted entries that can match nothing', async () => {
  await using mock = await startImportServer();
  write('known.toml', 'version = 2\naccepted = ["wait: *", "error: *", "snapshot: with *"]');
  await call('fuzz --accepted @known.toml --schedules 1', { TIDB_URL: mock.url });
  expect(statusLines.flatMap((line) => /"(.*)" matches nothing/.exec(line)?.[1] ?? [])).toEqual([
    'error: *',
    'snapshot: with *',
  ]);
});

test.each([
  ['--exclude joints', '--exclude: unknown feature joints'],
  ['--against-set a=1', '--against-set: needs --against'],
  ['--target-set tidb_txn_mode=optimistic', 'set tidb_txn_mode themselves'],
])('fuzz of one server rejects %s', async (flags, why) => {
  await using mock = await startImportServer();
  const { code, lines } = await call(`fuzz ${flags}`, { TIDB_URL: mock.url });
  expect([code, lines]).toEqual([2, [expect.stringContaining(why)]]);
});

test('a later run keeps the schedules of crashes, including those that 0.6 saved with a checksum', () => {
  const crash = '# tidb v8.5.1 dropped its connections (error 2013), during or after this line\nA: COMMIT => done\n';
  const checksum = createHash('sha256').update(crash).digest('hex').slice(0, 8);
  const old = `${crash}\n# Saved by tikv-harness (${checksum}). The next search replaces this file, unless you edit it.\n`;
  write('kept.difference-1.txt', old);
  const saved = new SavedSchedules(join(folder, 'kept.txt'), 'difference');
  saved.write(crash, 1);
  const difference = saved.write('found', 2);
  expect(saved.write('shrunk', 2)).toBe(difference);
  saved.clear();
  expect(existsSync(difference)).toBe(false);
  saved.write('of the next run', 1);
  expect([read('kept.difference-1.txt'), read('kept.difference-2.txt')]).toEqual([old, crash]);
});

test('fuzz keeps the earlier findings if it fails without a result, and counts itself as a test', async () => {
  await using mock = await startImportServer();
  const earlier = new SavedSchedules(join(folder, 'fuzz.txt'), 'finding').write('from an earlier run');
  const { lines } = await call('fuzz --schedules 1 --save-to @.', { TIDB_URL: mock.url });
  expect([existsSync(earlier), lines.join('\n')]).toEqual([true, expect.stringContaining('FAILED: 1 test · 0 passed')]);
});
