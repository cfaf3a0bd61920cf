import { expect, test } from 'vitest';
import { describeHealth } from './health.js';

test('an outage is reported with its duration and its start', () => {
  expect(describeHealth({ checks: 11, outages: [{ atMs: 300, ms: 200 }], slowestMs: 1 })).toEqual([
    'the server was unresponsive for 0.2 s at 0.3 s',
  ]);
});
