import type { InvalidArgumentError } from '@tikv-client/errors';
import { describe, expect, test } from 'vitest';
import type { LockKeysOptions } from './lock-options.js';
import { resolveLockSettings, storeWaitMs } from './lock-options.js';

describe('options of a lock call', () => {
  test('by default it waits until the deadline of the call', () => {
    const lockSettings = resolveLockSettings(undefined, 50);
    expect(lockSettings).toEqual({
      returnValues: false,
      checkExistence: false,
      lockOnlyIfExists: false,
      shared: false,
      wait: { kind: 'until', untilMs: Infinity },
    });
  });

  test('lockOnlyIfExists also reads the values', () => {
    expect(resolveLockSettings({ lockOnlyIfExists: true }, 0).returnValues).toBe(true);
  });

  test.each<[LockKeysOptions, string]>([
    [{ waitTimeoutMs: -1 }, 'options.waitTimeoutMs'],
    [{ waitTimeoutMs: Number.NaN }, 'options.waitTimeoutMs'],
    [{ noWait: 1 as unknown as boolean }, 'options.noWait'],
    [{ returnValues: 'x' as unknown as boolean }, 'options.returnValues'],
    [{ shared: true, lockOnlyIfExists: true }, 'options.shared'],
  ])('%o is rejected', (options, field) => {
    expect(() => resolveLockSettings(options, 0)).toThrow(expect.objectContaining({ field }) as InvalidArgumentError);
  });
});

describe('the wait timeout sent to a store', () => {
  test.each<[string, LockKeysOptions, number, bigint, restMs?: number]>([
    ['not at all', { noWait: true }, 0, -1n],
    ['zero is not the default of the store', { waitTimeoutMs: 0 }, 0, -1n],
    ['less than a millisecond', { waitTimeoutMs: 100 }, 99.5, -1n],
    ['the remaining wait', { waitTimeoutMs: 100 }, 40, 60n],
    ['a long wait is capped', { waitTimeoutMs: 50_000 }, 0, 2000n],
    ['an unlimited wait is capped', {}, 0, 2000n],
    ['less than an attempt may take', {}, 0, 1200n, 3000],
    ['so that the response arrives in time', {}, 0, 950n, 1000],
    ['at the very end', {}, 0, 20n, 40],
  ])('%s', (_name, options, laterMs, wait, restMs = 30_000) => {
    expect(storeWaitMs(resolveLockSettings(options, 1000).wait, 1000 + laterMs, restMs)).toBe(wait);
  });
});
