import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

test('a burst of increments that is too long for an argument list counts each once', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client({ raw: { atomic: true } });
  const { signal } = new AbortController();
  const calls = Array.from({ length: 150_000 }, () => client.raw.increment('count', 1n, { signal }));
  expect(getEventListeners(signal, 'abort')).toHaveLength(1);
  expect((await simulated.run(Promise.all(calls))).at(-1)).toBe(150_000n);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('a burst of transactions starts in part, and all finish although each awaits a nested one', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  let started = 0;
  const calls = Array.from({ length: 2100 }, (_, index) =>
    client.runTransaction(async () => {
      started += 1;
      await simulated.clock.sleep(500);
      return client.runTransaction(async () => index);
    }),
  );
  await simulated.clock.advance(400);
  expect(started).toBe(2048);
  await simulated.clock.advance(600);
  expect(started).toBe(2100);
  expect(await simulated.run(Promise.all(calls))).toEqual(calls.map((_, index) => index));
});
