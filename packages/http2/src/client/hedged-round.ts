import type { Clock, Timer } from '@tikv-client/runtime';

/** Options of `hedgedRound`. */
export interface HedgedRound<Target, Result> {
  readonly clock: Pick<Clock, 'setTimer'>;
  /** The milliseconds without a response after which the request is also sent to the next target. */
  readonly hedgeMs: number;
  /** Sends the request to one target. Resolves to `undefined` if there is no response, and never rejects. */
  readonly ask: (one: Target) => Promise<Result | undefined>;
  /**
   * Whether a response is returned at once. If no response is final, the first one is returned after all targets have
   * been tried.
   */
  readonly isFinal: (result: Result) => boolean;
}

/**
 * Sends a request to the targets in order, moving on when one fails or is slow, until a response is final or no target
 * is left.
 */
export function hedgedRound<Target, Result>(
  all: readonly Target[],
  { clock, hedgeMs, ask, isFinal }: HedgedRound<Target, Result>,
): Promise<Result | undefined> {
  return new Promise((resolve) => {
    let next = 0;
    let running = 0;
    let timer: Timer | undefined;
    let fallback: Result | undefined;
    const tryNext = (): void => {
      timer?.cancel();
      const one = all[next];
      if (one === undefined) {
        if (running === 0) resolve(fallback);
        return;
      }
      next += 1;
      running += 1;
      timer = clock.setTimer(hedgeMs, tryNext);
      void ask(one).then((result) => {
        running -= 1;
        if (result !== undefined && isFinal(result)) {
          timer?.cancel();
          next = all.length;
          resolve(result);
        } else {
          fallback ??= result;
          tryNext();
        }
      });
    };
    tryNext();
  });
}
