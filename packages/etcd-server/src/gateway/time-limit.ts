import type { Clock, Timer } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { HttpRequest } from '@tikv-client/transport';

const header = 'grpc-timeout';
const unitMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

/** The message is that of Go's `context` package. */
export const timeExceeded = { code: StatusCode.DEADLINE_EXCEEDED, message: 'context deadline exceeded' } as const;

/** The timeout in a request's `Grpc-Timeout` header, such as `300m` (milliseconds) or `5S` (seconds). */
export class TimeLimit {
  /** Aborts at the timeout, or when the client disconnects. */
  readonly signal: AbortSignal;
  /** Rejects with `timeExceeded` at the timeout. */
  readonly expired: Promise<never>;
  readonly #timer: Timer;

  private constructor(ms: number, signal: AbortSignal, clock: Pick<Clock, 'setTimer'>) {
    const controller = new AbortController();
    this.signal = AbortSignal.any([signal, controller.signal]);
    let expire = (_error: StatusError): void => undefined;
    this.expired = new Promise((_, reject) => (expire = reject));
    this.expired.catch(() => undefined);
    this.#timer = clock.setTimer(ms, () => {
      const error = exceeded();
      expire(error);
      // Report the timeout first, because the aborted service would fail with a different error.
      queueMicrotask(() => controller.abort(error));
    });
  }

  /**
   * Returns `undefined` for a call without a timeout.
   * @throws StatusError for an invalid header, or a timeout that has already expired
   */
  static of(
    { headers, signal }: Pick<HttpRequest, 'headers' | 'signal'>,
    clock: Pick<Clock, 'setTimer'>,
  ): TimeLimit | undefined {
    const text = headers[header] ?? '';
    if (text === '') return undefined;
    const [, count, unit = ''] = /^([+-]?\d+)([HMSmun])$/.exec(text) ?? [];
    if (count === undefined) throw new StatusError(StatusCode.INVALID_ARGUMENT, `invalid grpc-timeout: ${text}`);
    const ms = Number(count) * unitMs[unit]!;
    if (ms === 0) return undefined;
    // No call completes in under a millisecond.
    if (ms < 1) throw exceeded();
    return new TimeLimit(ms, signal, clock);
  }

  cancel(): void {
    this.#timer.cancel();
  }
}

function exceeded(): StatusError {
  return new StatusError(timeExceeded.code, timeExceeded.message);
}
