import type { Clock, Timer } from '@tikv-client/runtime';

/** Settings of one round of questions. */
export interface HedgedRound<Asked, Answer> {
  readonly clock: Pick<Clock, 'setTimer'>;
  /** One that has not answered for so long gets company: the next one is asked as well. Milliseconds. */
  readonly hedgeMs: number;
  /** Resolves to undefined when there is no answer. Never rejects. */
  readonly ask: (one: Asked) => Promise<Answer | undefined>;
  /** Ends the round; the first of the other answers counts only when everybody has been asked. */
  readonly isFinal: (answer: Answer) => boolean;
}

/** Asks one after the other, the next one when one fails or is slow, until an answer is final or nobody is left. */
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
