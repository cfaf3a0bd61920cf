import type { ReadCall } from '@tikv-client/replication';
import { PendingCalls } from '@tikv-client/replication/internal';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { expect, test, vi } from 'vitest';
import { createNodeStats } from '../model/node-stats.js';
import { ReadIndex } from './read-index.js';

/** Reads on a fake driver that has applied entry 1. The test responds to its ReadIndex requests. */
function create() {
  const clock = new SimulatedClock();
  const calls = new PendingCalls(clock, 1_000, () => new Error('too late'));
  const requests: Uint8Array[] = [];
  const driver = {
    requestReadIndex: (id: Uint8Array) => void requests.push(id),
    applied: 1n,
    stats: createNodeStats(),
  };
  const reads = new ReadIndex(driver, { clock, random: new SeededRandom(1) });
  const resolved: string[] = [];
  const read = (name: string, options: ReadCall = {}): void => {
    const call = calls.begin<void>({});
    void call.promise.then(() => resolved.push(name));
    reads.add(call, options);
  };
  return { clock, calls, reads, requests, read, resolved };
}

test('reads that arrive while a request is in flight share the next one', async () => {
  const { clock, reads, requests, read, resolved } = create();
  read('a');
  await clock.advance(0);
  read('b');
  await clock.advance(4);
  read('c');
  await clock.advance(4);
  expect(requests).toHaveLength(1);
  reads.onResponse(requests[0]!, 1n);
  await clock.advance(0);
  expect(resolved, 'the first request was sent before b and c').toEqual(['a']);
  expect(requests).toHaveLength(2);
  reads.onResponse(requests[1]!, 1n);
  await clock.advance(0);
  expect(resolved).toEqual(['a', 'b', 'c']);
});

test('a confirmed read waits for the applier, unless it sets mayBeBehind', async () => {
  const { clock, reads, requests, read, resolved } = create();
  read('current');
  read('behind', { mayBeBehind: true });
  await clock.advance(0);
  reads.onResponse(requests[0]!, 3n);
  reads.onApplied(2n);
  await clock.advance(0);
  expect(resolved).toEqual(['behind']);
  reads.onApplied(3n);
  await clock.advance(0);
  expect(resolved).toEqual(['behind', 'current']);
});

test('a leader change repeats the request, and the old response is ignored', async () => {
  const { clock, reads, requests, read, resolved } = create();
  read('a');
  await clock.advance(0);
  reads.onLeaderChange();
  reads.onResponse(requests[0]!, 1n);
  await clock.advance(0);
  expect(resolved).toEqual([]);
  reads.onResponse(requests[1]!, 1n);
  await clock.advance(0);
  expect(resolved).toEqual(['a']);
});

test('confirmed reads that time out are freed while nothing is applied', async () => {
  const { clock, calls, reads, requests, read, resolved } = create();
  const expired = calls.begin<void>({ deadline: clock.monotonic() + 50 });
  expired.promise.catch(() => undefined);
  reads.add(expired, {});
  await clock.advance(0);
  reads.onResponse(requests[0]!, 2n);
  read('waiting');
  await clock.advance(0);
  reads.onResponse(requests[1]!, 2n);
  await clock.advance(200);
  reads.tick();
  const resolveExpired = vi.spyOn(expired, 'resolve');
  reads.onApplied(2n);
  await clock.advance(0);
  expect(resolveExpired).not.toHaveBeenCalled();
  expect(resolved).toEqual(['waiting']);
});
