import { expect, test } from 'vitest';
import { putTarget } from './report.js';

const etcd = { serverMicros: 50, sequencerMicros: undefined, tikvMicros: undefined };

test("the target compares the front end's CPU with etcd's, without that of TiKV", () => {
  expect(putTarget(256, { ...etcd, serverMicros: 50, tikvMicros: 40 }, etcd)).toBe('≥ 1.00: met');
  expect(putTarget(256, { ...etcd, serverMicros: 51, tikvMicros: 40 }, etcd)).toBe('≥ 1.00: missed');
});

test('other servers, followers and other numbers of callers have no target', () => {
  expect(putTarget(256, etcd, etcd)).toBe('');
  expect(putTarget(256, { serverMicros: 20, sequencerMicros: 20, tikvMicros: 40 }, etcd)).toBe('');
  expect(putTarget(1, { ...etcd, tikvMicros: 40 }, etcd)).toBe('');
});
