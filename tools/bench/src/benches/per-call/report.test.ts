import { expect, test } from 'vitest';
import { reportOf } from './report.js';

const round = (...cpus: number[]) => cpus.map((cpu, build) => ({ cpu, bytes: 900 - build, promises: 3 - build }));

test('the ratio is the median of the ratios within rounds, not the ratio of the medians', () => {
  expect(reportOf('get', ['old', 'new'], [round(10, 8), round(20, 22), round(40, 28)]).rows).toEqual([
    ['old', '20.0', '-', '-', '900', '3.0'],
    ['new', '22.0', '0.80', '0.70–1.10', '899', '2.0'],
  ]);
});
