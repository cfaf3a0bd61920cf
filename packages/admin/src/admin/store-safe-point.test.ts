import type { StoreAccess } from '@tikv-client/connection/internal';
import { metapb } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { waitForSafePoint } from './store-safe-point.js';

/** More digits than a float holds. */
const safePoint = 471_391_223_808_000_001n;

test.each([
  [0, true, 0],
  [9000, true, 10_000],
  [Infinity, false, 25_000],
])('the wait for a store that polls the safe point after %d ms ends in time', async (polledAtMs, expected, maxMs) => {
  const clock = new SimulatedClock();
  const send = (...args: unknown[]): void => {
    const value = Number(clock.monotonic() >= polledAtMs ? safePoint : safePoint - (1n << 18n));
    const prometheus = `# TYPE tikv_gcworker_autogc_safe_point gauge\ntikv_gcworker_autogc_safe_point ${value}\n`;
    (args.at(-1) as (error: undefined, response: object) => void)(undefined, { prometheus });
  };
  const access = { clock, rpc: { send } as unknown as StoreAccess['rpc'] };
  const limits = { deadline: 60_000, signal: undefined };
  expect(await clock.runUntil(waitForSafePoint(access, metapb.Store.fromPartial({}), safePoint, limits))).toBe(
    expected,
  );
  expect(clock.monotonic()).toBeLessThanOrEqual(maxMs);
});
