import { expect, test } from 'vitest';
import { judge } from './goals.js';

const etcd = { serverMicros: 90 };

test('an engine is judged by what a server core does, beside etcd', () => {
  const ours = { serverMicros: 45, packed: undefined };
  expect(judge('memory', { writes: false }, ours, etcd)).toEqual({
    engine: 'memory',
    perCore: { value: 2, goal: 1.5 },
    putsPerSync: undefined,
  });
  expect(judge('rocksdb', { writes: false }, ours, etcd).perCore).toEqual({ value: 2, goal: 1 });
});

test('puts per sync are reported for writes only', () => {
  const ours = { serverMicros: 45, packed: 37 };
  expect([true, false].map((writes) => judge('memory', { writes }, ours, etcd).putsPerSync)).toEqual([37, undefined]);
});
