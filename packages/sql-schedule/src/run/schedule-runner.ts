import { systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { openSessions, SessionError, SqlError } from '@tikv-client/sql-session';
import type {
  LockWait,
  Session,
  SessionOptions,
  SqlConnection,
  SqlServer,
  SqlValue,
  Step,
  StepOutcome,
} from '@tikv-client/sql-session';
import { BlockerCheck } from './blocker-check.js';
import { cancelWaits } from './cancel-waits.js';
import {
  describeExpectations,
  describeOutcome,
  describeWait,
  fits,
  isResponse,
  waitFits,
} from '../syntax/expectation.js';
import { HeldChanges } from './held-changes.js';
import type { ChangeAction } from '../syntax/change-action.js';
import type { Expectation } from '../syntax/expectation.js';
import type { QueryLine, Schedule, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import type { Sandbox } from '../sandbox/sandbox.js';
import { ScheduleError } from './schedule-run.js';
import type { FoundAnswer, RunScheduleOptions, ScheduleRun, ScheduleWarning, SentStatement } from './schedule-run.js';
import { expectedUnder, isSkipped, settingStatements } from './session-settings.js';

/** An unexpected wait that ends within this time is ignored. */
const transientWaitMs = 500;
/**
 * How much longer a statement must stay pending before it is recorded as waiting, if the server's lock views (its
 * system tables of lock waits) do not confirm the wait.
 */
const silenceMs = 2_000;

const syntaxError = 1064;
const noSchemaSelected = 1046;
const syntaxErrorAdvice =
  'valid SQL for this server, one statement per line (to test for the syntax error, append => error 1064)';

interface Waiting {
  readonly step: Step;
  readonly serverId: number;
  readonly line: ScheduleLine;
  readonly wait: LockWait;
  readonly blockerCheck: BlockerCheck | undefined;
}

/** Runs the lines of a schedule once, and compares every result. */
export class ScheduleRunner {
  readonly #server: SqlServer;
  readonly #schedule: Schedule;
  readonly #observer: SqlConnection;
  readonly #sandbox: Sandbox;
  readonly #options: RunScheduleOptions;
  readonly #clock: Clock;
  readonly #values = new Map<string, SqlValue>();
  readonly #waiting = new Map<string, Waiting>();
  readonly #outcomes: { readonly session: string; readonly outcome: StepOutcome }[] = [];
  readonly #transcript: string[] = [];
  readonly #found: FoundAnswer[] = [];
  readonly #warnings: ScheduleWarning[] = [];
  /**
   * The statement sent for each line. For a line that only states a result (`B: => …`), it is the blocked statement.
   */
  readonly #sent = new Map<object, SentStatement>();
  #checks = 0;
  #nameOf: (serverId: number) => string | undefined = () => undefined;

  constructor(
    server: SqlServer,
    schedule: Schedule,
    observer: SqlConnection,
    sandbox: Sandbox,
    options: RunScheduleOptions,
  ) {
    this.#server = server;
    this.#schedule = schedule;
    this.#observer = observer;
    this.#sandbox = sandbox;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
  }

  async run(): Promise<ScheduleRun> {
    const { title, setup, lines, finally: last, always, exactlyOne } = this.#schedule;
    for (const statement of this.#sandbox.prepare) await this.#observer.query(statement);
    for (const line of setup) {
      if (isSkipped(this.#expected(line.variants))) continue;
      await this.#query(line);
      // A setup line counts as a check only if it states an expectation.
      if (line.variants.length > 0) this.#countCheck();
    }
    const names = [...new Set(lines.map(({ session }) => session))];
    const database = this.#sandbox.startDatabase;
    const { isolation, timeoutMs, signal, observe } = this.#options;
    const prepare = [...this.#sandbox.prepare, ...settingStatements(this.#options)];
    const options: SessionOptions = { database, isolation, prepare, timeoutMs, signal, observe };
    {
      await using sessions = await openSessions(this.#server, names, { ...options, clock: this.#clock });
      await using changes = new HeldChanges(this.#server, sessions, { clock: this.#clock, signal, timeoutMs });
      this.#nameOf = (serverId) => names.find((name) => sessions[name]?.serverId === serverId);
      for (const line of lines) {
        const session = sessions[line.session];
        const expected = this.#expected(line.variants);
        if (session === undefined || isSkipped(expected)) continue;
        if (line.type === 'answer') await this.#awaitBlocked(line, expected);
        else {
          this.#failIfUnblockedEarly(line);
          this.#noteActivity(line);
          if (line.type === 'statement')
            await (line.change === undefined
              ? this.#statement(line, expected, session)
              : this.#change(line, line.change, expected, changes));
          else {
            if (line.event === 'drop') session.drop();
            else await (line.event === 'release' ? session.reset() : session.reconnect());
            this.#transcript.push(line.text);
          }
        }
        await this.#recordUnblocked(line);
        for (const rule of always) await this.#check(rule);
      }
      await this.#endInWaits();
      await changes.end();
    }
    for (const line of [...last, ...always]) await this.#check(line);
    for (const { sessions, ...line } of exactlyOne) {
      const expected = this.#expected(line.variants);
      if (isSkipped(expected)) continue;
      const had = sessions.filter((name) =>
        this.#outcomes.some(({ session, outcome }) => session === name && this.#fits(outcome, expected)),
      );
      if (had.length !== 1)
        this.#fail(line, `exactly one: ${describeExpectations(expected)}`, had.join(', ') || 'none');
      this.#options.onCheck?.();
    }
    return {
      title,
      text: this.#transcript.join('\n'),
      answers: this.#checks,
      found: this.#found,
      values: this.#values,
      warnings: this.#warnings,
    };
  }

  async #statement(
    line: ScheduleLine & { readonly type: 'statement' },
    expected: readonly Expectation[],
    session: Session,
  ): Promise<void> {
    const pending = this.#waiting.get(line.session);
    if (pending !== undefined) await this.#failStillBlocked(pending, line);
    const deadline = this.#clock.monotonic() + (this.#options.timeoutMs ?? 30_000);
    for (;;) {
      const step = session.start(this.#statementOf(line, line.session), { loseResponse: line.loseAnswer });
      const wait = await this.#waitOf(step, expected);
      if (wait !== undefined) {
        if (waitFits(wait, expected, this.#nameOf))
          return this.#beginWait({ line, step, wait, serverId: session.serverId }, expected);
        if (!(await this.#endsWithin(step, transientWaitMs)))
          this.#fail(line, describeExpectations(expected), describeWait(wait, this.#nameOf));
      }
      const outcome = await step.outcome();
      if (!line.eventually || this.#fits(outcome, expected) || this.#clock.monotonic() >= deadline) {
        this.#checkOutcome(line, outcome, expected);
        return;
      }
      await this.#clock.sleep(10, this.#options.signal);
    }
  }

  async #change(
    line: ScheduleLine & { readonly type: 'statement' },
    action: ChangeAction,
    expected: readonly Expectation[],
    changes: HeldChanges,
  ): Promise<void> {
    for (const name of [line.session, ...(action.type === 'hold' ? action.previous : [])]) {
      const pending = this.#waiting.get(name);
      if (pending !== undefined) await this.#failStillBlocked(pending, line);
    }
    const statement = line.sql === '' ? '' : this.#statementOf(line, line.session);
    const outcome = await changes.run(line.session, action, statement).catch((error: unknown) => {
      if (!(error instanceof SessionError)) throw error;
      return this.#fail(
        line,
        action.type === 'hold' ? (action.state ?? 'the next step') : 'done',
        error.message.slice(`${error.session}: `.length),
      );
    });
    this.#checkOutcome(line, outcome, expected);
  }

  /**
   * Returns the statement's lock wait. A wait of kind `unknown` is inferred only from the lack of a response. It counts
   * if the line expects a wait, or if the line is being recorded and the statement stays pending for `silenceMs`.
   */
  async #waitOf(step: Step, expected: readonly Expectation[]): Promise<LockWait | undefined> {
    const wait = await step.waitsFor();
    if (wait?.kind !== 'unknown' || expected.some(({ type }) => type === 'waits')) return wait;
    const isRecorded = expected.some(({ type }) => type === 'anything');
    return isRecorded && !(await this.#endsWithin(step, silenceMs)) ? wait : undefined;
  }

  async #endsWithin(step: Step, ms: number): Promise<boolean> {
    const deadline = this.#clock.monotonic() + ms;
    await waitWithin(step.outcome(), this.#clock, { deadline }, () => new Error('still running')).catch(
      () => undefined,
    );
    return step.ended;
  }

  #beginWait(blocked: Omit<Waiting, 'blockerCheck'>, expected: readonly Expectation[]): void {
    const { line, wait } = blocked;
    this.#waiting.set(line.session, { ...blocked, blockerCheck: BlockerCheck.of(wait, expected) });
    if (this.#waiting.size > 1) for (const { blockerCheck } of this.#waiting.values()) blockerCheck?.noteDisturbance();
    if (wait.kind === 'unknown')
      this.#warn(
        line,
        'the wait cannot be distinguished from a slow statement: no lock view reports it (the user may lack the PROCESS privilege, and TiDB omits some waits)',
      );
    this.#options.onCheck?.();
    this.#transcribe(line, describeWait(wait, this.#nameOf), expected);
  }

  async #awaitBlocked(line: ScheduleLine, expected: readonly Expectation[]): Promise<void> {
    const waiting = this.#waiting.get(line.session);
    // The statement did not block on this server.
    if (waiting === undefined) return;
    this.#waiting.delete(line.session);
    const outcome = await waiting.step.outcome();
    this.#checkBlocker(waiting, outcome);
    this.#sent.set(line, waiting.step);
    this.#checkOutcome(line, outcome, expected);
  }

  #noteActivity(line: ScheduleLine): void {
    const kills = line.type === 'statement' && /\bkill\b/i.test(line.sql);
    for (const { blockerCheck } of this.#waiting.values())
      if (kills) blockerCheck?.noteDisturbance();
      else blockerCheck?.noteActivity(line.session);
  }

  #checkBlocker({ line, wait, blockerCheck }: Waiting, outcome: StepOutcome): void {
    if (blockerCheck === undefined) return;
    const verdict = blockerCheck.verdict(outcome);
    const expected = describeExpectations(this.#expected(line.variants));
    if (verdict === 'refuted')
      this.#fail(
        line,
        expected,
        `${describeWait(wait, this.#nameOf)} until a line of ${blockerCheck.active.join(' or ')}`,
      );
    // Do not warn when replaying a recording. It does not store blockers, which were checked when it was made.
    if (verdict === 'unverified' && this.#server.hasRecorded === undefined)
      this.#warn(
        line,
        `the blocker in "${expected}" cannot be checked: the server does not report who holds this lock`,
      );
  }

  /**
   * Checks that the statements without a result line are still blocked after the last line, and cancels them. Locks can
   * outlast the line that releases them, for example after a disconnect, so the waits must last `transientWaitMs` more.
   */
  async #endInWaits(): Promise<void> {
    const deadline = this.#clock.monotonic() + transientWaitMs;
    for (const { step } of this.#waiting.values()) await this.#endsWithin(step, deadline - this.#clock.monotonic());
    this.#options.signal?.throwIfAborted();
    const last = this.#schedule.lines.at(-1);
    if (last !== undefined) await this.#recordUnblocked(last);
    const blocked: Waiting[] = [];
    for (const waiting of this.#waiting.values()) {
      const { step, line } = waiting;
      if (!step.ended) blocked.push(waiting);
      else {
        const outcome = await step.outcome();
        // A lock timeout also shows that no line released the lock.
        if (!outcome.ok && outcome.error instanceof SqlError && outcome.error.class === 'lock-timeout') continue;
        const result = this.#describe(outcome);
        this.#fail(line, 'a wait until the end', `${result}; if that is right, add "${line.session}: => ${result}"`);
      }
    }
    for (const { line } of await cancelWaits(this.#server, blocked, this.#clock))
      this.#warn(line, 'the blocked statement could not be cancelled at the end, so it may have taken effect');
    for (const waiting of this.#waiting.values()) this.#checkBlocker(waiting, { ok: false, error: undefined });
  }

  /** Fails because a statement is still blocked when its session reaches `next`. */
  async #failStillBlocked({ step, line, wait }: Waiting, next: ScheduleLine): Promise<never> {
    // The blocker may have changed since the wait began.
    const now = (await step.waitsFor()) ?? wait;
    const names = now.blockers.map(this.#nameOf).filter((name) => name !== undefined);
    const end = `a line in which ${names.join(' and ') || 'the lock holder'} ends the transaction`;
    return this.#fail(
      line,
      `a result before "${next.text}"`,
      `still ${describeWait(now, this.#nameOf)}; move "${next.text}" below ${end}`,
    );
  }

  /**
   * While recording, collects the results of statements that became unblocked, unless a later line states the result.
   */
  async #recordUnblocked(after: ScheduleLine): Promise<void> {
    for (const [session, waiting] of this.#waiting) {
      const { step, line } = waiting;
      const { lines, isRecorded = false } = this.#schedule;
      const hasResultLine = lines.find((one) => one.session === session && one.number > line.number)?.type === 'answer';
      if (!isRecorded || hasResultLine || (await step.blocked())) continue;
      this.#waiting.delete(session);
      const outcome = await step.outcome();
      this.#checkBlocker(waiting, outcome);
      this.#checkRecordable(line, outcome);
      this.#reportResult(line, outcome);
      this.#outcomes.push({ session, outcome });
      const text = `${session}: => ${this.#describe(outcome)}`;
      this.#transcript.push(text);
      this.#found.push({ line: after.until, text, late: true });
    }
  }

  #checkOutcome(line: ScheduleLine, outcome: StepOutcome, expected: readonly Expectation[]): void {
    this.#outcomes.push({ session: line.session, outcome });
    this.#compare(line, outcome, expected);
    this.#countCheck();
    this.#transcribe(line, this.#describe(outcome), expected);
  }

  #compare(line: ScheduleLine | QueryLine, outcome: StepOutcome, expected: readonly Expectation[]): void {
    this.#reportResult(line, outcome);
    // Recording a syntax error would turn a typo into a passing test.
    const isSyntaxError = !outcome.ok && outcome.error instanceof SqlError && outcome.error.errno === syntaxError;
    if (isSyntaxError && expected.some(({ type }) => type === 'anything'))
      this.#fail(line, syntaxErrorAdvice, describeOutcome(outcome));
    if (expected.some(({ type }) => type === 'anything')) this.#checkRecordable(line, outcome);
    if (this.#fits(outcome, expected)) return;
    // Add the server's message to the error number if the line expected no error, or a certain message.
    const needsMessage = expected.some((one) => one.type === 'done' || (one.type === 'error' && 'text' in one));
    const error = !outcome.ok && isResponse(outcome) && outcome.error instanceof SqlError ? outcome.error : undefined;
    const explanation = needsMessage && error !== undefined ? ` (${this.#sandbox.shown(error.serverMessage)})` : '';
    this.#fail(line, describeExpectations(expected), this.#describe(outcome), explanation);
  }

  /**
   * Fails if there is no response to record. Warns if an error such as a missing table or privilege is recorded as the
   * expected result. Such an error is usually a mistake in the schedule, and the test would keep passing with it.
   */
  #checkRecordable(line: ScheduleLine | QueryLine, outcome: StepOutcome): void {
    if (!isResponse(outcome)) {
      this.#options.signal?.throwIfAborted();
      this.#fail(line, 'a result to record', this.#describe(outcome));
    }
    if (outcome.ok || !(outcome.error instanceof SqlError)) return;
    const { errno, serverMessage } = outcome.error;
    if (outcome.error.class === 'statement' || errno === noSchemaSelected)
      this.#warn(
        line,
        `error ${errno} (${this.#sandbox.shown(serverMessage)}) was recorded as the expected result; check the statement and the setup`,
      );
  }

  #reportResult({ number: line }: { readonly number: number }, outcome: StepOutcome): void {
    const { onResult } = this.#options;
    if (outcome.ok) onResult?.({ line, columns: outcome.result.columns });
    else if (isResponse(outcome) && outcome.error instanceof SqlError) {
      const { errno: code, serverMessage } = outcome.error;
      onResult?.({ line, columns: [], error: { code, message: this.#sandbox.shown(serverMessage) } });
    }
  }

  #warn({ number }: { readonly number: number }, message: string): void {
    this.#warnings.push({ line: number, message });
    this.#options.onWarning?.({ line: number, message });
  }

  #countCheck(): void {
    this.#checks++;
    this.#options.onCheck?.();
  }

  #fits(outcome: StepOutcome, expected: readonly Expectation[]): boolean {
    return fits(outcome, expected, this.#values, this.#sandbox.shown);
  }

  #describe(outcome: StepOutcome): string {
    return describeOutcome(outcome, this.#sandbox.shown);
  }

  #statementOf(line: QueryLine, session: string): string {
    const statement = this.#sandbox.statementOf(line, this.#values, (id) => this.#nameOf(id) !== undefined);
    this.#sent.set(line, { session, statement });
    return statement;
  }

  #transcribe(line: ScheduleLine | QueryLine, answer: string, expected: readonly Expectation[]): void {
    this.#transcript.push(`${line.text} => ${answer}`);
    const isRecording = expected.some(({ type }) => type === 'anything');
    // Omit the obvious result of transaction control and DDL statements.
    if (
      isRecording &&
      !(
        answer === '0 changed' && /: (?:BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|SET|CREATE|ALTER|DROP)\b/i.test(line.text)
      )
    )
      this.#found.push({ line: line.until, text: answer, late: false });
  }

  /** A blocked statement must stay blocked until the line that states its result. */
  #failIfUnblockedEarly(next: ScheduleLine): void {
    for (const { step, line } of this.#waiting.values())
      if (step.ended) this.#fail(line, `a wait beyond "${next.text}"`, 'it finished earlier');
  }

  async #check(line: QueryLine): Promise<void> {
    if (isSkipped(this.#expected(line.variants))) return;
    await this.#query(line);
    this.#countCheck();
  }

  async #query(line: QueryLine): Promise<void> {
    const { signal } = this.#options;
    const outcome = await this.#observer.query(this.#statementOf(line, 'observer'), { signal }).then(
      (result): StepOutcome => ({ ok: true, result }),
      (error: unknown): StepOutcome => ({ ok: false, error }),
    );
    signal?.throwIfAborted();
    const expected = this.#expected(line.variants);
    this.#compare(line, outcome, expected);
    if (expected.some(({ type }) => type === 'anything')) this.#transcribe(line, this.#describe(outcome), expected);
  }

  #expected(variants: readonly Variant[]): readonly Expectation[] {
    return expectedUnder(this.#server, this.#options, variants);
  }

  #fail(line: { number: number; text: string }, expected: string, actual: string, explanation = ''): never {
    const sent = this.#sent.get(line);
    throw new ScheduleError(this.#schedule.title, line, expected, actual, {
      so: this.#transcript.map((entry) => `  ${entry}`).join('\n'),
      found: [...this.#found],
      explanation,
      sent: sent && { session: sent.session, statement: sent.statement },
    });
  }
}
