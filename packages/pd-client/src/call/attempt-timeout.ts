/** An attempt's timeout is never shortened below this to leave time for a retry. */
const minShortenedMs = 1000;

/** An attempt's timeout, with `restMs` left until the deadline. A dead connection must not use up the whole call. */
export function attemptTimeout(restMs: number, usualMs: number): number {
  return Math.min(usualMs, Math.max(restMs / 2, minShortenedMs));
}
