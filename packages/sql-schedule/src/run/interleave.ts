import { SqlError } from '@tikv-client/sql-session';
import type { Session, Step, StepOutcome } from '@tikv-client/sql-session';

/** What one session is to do next. */
export interface Move<Name extends string = string> {
  readonly session: Name;
  readonly sql: string;
}

export interface MoveResult {
  readonly outcome: StepOutcome;
  /** It had to wait for another session. */
  readonly waited: boolean;
  /** Place of its answer among all answers, from 0. */
  readonly answered: number;
}

export interface Interleaved {
  /** By the place of the move. Undefined for what came after the end of its transaction. */
  readonly made: readonly (MoveResult | undefined)[];
  /** Sessions whose transaction the server gave up, and with what. */
  readonly aborted: ReadonlyMap<string, SqlError>;
}

/**
 * Makes moves in their order, as far as the server lets them: while one session waits, the others go on. A transaction that is refused
 * (a conflict, a deadlock, a lock wait that took too long) is rolled back, and its session does nothing more.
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
  /** Whoever was let go by the last move answers before the next one. */
  const settle = async (): Promise<void> => {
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
    await settle();
  }
  for (const [session, { place, step }] of waiting) await finish(session, place, step, true);
  return { made, aborted };
}

function endsTransaction(error: SqlError): boolean {
  return error.class === 'conflict' || error.class === 'lock-timeout' || error.class === 'schema-changed';
}
