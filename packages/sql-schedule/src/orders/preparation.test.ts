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
  ['never the whole schedule', [], [`A: ${create}`, `B: ${create}`]],
])('preparation includes %s', (_, first, rest) => {
  const { preparation, steps } = separate(...first, ...rest);
  expect([preparation, steps.lines].map((lines) => lines.map(({ text }) => text))).toEqual([first, rest]);
});

test.each([
  ['init', 'BEGIN'],
  ['setup', 'SET autocommit = 0'],
])('the transaction that "%s: %s" leaves open is committed', (label, sql) => {
  const { setup, lines } = separate(`${label}: ${sql}`, `${label}: ${insert}`, 'A: BEGIN').schedule;
  expect([...setup, ...lines].slice(2).map(({ text }) => text)).toEqual([`${label}: COMMIT`, 'A: BEGIN']);
});
