import { expect, test } from 'vitest';
import { parseSchedule } from './parse-schedule.js';

const start = 'D: [hold] ALTER TABLE t ADD x INT';

test('a schedule that holds a change needs a server with states', () => {
  const { needs, lines } = parseSchedule(
    [
      'D: [hold in write only, A and B on the previous schema] CREATE INDEX i ON t (v)',
      'A: COMMIT',
      'B: COMMIT',
      'D: [cancel]',
      'D: [finish] => error 8214',
      'D: SELECT 1',
    ].join('\n'),
  );
  expect(needs).toEqual(['schema-states']);
  expect(lines.flatMap((line) => ('change' in line ? [[line.change, line.sql]] : []))).toEqual([
    [{ type: 'hold', state: 'write only', previous: ['A', 'B'] }, 'CREATE INDEX i ON t (v)'],
    [{ type: 'cancel' }, ''],
    [{ type: 'finish' }, ''],
  ]);
});

test.each([
  ['D: [hold in write] ALTER TABLE t ADD x INT', 'line 1: unknown state "write"'],
  ['D: [hold at write only] ALTER TABLE t ADD x INT', 'is not valid; write [hold]'],
  ['D: [hold in write-only] ALTER TABLE t ADD x INT', 'the states are none, delete only'],
  [`${start}\nD: [hold, A on the previous schema]\nA: DO 1\nD: [finish]`, 'add "A: COMMIT" above this line'],
  ['D: [hold] DROP TABLE t', 'only ALTER TABLE, CREATE INDEX and DROP INDEX'],
  ['D: [hold]', 'D holds no schema change'],
  [`${start}\nA: [finish]`, 'line 2: A holds no schema change'],
  [`${start}\nD: SELECT 1`, 'line 2: D is still running its schema change'],
  [`${start}\n${start}`, 'line 2: D is still running its schema change'],
  [`${start}\nD: [cancel] SELECT 1`, 'takes no statement'],
  [`${start}\nD: [hold, A on the previous schema]`, 'unknown session A'],
  [`${start}\nD: [hold, D on the previous schema]`, 'cannot use the previous schema'],
])('%j is rejected', (text, message) => {
  expect(() => parseSchedule(text)).toThrow(message);
});
