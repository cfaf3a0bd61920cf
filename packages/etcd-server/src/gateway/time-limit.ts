import type { Clock, Timer } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { HttpRequest } from '@tikv-client/transport';

const header = 'grpc-timeout';
const unitMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

/** In the words of Go's contexts. */
export const timeExceeded = { code: StatusCode.DEADLINE_EXCEEDED, message: 'context deadline exceeded' } as const;

/** The time that a caller gives its call in the header `Grpc-Timeout`: `300m` are milliseconds, `5S` seconds. */
export class TimeLimit {
  /** Aborted when the time is over, or the caller has gone. */
  readonly signal: AbortSignal;
  /** Rejects with `timeExceeded` when the time is over. */
  readonly expired: Promise<never>;
  readonly #timer: Timer;

  private constructor(ms: number, signal: AbortSignal, clock: Pick<Clock, 'setTimer'>) {
    const over = new AbortController();
    this.signal = AbortSignal.any([signal, over.signal]);
    let expire = (_error: StatusError): void => undefined;
    this.expired = new Promise((_, reject) => (expire = reject));
    this.expired.catch(() => undefined);
    this.#timer = clock.setTimer(ms, () => {
      const error = exceeded();
      expire(error);
      // The caller is told first: what the service says once it is cut off is another error.
      queueMicrotask(() => over.abort(error));
    });
  }

  /**
   * Undefined for a call that may take as long as it likes.
   * @throws StatusError for a header that says no time, or one that is over already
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
    // No call is as fast.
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
