import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { SqlResult } from '../sql/connection.js';
import { watchImportJobs } from './watch-import-jobs.js';

const noResult: SqlResult = {
  columns: [],
  rows: [],
  affectedRows: 0,
  changedRows: 0,
  insertId: 0n,
  warnings: 0,
  info: '',
};

/** A fake connection to jobs that finish at the given times, by job id. */
function connectionTo(clock: SimulatedClock, ends: Readonly<Record<number, number>>) {
  const sent: string[] = [];
  const row = (id: number) => {
    const hasEnded = clock.monotonic() >= (ends[id] ?? 0);
    return {
      Job_ID: id,
      Status: hasEnded ? 'finished' : 'running',
      Imported_Rows: null,
      End_Time: hasEnded ? 'now' : null,
    };
  };
  const query = async (statement: string): Promise<SqlResult> => {
    sent.push(statement);
    const [id] = /\d+/.exec(statement) ?? [];
    return { ...noResult, rows: (id === undefined ? Object.keys(ends) : [id]).map((each) => row(Number(each))) };
  };
  return { sent, connection: { query } };
}

async function pollAll(clock: SimulatedClock, ends: Readonly<Record<number, number>>) {
  const { sent, connection } = connectionTo(clock, ends);
  const seen: string[] = [];
  const watch = async (): Promise<void> => {
    for await (const jobs of watchImportJobs(connection, { intervalMs: 1000 }, { clock }))
      seen.push(jobs.map(({ id, status }) => `${id} ${status}`).join(', '));
  };
  await clock.runUntil(watch());
  return { sent, seen };
}

test('polls until all jobs have finished, and stops polling each finished job', async () => {
  const clock = new SimulatedClock();
  const begin = clock.monotonic();
  const { sent, seen } = await pollAll(clock, { 1: begin, 2: begin + 900, 3: begin + 1900 });
  // Job 1 finished before the watch started, so it is not watched.
  expect(seen).toEqual(['2 running, 3 running', '2 finished, 3 running', '2 finished, 3 finished']);
  expect(sent.filter((statement) => statement === 'SHOW IMPORT JOB 2')).toHaveLength(2);
});

test('yields nothing if no job is running', async () => {
  const clock = new SimulatedClock();
  expect(await pollAll(clock, { 1: clock.monotonic() })).toEqual({ sent: ['SHOW IMPORT JOBS'], seen: [] });
});
