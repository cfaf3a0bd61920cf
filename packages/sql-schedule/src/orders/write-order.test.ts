import { expect, test } from 'vitest';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { separatePreparation } from './preparation.js';
import { writeOrder } from './write-order.js';

test.each([
  ['setup: SET @a = 1\nwhen tidb => skipped', true],
  ['setup: DROP TABLE t => error 1051', true],
  ['setup: SELECT 1 => 1', false],
])('the line %j keeps its expectation: %s', (line, isKept) => {
  const schedule = parseSchedule(`${line}\nA: BEGIN\nB: BEGIN`);
  const { steps } = separatePreparation(schedule);
  expect(writeOrder(schedule, { ...steps, setup: schedule.setup }, []).includes('=>')).toBe(isKept);
});
