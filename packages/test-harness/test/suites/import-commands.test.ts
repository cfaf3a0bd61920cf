import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runHarness } from '../../src/cli/run-harness.js';
import { openSqlServer, startImportServer } from '../../src/index.js';

const folder = mkdtempSync(join(tmpdir(), 'harness-commands-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function call(...args: readonly string[]): Promise<{ code: number; printed: string[]; statusLines: string[] }> {
  const [printed, statusLines]: [string[], string[]] = [[], []];
  const code = await runHarness(args, {
    print: (line) => void printed.push(line),
    printStatus: (line) => void statusLines.push(line),
    environment: {},
    signal: new AbortController().signal,
    interactive: false,
  });
  return { code, printed, statusLines };
}

test('generate-data writes the same people for the same seed, and monitor follows their import', async () => {
  const [csv, again, tsv] = ['a.csv', 'b.csv', 'c.tsv'].map((name) => join(folder, name)) as [string, string, string];
  const size = ['--rows', '50', '--columns', 'simple'];
  expect(await call('generate-data', csv, ...size)).toMatchObject({ code: 0 });
  await call('generate-data', again, ...size);
  await call('generate-data', tsv, '--rows', '3', '--seed', '2');
  const lines = readFileSync(csv, 'utf8').split('\n');
  expect(lines).toHaveLength(51);
  expect(lines[0]).toMatch(/^1,\w+ \w+,\d\d$/);
  expect(readFileSync(again, 'utf8')).toBe(lines.join('\n'));
  expect(readFileSync(tsv, 'utf8').split('\n')[0]?.split('\t')).toHaveLength(14);
  await expect(call('generate-data', join(folder, 'no/where.csv'))).rejects.toThrow('cannot be written (ENOENT)');

  const jobs = await startImportServer();
  const server = await openSqlServer(jobs.url);
  try {
    expect(await call('monitor', '--target', jobs.url)).toMatchObject({
      code: 0,
      statusLines: ['no import job is running'],
    });
    const connection = await server.connect();
    for (const statement of [
      'CREATE DATABASE shop',
      'USE shop',
      'CREATE TABLE people (id INT PRIMARY KEY, name VARCHAR(50), age INT)',
      'CREATE TABLE numbers (id INT PRIMARY KEY, name INT)',
      `IMPORT INTO people FROM '${csv}' WITH detached`,
      `IMPORT INTO numbers FROM '${csv}' WITH detached`,
    ])
      await connection.query(statement);
    const good = await call('monitor', '1', '--interval', '10ms', '--target', jobs.url);
    expect(good.code).toBe(0);
    expect(good.printed.at(-1)).toMatch(/^1 finished 50 rows of \d+B into shop.people, started 2\S+ \S+, ended 2/);
    const bad = await call('monitor', '1', '2', '--interval', '10ms', '--target', jobs.url);
    expect(bad).toMatchObject({ code: 1 });
    expect(bad.printed.at(-1)).toMatch(
      /^2 failed importing of \d+B into shop.numbers, .* Incorrect int value: '\w+ \w+' for column 'name'$/,
    );
    await expect(call('monitor', '9', '--target', jobs.url)).rejects.toThrow("Job ID 9 doesn't exist");
    await expect(call('monitor', 'nine')).rejects.toThrow('"nine" is not a job ID');
  } finally {
    await server.close();
    await jobs.close();
  }
});
