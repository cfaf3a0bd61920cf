import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { runTest } from '../suite/run-test.js';
import type { RunTestOptions } from '../suite/run-test.js';
import type { Test } from '../suite/test.js';
import { wrongAnswers } from './wrong-answers.js';
import type { Answer, WrongAnswer } from './wrong-answers.js';

/** One answer that was made wrong, and nothing else. */
export interface Mutation {
  readonly wrong: string;
  readonly session: string;
  readonly statement: string;
}

export interface MutationReport {
  readonly test: string;
  /** How many wrong answers turned the test red. */
  readonly caught: number;
  /** Those that it did not notice. */
  readonly survivors: readonly Mutation[];
  /** Why it could not be judged: it fails without any wrong answer. */
  readonly problem?: string | undefined;
}

export interface MutateTestOptions extends RunTestOptions {
  /** Stops at the first wrong answer that is caught. Default false: tries them all. */
  readonly untilCaught?: boolean | undefined;
}

interface Seen {
  readonly place: number;
  readonly session: string;
  readonly statement: string;
  readonly possible: readonly WrongAnswer[];
}

/**
 * Runs a test again and again, each time with one answer made wrong, and tells what it noticed. `open` gives a server in the same
 * state each time: a new replay of a recording, or the same real one.
 */
export async function mutateTest(
  test: Test,
  open: () => SqlServer | Promise<SqlServer>,
  { untilCaught = false, ...options }: MutateTestOptions = {},
): Promise<MutationReport> {
  const seen: Seen[] = [];
  const plain = await runTest(test, watching(await open(), seen), options);
  if (plain.outcome !== 'passed') return { test: test.id, caught: 0, survivors: [], problem: plain.reason };
  let caught = 0;
  const survivors: Mutation[] = [];
  // Tests mostly look at the end of what they did: there the first catch is near.
  for (const { place, session, statement, possible } of seen.toReversed()) {
    for (const wrong of possible) {
      const { outcome } = await runTest(test, answeringWrongly(await open(), place, wrong), options);
      if (outcome === 'failed') caught += 1;
      else survivors.push({ wrong: wrong.name, session, statement });
      if (untilCaught && caught > 0) return { test: test.id, caught, survivors };
    }
  }
  return { test: test.id, caught, survivors };
}

/** What the harness itself asks around a test is none of the test's business. */
const ownSession = /\/schema$/;

function watching(server: SqlServer, seen: Seen[]): SqlServer {
  return answering(server, (answer, place, session, statement) => {
    const possible = wrongAnswers.filter((wrong) => wrong.of(answer) !== undefined);
    seen.push({ place, session, statement, possible });
    return answer;
  });
}

function answeringWrongly(server: SqlServer, at: number, wrong: WrongAnswer): SqlServer {
  return answering(server, (answer, place) => (place === at ? (wrong.of(answer) ?? answer) : answer));
}

type Change = (answer: Answer, place: number, session: string, statement: string) => Answer;

/** Numbers the statements of a test in the order in which they are asked, and passes each answer through `change`. */
function answering(server: SqlServer, change: Change): SqlServer {
  let asked = 0;
  return interceptServer(server, {
    connected:
      (_, { name = '' }) =>
      async (call, next) => {
        if (ownSession.test(name)) return next(call);
        const place = asked++;
        const answer = await next(call).then(
          (result): Answer => ({ result }),
          (error: unknown): Answer => {
            if (error instanceof SqlError) return { error };
            throw error;
          },
        );
        const changed = change(answer, place, name, call.statement);
        if ('error' in changed) throw changed.error;
        return changed.result;
      },
  });
}
