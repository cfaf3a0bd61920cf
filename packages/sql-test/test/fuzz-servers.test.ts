// @module-tag slow
import { SimulatedClock } from '@tikv-client/runtime';
import { runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { generateSchedule } from '../src/fuzz/generate-schedule.js';
import { isAccepted } from '../src/fuzz/signature.js';
import { fuzzServers } from '../src/index.js';

const count = ({ log }: ScriptedServer, pattern: RegExp): number => log.filter((line) => pattern.test(line)).length;
const atOneLevel = (server = new ScriptedServer()) => ({ server, isolation: 'READ COMMITTED' }) as const;
const faulty = (): ScriptedServer =>
  new ScriptedServer((sql) =>
    sql.startsWith('UPDATE') ? failure(1020) : { affectedRows: Number(sql.includes('DUPLICATE')) },
  );

test('a seed determines the schedules, which cover every combination of indexes', () => {
  const generate = (seed: number): string[] =>
    Array.from({ length: 100 }, (_, at) =>
      generateSchedule(seed, at * 10, { level: undefined, hasSharedLocks: true }).replace(/.*\n/, ''),
    );
  expect(generate(1)).toEqual(generate(1));
  expect(new Set([...generate(1), ...generate(2)]).size).toBe(200);
  expect(new Set(generate(1).map((text) => text.split('\n')[0])).size).toBe(8);
});

test('schedules share tables and connections, and leave neither behind', async () => {
  const server = new ScriptedServer();
  const result = await fuzzServers(atOneLevel(server), new ScriptedServer(), { schedules: 30, workers: 1 });
  expect(result).toMatchObject({ verdict: 'same', summary: 'no difference in 30 schedules' });
  expect([count(server, /CREATE TABLE/), count(server, /: close/)]).toEqual([3, 5]);
  expect(server.log.findLast((line) => line.includes('DATABASE'))).toContain('DROP');
});

test('a run in which every step fails on both servers is inconclusive', async () => {
  const failing = () =>
    new ScriptedServer((sql) =>
      /^(CREATE|DROP|USE|SET|TRUNCATE|DELETE FROM t$|INSERT .*\), \()/.test(sql) ? undefined : failure(1142),
    );
  const result = await fuzzServers(failing(), failing(), { schedules: 3, workers: 1 });
  expect(result).toMatchObject({
    verdict: 'inconclusive',
    summary: expect.stringMatching(/^inconclusive in 3/) as string,
  });
});

test('schedules use only the levels and locks that both servers have', async () => {
  const server = new ScriptedServer();
  await fuzzServers(server, Object.assign(new ScriptedServer(), { product: 'tidb', has: () => false }), {
    schedules: 20,
  });
  server.log.splice(
    0,
    server.log.findLastIndex((line) => line.includes('_probe')),
  );
  expect(
    [/READ COMMITTED/, /REPEATABLE/, /SERIALIZABLE|UNCOMMITTED|SHARE/].map((one) => count(server, one) > 0),
  ).toEqual([true, true, false]);
});

test('differences are grouped and shrunk, with data first, and each replays', { tags: 'quick' }, async () => {
  const { groups } = await fuzzServers(atOneLevel(), faulty(), { schedules: 30 });
  expect(groups.map(({ signature, example }) => [signature, example.length])).toEqual([
    ['data: the second server affects more rows in an upsert', 1],
    ['error: UPDATE, succeeds versus error 1020', 1],
  ]);
  for (const { schedule } of groups) {
    await runSchedule(new ScriptedServer(), schedule!);
    await expect(runSchedule(faulty(), schedule!)).rejects.toThrow(ScheduleError);
  }
});

test('accepted differences are quiet under another seed, and hide no other kind', async () => {
  const run = (seed: number, accepted: string[]) =>
    fuzzServers(atOneLevel(), faulty(), { schedules: 30, seed, accepted });
  const known = (await run(1, [])).groups.map(({ signature }) => signature!);
  expect(await run(2, known)).toMatchObject({
    verdict: 'same',
    summary: expect.stringMatching(/\d had an accepted/) as string,
  });
  expect(await run(2, known.slice(1))).toMatchObject({ verdict: 'different', groups: [{ signature: known[0] }] });
});

test('a crash stops every worker, and saves the schedules in flight', async () => {
  let fatal: string | undefined;
  const dying = new ScriptedServer((sql) => {
    if (sql.includes('DUPLICATE')) fatal ??= sql;
    return fatal === undefined ? undefined : failure(2013);
  });
  const { verdict, groups } = await fuzzServers(new ScriptedServer(), dying, { workers: 3 });
  expect([verdict, groups.map(({ schedule }) => schedule).join()]).toEqual([
    'crash',
    expect.stringContaining(`${fatal} => done`),
  ]);
});

test('no schedule starts after the time limit', async () => {
  const clock = new SimulatedClock();
  const slow = new ScriptedServer((sql) => (sql.startsWith('USE') ? clock.sleep(1000) : undefined));
  const result = await clock.runUntil(fuzzServers(slow, new ScriptedServer(), { clock, durationMs: 2500, workers: 2 }));
  expect(result?.tried).toBe(6);
});

test('an example that does not replay once the workers have stopped is replaced', async () => {
  let isAlone = false;
  let underLoad: string | undefined;
  const server = new ScriptedServer((sql) => {
    isAlone ||= sql === 'USE th_x_b';
    if (!sql.includes('DUPLICATE')) return {};
    return { affectedRows: Number(!isAlone || underLoad?.includes(sql) !== true) };
  });
  const save = (schedule: string): string => (isAlone ? '' : (underLoad = schedule));
  const { groups } = await fuzzServers(atOneLevel(), server, { schedules: 20, workers: 1, database: 'th_x', save });
  expect(groups[0]?.schedule).not.toBe(underLoad);
  await expect(runSchedule(server, groups[0]!.schedule!)).rejects.toThrow(ScheduleError);
});

test('a level that an engine rejects only when it is used is left out', async () => {
  const serializable = new Set<number>();
  const engine = new ScriptedServer((sql, id) => {
    if (sql.includes('ISOLATION')) serializable[sql.endsWith('SERIALIZABLE') ? 'add' : 'delete'](id);
    return serializable.has(id) && sql.startsWith('INSERT') ? failure(4057, 'unsupported') : undefined;
  });
  expect(await fuzzServers(new ScriptedServer(), engine, { schedules: 12 })).toMatchObject({
    verdict: 'same',
    leftOut: ['SERIALIZABLE on mariadb 10.11.0 (second): error 4057 unsupported'],
  });
});

test.each([
  ['REPEATABLE READ', /: START TRANSACTION WITH CONSISTENT SNAPSHOT$/, /BEGIN/],
  ['READ COMMITTED', /: BEGIN$/, /SNAPSHOT/],
] as const)('at %s, transactions start with %s', async (isolation, used, unused) => {
  const server = new ScriptedServer();
  await fuzzServers({ server, isolation }, new ScriptedServer(), { schedules: 1 });
  expect([count(server, used) > 1, count(server, unused)]).toEqual([true, 0]);
});

const returning = (ids: readonly number[]): ScriptedServer =>
  new ScriptedServer((sql) => (/FOR UPDATE/.test(sql) ? { columns: ['id'], rows: ids.map((id) => ({ id })) } : {}));
const rowKinds = { missing: [], extra: [1, 2, 2], changed: [1, 3], 'missing and changed': [3] };

test.each(Object.entries(rowKinds))('%s rows are reported although the other kinds are accepted', async (kind, ids) => {
  const signatureOf = (name: string): string => `data: the second server has ${name} rows in a locking read`;
  const accepted = [
    'wait: *',
    ...Object.keys(rowKinds)
      .filter((name) => name !== kind)
      .map(signatureOf),
  ];
  const run = (list: string[]) =>
    fuzzServers(atOneLevel(returning([1, 2])), returning(ids), { schedules: 5, accepted: list });
  expect(await run(accepted)).toMatchObject({ groups: [{ signature: signatureOf(kind) }], warnings: [] });
  expect(await run(['data: different rows in a locking read'])).toMatchObject({
    verdict: 'same',
    warnings: [expect.stringContaining('hides missing, extra and changed rows alike')],
  });
});

test('the wildcard accepts every wait, and no deadlock', () => {
  const signatures = ['wait: only the first server blocks an insert', 'error: only the first server deadlocks'];
  expect(signatures.map((signature) => isAccepted(signature, ['wait: *']))).toEqual([true, false]);
});

test('a level that is left out does not change the schedules of the other levels', async () => {
  const server = new ScriptedServer((sql) => (sql.endsWith('SERIALIZABLE') ? failure(4057) : undefined));
  const levels: unknown[] = [];
  const onProgress = (): void =>
    void levels.push(server.log.findLast((line) => line.includes('LEVEL'))?.split('LEVEL ')[1]);
  await fuzzServers(server, new ScriptedServer(), { schedules: 6, workers: 1, onProgress });
  expect(levels.slice(3, 6)).toEqual(['READ UNCOMMITTED', 'REPEATABLE READ', 'READ COMMITTED']);
});

test('read-only sessions keep their setup and every level', async () => {
  const side = () => {
    const readOnly = new Set<number>();
    const server = new ScriptedServer((sql, id) => {
      if (sql.includes('tx_read_only')) readOnly.add(id);
      return readOnly.has(id) && /^(?:CREATE|INSERT)/.test(sql) ? failure(1792) : undefined;
    });
    return { server, settings: { tx_read_only: '1' } };
  };
  expect(await fuzzServers(side(), side(), { schedules: 4, workers: 1 })).toMatchObject({
    verdict: 'same',
    leftOut: [],
  });
});
