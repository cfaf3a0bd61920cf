import { deepEqual, ok, rejects } from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { runSchedule } from '@tikv-client/sql-schedule';
import { openSqlServer } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { fuzzServer } from '@tikv-client/sql-test';
import type { FuzzServerOptions, OrderGroup } from '@tikv-client/sql-test';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { DatabaseServer } from './database-server.js';
import type { DatabaseProduct } from './database-server.js';
import { judge } from './sql-case.js';
import type { SqlCase } from './sql-case.js';

/** Both servers have bugs with generated columns, and one of them crashes MariaDB. */
const soundOptions: FuzzServerOptions = { exclude: ['generated-columns'], workers: 2 };

const cases: readonly SqlCase<SqlServer>[] = [
  {
    id: 'generated schema changes cause no false alarm',
    async run(server) {
      const { verdict, groups, summary: text } = await fuzzServer(server, { ...soundOptions, schedules: 120 });
      deepEqual([verdict, groups.map(({ schedule }) => schedule)], ['passed', []], text);
    },
  },
  {
    id: 'a schema change that loses a row is found, and its schedule passes without the fault',
    async run(server) {
      const faulty = interceptServer(server, {
        connected: () => async (call, next) => {
          const result = await next(call);
          if (call.statement.includes('MODIFY')) await next({ ...call, statement: 'DELETE FROM t WHERE id = 6' });
          return result;
        },
      });
      const { groups, summary: text } = await fuzzServer(faulty, { ...soundOptions, schedules: 20 });
      const group = groups.find(({ signature }) => signature === 'rows: with modified-columns');
      ok(group?.schedule !== undefined && group.example.length <= 3, group?.schedule ?? text);
      await runSchedule(server, group.schedule);
      await failsInLastLine(faulty, group);
    },
  },
];

/** Checks the generated schema changes, and their model, on a server that runs them between statements. */
export async function runChanges(product: DatabaseProduct): Promise<PeerResult> {
  await using database = await DatabaseServer.start({ product });
  await using server = await openSqlServer(database.url);
  const verdicts: Verdict[] = [];
  for (const one of cases) verdicts.push(await judge(one, server));
  return summary({ name: product, about: '' }, server.version.split('-')[0] ?? '', verdicts);
}

/** Runs `fuzz` with a new seed on the TiDB at TIDB_URL, and replays what it finds. The findings are in the notes. */
export async function runFuzzOnTidb(): Promise<PeerResult> {
  const url = process.env['TIDB_URL'];
  const about = { name: 'tidb', about: '' };
  if (url === undefined)
    return summary(about, '-', [{ id: 'tidb', outcome: 'skipped', reason: 'TIDB_URL does not name a TiDB' }]);
  await using server = await openSqlServer(url);
  const seed = randomInt(1_000_000);
  const result = await fuzzServer(server, { seed, durationMs: 600_000 });
  const findings = result.groups.flatMap((group) => [group, ...(group.variants ?? [])]);
  const verdicts = [
    await judge(
      {
        id: 'schema changes are held in their states, and the run is conclusive',
        run: async () => {
          ok(
            result.leftOut?.every((line) => !line.startsWith('schema-')),
            result.leftOut?.join('; '),
          );
          ok(result.verdict !== 'inconclusive' && result.verdict !== 'crash', result.summary);
        },
      },
      undefined,
    ),
  ];
  for (const group of findings.filter(({ verdict }) => verdict === 'wrong'))
    verdicts.push(
      await judge({ id: `${group.signature} repeats`, run: () => failsInLastLine(server, group) }, undefined),
    );
  return {
    ...summary(about, server.version, verdicts),
    notes: [`seed ${seed}: ${result.summary}`, ...findings.flatMap(({ schedule }) => schedule ?? [])],
  };
}

export function failsInLastLine(server: SqlServer, { schedule = '' }: OrderGroup): Promise<void> {
  return rejects(
    runSchedule(server, schedule),
    new RegExp(`line ${schedule.trimEnd().split('\n').length}\\b`),
    schedule,
  );
}
