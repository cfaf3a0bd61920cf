import type { Clock, Timer } from '@tikv-client/runtime';

/** Options of `hedgedRound`. */
export interface HedgedRound<Asked, Answer> {
  readonly clock: Pick<Clock, 'setTimer'>;
  /** The milliseconds without a response after which the request is also sent to the next target. */
  readonly hedgeMs: number;
  /** Sends the request to one target. Resolves to `undefined` if there is no response, and never rejects. */
  readonly ask: (one: Asked) => Promise<Answer | undefined>;
  /** Whether a response ends the round. If none does, the first response is used after all targets have been tried. */
  readonly isFinal: (answer: Answer) => boolean;
}

/**
 * Sends a request to the targets in order, moving on when one fails or is slow, until a response is final or no target
 * is left.
 */
export function hedgedRound<Asked, Answer>(
  all: readonly Asked[],
  { clock, hedgeMs, ask, isFinal }: HedgedRound<Asked, Answer>,
): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    let next = 0;
    let running = 0;
    let timer: Timer | undefined;
    let fallback: Answer | undefined;
    const askNext = (): void => {
      timer?.cancel();
      const one = all[next];
      if (one === undefined) {
        if (running === 0) resolve(fallback);
        return;
      }
      next += 1;
      running += 1;
      timer = clock.setTimer(hedgeMs, askNext);
      void ask(one).then((answer) => {
        running -= 1;
        if (answer !== undefined && isFinal(answer)) {
          timer?.cancel();
          next = all.length;
          resolve(answer);
        } else {
          fallback ??= answer;
          askNext();
        }
      });
    };
    askNext();
  });
}
