import { expect, test } from 'vitest';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { compareOutput } from './compare-output.js';
import { readPaste } from './read-paste.js';

const grid = (...rows: string[]): string => ['+-+-+', '| a | b |', '+-+-+', ...rows, '+-+-+'].join('\n');

function verdict(sql: string, output: string, recorded: string, isComplete = true): string | undefined {
  return compareOutput(readPaste(`a> ${sql};\n${output}`), parseSchedule(`a: ${sql}${recorded}`), isComplete)[0];
}

test.each([
  ['select 1', grid('| 2.50 | NULL |', '| x | 0x41 |'), " => ('x', x'41'), (2.5, NULL)"],
  ['select 1', grid('| 1e20 | é |'), " => (100000000000000000000, x'c3a9')"],
  ['select (select 1 order by a)', grid('| 1 | 1 |', '| 2 | 2 |'), ' => (2, 2), (1, 1)'],
  [
    'show create table t',
    grid('| t | CREATE TABLE t (', '  a int', ') |'),
    String.raw` => ('t', 'CREATE TABLE t (\n  a int\n)')`,
  ],
  ['select 1', grid('| 1 | 1 |').replaceAll(/^/gm, '-- '), ' => (1, 1)'],
  ['select 1', '2 rows in set (0.00 sec)', ' => (1), (2)'],
  ['check table t', grid('| shop.t | OK |'), " => ('$schema.t', 'OK')"],
  ['select 1', '*** 1. row ***\na: 1\nb: two\n1 row in set', " => (1, 'two')"],
  ['select 1', 'Empty set (0.00 sec)', ' => no rows'],
  ['delete from t', 'ERROR 1213 (40001): Deadlock', ' => waits\na: => error 1213'],
  ['delete from t', '-- a >> blocked', ' => waits\na: => 1 changed'],
  ['delete from t', '-- a >> blocked', ' => waits'],
  ['delete from t', 'ERROR 1205 (HY000): Lock wait timeout exceeded', ' => waits'],
])('%s with the output %j is reproduced by%j', (sql, output, recorded) => {
  expect(verdict(sql, output, recorded)).toBe('Reproduced: this server agrees with the report in 1 of 1 result.');
});

test.each([
  ['select 1 order by a', grid('| 1 | 1 |', '| 2 | 2 |'), ' => (2, 2), (1, 1)'],
  ['select 1', grid('| 1 | 1 |'), ' => (1, 1), (1, 1)'],
  ['select 1', grid('| 2.50 | 1 |'), " => ('2.5', 1)"],
  ['select 1', '2 rows in set (0.00 sec)', ' => 2'],
  ['commit', 'ERROR 9007 (HY000): Write conflict', ''],
  ['commit', 'Query OK, 0 rows affected', ' => error 1213'],
  ['delete from t', 'Query OK, 2 rows affected', ' => 1 changed'],
  ['delete from t', '-- a >> blocked', ' => 1 changed'],
  ['drop table t', 'Query OK, 0 rows affected', ' => waits'],
  ['delete from t', 'ERROR 1213 (40001): Deadlock', ' => waits'],
])('%s with the output %j is not reproduced by %j', (sql, output, recorded) => {
  expect(verdict(sql, output, recorded)).toBe('Not reproduced: this server differs from the report in 1 of 1 result.');
});

test('a report is not called reproduced without output to compare', () => {
  expect(verdict('begin', 'Query OK, 0 rows affected', '')).toMatch(/^Not compared: the report has no/);
  expect(verdict('select 1', `${grid('| 1 | 1 |')}\n90 rows in set`, ' => (1, 1)')).toMatch(/^Not compared/);
  expect(verdict('commit', 'ERROR 9007 (HY000): Write conflict', '', false)).toMatch(/^Not compared: the run stopped/);
});

test('a reproduced report lists the queries that it shows no output for', () => {
  const paste = readPaste('a> delete from t;\nQuery OK, 1 row affected\na> select 1;');
  expect(compareOutput(paste, parseSchedule('a: delete from t => 1 changed\na: select 1 => 1'), true)).toEqual([
    expect.stringMatching(/^Reproduced/),
    '  line 3 of the report shows no output, so it was not compared',
    '  line 1 of the report, a: delete from t',
    '    agrees with line 2: 1 changed',
  ]);
});

const deleted = 'a> delete from t;\nQuery OK, 1 row affected';

test.each([
  ['a remark', `${deleted}\na> select 1; -- gives 11, which is the bug`, 3],
  ['a bare number', `${deleted}\na> select 1; -- 11`, 3],
  ['a comment', `${deleted}\na> select 1;\n-- returns 11`, 4],
  ['prose', `${deleted}\na> select 1;\nThe value is 11 here.`, 4],
  ['a comment without words', `${deleted}\na> select 1;\n-- (1, 11)`, 4],
  ['words that no list has', `${deleted}\na> select 1;\nThe server crashes.`, 4],
  ['a second clause behind a wish', `${deleted}\na> select 1;\n-- expected 10, got 11`, 4],
  ['the description', `The query returns 11.\n${deleted}\na> select 1;`, 1],
  ['a label', `${deleted}\n-- session 2 (sees 11)\nselect 1;`, 3],
  ['a table', `${deleted}\na> select 1;\n\n| v |\n|-|\n| 11 |`, 5],
  ['JSON', `${deleted}\na> select 1;\n~~~json\n[11]\n~~~`, 5],
  ['a shortened grid', `${deleted}\na> select 1;\n${grid('| 1 | 1 |')}\n90 rows in set`, 4],
  ['output without a statement', `${deleted}\nERROR 1213 (40001): Deadlock\na> select 1;`, 3],
  ['an error in the description', `It fails with error 1213.\n${deleted}\na> select 1;`, 1],
  ['a repetition with other output', `${deleted}\na> select 1;\n## Actual\n${deleted.replace('1', '2')}`, 6],
])('a result in %s is listed as not compared', (_, paste, line) => {
  const recorded = parseSchedule('a: delete from t => 1 changed\na: select 1 => 12');
  expect(compareOutput(readPaste(paste), recorded, true).slice(0, 2)).toEqual([
    expect.stringMatching(/^Partly compared: this server agrees with the report in 1 of 1 result, but/),
    expect.stringContaining(`line ${line} of the report was not compared: `),
  ]);
});

test("output under a label is the result of that session's last statement", () => {
  const paste =
    '-- session 2\ndelete from t; -- blocks\n-- session 1\ncommit;\n-- session 2\nERROR 1213 (40001): Deadlock';
  expect(readPaste(paste).steps.map(({ reported }) => reported)).toEqual([
    [
      { type: 'waits', line: 2 },
      { type: 'error', code: 1213, message: 'Deadlock', line: 6 },
    ],
    [],
  ]);
});

test('an error above reap is the result of the statement that was sent', () => {
  const paste = '--connection a\nsend do 1;\n--connection b\ndo 2;\n--connection a\n--error 1062\nreap;\ndo 3;';
  expect(readPaste(paste).steps.map(({ reported }) => reported)).toEqual([
    [{ type: 'error', code: 1062, line: 6 }],
    [],
    [],
  ]);
});
