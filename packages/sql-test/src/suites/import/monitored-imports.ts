import { watchImportJobs } from '@tikv-client/sql-session';
import type { ImportJob, Session } from '@tikv-client/sql-session';
import { importJobOf, listImportJobs } from '@tikv-client/sql-session/internal';
import { defineTest } from '../../suite/test.js';
import type { TestContext } from '../../suite/test.js';
import { waitUntilOpen } from './import-into.js';
import { writePeople } from './people-file.js';

const suite = 'import';
const tags = ['import-into', 'monitor'];
const needs = ['import-into'] as const;

async function startImport(session: Session, table: string, path: string): Promise<ImportJob> {
  await session.query(`CREATE TABLE ${table} (id INT PRIMARY KEY, name VARCHAR(50), age INT)`);
  const { rows } = await session.query(`IMPORT INTO ${table} FROM '${path}' WITH detached`);
  return importJobOf(rows[0] ?? {});
}

/** Polls until the jobs complete, and checks that their row counts never decrease. Returns their final state. */
async function follow(t: TestContext, monitor: Session, ids: readonly number[]): Promise<readonly ImportJob[]> {
  let polls = 0;
  let last: readonly ImportJob[] = [];
  const watch = { jobs: ids, intervalMs: 50, signal: t.signal };
  for await (const jobs of watchImportJobs(monitor, watch, t)) {
    polls += 1;
    for (const [at, job] of jobs.entries()) {
      const before = last[at]?.importedRows ?? 0;
      t.expect.holds(
        (job.importedRows ?? 0) >= before,
        `poll ${polls}: the row count of job ${job.id} has not decreased`,
      );
    }
    last = jobs;
  }
  t.note(`${polls} polls`);
  for (const job of last) await waitUntilOpen(t, monitor, job);
  return last;
}

export const monitoredImports = [
  defineTest({
    id: 'M01',
    suite,
    title: 'a second session follows an import until it finishes',
    tags,
    needs,
    run: async (t) => {
      const { importer, monitor } = await t.sessions('importer', 'monitor');
      const rows = t.rows(50_000, 200);
      const { path, ages } = await writePeople(t, rows);
      const job = await startImport(importer, 'people', path);
      t.expect.holds(!(await listImportJobs(monitor)).every(({ id }) => id !== job.id), 'the job is listed');
      const [end] = await follow(t, monitor, [job.id]);
      t.expect.equal([end?.status, end?.importedRows], ['finished', rows], 'its final status and row count');
      t.expect.value(await monitor.query('SELECT SUM(age) FROM people'), String(ages), 'sum of ages');
    },
  }),
  defineTest({
    id: 'M02',
    suite,
    title: 'three concurrent imports all finish with their own rows',
    tags: [...tags, 'concurrent'],
    needs: [...needs, 'concurrent-imports'],
    run: async (t) => {
      const { A, B, C, monitor } = await t.sessions('A', 'B', 'C', 'monitor');
      const rows = t.rows(10_000, 100);
      const { path } = await writePeople(t, rows);
      const jobs = await Promise.all([A, B, C].map((session, at) => startImport(session, `people_${at}`, path)));
      const ends = await follow(
        t,
        monitor,
        jobs.map(({ id }) => id),
      );
      t.expect.equal(
        ends.map(({ status }) => status),
        ['finished', 'finished', 'finished'],
        'their final states',
      );
      const counts = await Promise.all([0, 1, 2].map((at) => monitor.query(`SELECT COUNT(*) AS n FROM people_${at}`)));
      t.expect.equal(
        counts.reduce((sum, { rows: [row] }) => sum + Number(row?.n), 0),
        3 * rows,
        'rows of all tables',
      );
    },
  }),
  defineTest({
    id: 'M03',
    suite,
    title: 'a large import reports its start and end times, and cannot be cancelled once it has finished',
    tags,
    needs,
    run: async (t) => {
      const { importer, monitor } = await t.sessions('importer', 'monitor');
      const rows = t.rows(100_000, 200);
      const { path } = await writePeople(t, rows);
      const job = await startImport(importer, 'people', path);
      const [end] = await follow(t, monitor, [job.id]);
      t.expect.equal([end?.status, end?.importedRows], ['finished', rows], 'its final status and row count');
      t.expect.holds(end?.startTime !== undefined && end.endTime !== undefined, 'the job has a start and an end time');
      await t.expect.rejects(monitor.query(`CANCEL IMPORT JOB ${job.id}`), 8171, 'cancelling a finished job');
      await t.expect.rejects(monitor.query('SHOW IMPORT JOB 999999999'), 8170, 'a missing job');
    },
  }),
];
