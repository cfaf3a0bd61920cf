import type { Clock } from '@tikv-client/runtime';
import { openSessions, SqlError } from '@tikv-client/sql-session';
import type { SqlServer, SqlValue, Step, StepOutcome } from '@tikv-client/sql-session';
import { describeExpectations, describeOutcome, describeWait, fits } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { QueryLine, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import type { Sandbox } from '../sandbox/sandbox.js';

export type StatementLine = ScheduleLine & { readonly type: 'statement' };

/** One interleaving: the sessions' lines in sending order, and the rules (`always:` and `finally:` lines) to check. */
export interface Order {
  readonly setup: readonly QueryLine[];
  readonly lines: readonly StatementLine[];
  readonly always: readonly QueryLine[];
  readonly finally: readonly QueryLine[];
}

/** Options of a single run of an interleaving. */
export interface RunOrderOptions {
  /** The schema to work in. It is dropped and recreated for each run. */
  readonly database: string;
  /** The statement timeout in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Cancels the run. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for timeouts. */
  readonly clock: Clock;
}

export interface OrderResult {
  /** The executed lines with their results, in schedule syntax. */
  readonly transcript: readonly string[];
  /** The first rule that did not hold. */
  readonly broken?: { readonly rule: QueryLine; readonly expected: string; readonly actual: string } | undefined;
}

/**
 * Runs lines in this order as far as locks allow: while one session is blocked, the others continue.
 *
 * A session whose statement fails unexpectedly rolls back and stops, as an application would. `always` rules are
 * checked after each line, and `finally` rules only if no session stopped. Rejects with the SqlError of an invalid
 * statement, unless its line expects that error.
 */
export async function runOrder(
  server: SqlServer,
  order: Order,
  sandbox: Sandbox,
  options: RunOrderOptions,
): Promise<OrderResult> {
  const { database, clock, signal, timeoutMs } = options;
  const names = [...new Set(order.lines.map(({ session }) => session))];
  const values = new Map<string, SqlValue>();
  const transcript: string[] = [];
  let broken: OrderResult['broken'];
  let aborts = 0;
  await using observer = await server.connect({ name: 'observer', signal });
  await observer.query(`DROP DATABASE IF EXISTS ${database}`);
  await observer.query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  await observer.query(`USE ${database}`);
  await sandbox.open(signal);
  for (const statement of sandbox.prepare) await observer.query(statement, { signal });
  let nameOf: (serverId: number) => string | undefined = () => undefined;
  const statementOf = (line: QueryLine): string => sandbox.statementOf(line, values, (id) => nameOf(id) !== undefined);
  for (const line of order.setup) await observer.query(statementOf(line), { signal });

  const check = async (rule: QueryLine): Promise<void> => {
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
      prepare: sandbox.prepare,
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
      // Captured values differ between runs, so the transcript shows the expectation with its `$name` placeholders.
      const named = expected.some((one) => one.type === 'rows' && describeExpectations([one]).includes('$'));
      const answer = isExpected && named ? describeExpectations(expected) : describeOutcome(outcome, sandbox.shown);
      const isPlain = answer === '0 changed' && !waited;
      transcript.push(`${waited ? `${session}:` : line.text}${isPlain ? '' : ` => ${answer}`}`);
      if (outcome.ok || isExpected) return;
      if (!(outcome.error instanceof SqlError) || outcome.error.class === 'statement') throw outcome.error;
      aborts++;
      left = left.filter((one) => one.session !== session);
      await sessions[session]?.query('ROLLBACK');
      transcript.push(`${session}: ROLLBACK`);
    };
    /** Collects the results of statements that the last line unblocked, before the next line starts. */
    const collectUnblocked = async (): Promise<void> => {
      for (const { step, line } of waiting.values()) if (!(await step.blocked())) await take(step, line);
      for (const rule of order.always) await check(rule);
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
          transcript.push(`${next.text} => ${describeWait(wait, nameOf)}`);
        }
      }
      await collectUnblocked();
    }
  }
  if (aborts === 0) for (const rule of order.finally) await check(rule);
  return { transcript, broken };
}

function expectedOf(variants: readonly Variant[], { product }: SqlServer): readonly Expectation[] {
  const facts: readonly string[] = [product, 'repeatable read'];
  return variants.findLast(({ when }) => when.every((fact) => facts.includes(fact)))?.expected ?? [{ type: 'done' }];
}
