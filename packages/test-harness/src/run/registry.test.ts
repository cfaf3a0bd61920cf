import { expect, test } from 'vitest';
import { registry } from '../index.js';
import { workloadNames } from './registry.js';

test('the public registry has only workloads that run on every target', () => {
  expect(workloadNames.filter((name) => !registry.some((row) => row.name === name))).toEqual([
    'bookings',
    'serializable-append',
    'feed',
  ]);
});
