import { expect, test } from 'vitest';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { separatePreparation } from './preparation.js';

const create = 'CREATE TABLE t (id INT)';
const insert = 'INSERT INTO t VALUES (1)';
const separate = (...lines: string[]) => separatePreparation(parseSchedule(lines.join('\n')));

test.each([
  ['the lines of init', [`init: ${create}`, 'init: UPDATE t SET id = 2'], ['A: BEGIN', 'init: DROP TABLE t']],
  ['a table that a session fills', ['A: DROP TABLE t', `A: /* first */ ${create}`, `A: ${insert}`], [`B: ${insert}`]],
  ['settings on the way', ['B: SET @a = 1', `A: ${create}`], ['B: SET @b = 1', 'B: BEGIN']],
  ['committed rows', ['A: SET autocommit=0', `A: ${create}`, `A: ${insert}`, 'A: COMMIT'], ['B: BEGIN']],
  ['no uncommitted rows', ['A: SET @@autocommit = OFF', `A: ${create}`], [`A: ${insert}`, `B: ${insert}`]],
  ['no transaction', [`A: ${create}`], ['A: BEGIN', `A: ${insert}`, 'A: COMMIT', `B: ${insert}`]],
  ['no DDL between transactions', [], ['A: BEGIN', 'A: COMMIT', `B: ${create}`, 'A: BEGIN']],
  ['no insert into a table of the setup', [], [`A: ${insert}`, 'B: BEGIN']],
  ['an index for two sessions', [`A: ${create}`, 'A: ALTER TABLE t ADD KEY (id)'], ['B: BEGIN', 'C: BEGIN']],
  ['no ALTER beside the only other session', [`A: ${create}`, `A: ${insert}`], ['A: ALTER TABLE t FORCE', 'B: BEGIN']],
  ['no index beside the only other session', [`A: ${create}`], ['A: CREATE INDEX i ON t (id)', 'B: BEGIN']],
  ['rows that mention ALTER', [`A: ${create}`, 'A: INSERT INTO t VALUES (@alter)'], ['B: BEGIN']],
  ['never the whole schedule', [], [`A: ${create}`, `B: ${create}`]],
])('preparation includes %s', (_, first, rest) => {
  const { preparation, steps } = separate(...first, ...rest);
  expect([preparation, steps.lines].map((lines) => lines.map(({ text }) => text))).toEqual([first, rest]);
});

test('preparation ends before a line that expects an error', () => {
  const { preparation } = separate(`A: ${create}`, `A: ${insert}`, `A: ${insert} => error 1062`, 'B: BEGIN');
  expect(preparation).toHaveLength(2);
});

test.each([
  ['init', 'BEGIN'],
  ['setup', 'SET autocommit = 0'],
])('the transaction that "%s: %s" leaves open is committed', (label, sql) => {
  const { setup, lines } = separate(`${label}: ${sql}`, `${label}: ${insert}`, 'A: BEGIN').schedule;
  expect([...setup, ...lines].slice(2).map(({ text }) => text)).toEqual([`${label}: COMMIT`, 'A: BEGIN']);
});
