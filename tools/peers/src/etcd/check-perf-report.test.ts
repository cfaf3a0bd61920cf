import { expect, test } from 'vitest';
import { compareCheckPerf, readCheckPerf } from './check-perf-report.js';

const good = `PASS: Throughput is 151 writes/s
PASS: Slowest request took 0.012345s
PASS: Stddev is 0.000678s
PASS
`;
const bad = `FAIL: too many errors
FAIL: ERROR(etcdserver: request timed out) -> 4
FAIL: Throughput too low: 6200 writes/s
Slowest request took too long: 1.250000s
Stddev too high: 0.110000s
FAIL
`;

test('the figures have the same format whether the check passed or failed', () => {
  expect(readCheckPerf(good, 0)).toEqual({
    passed: true,
    figures: '151 writes/s, slowest 12.3 ms, deviation 0.7 ms',
  });
  expect(readCheckPerf(bad, 1)).toEqual({
    passed: false,
    figures: '6200 writes/s, slowest 1250.0 ms, deviation 110.0 ms, FAIL: ERROR(etcdserver: request timed out) -> 4',
  });
});

test('a check that never started fails with the message of etcdctl', () => {
  expect(readCheckPerf('Error: context deadline exceeded\n', 1)).toEqual({
    passed: false,
    figures: 'no figures: Error: context deadline exceeded',
  });
});

test('the outcome is reported for both servers, and a failure of etcd-raft counts only if etcd passes', () => {
  const [pass, fail] = [readCheckPerf(good, 0), readCheckPerf(bad, 1)];
  const outcome = (ours: typeof pass, theirs: typeof pass): string =>
    compareCheckPerf('l/memory', ours, theirs).verdict.outcome;
  expect([outcome(pass, pass), outcome(pass, fail), outcome(fail, pass), outcome(fail, fail)]).toEqual([
    'passed',
    'passed',
    'failed',
    'skipped',
  ]);
  expect(compareCheckPerf('l/memory', fail, pass).note).toBe(
    `l/memory: etcd-raft failed (${fail.figures}); etcd passed (${pass.figures})`,
  );
});
