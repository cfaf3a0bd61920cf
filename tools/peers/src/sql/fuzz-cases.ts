import { deepEqual, equal, match, ok, rejects } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { fuzzServer } from '@tikv-client/sql-test';
import type { OrderGroup } from '@tikv-client/sql-test';
import { runHarness } from './run-harness.js';
import type { HarnessResult } from './run-harness.js';
import type { SqlCase, TwoPlaces } from './sql-case.js';

function fuzz(
  { mariadb, mysql, folder }: TwoPlaces,
  flags: readonly string[],
  [first, second] = [mariadb, mysql],
): HarnessResult {
  const [result] = runHarness([
    'fuzz',
    '--target',
    first.process.url,
    '--against',
    second.process.url,
    '--save-to',
    folder,
    ...flags,
  ]);
  ok(result?.orders !== undefined, result?.reason);
  return result;
}

/** Checks that each saved schedule passes on MariaDB and fails on MySQL. */
async function replay({ mariadb, mysql }: TwoPlaces, groups: readonly OrderGroup[]): Promise<void> {
  for (const { file, signature } of groups) {
    ok(file !== undefined, `no schedule for ${signature}`);
    const text = readFileSync(file, 'utf8');
    await runSchedule(mariadb.server, text);
    await rejects(runSchedule(mysql.server, text, { timeoutMs: 3000 }), ScheduleError, text);
  }
}

export const shortFuzzCase: SqlCase<TwoPlaces> = {
  id: 'generated schedules show a difference that replays, and pass once it is accepted',
  async run(places) {
    const flags = ['--seed', '5', '--schedules', '5'];
    const { outcome, orders: { groups = [] } = {} } = fuzz(places, flags);
    deepEqual([outcome, groups[0]?.verdict], ['failed', 'differs']);
    await replay(places, groups);
    const file = join(places.folder, 'accepted.json');
    writeFileSync(file, JSON.stringify({ version: 2, accepted: groups.map(({ signature }) => signature) }));
    equal(fuzz(places, [...flags, '--accepted', file]).outcome, 'passed');
  },
};

export const seededFaultCase: SqlCase<TwoPlaces> = {
  id: 'fuzz of one server finds a seeded fault, and its schedule passes without the fault',
  async run({ mariadb: { server } }) {
    const faulty = interceptServer(server, {
      connected: () => (call, next) =>
        next({ ...call, statement: call.statement.replace('REPEATABLE READ', 'READ COMMITTED') }),
    });
    // MariaDB's own bugs with these features include a crash.
    const { groups, summary } = await fuzzServer(faulty, {
      schedules: 2,
      exclude: ['generated-columns', 'partitions'],
    });
    const schedule = groups.find(({ signature }) => signature === 'snapshot: with a plain table')?.schedule;
    ok(schedule !== undefined, summary);
    await runSchedule(server, schedule);
    await rejects(runSchedule(faulty, schedule), ScheduleError);
  },
};

export const longFuzzCase: SqlCase<TwoPlaces> = {
  id: 'five minutes on MariaDB against MySQL give 4 to 20 groups, and each replays',
  async run(places) {
    const { groups = [], summary } = fuzz(places, ['--duration', '5m']).orders!;
    ok(groups.length >= 4 && groups.length <= 20, summary);
    await replay(places, groups);
  },
};

export const selfFuzzCases = (['mariadb', 'mysql'] as const).map((product): SqlCase<TwoPlaces> => ({
  id: `${product} does not differ from itself in 2,000 generated schedules`,
  async run(places) {
    const { outcome, orders } = fuzz(places, ['--schedules', '2000'], [places[product], places[product]]);
    deepEqual([outcome, orders?.groups], ['passed', []]);
    match(orders?.summary ?? '', /^no difference in 2,000 schedules/);
  },
}));
