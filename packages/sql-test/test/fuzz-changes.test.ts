import { SimulatedClock } from '@tikv-client/runtime';
import { parseSchedule } from '@tikv-client/sql-schedule';
import { SqlError } from '@tikv-client/sql-session';
import type { StepOutcome } from '@tikv-client/sql-session';
import { failure } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { baseColumns } from '../src/fuzz/one-server/changes/change-case.js';
import type { Alteration, ChangeCase, ChangeStep, Part } from '../src/fuzz/one-server/changes/change-case.js';
import { changes } from '../src/fuzz/one-server/changes/changes.js';
import { featuresOfLastChange } from '../src/fuzz/one-server/changes/definition.js';
import { generateChange } from '../src/fuzz/one-server/changes/generate-change.js';
import { changeFeatures, fuzzFeatures } from '../src/fuzz/one-server/features.js';
import { fuzzServer } from '../src/index.js';
import type { FuzzFeature } from '../src/index.js';
import { journalServer } from './journal-server.js';

const key = (name: string, column: 'id' | 'u'): Part => ({
  kind: 'index',
  name,
  columns: [column],
  isUnique: true,
  isGlobal: true,
});
const addUnique: Alteration = { change: 0, verb: 'add', part: key('i1', 'u') };
const truncate: Alteration = { change: 0, verb: 'truncate-partition' };
const row = (id: number, u: number) => ({ id, a: 0, b: 0, u });
const during = (step: object) => ({ ...step, change: 0, state: 0 }) as ChangeStep;
const after = (step: object) => ({ ...step, change: 0, state: undefined }) as ChangeStep;
const insert = (id: number, u: number) => ({ kind: 'insert', row: row(id, u) });
const ids = { kind: 'read', path: 'scan', columns: ['id'], where: [] };

/** A line's response: an error, the values of one column, or plain success. */
type Response = SqlError | readonly (number | string)[] | 'ok';

function outcomeOf(response: Response): StepOutcome {
  if (response instanceof SqlError) return { ok: false, error: response };
  const rows = response === 'ok' ? [] : response.map((state) => ({ state }));
  const result = { columns: ['state'], rows, affectedRows: 0, changedRows: 0, insertId: 0n, warnings: 0, info: '' };
  return { ok: true, result };
}

/** Answers the lines of a change of a table with the ids 1 and 6. */
function answer(alteration: Alteration, steps: readonly ChangeStep[], responses: readonly Response[]) {
  const testCase: ChangeCase = {
    title: '',
    features: fuzzFeatures,
    partitioning: 'range',
    parts: [key('PRIMARY', 'id')],
    rows: [row(1, 21), row(6, 26)],
    alterations: [alteration],
    steps,
    isReadCommitted: false,
    isSorted: false,
  };
  const { lines, check } = changes.programOf(testCase, 'tidb');
  const executed = responses.map((response, at) => ({ ...lines[at]!, outcome: outcomeOf(response) }));
  return { executed, found: check(executed) };
}

const duplicate = failure(1062);
const definition = after({ kind: 'definition' });
const previous = (step: object): ChangeStep => during({ ...step, isPrevious: true });

test.each<[string, Alteration, ChangeStep[], Response[], string | undefined]>([
  [
    'an insert that is lost',
    addUnique,
    [during(insert(2, 22)), during(ids)],
    ['ok', 'ok', [1, 6]],
    'rows: (1), (2), (6)',
  ],
  ['rows in any order, as strings', addUnique, [during(ids)], ['ok', ['6', '1']], undefined],
  ['a value that is no integer', addUnique, [during(ids)], ['ok', ['1.5', 6]], 'rows: (1), (6)'],
  ['a false duplicate', addUnique, [during(insert(2, 22))], ['ok', duplicate], 'error: done'],
  ['a duplicate in the new key, rejected', addUnique, [during(insert(2, 21))], ['ok', duplicate, 'ok'], undefined],
  ['the same, if the change fails', addUnique, [during(insert(2, 21))], ['ok', 'ok', duplicate], undefined],
  ['the same, if both succeed', addUnique, [during(insert(2, 21))], ['ok', 'ok', 'ok'], 'constraint: error constraint'],
  ['a duplicate in the old key', addUnique, [during(insert(1, 22))], ['ok', 'ok'], 'constraint: error constraint'],
  ['a change that invents a duplicate', addUnique, [], [duplicate], 'error: done'],
  ['a change that panics', addUnique, [], [failure(1105, 'runtime error: index out of range')], 'error: done'],
  ['an unsupported change', addUnique, [after(ids)], [failure(1105, 'not supported'), [1, 6]], undefined],
  ['a failed change that loses a row', addUnique, [after(ids)], [failure(8214), [1]], 'rows: (1), (6)'],
  [
    'a failed change that alters the table',
    addUnique,
    [definition],
    [['before'], failure(8214), ['after']],
    'definition: ($table, $definition)',
  ],
  [
    'a failed change that reorders the indexes',
    addUnique,
    [definition],
    [['(\n KEY a,\n KEY b\n)'], failure(8214), ['(\n KEY b,\n KEY a\n)']],
    undefined,
  ],
  ['a change that alters the table', addUnique, [definition], [['before'], 'ok', ['after']], undefined],
  ['an index that is not public yet', addUnique, [during({ ...ids, path: 'i1' })], ['ok', failure(1176)], undefined],
  ['a column that vanishes', addUnique, [during(ids)], ['ok', failure(1054)], 'error: done'],
  [
    'a REPLACE that the new key may or may not resolve',
    addUnique,
    [during({ ...insert(2, 21), kind: 'replace' }), during(ids)],
    ['ok', 'ok', [2, 6]],
    undefined,
  ],
  ['an old snapshot', addUnique, [during(insert(2, 22)), previous(ids)], ['ok', 'ok', 'ok', [1, 6]], undefined],
  [
    'a snapshot that moves',
    addUnique,
    [during(insert(2, 22)), previous(ids)],
    ['ok', 'ok', 'ok', [1, 2, 6]],
    'rows: (1), (6)',
  ],
  ['a partition that empties in some state', truncate, [during(ids), during(ids)], ['ok', [1, 6], [6]], undefined],
  ['a partition that stays', truncate, [after(ids)], ['ok', [1, 6]], 'rows: (6)'],
  ['another partition that empties', truncate, [during(ids)], ['ok', []], 'rows: (1), (6) or (6)'],
])('%s', (_, alteration, steps, responses, expected) => {
  const { found } = answer(alteration, steps, responses);
  expect(found instanceof SqlError ? found : found && `${found.check}: ${found.expected}`).toBe(expected);
});

