import { expect, test } from 'vitest';
import { sampleWorkload } from '../../test/sample-result.js';
import { throughputOf } from './throughput.js';

const timeline = [100, 0, 50, 4, 0, 1].map((operations, at) => ({
  atMs: at * 250,
  operations,
  errors: 0,
  p50Ms: 1,
  p99Ms: 1,
}));

test.each([
  ['ends with the load, and keeps a real drop', { loadSeconds: 0.76 }, [400, 0, 200, null, null, null]],
  ['of an older result omits the unfinished last interval', {}, [400, 0, 200, 16, 0, null]],
  ['of a load shorter than one interval is its mean', { loadSeconds: 0.1 }, [150, null, null, null, null, null]],
])('the throughput %s', (_title, fields, rates) => {
  expect(throughputOf(sampleWorkload({ timeline, seconds: 1.3, ...fields }))).toEqual(rates);
});
