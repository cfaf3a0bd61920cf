// @module-tag slow
import { SimulatedClock } from '@tikv-client/runtime';
import { runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { SqlServer } from '@tikv-client/sql-session';
import { failure, interceptServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { changeFeatures, fuzzFeatures } from '../src/fuzz/one-server/features.js';
import { FuzzLog } from '../src/fuzz/one-server/fuzz-log.js';
import { generateCase } from '../src/fuzz/one-server/generate-case.js';
import { groupFindings } from '../src/fuzz/one-server/grouping.js';
import { scriptOf } from '../src/fuzz/one-server/script.js';
import { fuzzServer } from '../src/index.js';
import type { FuzzFeature, FuzzServerOptions, FuzzServerResult, OrderGroup } from '../src/index.js';
import { oneServerFuzzTest } from '../src/suites/isolation/one-server-test.js';
import { runOrdersTest } from '../src/suites/isolation/orders-test.js';
import { journalServer } from './journal-server.js';
import type { Fault } from './journal-server.js';

const fuzz = (server: SqlServer, options: FuzzServerOptions = {}): Promise<FuzzServerResult> =>
  fuzzServer(server, { schedules: 8, workers: 1, ...options });
/** The fake evaluates no SQL, so it cannot follow the schema changes that begin with the eleventh schedule. */
const exclude: FuzzFeature[] = ['schema-changes'];
const signaturesOf = ({ groups }: FuzzServerResult): unknown[] => groups.map(({ signature }) => signature);
const responding = (pattern: RegExp, response: ReturnType<Fault>, table = /^/) =>
  journalServer((sql, run, tables) => (pattern.test(sql) && table.test(tables) ? response : run(sql)));
const ignoring = (session: string, pattern: RegExp): SqlServer =>
  interceptServer(journalServer(), {
    connected:
      (_, { name }) =>
      (call, next) =>
        next(name === session && pattern.test(call.statement) ? { ...call, statement: 'DO 0' } : call),
  });
const noRows = { columns: ['n'] };

/** Cancels the run as soon as it reports this signature. */
async function fuzzUntil(server: SqlServer, signature: string): Promise<OrderGroup> {
  const stop = new AbortController();
  let found: OrderGroup | undefined;
  const onProgress = ({ groups }: FuzzServerResult): void => {
    found = groups.find((group) => group.signature === signature);
    if (found !== undefined) stop.abort(new Error('found'));
  };
  await expect(fuzz(server, { schedules: 50, exclude, signal: stop.signal, onProgress })).rejects.toThrow(/^found$/);
  return found!;
}

test('a correct server passes, and keeps no schema', { tags: 'quick' }, async () => {
  const server = journalServer();
  expect(await fuzz(server, { schedules: 15, exclude })).toMatchObject({
    verdict: 'passed',
    summary: 'no wrong result in 15 schedules',
    warnings: [],
    leftOut: ['schema-changes: excluded'],
  });
  expect(server.log.findLast((line) => line.includes('DATABASE'))).toContain('DROP');
});

const halfDone: Fault = (sql, run) => {
  if (/^INSERT INTO \w+ \(/.test(sql)) run(sql.replace('INSERT', 'REPLACE'));
  return run(sql);
};
const damaged = { columns: ['Msg_type', 'Msg_text'], rows: [{ Msg_type: 'error', Msg_text: 'Corrupt' }] };

test.each<[string, string, () => SqlServer]>([
  ['a reader without a snapshot', 'snapshot: with a plain table', () => ignoring('reader', /^BEGIN/)],
  ['an index without rows', 'index: with a plain table', () => responding(/FORCE INDEX/, noRows)],
  [
    'a rollback that commits',
    'rollback: with a plain table',
    () => journalServer((sql, run) => run(sql === 'ROLLBACK' ? 'COMMIT' : sql)),
  ],
  ['a savepoint that undoes nothing', 'rollback: with a plain table', () => ignoring('writer', /^ROLLBACK TO/)],
  ['a failed statement that writes', 'rollback: with a plain table', () => journalServer(halfDone)],
  ['a duplicate key', 'constraint: with a plain table', () => responding(/HAVING/, { ...noRows, rows: [{ n: 2 }] })],
  ['a lost update', 'replay: with a plain table', () => responding(/^UPDATE t SET/, { affectedRows: 1 })],
  ['a damaged table', 'table-check: with a plain table', () => responding(/^CHECK TABLE/, damaged)],
  ['an internal error', 'error: 1030 with a plain table', () => responding(/^UPDATE t SET/, failure(1030))],
])('%s is found as "%s", with a short schedule that fails in its last line', async (_, signature, faulty) => {
  const { schedule = '', example } = await fuzzUntil(faulty(), signature);
  expect(example.length).toBeLessThanOrEqual(7);
  const error: unknown = await runSchedule(faulty(), schedule).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(ScheduleError);
  expect(String(error)).toContain(`line ${schedule.trimEnd().split('\n').length}`);
  await runSchedule(journalServer(), schedule);
});

test('one bug is one group, which can be accepted or excluded without hiding a broader bug', async () => {
  const narrow = (): SqlServer => responding(/FORCE INDEX/, noRows, /VARCHAR/);
  const accepted = ['index: with strings'];
  expect((await fuzz(narrow(), { schedules: 4 })).groups).toMatchObject([{ signature: accepted[0], orders: 4 }]);
  expect(await fuzz(narrow(), { schedules: 2, seed: 2, accepted })).toMatchObject({
    verdict: 'passed',
    summary: 'no new wrong result in 2 schedules; 2 had an accepted finding',
  });
  expect(await fuzz(narrow(), { exclude: ['strings'] })).toMatchObject({
    verdict: 'passed',
    leftOut: ['strings: excluded'],
  });
  const broad = await fuzz(responding(/FORCE INDEX/, noRows), { schedules: 2, accepted });
  expect(signaturesOf(broad)).toEqual(['index: with a plain table']);
});

test('a finding that is already saved or accepted costs one more run', async () => {
  for (const accepted of [[], ['index: with strings']]) {
    const runsUpTo = async (schedules: number): Promise<number> => {
      let runs = 0;
      await fuzz(responding(/FORCE INDEX/, noRows, /VARCHAR/), { schedules, accepted, onRun: () => void runs++ });
      return runs;
    };
    expect((await runsUpTo(4)) - (await runsUpTo(1))).toBe(3 * 2);
  }
});

test('shrinking stops 20 s after the duration, and the finding is still confirmed and saved', async () => {
  const clock = new SimulatedClock();
  const slow = journalServer(async (sql, run) => {
    if (sql.startsWith('CREATE TABLE t ') && !sql.includes('id INT PRIMARY KEY)')) await clock.sleep(5000);
    return sql.includes('FORCE INDEX') ? noRows : run(sql);
  });
  const { verdict, groups } = (await clock.runUntil(fuzz(slow, { clock, durationMs: 1000 })))!;
  expect([verdict, groups[0]?.schedule]).toEqual(['wrong', expect.stringContaining('The time ran out')]);
  expect(clock.monotonic()).toBeLessThanOrEqual(1000 + 20_000 + 5 * 5000);
});

test('a finding that only adds features is a variant, and the schedules of a crash are one group', () => {
  const signatures = [
    'index: with strings, dates',
    'index: with dates',
    'index: with strings, partitions',
    'replay: with a plain table',
    undefined,
    undefined,
  ];
  const groups = groupFindings(
    signatures.map((signature) => ({
      verdict: signature === undefined ? 'crash' : 'wrong',
      signature,
      orders: 1,
      step: '',
      example: [],
    })),
  );
  expect(groups).toMatchObject([
    { verdict: 'crash', orders: 2 },
    { signature: signatures[3], orders: 1 },
    { signature: signatures[1], orders: 2, variants: [{ signature: signatures[0] }] },
    { signature: signatures[2], orders: 1 },
  ]);
});

test('a wrong result that does not repeat is only a warning', async () => {
  let reads = 0;
  const server = journalServer((sql, run) => (sql.includes('FORCE') && reads++ === 0 ? noRows : run(sql)));
  expect(await fuzz(server, { schedules: 1 })).toMatchObject({
    verdict: 'passed',
    warnings: [expect.stringContaining('not reliably on new tables')],
  });
});

test('features, levels and constraints that the server lacks are left out', async () => {
  const server = journalServer((sql, run) => {
    if (/ROLLBACK TO|SERIALIZABLE/.test(sql)) return failure(4061, 'no');
    return sql.startsWith('INSERT INTO p') ? undefined : run(sql);
  });
  expect(await fuzz(server)).toMatchObject({
    verdict: 'passed',
    leftOut: [
      'SERIALIZABLE: error 4061 no',
      'foreign-keys: not enforced',
      'check-constraints: not enforced',
      'schema-changes: the checks need a strict sql_mode',
      'savepoints: error 4061 no',
    ],
  });
  await expect(fuzzServer({ server, isolation: 'SERIALIZABLE' })).rejects.toThrow('runs transactions at SERIALIZABLE');
});

test('a server that declines the statements does not pass', async () => {
  expect(await fuzz(responding(/USE INDEX/, failure(1064)), { schedules: 2 })).toMatchObject({
    verdict: 'inconclusive',
    summary: 'no wrong result in 2 schedules; the server declined 2',
    warnings: ['Seed 1, schedule 1 was not checked to its end: error 1064'],
  });
});

test('a server whose queries return no rows does not pass', async () => {
  expect(await fuzz(responding(/^SELECT [^@]/, noRows), { schedules: 2 })).toMatchObject({
    verdict: 'inconclusive',
    warnings: [expect.stringMatching(/returned 0 of \d inserted rows/)],
  });
});

test.each([
  ['sql_select_limit', 2, '18446744073709551615'],
  ['sql_safe_updates', 1, 'OFF'],
  ['sql_big_selects', 0, 'ON'],
  ['completion_type', 'CHAIN', 'NO_CHAIN'],
])('a global %s of %s is overridden, also in the probes of features', async (name, setting, value) => {
  const server = responding(new RegExp(`@@${name}`), { rows: [{ setting }] });
  await fuzz(server, { schedules: 1 });
  const log = server.log.join('\n');
  for (const part of [log.slice(0, log.indexOf('SAVEPOINT')), log.slice(log.indexOf('t_copy'))])
    expect(part).toContain(`SET SESSION ${name} = ${value}`);
});

test('a setting that already has its required value is not set', async () => {
  const server = responding(/@@tidb_txn_mode/, { rows: [{ setting: 'pessimistic' }] });
  await fuzz(server, { schedules: 1 });
  expect(server.log.filter((line) => line.includes('SET SESSION tidb_txn_mode'))).toEqual([]);
});

test('an engine without transactions is rejected, with the remedy', async () => {
  await expect(fuzz(responding(/AS kept/, { rows: [{ kept: 1 }] }))).rejects.toThrow('set default_storage_engine');
});

test('progress mentions shrinking only while a finding is pending', async () => {
  const seen: string[] = [];
  const onProgress = (_: unknown, progress: string): void => void seen.push(progress);
  await fuzz(responding(/FORCE INDEX/, noRows), { schedules: 1, onProgress });
  expect([...new Set(seen)]).toEqual([
    '1 schedule; confirming and shrinking 1 possible finding',
    '1 kind of wrong result in 1 schedule',
  ]);
  const clock = new SimulatedClock();
  const slow = journalServer(async (sql, run) => {
    if (sql === 'CHECK TABLE t') await clock.sleep(10);
    return run(sql);
  });
  await clock.runUntil(fuzz(slow, { clock, durationMs: 5, onProgress }));
  expect(seen.at(-1)).toBe('no wrong result in 1 schedule; finishing');
});

test.each<[string, string[], () => SqlServer]>([
  ['fails', [], () => responding(/^CREATE TABLE/, failure(1142))],
  ['is inconclusive', [], () => responding(/USE INDEX/, failure(1064))],
  ['passes', ['clear'], () => journalServer()],
  ['has a finding', ['clear', 'save'], () => responding(/FORCE INDEX/, noRows)],
])('a run that %s changes the saved files with %j', async (_, expected, server) => {
  const calls: string[] = [];
  const saving = { clearSaved: () => void calls.push('clear'), save: () => String(calls.push('save')) };
  await runOrdersTest(oneServerFuzzTest({ settings: {}, schedules: 1, workers: 1, ...saving }), server(), {});
  expect(calls).toEqual(expected);
});

test('a read-only server causes no clean-up failure for schemas that were never created', async () => {
  const server = journalServer((sql) => failure(sql.startsWith('USE') ? 1049 : 1290));
  const failures: string[] = [];
  await expect(fuzz(server, { onCleanupFailure: (one) => void failures.push(one) })).rejects.toThrow('1290');
  const { outcome, cleanupFailures } = await runOrdersTest(oneServerFuzzTest({ settings: {} }), server, {});
  expect([failures, outcome, cleanupFailures]).toEqual([[], 'failed', undefined]);
});

test('TiDB gets pessimistic transactions, immediate constraint checks, its kinds of keys and its table check', async () => {
  const server = journalServer((sql, run) => (sql.startsWith('SELECT @@tidb') ? { rows: [{ setting: 0 }] } : run(sql)));
  await fuzz(Object.assign(server, { product: 'tidb' }), { schedules: 1 });
  for (const sql of [
    /tidb_txn_mode = 'pessimistic'/,
    /in_place_pessimistic = ON/,
    /TABLE t .*CLUSTERED/,
    /ADMIN CHECK/,
  ])
    expect(server.log.join('\n')).toMatch(sql);
});

test('a crash saves a schedule that creates its tables, even if the run reused them', async () => {
  let checks = 0;
  const server = journalServer((sql, run) =>
    (checks += Number(sql === 'CHECK TABLE t')) > 2 ? failure(2013) : run(sql),
  );
  const { verdict, groups } = await fuzz(server, { save: (_, number) => `file ${number}` });
  expect([verdict, groups[0]?.file]).toEqual(['crash', 'file 1']);
  expect(groups[0]?.schedule).toMatch(/^# Seed 1, schedule 2\nsetup: CREATE TABLE t .*CHECK TABLE t => done\n$/s);
});

test('a crash between two schedules saves the one that has just finished', async () => {
  let isDown = false;
  const server = journalServer((sql, run) => (isDown ? failure(2013) : run(sql)));
  const { groups } = await fuzz(server, { onProgress: () => void (isDown = true) });
  expect(groups[0]?.schedule).toMatch(/^# Seed 1, schedule 1\n.*CHECK TABLE . => done\n$/s);
});

test.each([
  [1, { verdict: 'passed', tried: 2, warnings: [expect.stringContaining('finished when it ran alone')] }],
  [2, { verdict: 'hang', groups: [{ step: expect.stringContaining('FORCE INDEX') as string }] }],
])('a timeout is a hang only if it repeats alone (%i in a row)', async (stalls, expected) => {
  const clock = new SimulatedClock();
  let reads = 0;
  const server = journalServer(async (sql, run) => {
    if (sql.includes('FORCE') && reads++ < stalls) await clock.sleep(2000);
    return run(sql);
  });
  expect(await clock.runUntil(fuzz(server, { clock, schedules: 3, timeoutMs: 1000 }))).toMatchObject(expected);
});

test('an unknown feature, and a setting that would make a check wrong, are rejected', async () => {
  const server = journalServer();
  await expect(fuzz(server, { exclude: ['joints' as FuzzFeature] })).rejects.toThrow(
    'exclude must be a list of features',
  );
  await expect(fuzzServer({ server, settings: { autocommit: 'OFF' } })).rejects.toThrow(
    'settings.autocommit must be absent',
  );
  expect(server.log).toEqual([]);
});

const syntax: Readonly<Partial<Record<FuzzFeature, RegExp>>> = {
  'descending-scans': /ORDER BY \w+ DESC|MAX\(/,
  strings: /VARCHAR/,
  collations: /COLLATE/,
  unsigned: /UNSIGNED/,
  decimals: /DECIMAL/,
  dates: / DATE/,
  'unique-keys': /UNIQUE/,
  'prefix-keys': /[a-z]\(\d\)/,
  'composite-keys': /KEY \w+ \(\w+, /,
  'descending-keys': / DESC\)/,
  'clustered-keys': / CLUSTERED/,
  'nonclustered-keys': /NONCLUSTERED/,
  'generated-columns': /VIRTUAL|STORED/,
  partitions: /PARTITION/,
  'foreign-keys': /FOREIGN/,
  'check-constraints': /CHECK \(/,
  nulls: /[,=] NULL/,
  savepoints: /SAVEPOINT/,
  replace: /REPLACE/,
  upserts: /DUPLICATE/,
  joins: /JOIN/,
  'locking-reads': /FOR UPDATE/,
  'table-check': /CHECK TABLE/,
};
const cases = Array.from({ length: 20 }, (_, at) => generateCase(1, at * 10, { features: [], levels: [] }));

const ofChanges = new Set<FuzzFeature>([...changeFeatures, 'schema-changes']);

test.each(fuzzFeatures.filter((one) => !ofChanges.has(one)))(
  'schedules use %s unless the feature is excluded',
  (feature) => {
    const isUsedWith = (features: readonly FuzzFeature[]): boolean =>
      cases.some((testCase) => {
        const { setup, lines } = scriptOf({ ...testCase, features }, 'tidb');
        return [...setup, ...lines.map(({ sql }) => sql)].some((sql) => syntax[feature]!.test(sql));
      });
    expect([fuzzFeatures, fuzzFeatures.filter((one) => one !== feature)].map(isUsedWith)).toEqual([true, false]);
  },
);

test('a finding is known only if an earlier one has the same signature', () => {
  const log = new FuzzLog({});
  log.add({ verdict: 'wrong', signature: 'index: with dates', step: '', example: [] });
  expect(log.countIfKnown('index: with strings')).toBe(false);
  expect(log.countIfKnown('index: with dates')).toBe(true);
});

test('the reader uses REPEATABLE READ at any level of the writer', () => {
  const { lines } = scriptOf({ ...cases[0]!, level: 'READ COMMITTED' }, 'tidb');
  const firstOf = (name: string): unknown => lines.find(({ session }) => session === name)?.sql;
  expect(firstOf('reader')).toBe('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
  expect(firstOf('writer')).toBe('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED');
});

test('an update with a join tags the rows of both tables', () => {
  const update = { kind: 'update', table: 't', joins: true, where: [], change: undefined, tag: 7 } as const;
  const { lines } = scriptOf({ ...cases[0]!, features: ['joins'], columns: ['pid'], steps: [update] }, 'tidb');
  expect(lines.at(-1)?.sql).toBe('UPDATE t JOIN c ON pid = id SET v = 7, w = 7');
});

test('a table has no index on a missing column, and its copy has no non-unique index', () => {
  const indexes = (['k', 'u'] as const).map((column) => ({
    table: 't' as const,
    name: `i${column}`,
    isUnique: false,
    parts: [{ column, prefix: undefined, isDescending: false }],
  }));
  expect(scriptOf({ ...cases[0]!, columns: ['k'], indexes, rows: [] }, 'tidb').setup).toEqual([
    'CREATE TABLE t (id INT NOT NULL, k INT, v INT, KEY ik (k))',
    'CREATE TABLE t_copy (id INT NOT NULL, k INT, v INT)',
  ]);
});
