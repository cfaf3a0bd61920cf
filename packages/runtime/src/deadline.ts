import type { Clock } from './clock.js';

/** Options that every public call accepts as its last argument. */
export interface CallOptions {
  /** A signal that cancels the call. The call then rejects with `signal.reason`, unchanged. */
  readonly signal?: AbortSignal | undefined;
  /**
   * The timeout of the whole call in milliseconds, including connecting, every attempt and every backoff. Must be
   * positive.
   */
  readonly timeoutMs?: number | undefined;
}

/** The deadline and signal of a call, resolved once from its `CallOptions` and passed to lower layers. */
export interface CallLimits {
  /** The absolute deadline in milliseconds, on the scale of `clock.monotonic()`. */
  readonly deadline: number;
  /** The caller's signal, if any. */
  readonly signal: AbortSignal | undefined;
}

/** A function that creates the error for an invalid argument. It lets a package throw its own error class. */
export type RefuseArgument = (field: string, limit: string, got: unknown) => Error;

/** Returns the deadline that is `ms` milliseconds from now. */
export function deadlineAfter(clock: Pick<Clock, 'monotonic'>, ms: number): number {
  return clock.monotonic() + ms;
}

/** Returns the milliseconds left until `deadline`, or 0 if it has passed. */
export function remainingMs(clock: Pick<Clock, 'monotonic'>, deadline: number): number {
  return Math.max(0, deadline - clock.monotonic());
}

/**
 * Converts the options of a call into an absolute deadline and a signal.
 * @throws `signal.reason` if the signal is already aborted.
 * @throws The error made by `refuse`, by default a `RangeError`, if `timeoutMs` is not a positive number or `signal` is
 * not an `AbortSignal`. `Infinity` is a valid timeout.
 */
export function resolveCall(
  clock: Pick<Clock, 'monotonic'>,
  options: CallOptions | undefined,
  defaultTimeoutMs: number,
  refuse: RefuseArgument = refuseWithRangeError,
): CallLimits {
  const signal = options?.signal;
  if (signal !== undefined && !isAbortSignal(signal)) throw refuse('signal', 'an AbortSignal', signal);
  signal?.throwIfAborted();
  const timeoutMs = options?.timeoutMs ?? defaultTimeoutMs;
  if (typeof timeoutMs !== 'number' || !(timeoutMs > 0)) throw refuse('timeoutMs', 'a number above 0', timeoutMs);
  return { deadline: deadlineAfter(clock, timeoutMs), signal };
}

/** Checks the shape, so that signals from other realms and from polyfills are accepted. */
function isAbortSignal(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'aborted' in value && 'throwIfAborted' in value;
}

function refuseWithRangeError(field: string, limit: string, got: unknown): Error {
  return new RangeError(`${field} must be ${limit}, got ${String(got)}`);
}
