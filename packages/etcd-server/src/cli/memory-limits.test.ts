import { expect, test } from 'vitest';
import { memoryLimitsOf } from './memory-limits.js';

const mib = 1024 * 1024;
const machine = { nodeOptions: [], heapSizeLimit: 1000 * mib, constrained: undefined, total: 8000 * mib };

test.for([
  ['', 900],
  ['--max-old-space-size=0', 900],
  ['--enable-source-maps --max-old-space-size=256', 256],
  ['"--max-old-space-size=256"', 256],
  ['--max-old-space-size=256 --max_old_space_size=512', 512],
  ['--max-old-space-size=4096', 1000],
  ['--max-old-space-size-percentage=2.5', 200],
  ['--max-old-space-size-percentage 5 --max-old-space-size=256', 400],
] as const)('with the options "%s", the heap limit is %d MiB', ([options, expected]) => {
  expect(memoryLimitsOf({ ...machine, nodeOptions: options.split(' ') }).heapLimitBytes).toBe(expected * mib);
});

test.for([
  [undefined, 8000],
  [0, 8000],
  [2 ** 64, 8000],
  [2048 * mib, 2048],
] as const)('with a control group limit of %s, the memory limit is %d MiB', ([constrained, expected]) => {
  expect(memoryLimitsOf({ ...machine, constrained }).memoryLimitBytes).toBe(expected * mib);
});
