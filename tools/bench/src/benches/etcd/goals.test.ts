import { expect, test } from 'vitest';
import { compareWithEtcd } from './goals.js';

const etcd = { serverMicros: 90, p50: 400 };
const ours = { serverMicros: 45, p50: 500 };

test('with concurrent callers, an engine is compared by operations per server core', () => {
  const verdict = compareWithEtcd('memory', { clients: 64 }, ours, etcd);
  expect(verdict).toEqual({ engine: 'memory', metric: 'operations per core', value: 2, goal: 1.5 });
  expect(compareWithEtcd('rocksdb', { clients: 64 }, ours, etcd).goal).toBe(1.25);
});

test('with a single caller, it is compared by median latency', () => {
  const verdict = compareWithEtcd('memory', { clients: 1 }, ours, etcd);
  expect(verdict).toEqual({ engine: 'memory', metric: 'p50 speed', value: 0.8, goal: 1 });
});
