import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { ImportJobs } from '../src/import-jobs.js';
import { ImportSession } from '../src/import-session.js';

test.each([
  ['valid', '1\n2\n'],
  ['invalid', '1\nnot a number\n'],
])('a job that is cancelled while it reads %s rows stays cancelled, and stores nothing', async (_, csv) => {
  const folder = mkdtempSync(join(tmpdir(), 'cancel-import-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'rows.csv');
  writeFileSync(file, csv);
  const jobs = new ImportJobs({
    ...systemClock,
    // The job starts in a microtask, and the cancellation arrives before the file is open.
    nextTurn(start) {
      start();
      process.nextTick(() => jobs.cancel(1));
    },
  });
  const session = new ImportSession({ version: '', schemas: new Map([['test', new Map()]]), jobs }, 1, 'test');
  await session.perform('CREATE TABLE t (id INT)');

  await session.perform(`IMPORT INTO t FROM '${file}'`);

  expect(jobs.one(1).rows[0]).toEqual(expect.arrayContaining(['importing', 'cancelled', 'cancelled by user']));
  expect(await session.perform('SELECT * FROM t')).toMatchObject({ rows: [] });
});
