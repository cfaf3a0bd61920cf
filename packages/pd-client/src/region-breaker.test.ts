import { describe, expect, test } from 'vitest';
import { Breaker, resolveBreaker } from './region-breaker.js';
import type { LookupResult } from './region-breaker.js';

const settings = resolveBreaker('b', { failurePercent: 50, windowMs: 1000, leastCalls: 4, pauseMs: 500, probes: 2 });

/** Runs one lookup with this result. Returns `false` if the breaker did not admit it. */
function request(breaker: Breaker, now: number, result: LookupResult): boolean {
  const admission = breaker.admit(now);
  admission?.ended(result);
  return admission !== undefined;
}

/** A breaker after one window of lookups with these results. */
function after(results: readonly LookupResult[]): Breaker {
  const breaker = new Breaker(settings, 0);
  for (const result of results) expect(request(breaker, 10, result)).toBe(true);
  return breaker;
}

describe('the circuit breaker for region lookups', () => {
  test.each<[string, LookupResult[], boolean]>([
    ['half of them fail', ['answered', 'failed', 'answered', 'failed'], true],
    ['fewer fail', ['answered', 'failed', 'answered', 'answered'], false],
    ['they are too few', ['failed', 'failed', 'failed'], false],
    ['the callers gave up', ['unknown', 'unknown', 'unknown', 'failed'], false],
  ])('%s: evaluated at the end of the window', (_, results, opens) => {
    const breaker = after(results);
    expect(request(breaker, 999, 'unknown')).toBe(true);
    expect(request(breaker, 1000, 'unknown')).toBe(!opens);
    expect(breaker.heldBackUntil).toBe(opens ? 1500 : undefined);
  });

  test('after the pause it admits the configured probes, and their success closes it', () => {
    const breaker = after(['failed', 'failed', 'failed', 'failed']);
    expect(request(breaker, 1000, 'answered')).toBe(false);
    expect(request(breaker, 1499, 'answered')).toBe(false);
    const [first, second] = [breaker.admit(1500), breaker.admit(1500)];
    expect(request(breaker, 1600, 'answered')).toBe(false);
    first?.ended('answered');
    expect(request(breaker, 1600, 'answered')).toBe(false);
    // A cancelled probe frees its slot.
    second?.ended('unknown');
    expect(request(breaker, 1600, 'answered')).toBe(true);
    for (let more = 0; more < 5; more += 1) expect(request(breaker, 1700, 'failed')).toBe(true);
  });

  test('a failed probe restarts the pause', () => {
    const breaker = after(['failed', 'failed', 'failed', 'failed']);
    request(breaker, 1000, 'answered');
    expect(request(breaker, 1500, 'failed')).toBe(true);
    expect(request(breaker, 1501, 'answered')).toBe(false);
    expect(breaker.heldBackUntil).toBe(2001);
  });

  test('a late response counts for the window in which its lookup started', () => {
    const breaker = new Breaker(settings, 0);
    const late = Array.from({ length: 4 }, () => breaker.admit(10));
    expect(request(breaker, 1000, 'answered')).toBe(true);
    for (const one of late) one?.ended('failed');
    expect(request(breaker, 2000, 'answered')).toBe(true);
  });

  test.each([
    [7, 'b: must be an object'],
    [{}, 'b.failurePercent: must be a number from 1 to 100'],
    [{ failurePercent: 101 }, 'b.failurePercent: must be a number from 1 to 100'],
    [{ failurePercent: 50, probes: 0 }, 'b.probes: must be a number from 1'],
    [{ failurePercent: 50, window: 1 }, 'b.window: is not an option'],
  ])('rejects %j', (options, text) => {
    expect(() => resolveBreaker('b', options)).toThrow(text);
  });
});
