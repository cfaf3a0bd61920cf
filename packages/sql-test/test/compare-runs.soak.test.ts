import { replayServer, SqlError } from '@tikv-client/sql-session';
import type { SqlResult } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { compareRuns, defineTest, runTest } from '../src/index.js';
import { suiteTests } from '../src/suites/index.js';
import type { ComparedRun, RunComparison, TestContext } from '../src/index.js';
import { recordingOf } from './recorded.js';

type Answers = Readonly<Record<string, readonly unknown[] | number | SqlError>>;

function rows(values: readonly unknown[]): Partial<SqlResult> {
  return { columns: ['v'], rows: values.map((v) => ({ v })) as SqlResult['rows'] };
}

/** Runs a test that sends each statement in `answers` to a server that returns the given result. */
async function runWith(
  answers: Answers,
  { id = 'x-1', tags = [], body }: { id?: string; tags?: string[]; body?: (t: TestContext) => Promise<void> } = {},
): Promise<ComparedRun['tests'][number]> {
  const server = new ScriptedServer((statement) => {
    const answer = answers[statement];
    if (answer === undefined || answer instanceof SqlError) return answer;
    return typeof answer === 'number' ? { affectedRows: answer } : rows(answer);
  });
  const run = async (t: TestContext): Promise<void> => {
    const { A } = await t.sessions('A');
    for (const statement of Object.keys(answers)) await A.start(statement).outcome();
    t.expect.holds(true, 'it was asked');
  };
  return runTest(defineTest({ id, suite: 'x', title: 'x', tags, run: body ?? run }), server);
}

function compare(before: ComparedRun['tests'], now: ComparedRun['tests'], again?: ComparedRun['tests']): RunComparison {
  return compareRuns({ server: 'old', tests: before }, { server: 'new', tests: now, again });
}

const sqlError = (errno: number, serverMessage = ''): SqlError =>
  new SqlError({ errno, sqlState: 'HY000', serverMessage, statement: '' });

test('changed rows, counts and errors are reported by statement', async () => {
  const before = await runWith({ 'SELECT a ORDER BY v': [1, 2], 'UPDATE a': 1, 'INSERT a': 1, 'SELECT b': [1] });
  const now = await runWith({
    'SELECT a ORDER BY v': [2, 1],
    'UPDATE a': 2,
    'INSERT a': sqlError(1062),
    'SELECT b': [1],
  });
  expect(compare([before], [now])).toMatchObject({
    changes: [
      {
        id: 'x-1',
        answers: [
          { session: 'A', statement: 'SELECT a ORDER BY v', before: '(1), (2)', now: '(2), (1)' },
          { session: 'A', statement: 'UPDATE a', before: '1 changed', now: '2 changed' },
          { session: 'A', statement: 'INSERT a', before: '1 changed', now: 'error 1062' },
        ],
      },
    ],
  });
});

test('one changed row in a large result is a difference', async () => {
  const many = Array.from({ length: 5000 }, (_, at) => at);
  const [before, same, now] = [
    await runWith({ 'SELECT a': many }),
    await runWith({ 'SELECT a': many.toReversed() }),
    await runWith({ 'SELECT a': many.with(4321, -1) }),
  ];
  expect(compare([before], [same]).changes).toEqual([]);
  expect(compare([before], [now]).changes).toHaveLength(1);
});

test.each<[what: string, before: Answers, now: Answers]>([
  ['row orders without ORDER BY', { 'SELECT v': [1, 2] }, { 'SELECT v': [2, 1] }],
  ['connection ids', { 'SELECT CONNECTION_ID()': [7] }, { 'SELECT CONNECTION_ID()': [8] }],
  ['times', { 'SELECT NOW(6)': ['10:00'] }, { 'SELECT NOW(6)': ['11:00'] }],
  ['error messages', { INSERT: sqlError(1062, 'old') }, { INSERT: sqlError(1062, 'new') }],
  ['schemas', { 'SELECT DATABASE()': ['th_x1_aaaaaaaa'] }, { 'SELECT DATABASE()': ['th_x1_bbbbbbbb'] }],
  ['statements that only one run sends', { 'SELECT 1': [1], 'SELECT 2': [2] }, { 'SELECT 3': [3], 'SELECT 2': [2] }],
])('%s are not differences', async (_, before, now) => {
  expect(compare([await runWith(before)], [await runWith(now)]).changes).toEqual([]);
});

test('a test that polls may repeat a statement more often in one run', async () => {
  const polls = async (answers: readonly number[]): Promise<ComparedRun['tests'][number]> => {
    const left = [...answers];
    const server = new ScriptedServer((statement) => (statement === 'SELECT v' ? rows([left.shift()]) : undefined));
    const run = async (t: TestContext): Promise<void> => {
      const { A } = await t.sessions('A');
      for (const answer of answers) t.expect.value(await A.query('SELECT v'), answer, 'v');
    };
    return runTest(defineTest({ id: 'x-1', suite: 'x', title: 'x', run }), server);
  };
  const once = await polls([0, 1]);
  expect(compare([once], [await polls([0, 0, 0, 1])]).changes).toEqual([]);
  expect(compare([once], [await polls([0, 0, 0, 2])]).changes).toHaveLength(1);
  // With equal counts every result is compared, as when a transaction reads twice.
  expect(compare([once], [await polls([1, 1])]).changes).toHaveLength(1);
});

