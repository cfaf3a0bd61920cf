import { recordServer, replayServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { describe, expect, test } from 'vitest';
import { findFailingOrder } from '../orders/find-failing-order.js';
import { readScheduleFile } from '../paste/read-report.js';
import { recordSchedule, runSchedule } from '../run/run-schedule.js';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { chooseCollation } from './collation.js';

const [general, newer, latin] = ['utf8mb4_general_ci', 'utf8mb4_0900_ai_ci', 'latin1_swedish_ci'];

function serverWith(own: string, ...missing: string[]): ScriptedServer {
  return new ScriptedServer((sql) => {
    if (missing.some((name) => sql.includes(name))) return failure(1273);
    return sql.startsWith('SELECT') ? { columns: ['v'], rows: [{ v: sql.includes('@@') ? own : 1 }] } : undefined;
  });
}

const sentAbout = ({ log }: ScriptedServer): string[] =>
  log.filter((line) => /collat/i.test(line)).map((line) => line.replace(/schedule_\w+/, 'other'));

describe('the line "collation:"', () => {
  test('is parsed, unless it is a statement of a session with that name', () => {
    expect(parseSchedule('collation: UTF8MB4_BIN # why\nA: BEGIN').collation).toBe('utf8mb4_bin');
    expect(parseSchedule('collation: BEGIN')).toMatchObject({ collation: undefined, lines: [{ sql: 'BEGIN' }] });
    expect(() => parseSchedule('collation: default\ncollation: binary')).toThrow(
      'line 2: a schedule can have only one',
    );
  });

  const twoSchemas = 'setup: USE one\nA: INSERT INTO two.t VALUES (1)';

  test('applies to every schema and connection', async () => {
    const server = serverWith(general);
    await runSchedule(server, `collation: ${newer}\n${twoSchemas}`, { database: 'd' });
    const set = `SET SESSION collation_server = '${newer}', collation_connection = '${newer}'`;
    expect(sentAbout(server)).toEqual([
      `2: ALTER DATABASE d COLLATE ${newer}`,
      `2: CREATE DATABASE other COLLATE ${newer}`,
      `1: ${set}`,
      `3: ${set}`,
    ]);
  });

  test.each([latin, 'utf8mb4_bin'])('with %s leaves the collation of literals alone', async (name) => {
    const server = serverWith(general);
    await runSchedule(server, `collation: ${name}\nA: BEGIN`);
    expect(sentAbout(server).at(-1)).toBe(`3: SET SESSION collation_server = '${name}'`);
  });

  test('can be omitted, for utf8mb4_bin', async () => {
    const server = serverWith(general);
    await runSchedule(server, twoSchemas, { database: 'd' });
    expect(sentAbout(server)).toEqual(['2: CREATE DATABASE other CHARACTER SET utf8mb4 COLLATE utf8mb4_bin']);
  });

  test('fails with advice on a server that lacks the collation', async () => {
    await expect(runSchedule(serverWith(general, newer), `collation: ${newer}\nA: BEGIN`)).rejects.toThrow(
      `mariadb 10.11.0-MariaDB has no collation ${newer}; change the schedule's "collation:" line`,
    );
  });

  test('is written into the smallest failing interleaving', async () => {
    const server = serverWith(latin);
    const { failure: found } = await findFailingOrder(
      server,
      '# Title\ncollation: default\nA: BEGIN\nB: BEGIN\nfinally: SELECT 1 => 2',
    );
    expect(found?.text).toMatch(/^# Title\ncollation: latin1_swedish_ci\nA: /);
    expect(sentAbout(server).filter((line) => line.includes('SET SESSION'))).toHaveLength(3);
  });
});

describe('a pasted report', () => {
  const { text } = readScheduleFile('-- A title\n/* s1 */ SELECT 1;');

  test("is recorded under the server's default collation, and names it", async () => {
    const server = serverWith(latin);
    expect(await recordSchedule(server, text)).toBe(`-- A title\ncollation: ${latin}\ns1: SELECT 1 => 1\n`);
    expect(sentAbout(server)).toContain(`3: ALTER DATABASE other COLLATE ${latin}`);
  });

  test('replays from a recording that was made without a collation', async () => {
    const recorded = recordServer(serverWith(latin));
    await recordSchedule(recorded.server, 's1: SELECT 1', { database: 'd' });
    const written = await recordSchedule(replayServer(recorded.recording()), text, { database: 'd' });
    expect(written).toBe('-- A title\n\ns1: SELECT 1 => 1\n');
  });
});

describe('the collation for several servers', () => {
  test.each([
    ['the implicit one', undefined, [serverWith(newer), serverWith(latin)], 'utf8mb4_bin'],
    ['the named one', general, [serverWith(newer), serverWith(latin)], general],
    ['the first default', 'default', [serverWith(newer), serverWith(latin)], newer],
    ['the second default', 'default', [serverWith(newer), serverWith(latin, newer)], latin],
    ['a portable one', 'default', [serverWith(newer, latin), serverWith(latin, newer)], general],
  ])('is %s', async (_, wanted, servers, chosen) => {
    expect(await chooseCollation(servers, wanted)).toBe(chosen);
  });

  test('is never a substitute for a named one', async () => {
    const servers = [serverWith(newer), serverWith(latin, newer)];
    await expect(chooseCollation(servers, newer)).rejects.toThrow(`has no collation ${newer}`);
  });
});
