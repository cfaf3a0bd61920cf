import { deepEqual, equal, match, ok, rejects } from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import { openSqlServer } from '@tikv-client/sql-session';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { changedResponseCases } from './changed-response-cases.js';
import { DatabaseServer } from './database-server.js';
import { longFuzzCase, seededFaultCase, selfFuzzCases, shortFuzzCase } from './fuzz-cases.js';
import { harnessFolder, runHarness } from './run-harness.js';
import type { HarnessResult } from './run-harness.js';
import { judge } from './sql-case.js';
import type { SqlCase, SqlPlace, TwoPlaces } from './sql-case.js';

const setup = `setup: CREATE TABLE t (id INT PRIMARY KEY, v INT)
setup: INSERT INTO t VALUES (1, 0), (2, 0)
`;

/** Runs `run --against` on a schedule, and checks that it leaves nothing on either server. */
async function compare(folder: string, text: string, first: SqlPlace, second: SqlPlace): Promise<HarnessResult> {
  const file = join(folder, 'schedule.txt');
  writeFileSync(file, text);
  const [result] = runHarness(['run', file, '--target', first.process.url, '--against', second.process.url]);
  for (const { server } of [first, second]) deepEqual(await schemasLeftOn(server), []);
  ok(result?.orders !== undefined, result?.reason);
  return result;
}

async function schemasLeftOn(server: SqlPlace['server']): Promise<readonly object[]> {
  await using connection = await server.connect();
  return (await connection.query("SHOW DATABASES LIKE 'th\\_%'")).rows;
}

const cases: readonly SqlCase<TwoPlaces>[] = [
  {
    id: "the manual's difference between MariaDB and MySQL is found, shrunk and replayed",
    async run({ mariadb, mysql, folder }) {
      const page = readFileSync(join(harnessFolder, '../../docs/testing/comparing-servers.md'), 'utf8');
      const text = /```text\n(# A range lock.*?)```/s.exec(page)?.[1] ?? '';
      const { outcome, orders } = await compare(folder, text, mariadb, mysql);
      const differences = orders?.groups?.filter(({ verdict }) => verdict === 'differs') ?? [];
      deepEqual([outcome, differences.length], ['failed', 1]);
      deepEqual(differences[0]?.example, [
        { step: 'A: BEGIN', results: ['0 changed', '0 changed'] },
        { step: 'A: UPDATE t SET v = 1 WHERE id < 15', results: ['1 changed', '1 changed'] },
        { step: 'B: UPDATE t SET v = 2 WHERE id = 20', results: ['waits for A (row)', '1 changed'] },
      ]);
      const smallest = readFileSync(join(folder, 'schedule.difference-1.txt'), 'utf8');
      await runSchedule(mariadb.server, smallest);
      await rejects(runSchedule(mysql.server, smallest), ScheduleError);
    },
  },
  {
    id: 'MariaDB does not differ from itself in more than 500 orders',
    async run({ mariadb, folder }) {
      // Of the 504 possible orders, 28 have a wait. More would be slow, because InnoDB shows waits only every 100 ms.
      const text = `${setup}A: BEGIN
A: UPDATE t SET v = v + 1 WHERE id = 1
A: COMMIT
B: UPDATE t SET v = v * 2 WHERE id = 1
B: SELECT * FROM t
B: UPDATE t SET v = v + 10 WHERE id = 2
C: INSERT INTO t VALUES (3, 0)
C: SELECT SUM(v) FROM t`;
      const { outcome, orders } = await compare(folder, text, mariadb, mariadb);
      deepEqual([outcome, orders?.isExhaustive], ['passed', true]);
      ok((orders?.tried ?? 0) >= 500, orders?.summary);
    },
  },
  {
    id: 'MySQL does not differ from itself in orders that deadlock or end in a wait',
    async run({ mysql, folder }) {
      const text = `${setup}A: BEGIN
A: UPDATE t SET v = 1 WHERE id = 1
A: UPDATE t SET v = 1 WHERE id = 2
B: BEGIN
B: UPDATE t SET v = 2 WHERE id = 2
B: UPDATE t SET v = 2 WHERE id = 1`;
      const { outcome, orders } = await compare(folder, text, mysql, mysql);
      equal(outcome, 'passed');
      match(orders?.summary ?? '', /in all 20 orders.*; 8 ended in a wait$/);
    },
  },
  {
    id: 'a statement that is slow on one server, and a random value, are not differences',
    async run({ mariadb, mysql, folder }) {
      const text = `${setup}A: DO SLEEP(IF(VERSION() LIKE '%MariaDB%', 0, 0.5))
B: UPDATE t SET v = FLOOR(RAND() * 1e9) WHERE id = 1`;
      const { outcome, orders } = await compare(folder, text, mariadb, mysql);
      const groups = orders?.groups?.map(({ verdict, step }) => `${verdict} ${step}`);
      deepEqual([outcome, groups], ['passed', ['varies finally: SELECT * FROM `t`']]);
    },
  },
];

const jobs = {
  'sql-two-servers': [...cases, ...changedResponseCases, shortFuzzCase, seededFaultCase],
  'sql-fuzz': [longFuzzCase],
  'sql-fuzz-self': selfFuzzCases,
};

/** Runs the harness's comparison of two servers on MariaDB and MySQL. */
export async function runTwoServers(name: keyof typeof jobs): Promise<PeerResult> {
  await using mysql = await DatabaseServer.start({ product: 'mysql' });
  await using mariadb = await DatabaseServer.start({ product: 'mariadb' });
  await using first = await openSqlServer(mariadb.url);
  await using second = await openSqlServer(mysql.url);
  const folder = mkdtempSync(join(tmpdir(), 'peers-two-servers-'));
  const places = { mariadb: { server: first, process: mariadb }, mysql: { server: second, process: mysql }, folder };
  const verdicts: Verdict[] = [];
  for (const one of jobs[name]) verdicts.push(await judge(one, places));
  rmSync(folder, { recursive: true });
  const versions = [first, second].map(({ version }) => version.split('-')[0]).join(', ');
  return summary({ name, about: '' }, versions, verdicts);
}
