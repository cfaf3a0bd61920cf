import { mvccpb } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { KeyValue } from '../kv/key-value.js';
import { Fifo } from './fifo.js';
import { WatchQueue } from './watch.js';

const header = { clusterId: 1n, memberId: 1n, revision: 9n, raftTerm: 1n };

function queueFrom(revision: bigint): WatchQueue {
  const queue = new WatchQueue({ onDrained() {}, onClosed() {} });
  queue.begin(revision, header);
  return queue;
}

test('resumeFrom moves past a batch only when the consumer has finished it', async () => {
  const queue = queueFrom(5n);
  for (const revision of [5n, 8n, 9n]) queue.push({ revision, header, events: [] });
  const seen: bigint[] = [];
  for await (const { revision } of queue) {
    seen.push(queue.resumeFrom);
    if (revision === 9n) break;
  }
  expect(seen).toEqual([5n, 6n, 9n]);
  expect([queue.resumeFrom, queue.position]).toEqual([9n, 10n]);
});

test('queue.bytes includes the object overhead of tiny events and progress notifications', async () => {
  const queue = queueFrom(1n);
  queue.push({ revision: 1n, header, events: [] });
  expect(queue.bytes).toBeGreaterThan(100);
  const kv = new KeyValue(mvccpb.KeyValue.fromPartial({ key: Uint8Array.of(1) }));
  queue.push({
    revision: 2n,
    header,
    events: Array.from({ length: 100 }, () => ({ type: 'put', kv, previous: undefined })),
  });
  expect(queue.bytes).toBeGreaterThan(100 * 500);
  await queue.next();
  await queue.next();
  expect(queue.bytes).toBe(0);
});

test('the queue keeps its order under interleaved pushes and shifts', () => {
  const fifo = new Fifo<number>();
  const taken = [1, 2, 3, 4].map((item) => (fifo.push(item), fifo.push(-item), fifo.shift()));
  while (fifo.length > 0) taken.push(fifo.shift());
  expect([...taken, fifo.shift()]).toEqual([1, -1, 2, -2, 3, -3, 4, -4, undefined]);
});
