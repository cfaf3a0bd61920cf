import { expect, test } from 'vitest';
import { medianTables } from '../measure/median-tables.js';
import { compareTables } from './compare-tables.js';

const tables = (...rows: string[][]) => [{ head: ['get', 'CPU', 'stall'], rows }];

test('the median of rounds is numeric, and skips cells that were not measured', () => {
  const rounds = [tables(['ours', '1,100', '-']), tables(['ours', '9.5', '< 15']), tables(['ours', '20', '-'])];
  expect(medianTables(rounds)).toEqual(tables(['ours', '20', '< 15']));
});

test('a range covers all rounds, and gets no ratio', () => {
  const current = medianTables(['9.5–9.5', '20.0–20.0', '11.0–11.0'].map((range) => tables(['ours', range])));
  expect(compareTables(current, tables(['ours', '5.0–6.0']), 'abc')).toEqual(
    tables(['ours at abc', '5.0–6.0'], ['ours', '9.5–20.0']),
  );
});

test('a row is compared only with the row of the same name', () => {
  const current = tables(['ours', '5', '0'], ['new', '1', '1']);
  expect(compareTables(current, tables(['ours', '20', '0'], ['old', '2', '2']), 'abc')).toEqual(
    tables(['ours at abc', '20', '0'], ['ours', '5 (0.25 ×)', '0'], ['new', '1', '1']),
  );
});
