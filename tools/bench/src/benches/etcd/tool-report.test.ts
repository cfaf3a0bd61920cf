import { expect, test } from 'vitest';
import { readToolReport } from './tool-report.js';

const report = `
Summary:
  Total:	1.25 secs.
  Slowest:	0.011 secs.
  Requests/sec:	16000

Latency distribution:
  50% in 8.5e-05 secs.
  95% in 0.002 secs.
  99% in 0.003 secs.
  99.9% in 0.01 secs.
`;

test('very small times are parsed', () => {
  const { seconds, p50, p99, failures } = readToolReport(report);
  expect([seconds, p50, p99]).toEqual([1.25, expect.closeTo(85), expect.closeTo(3000)]);
  expect(failures).toEqual([]);
});

test('failed calls are reported by reason', () => {
  const errors = `
Error distribution:
  [3]	etcdserver: leader changed
  [12]	etcdserver: too many requests
`;
  expect(readToolReport(report + errors).failures).toEqual([
    { count: 3, reason: 'etcdserver: leader changed' },
    { count: 12, reason: 'etcdserver: too many requests' },
  ]);
});

test('a run without any response is not a measurement', () => {
  expect(() => readToolReport('\nError distribution:\n  [9]\tcontext deadline exceeded\n')).toThrow(
    'deadline exceeded',
  );
});

test('the last of several reports is read', () => {
  const output = `Watch creation summary:\n${report}Watch events received summary:\n${report.replace('1.25', '7')}`;
  expect(readToolReport(output).seconds).toBe(7);
});
