import { expect, test } from 'vitest';
import { orderLines } from './orders.js';

test('a report on one server starts with an index, and ends with every signature to accept', () => {
  const group = { verdict: 'wrong', step: '', orders: 3, example: [], schedule: 'writer: SELECT 1 => 2\n' } as const;
  const variants = [{ ...group, signature: 'index: with dates, partitions', file: '2.txt' }];
  const groups = [{ ...group, signature: 'index: with dates', file: '1.txt', variants }];
  const orders = {
    summary: 'summary',
    upperBound: '9',
    tried: 9,
    isExhaustive: false,
    leftOut: ['joins: excluded'],
    groups,
  };
  expect(orderLines({ id: 'fuzz', orders }).join('\n')).toBe(`Findings:
  1. WRONG in 3 schedules, index: with dates (1.txt)
       also index: with dates, partitions (2.txt)

Left out:
  joins: excluded

WRONG in 3 schedules, index: with dates
1.txt fails in its last line:
  writer: SELECT 1 => 2

To accept these findings, list them in a .toml file and pass it as --accepted:
  version = 2
  accepted = [
    "index: with dates",
    "index: with dates, partitions",
  ]

fuzz: summary`);
});