test('a result that is new in each run is not a difference, and its test is listed as varying', async () => {
  const [one, two, three] = [
    await runWith({ 'SELECT v': [1] }),
    await runWith({ 'SELECT v': [2] }),
    await runWith({ 'SELECT v': [3] }),
  ];
  expect(compare([one], [two]).changes).toHaveLength(1);
  for (const comparison of [compare([one, two], [three]), compare([one], [two], [three])])
    expect(comparison).toMatchObject({ changes: [], varying: ['x-1'] });
  const tags = ['nondeterministic'];
  const racing = [await runWith({ 'SELECT v': [1] }, { tags }), await runWith({ 'SELECT v': [2] }, { tags })] as const;
  expect(compare([racing[0]], [racing[1]])).toMatchObject({ changes: [], varying: ['x-1'] });
});

test.each<
  [before: string, now: string, expected: [before: string, now: string, share?: string] | 'same' | 'new in each run']
>([
  ['aaa', 'bbbab', ['a', 'b', '4 of 5']],
  ['aaa', 'aabaa', ['a', 'b', '1 of 5']],
  ['a', 'bbbab', ['a', 'b', '4 of 5']],
  ['aaa', 'bcbbb', ['a', 'b']],
  // A race between two results does not explain a third.
  ['abaa', 'ccccc', ['a', 'c']],
  ['abaa', 'abcab', ['a', 'c', '1 of 5']],
  ['ab', 'ccccc', ['a', 'c']],
  ['abaa', 'babbb', 'same'],
  ['ab', 'aaaaa', 'same'],
  ['abc', 'defgh', 'new in each run'],
  ['a', 'bcdef', 'new in each run'],
])('runs that returned %s before and %s now: %j', async (before, now, expected) => {
  const runs = (answers: string): Promise<ComparedRun['tests'][number]>[] =>
    answers.split('').map((answer) => runWith({ 'SELECT v': [answer] }));
  const [first, ...again] = await Promise.all(runs(now));
  const { changes, varying } = compare(await Promise.all(runs(before)), [first!], again);
  const answers = changes.flatMap((change) => change.answers);
  expect(varying).toEqual(expected === 'new in each run' ? ['x-1'] : []);
  expect(answers.map((one) => [one.before, one.now, one.share && `${one.share.runs} of ${one.share.of}`])).toEqual(
    typeof expected === 'string' ? [] : [[`'${expected[0]}'`, `'${expected[1]}'`, expected[2]]],
  );
});

test('times near the current time are not differences, but other times are', async () => {
  const at = async (...values: readonly string[]): Promise<ComparedRun['tests'][number]> =>
    runWith({ 'SELECT created_at FROM t': values });
  const { startedAt: now } = await at();
  const [early, late] = [now - 5_000_000, now].map((ms) => new Date(ms).toISOString().slice(0, 19).replace('T', ' '));
  const [one, two] = [await at(early!, '1999-01-01 00:00:00'), await at(late!, '1999-01-01 00:00:00')];
  expect(compare([one, one, one], [two], [two, two])).toMatchObject({ changes: [], varying: [] });
  expect(compare([one], [await at(late!, '1999-01-02 00:00:00')]).changes).toHaveLength(1);
});

test('changed outcomes, and tests that only one run has, are reported', async () => {
  const passed = await runWith({ 'SELECT 1': [1] });
  const failed = await runWith({}, { body: async (t) => t.expect.equal(1, 2, 'one') });
  const others = [
    await runWith({ 'SELECT 1': [1] }, { id: 'x-2' }),
    await runWith({ 'SELECT 1': [1] }, { id: 'x-3' }),
  ] as const;
  expect(compare([passed, others[0]], [failed, others[1]])).toMatchObject({
    changes: [{ id: 'x-1', verdicts: ['passed', 'failed: one: expected 2, got 1'], answers: [] }],
    gone: ['x-2'],
    added: ['x-3'],
    tests: 1,
  });
});

test("two runs on MariaDB are equal, and MySQL's different results are reported, including waits", async () => {
  const run = async (name: Parameters<typeof recordingOf>[0]): Promise<ComparedRun> => {
    const tests = suiteTests.filter(({ id, suite }) => suite === 'txn' || id === 'upsert-succeeds-row-unreadable.RC');
    const server = replayServer(recordingOf(name));
    const results = [];
    for (const each of tests) results.push(await runTest(each, server));
    return { server: server.version, tests: results };
  };
  const [first, second, mysql] = [await run('mariadb-10.11'), await run('mariadb-10.11'), await run('mysql-9.6')];
  expect(compareRuns(first, second)).toMatchObject({ changes: [], gone: [], added: [] });
  expect(compareRuns(first, second).answers).toBeGreaterThan(1000);
  const answers = compareRuns(first, mysql).changes.flatMap((change) => change.answers);
  expect(answers).toContainEqual({
    session: 'C',
    statement: 'SELECT balance FROM accounts WHERE id = 1 FOR UPDATE NOWAIT',
    before: 'error 1205',
    now: 'error 3572',
  });
  expect(answers).toContainEqual(
    expect.objectContaining({ before: 'waits, then 0 changed', now: 'waits, then 0 changed, 1 warning' }),
  );
});
