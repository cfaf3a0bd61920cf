/** An attempt's timeout is never shortened below this to leave time for a retry. */
const minShortenedMs = 1000;

/**
 * An attempt's timeout: `usualMs`, shortened to half of the time until the deadline (`restMs`) so that a dead
 * connection leaves time for a retry.
 */
export function attemptTimeout(restMs: number, usualMs: number): number {
  return Math.min(usualMs, Math.max(restMs / 2, minShortenedMs));
}
