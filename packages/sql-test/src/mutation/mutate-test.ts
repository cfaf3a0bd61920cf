import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { runTest } from '../suite/run-test.js';
import type { RunTestOptions } from '../suite/run-test.js';
import type { Test } from '../suite/test.js';
import { wrongAnswers } from './wrong-answers.js';
import type { Answer, WrongAnswer } from './wrong-answers.js';

/** One corrupted response. */
export interface Mutation {
  /** The name of the corruption, such as `a row is missing`. */
  readonly wrong: string;
  /** The session that received the response. */
  readonly session: string;
  /** The statement whose response was corrupted. */
  readonly statement: string;
}

/** The result of {@link mutateTest}. */
export interface MutationReport {
  /** The test's id. */
  readonly test: string;
  /** The number of mutations that made the test fail. */
  readonly caught: number;
  /** The mutations that the test did not detect. */
  readonly survivors: readonly Mutation[];
  /** The reason why no mutation was tried: the test does not pass unmodified. */
  readonly problem?: string | undefined;
}

/** Options of {@link mutateTest}. */
export interface MutateTestOptions extends RunTestOptions {
  /** Whether to stop at the first mutation that is caught. Default false. */
  readonly untilCaught?: boolean | undefined;
}

interface Seen {
  readonly place: number;
  readonly session: string;
  readonly statement: string;
  readonly possible: readonly WrongAnswer[];
}

/**
 * Measures a test's sensitivity by rerunning it with one corrupted response at a time. `open` must return a server in
 * the same state each time: a new replay of a recording, or the same real server.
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
  // Tests mostly assert on their last statements, so start there to reach a detected mutation sooner.
  for (const { place, session, statement, possible } of seen.toReversed()) {
    for (const wrong of possible) {
      const { outcome } = await runTest(test, withCorruptedResponse(await open(), place, wrong), options);
      if (outcome === 'failed') caught += 1;
      else survivors.push({ wrong: wrong.name, session, statement });
      if (untilCaught && caught > 0) return { test: test.id, caught, survivors };
    }
  }
  return { test: test.id, caught, survivors };
}

/** The runner's setup and teardown session, whose statements are not part of the test. */
const ownSession = /\/schema$/;

function watching(server: SqlServer, seen: Seen[]): SqlServer {
  return mapResponses(server, (answer, place, session, statement) => {
    const possible = wrongAnswers.filter((wrong) => wrong.of(answer) !== undefined);
    seen.push({ place, session, statement, possible });
    return answer;
  });
}

function withCorruptedResponse(server: SqlServer, at: number, wrong: WrongAnswer): SqlServer {
  return mapResponses(server, (answer, place) => (place === at ? (wrong.of(answer) ?? answer) : answer));
}

type Change = (answer: Answer, place: number, session: string, statement: string) => Answer;

/** Numbers a test's statements in sending order, and passes each response through `change`. */
function mapResponses(server: SqlServer, change: Change): SqlServer {
  let sent = 0;
  return interceptServer(server, {
    connected:
      (_, { name = '' }) =>
      async (call, next) => {
        if (ownSession.test(name)) return next(call);
        const place = sent++;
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
