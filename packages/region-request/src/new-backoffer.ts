import { Backoffer } from '@tikv-client/backoff';
import type { RequesterParts } from './requester-parts.js';

/** Creates a call's backoffer. Closing the client also cancels its sleeps. */
export function newBackoffer(
  parts: RequesterParts,
  deadline: number,
  signal: AbortSignal | undefined,
  operation?: string,
): Backoffer {
  const { clock, random, options, onBackoff, cache } = parts;
  return new Backoffer(
    { maxSleepMs: options.maxBackoffMs, weight: options.backoffWeight },
    { clock, random, signal, closing: cache.closing, deadline, operation, onSleep: onBackoff },
  );
}
