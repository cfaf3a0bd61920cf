import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSqlServer } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer } from '@tikv-client/sql-session';
import { createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemClock } from '@tikv-client/runtime';
import { startImportServer } from '../src/index.js';
import type { ImportServer } from '../src/index.js';

// The expected results are those in TiDB's own recorded test results for the same statements.
const folder = mkdtempSync(join(tmpdir(), 'import-server-'));
let jobs: ImportServer;
let server: SqlServer;
let session: SqlConnection;
/** Resumes a job that is paused by `isHeld`. */
let resume: (() => void) | undefined;
let isHeld = false;

const write = (name: string, text: string): string => {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
};

beforeAll(async () => {
  const nextTurn = (callback: () => void): void => {
    if (isHeld) resume = callback;
    else systemClock.nextTurn(callback);
  };
  jobs = await startImportServer({}, { clock: { ...systemClock, nextTurn } });
  server = await openSqlServer(jobs.url);
  session = await server.connect();
  await session.query('CREATE DATABASE shop');
  await session.query('USE shop');
});

afterAll(async () => {
  await server.close();
  await jobs.close();
  rmSync(folder, { recursive: true });
});

test('connections can be pinged and reset, as pools require', async () => {
  const connection = await createConnection(jobs.url.replace('tidb:', 'mysql:'));
  await connection.query('USE shop');
  await connection.query('CREATE TABLE lent (id INT)');
  await connection.ping();
  await connection.reset();
  await expect(connection.query('SELECT * FROM lent')).rejects.toMatchObject({ errno: 1046 });
  await expect(connection.changeUser({ user: 'root' })).rejects.toMatchObject({ errno: 1047 });
  await connection.end();
});

test('a connection stays usable after SET NAMES', async () => {
  const connection = await createConnection(jobs.url.replace('tidb:', 'mysql:'));
  await connection.query('SET NAMES utf8mb4');
  const [rows] = await connection.query('SELECT @@collation_server');
  expect(rows).toEqual([{ '@@collation_server': 'utf8mb4_bin' }]);
  await connection.end();
});

test.each([
  ["FROM '/file.csv' WITH xx=1", 8163],
  ["FROM '/file.csv' WITH detached=1", 8164],
  ["FROM '/file.csv' WITH character_set", 8164],
  ["FROM '/file.csv' WITH detached, detached", 8165],
  ["FROM '/file.csv' WITH checksum_table=''", 8164],
  ["FROM '/file.csv' WITH skip_rows=''", 8164],
  ["FROM ''", 8156],
  ["FROM '/a.csv' FORMAT 'xx'", 8157],
  ["FROM 'a.csv'", 8158],
  ["FROM '/etc/passwd'", 8158],
])('IMPORT INTO t %s is rejected with %i', async (rest, errno) => {
  await session.query('DROP DATABASE IF EXISTS options');
  await session.query('CREATE DATABASE options');
  await session.query('USE options');
  await session.query('CREATE TABLE t (id INT)');
  await expect(session.query(`IMPORT INTO t ${rest}`)).rejects.toMatchObject({ errno });
  await session.query('USE shop');
});

test('a job has the columns of SHOW IMPORT JOBS, and the table is inaccessible while it runs', async () => {
  await session.query('CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(20))');
  const path = write('people.csv', '1,Ann\n2,Bob\n');
  isHeld = true;
  const { columns, rows } = await session.query(`IMPORT INTO people FROM '${path}' WITH detached`);
  for (const statement of ['SELECT * FROM people', 'TRUNCATE TABLE people', `IMPORT INTO people FROM '${path}'`])
    await expect(session.query(statement)).rejects.toMatchObject({
      errno: 8258,
      serverMessage: 'Table people is in mode Import',
    });
  expect(columns.join(' ')).toBe(
    'Job_ID Group_Key Data_Source Target_Table Table_ID Phase Status Source_File_Size Imported_Rows Result_Message Create_Time Start_Time End_Time Created_By Last_Update_Time Cur_Step Cur_Step_Processed_Size Cur_Step_Total_Size Cur_Step_Progress_Pct Cur_Step_Speed Cur_Step_ETA',
  );
  expect(rows[0]).toMatchObject({ Status: 'pending', Phase: '', Source_File_Size: '12B', Imported_Rows: null });
  isHeld = false;
  resume?.();
  await expect
    .poll(async () => (await session.query(`SHOW IMPORT JOB ${Number(rows[0]?.['Job_ID'])}`)).rows[0])
    .toMatchObject({ Status: 'finished', Phase: '', Imported_Rows: 2, Cur_Step: null });
});

test('with a duplicate key the first row stays, and the job fails its checksum', async () => {
  await session.query('CREATE TABLE twice (id INT PRIMARY KEY, name VARCHAR(20), age INT)');
  const path = write('twice.csv', '1,test1,11\n2,test2,22\n2,test3,33');
  const all = [
    { id: 1, name: 'test1', age: 11 },
    { id: 2, name: 'test2', age: 22 },
  ];
  await expect(session.query(`IMPORT INTO twice FROM '${path}'`)).rejects.toThrow('ErrChecksumMismatch');
  expect((await session.query('SELECT * FROM twice ORDER BY id')).rows).toEqual(all);
  const last = (await session.query('SHOW IMPORT JOBS')).rows.at(-1);
  expect(last).toMatchObject({ Status: 'failed', Phase: 'validating', Imported_Rows: null });
  await session.query('TRUNCATE TABLE twice');
  await session.query(`IMPORT INTO twice FROM '${path}' WITH checksum_table='off'`);
  expect((await session.query('SELECT * FROM twice ORDER BY id')).rows).toEqual(all);
});
