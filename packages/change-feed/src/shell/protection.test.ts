import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import type { FeedDeps } from '../api/feed-deps.js';
import { Protection } from './protection.js';

test.each([
  ['a renewal', false, ['10: protect 1', '11: unprotect']],
  ['a renewal and the final position', true, ['10: protect 1', '11: protect 2', '12: unprotect']],
])('the removal of a protection waits for %s, which could otherwise undo it', async (_, stopsFirst, expected) => {
  const clock = new SimulatedClock();
  const events: string[] = [];
  const send = (request: string): Promise<void> => {
    events.push(`${clock.monotonic() / 1000}: ${request}`);
    return clock.sleep(1000);
  };
  const gc = { protect: (_id: string, at: bigint) => send(`protect ${at}`), unprotect: () => send('unprotect') };
  const deps = { clock, gc, cache: { closed: false } } as unknown as FeedDeps;
  const protection = new Protection({ id: 'feed', ttlSeconds: 60n }, 1n, deps);
  protection.keepRenewing();
  await clock.runUntil(clock.sleep(10_500));

  protection.position = 2n;
  if (stopsFirst) void protection.stop();
  await clock.runUntil(protection.remove({ deadline: Infinity, signal: undefined }));
  expect(events).toEqual(expected);
  expect(clock.pendingTimers).toBe(0);
});
