import { expect, test } from 'vitest';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { compareOutput } from './compare-output.js';
import { readPaste } from './read-paste.js';

const grid = (...rows: string[]): string => ['+-+-+', '| a | b |', '+-+-+', ...rows, '+-+-+'].join('\n');

function verdict(sql: string, output: string, recorded: string, isComplete = true): string | undefined {
  return compareOutput(readPaste(`a> ${sql};\n${output}`), parseSchedule(`a: ${sql}${recorded}`), isComplete)[0];
}

test.each([
  ['select 1', grid('| 2.50 | NULL |', '| x | 0x41 |'), " => ('x', x'41'), ('2.5', NULL)"],
  ['check table t', grid('| shop.t | OK |'), " => ('$schema.t', 'OK')"],
  ['select 1', '*** 1. row ***\na: 1\nb: two\n1 row in set', " => (1, 'two')"],
  ['select 1', 'Empty set (0.00 sec)', ' => no rows'],
  ['delete from t', 'ERROR 1213 (40001): Deadlock', ' => waits\na: => error 1213'],
  ['delete from t', '-- a >> blocked', ' => waits\na: => 1 changed'],
])('%s with the output %j is reproduced by%j', (sql, output, recorded) => {
  expect(verdict(sql, output, recorded)).toBe('Reproduced: this server agrees with the report in 1 of 1 result.');
});

test.each([
  ['select 1 order by a', grid('| 1 | 1 |', '| 2 | 2 |'), ' => (2, 2), (1, 1)'],
  ['select 1', grid('| 1 | 1 |'), ' => (1, 1), (1, 1)'],
  ['commit', 'ERROR 9007 (HY000): Write conflict', ''],
  ['commit', 'Query OK, 0 rows affected', ' => error 1213'],
  ['delete from t', 'Query OK, 2 rows affected', ' => 1 changed'],
  ['delete from t', '-- a >> blocked', ' => 1 changed'],
])('%s with the output %j is not reproduced by %j', (sql, output, recorded) => {
  expect(verdict(sql, output, recorded)).toBe('Not reproduced: this server differs from the report in 1 of 1 result.');
});

test('nothing is claimed without evidence', () => {
  expect(verdict('begin', 'Query OK, 0 rows affected', '')).toMatch(/^Not compared: the report has no/);
  expect(verdict('select 1', `${grid('| 1 | 1 |')}\n90 rows in set`, ' => (1, 1)')).toMatch(/^Not compared/);
  expect(verdict('commit', 'ERROR 9007 (HY000): Write conflict', '', false)).toMatch(/^Not compared: the run stopped/);
});

test('a reproduced report lists the queries that it shows no output for', () => {
  const paste = readPaste('a> delete from t;\nQuery OK, 1 row affected\na> select 1;');
  expect(compareOutput(paste, parseSchedule('a: delete from t => 1 changed\na: select 1 => 1'), true)).toEqual([
    expect.stringMatching(/^Reproduced/),
    '  line 3 of the report shows no output, so it was not compared',
  ]);
});
