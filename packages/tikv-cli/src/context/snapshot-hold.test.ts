import { SimulatedClock } from '@tikv-client/runtime';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import type { Context } from './context.js';
import { SnapshotHold } from './snapshot-hold.js';
import type { HoldSettings } from './snapshot-hold.js';

interface Scene {
  readonly clock: SimulatedClock;
  readonly hold: SnapshotHold;
  /** While it is set, PD rejects every request with it. */
  error?: Error;
}

/** Runs `body`, waits for ten minutes, and returns the requests to PD and the warnings. PD responds after one second. */
async function eventsOf(settings: Partial<HoldSettings>, body: (scene: Scene) => Promise<void>): Promise<string[]> {
  const clock = new SimulatedClock();
  const events: string[] = [];
  const send = async (request: string): Promise<void> => {
    events.push(`${clock.monotonic() / 1000}: ${request}`);
    await clock.sleep(1000);
    if (scene.error !== undefined) throw scene.error;
  };
  const admin: Record<string, (hold: { readonly ttlSeconds: bigint }) => Promise<void>> = {
    protectHistory: ({ ttlSeconds }) => send(`hold for ${ttlSeconds}`),
    unprotectHistory: () => send('release'),
  };
  const print = { warn: (line: string) => void events.push(line) };
  const context = { clock, print, signal: new AbortController().signal, call: {} } as unknown as Context;
  const all = { id: 'scan', timestamp: 1n, ttlMs: 40_000, ...settings };
  const scene: Scene = {
    clock,
    hold: new SnapshotHold({ admin } as unknown as TikvClient, context, all),
  };
  await clock.runUntil(body(scene).then(() => clock.sleep(600_000)));
  return events;
}

test.each([
  [40_000, 23_000, ['0: hold for 40', '11: hold for 40', '22: hold for 40']],
  [600_000, 62_000, ['0: hold for 600', '61: hold for 600']],
])('a hold of %i ms is renewed until it is %i ms old', async (ttlMs, maxAgeMs, expected) => {
  expect(await eventsOf({ ttlMs, maxAgeMs }, ({ hold }) => hold.start())).toEqual(expected);
});

test.each([
  ['before it is set', 4000, []],
  ['while it is being set', 5500, ['5: hold for 40', '6: release']],
  ['between renewals', 7000, ['5: hold for 40', '7: release']],
])('a hold that is released %s is not set again', async (_, afterMs, expected) => {
  const events = await eventsOf({}, async ({ clock, hold }) => {
    hold.startAfter(5000);
    await clock.sleep(afterMs);
    await hold.release();
  });
  expect(events).toEqual(expected);
});

test('a hold that is kept during a renewal ends with its final TTL', async () => {
  const events = await eventsOf({}, async ({ clock, hold }) => {
    await hold.start();
    await clock.sleep(10_500);
    await hold.keepFor(1500);
  });
  expect(events).toEqual(['0: hold for 40', '11: hold for 40', '12: hold for 2']);
});

test('a hold is released even if setting it failed, and a failed release is a warning', async () => {
  const events = await eventsOf({}, async (scene) => {
    scene.error = new Error('down');
    await expect(scene.hold.start()).rejects.toThrow('down');
    await scene.hold.release();
  });
  expect(events).toEqual(['0: hold for 40', '1: release', 'scan holds back garbage collection until it expires: down']);
});

test.each([
  ['continues after an outage', new Error('down'), ['0', '11', '22']],
  ['stops once garbage collection has passed its timestamp', new TxnAbortedByGcError(1n, 2n), ['0', '11']],
])('renewing %s', async (_, error, seconds) => {
  const events = await eventsOf({ maxAgeMs: 23_000 }, async (scene) => {
    await scene.hold.start();
    scene.error = error;
  });
  expect(events.filter((event) => event.endsWith('hold for 40'))).toEqual(seconds.map((at) => `${at}: hold for 40`));
  expect(events).toContain(`cannot hold back garbage collection: ${error.message}`);
});
