import { SqlError } from '@tikv-client/sql-session';
import type { Session, Step, StepOutcome } from '@tikv-client/sql-session';

/** One statement of one session in an interleaving. */
export interface Move<Name extends string = string> {
  /** The session's name. */
  readonly session: Name;
  /** The SQL text. */
  readonly sql: string;
}

/** What happened when a move was executed. */
export interface MoveResult {
  /** The statement's result or error. */
  readonly outcome: StepOutcome;
  /** Whether the statement waited for another session. */
  readonly waited: boolean;
  /** The position of its response among all responses, starting at 0. */
  readonly answered: number;
}

/** The result of {@link interleave}. */
export interface Interleaved {
  /** The result of each move, by index. Undefined for a move skipped because its transaction was aborted. */
  readonly made: readonly (MoveResult | undefined)[];
  /** The sessions whose transaction the server aborted, each with its error. */
  readonly aborted: ReadonlyMap<string, SqlError>;
}

/**
 * Executes moves in order as far as locks allow: while one session is blocked, the others continue.
 *
 * A transaction that fails with a conflict, deadlock, lock wait timeout or schema change is rolled back, and its
 * session's remaining moves are skipped. Any other error rejects.
 */
export async function interleave<Name extends string>(
  sessions: Readonly<Record<Name, Session>>,
  moves: readonly Move<Name>[],
): Promise<Interleaved> {
  const made: (MoveResult | undefined)[] = moves.map(() => undefined);
  const aborted = new Map<string, SqlError>();
  const waiting = new Map<Name, { readonly place: number; readonly step: Step }>();
  let answered = 0;
  const left = moves.map((move, place) => ({ ...move, place }));

  const finish = async (session: Name, place: number, step: Step, waited: boolean): Promise<void> => {
    waiting.delete(session);
    const outcome = await step.outcome();
    made[place] = { outcome, waited, answered: answered++ };
    if (outcome.ok) return;
    if (!(outcome.error instanceof SqlError) || !endsTransaction(outcome.error)) throw outcome.error;
    aborted.set(session, outcome.error);
    await sessions[session].query('ROLLBACK');
  };
  /** Collects the results of statements that the last move unblocked, before the next move starts. */
  const collectUnblocked = async (): Promise<void> => {
    const states = await Promise.all(
      [...waiting].map(async ([session, one]) => ({ session, ...one, free: !(await one.step.blocked()) })),
    );
    for (const { session, place, step, free } of states) if (free) await finish(session, place, step, true);
  };

  while (left.length > 0) {
    const next = left.findIndex(({ session }) => !waiting.has(session));
    if (next < 0) await Promise.race([...waiting.values()].map(({ step }) => step.outcome()));
    for (const { session, sql, place } of next < 0 ? [] : left.splice(next, 1)) {
      if (aborted.has(session)) continue;
      const step = sessions[session].start(sql);
      if (await step.blocked()) waiting.set(session, { place, step });
      else await finish(session, place, step, false);
    }
    await collectUnblocked();
  }
  for (const [session, { place, step }] of waiting) await finish(session, place, step, true);
  return { made, aborted };
}

function endsTransaction(error: SqlError): boolean {
  return error.class === 'conflict' || error.class === 'lock-timeout' || error.class === 'schema-changed';
}
