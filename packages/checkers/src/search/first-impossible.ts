import type { Interval, SearchResult } from './linearization-search.js';

/**
 * Finds the first response that makes a non-linearizable history fail. Every prefix of a linearizable history is
 * linearizable, so bisection works. `decide` checks the history up to an index, and treats operations with later
 * responses as having an unknown outcome. Returns `undefined` if `decide` returns `unknown`.
 */
export function firstImpossible<A extends Interval>(
  answered: readonly A[],
  decide: (until: number) => SearchResult['result'],
):
  | {
      readonly answer: A;
      /** The history index of the previous response, or -1. */ readonly before: number;
      readonly count: number;
    }
  | undefined {
  const answers = answered.toSorted((a, b) => a.completed - b.completed);
  let good = 0;
  let bad = answers.length;
  while (bad - good > 1) {
    const middle = (good + bad) >>> 1;
    const result = decide(answers[middle - 1]?.completed ?? 0);
    if (result === 'unknown') return undefined;
    if (result === 'ok') good = middle;
    else bad = middle;
  }
  const answer = answers[bad - 1];
  return answer === undefined ? undefined : { answer, before: answers[bad - 2]?.completed ?? -1, count: bad };
}
