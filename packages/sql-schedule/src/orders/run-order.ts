import type { Clock } from '@tikv-client/runtime';
import { openSessions, SqlError } from '@tikv-client/sql-session';
import type { SqlServer, SqlValue, Step, StepOutcome } from '@tikv-client/sql-session';
import { describeExpectations, describeOutcome, describeWait, fits } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { QueryLine, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import type { Sandbox } from '../sandbox/sandbox.js';

export type StatementLine = ScheduleLine & { readonly type: 'statement' };

/** What is played: the sessions' lines in the order in which they are to be sent, and what must hold. */
export interface Order {
  readonly setup: readonly QueryLine[];
  readonly lines: readonly StatementLine[];
  readonly always: readonly QueryLine[];
  readonly finally: readonly QueryLine[];
}

export interface PlayOrderOptions {
  /** Made anew for each play. */
  readonly database: string;
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock: Clock;
}

export interface PlayedOrder {
  /** The sessions' lines with their answers, as a schedule has them. */
  readonly told: readonly string[];
  /** The first rule that did not hold. */
  readonly broken?: { readonly rule: QueryLine; readonly expected: string; readonly actual: string } | undefined;
}

/**
 * Plays lines in this order as far as the server lets them: while a session waits, the others go on. One whose statement is refused gives its
 * transaction up and does nothing more, as a program does; `finally` is for plays in which all got through, `always` for every one. Rejects with
 * the SqlError of a statement that the server cannot read.
 */
export async function playOrder(
  server: SqlServer,
  order: Order,
  sandbox: Sandbox,
  options: PlayOrderOptions,
): Promise<PlayedOrder> {
  const { database, clock, signal, timeoutMs } = options;
  const names = [...new Set(order.lines.map(({ session }) => session))];
  const values = new Map<string, SqlValue>();
  const told: string[] = [];
  let broken: PlayedOrder['broken'];
  let refusals = 0;
  await using observer = await server.connect({ name: 'observer', signal });
  await observer.query(`DROP DATABASE IF EXISTS ${database}`);
  await observer.query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  await observer.query(`USE ${database}`);
  await sandbox.open(signal);
  let nameOf: (serverId: number) => string | undefined = () => undefined;
  const statementOf = (line: QueryLine): string => sandbox.statementOf(line, values, (id) => nameOf(id) !== undefined);
  for (const line of order.setup) await observer.query(statementOf(line), { signal });

  const look = async (rule: QueryLine): Promise<void> => {
    const outcome = await observer.query(statementOf(rule)).then(
      (result): StepOutcome => ({ ok: true, result }),
      (error: unknown): StepOutcome => ({ ok: false, error }),
    );
    const expected = expectedOf(rule.variants, server);
    if (!fits(outcome, expected, values, sandbox.shown))
      broken ??= { rule, expected: describeExpectations(expected), actual: describeOutcome(outcome, sandbox.shown) };
  };

  {
    await using sessions = await openSessions(server, names, {
      database: sandbox.startDatabase,
      clock,
      signal,
      timeoutMs,
    });
    nameOf = (id) => names.find((name) => sessions[name]?.serverId === id);
    const waiting = new Map<string, { readonly step: Step; readonly line: StatementLine }>();
    let left = [...order.lines];

    const take = async (step: Step, line: StatementLine): Promise<void> => {
      const { session } = line;
      const waited = waiting.delete(session);
      const outcome = await step.outcome();
      const expected = expectedOf(line.variants, server);
      const isExpected = fits(outcome, expected, values, sandbox.shown);
      // What names stand for is not the same in every play.
      const named = expected.some((one) => one.type === 'rows' && describeExpectations([one]).includes('$'));
      const answer = isExpected && named ? describeExpectations(expected) : describeOutcome(outcome, sandbox.shown);
      const isPlain = answer === '0 changed' && !waited;
      told.push(`${waited ? `${session}:` : line.text}${isPlain ? '' : ` => ${answer}`}`);
      if (outcome.ok || isExpected) return;
      if (!(outcome.error instanceof SqlError) || outcome.error.class === 'statement') throw outcome.error;
      refusals++;
      left = left.filter((one) => one.session !== session);
      await sessions[session]?.query('ROLLBACK');
      told.push(`${session}: ROLLBACK`);
    };
    /** Whoever was let go by the last line answers before the next one. */
    const settle = async (): Promise<void> => {
      for (const { step, line } of waiting.values()) if (!(await step.blocked())) await take(step, line);
      for (const rule of order.always) await look(rule);
    };

    while (left.length > 0 || waiting.size > 0) {
      const next = left.find(({ session }) => !waiting.has(session));
      if (next === undefined) await Promise.race([...waiting.values()].map(({ step }) => step.outcome()));
      else {
        left = left.filter((one) => one !== next);
        const step = sessions[next.session]!.start(statementOf(next));
        const wait = await step.waitsFor();
        if (wait === undefined) await take(step, next);
        else {
          waiting.set(next.session, { step, line: next });
          told.push(`${next.text} => ${describeWait(wait, nameOf)}`);
        }
      }
      await settle();
    }
  }
  if (refusals === 0) for (const rule of order.finally) await look(rule);
  return { told, broken };
}

function expectedOf(variants: readonly Variant[], { product }: SqlServer): readonly Expectation[] {
  const facts: readonly string[] = [product, 'repeatable read'];
  return variants.findLast(({ when }) => when.every((fact) => facts.includes(fact)))?.expected ?? [{ type: 'done' }];
}