test('a saved schedule names the state, once for each of its steps', () => {
  const states = ['delete only', 'write reorganization', 'write reorganization'];
  const step = { ...previous(insert(2, 22)), state: 2 };
  const { executed } = answer(addUnique, [step], [...states.map((state) => [state]), duplicate]);
  expect(changes.present!(executed).map(({ sql }) => sql)).toEqual([
    '[hold in write reorganization] ALTER TABLE t ADD UNIQUE KEY i1 (u) GLOBAL',
    '[hold in write reorganization, old on the previous schema]',
    `INSERT INTO t (${baseColumns.join(', ')}) VALUES (2, 0, 0, 22)`,
  ]);
});

const syntax: Readonly<Record<(typeof changeFeatures)[number], RegExp>> = {
  'not-null': /\b[abuxy] [A-Z]+ NOT NULL/,
  'global-indexes': /GLOBAL/,
  'expression-indexes': /\(\(\w \+ 1\)/,
  'partial-indexes': /KEY .* WHERE/,
  'added-columns': /ADD COLUMN/,
  'dropped-columns': /DROP COLUMN/,
  'modified-columns': /MODIFY/,
  'added-indexes': /ADD (?:UNIQUE |PRIMARY )?KEY/,
  'dropped-indexes': /DROP (?:PRIMARY )?KEY/,
  'changed-constraints': /ADD CONSTRAINT|DROP (?:CONSTRAINT|FOREIGN)/,
  repartitioning: /ALTER TABLE t (?:PARTITION BY|REMOVE)/,
  'reorganized-partitions': /(?:REORGANIZE|COALESCE|ADD) PARTITION/,
  'dropped-partitions': /(?:DROP|TRUNCATE) PARTITION/,
  'schema-states': /\[hold/,
  'cancelled-changes': /\[cancel/,
};
const cases = Array.from({ length: 80 }, (_, at) => generateChange(1, at, fuzzFeatures));

function textOf(testCase: ChangeCase): string {
  const { setup, lines } = changes.programOf(testCase, 'tidb');
  return [...setup.map((sql) => `setup: ${sql}`), ...lines.map(({ session, sql }) => `${session}: ${sql}`)].join('\n');
}

test.each(changeFeatures)('schedules use %s unless the feature is excluded', (feature) => {
  const isUsedWith = (features: readonly FuzzFeature[]): boolean =>
    cases.some((testCase) => syntax[feature].test(textOf({ ...testCase, features })));
  expect([fuzzFeatures, fuzzFeatures.filter((one) => one !== feature)].map(isUsedWith)).toEqual([true, false]);
});

test('a case is a valid schedule, whatever is removed from it', () => {
  for (const testCase of cases.slice(0, 20))
    for (const list of ['features', 'parts', 'rows', 'alterations', 'steps'] as const) {
      const half = (testCase[list] as readonly unknown[]).filter((_, at) => at % 2 === 1);
      expect(() => parseSchedule(textOf({ ...testCase, [list]: half }))).not.toThrow();
    }
});

test.each([
  ['the run continues without its kind', /MODIFY/, 20],
  ['the run ends if it blocks every later change', /MODIFY|ADD KEY \(id\)/, undefined],
])('a change that hangs is a finding, and %s', async (_, stuck, tried) => {
  const clock = new SimulatedClock();
  const server = journalServer(async (sql, run) => {
    if (stuck.test(sql)) await clock.sleep(2000);
    // The fake cannot follow a change, so it declines the first read after one.
    return sql.startsWith('SELECT id, a, b') ? failure(1235) : run(sql);
  });
  const result = await clock.runUntil(fuzzServer(server, { clock, workers: 1, schedules: 21, timeoutMs: 1000 }));
  expect(result).toMatchObject({ verdict: 'hang', groups: [{ step: expect.stringContaining('MODIFY') as string }] });
  expect(result?.leftOut?.some((line) => line.startsWith('modified-columns: hung in'))).toBe(tried !== undefined);
  expect(result?.tried === 20).toBe(tried !== undefined);
});

test('only the change that hangs is blamed, and not the one before it', () => {
  const testCase: ChangeCase = {
    ...cases[0]!,
    partitioning: 'range',
    parts: [],
    alterations: [truncate, { ...addUnique, change: 1 }],
  };
  expect(featuresOfLastChange(testCase, textOf(testCase))).toEqual(['added-indexes']);
  expect(featuresOfLastChange(testCase, 'TRUNCATE')).toEqual(['dropped-partitions', 'added-indexes']);
});
