import { systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { openSessions, SqlError } from '@tikv-client/sql-session';
import type {
  LockWait,
  SessionOptions,
  SqlConnection,
  SqlServer,
  SqlValue,
  Step,
  StepOutcome,
} from '@tikv-client/sql-session';
import { BlockerCheck } from './blocker-check.js';
import { describeExpectations, describeOutcome, describeWait, fits, waitFits } from '../syntax/expectation.js';
import type { Expectation } from '../syntax/expectation.js';
import type { QueryLine, Schedule, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import type { Sandbox } from '../sandbox/sandbox.js';
import { ScheduleError } from './schedule-run.js';
import type { FoundAnswer, RunScheduleOptions, ScheduleRun, ScheduleWarning, SentStatement } from './schedule-run.js';

/** A wait that nobody expected may be over in a moment: then it was none. */
const passingMs = 500;
/** How much longer a statement must be silent before a wait is recorded that no lock view confirms. */
const silenceMs = 2_000;

const syntaxError = 1064;
const noSchemaSelected = 1046;
const unreadAdvice =
  'SQL that this server can read, one statement a line (if the refusal is what you test, write => error 1064 behind it)';

interface Waiting {
  readonly step: Step;
  readonly line: ScheduleLine;
  readonly wait: LockWait;
  readonly blockerCheck: BlockerCheck | undefined;
}

/** Runs the lines of a schedule once, and compares every result. */
export class Player {
  readonly #server: SqlServer;
  readonly #schedule: Schedule;
  readonly #observer: SqlConnection;
  readonly #sandbox: Sandbox;
  readonly #options: RunScheduleOptions;
  readonly #clock: Clock;
  readonly #facts: ReadonlySet<string>;
  readonly #values = new Map<string, SqlValue>();
  readonly #waiting = new Map<string, Waiting>();
  readonly #outcomes: { readonly session: string; readonly outcome: StepOutcome }[] = [];
  readonly #told: string[] = [];
  readonly #found: FoundAnswer[] = [];
  readonly #warnings: ScheduleWarning[] = [];
  /** By line. A line that only has a result refers to the statement that was blocked. */
  readonly #sent = new Map<object, SentStatement>();
  #answers = 0;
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
    const settings = Object.entries(options.settings ?? {}).map(([name, value]) => `${name}=${value}`.toLowerCase());
    this.#facts = new Set([server.product, (options.isolation ?? 'repeatable read').toLowerCase(), ...settings]);
  }

  async play(): Promise<ScheduleRun> {
    const { title, setup, lines, finally: last, always, exactlyOne } = this.#schedule;
    for (const line of setup) {
      await this.#look(line);
      // That they succeed shows nothing of what is tested.
      if (line.variants.length > 0) this.#countAnswer();
    }
    const names = [...new Set(lines.map(({ session }) => session))];
    const database = this.#sandbox.startDatabase;
    const { isolation, settings = {}, timeoutMs, signal, observe } = this.#options;
    const prepare = Object.entries(settings).map(([name, value]) => `SET SESSION ${name} = ${value}`);
    const options: SessionOptions = { database, isolation, prepare, timeoutMs, signal, observe };
    {
      await using sessions = await openSessions(this.#server, names, { ...options, clock: this.#clock });
      this.#nameOf = (serverId) => names.find((name) => sessions[name]?.serverId === serverId);
      for (const line of lines) {
        const session = sessions[line.session];
        const expected = this.#expected(line.variants);
        if (session === undefined || expected.some(({ type }) => type === 'skipped')) continue;
        if (line.type === 'answer') await this.#answer(line, expected);
        else {
          this.#refuseEarly(line);
          this.#noteActivity(line);
          if (line.type === 'statement')
            await this.#statement(line, expected, (sql) => session.start(sql, { loseAnswer: line.loseAnswer }));
          else {
            if (line.event === 'drop') session.drop();
            else await (line.event === 'release' ? session.reset() : session.reconnect());
            this.#told.push(line.text);
          }
        }
        await this.#gather(line);
        for (const rule of always) await this.#check(rule);
      }
      const [left] = this.#waiting.values();
      if (left !== undefined) await this.#refuseWait(left);
    }
    for (const line of [...last, ...always]) await this.#check(line);
    for (const { sessions, ...line } of exactlyOne) {
      const expected = this.#expected(line.variants);
      if (expected.some(({ type }) => type === 'skipped')) continue;
      const had = sessions.filter((name) =>
        this.#outcomes.some(({ session, outcome }) => session === name && this.#fits(outcome, expected)),
      );
      if (had.length !== 1)
        this.#refuse(line, `exactly one: ${describeExpectations(expected)}`, had.join(', ') || 'none');
      this.#options.onCheck?.();
    }
    return {
      title,
      text: this.#told.join('\n'),
      answers: this.#answers,
      found: this.#found,
      values: this.#values,
      warnings: this.#warnings,
    };
  }

  async #statement(
    line: ScheduleLine & { readonly type: 'statement' },
    expected: readonly Expectation[],
    start: (sql: string) => Step,
  ): Promise<void> {
    const pending = this.#waiting.get(line.session);
    if (pending !== undefined) await this.#refuseWait(pending, line);
    const deadline = this.#clock.monotonic() + (this.#options.timeoutMs ?? 30_000);
    for (;;) {
      const step = start(this.#statementOf(line, line.session));
      const wait = await this.#waitOf(step, expected);
      if (wait !== undefined) {
        if (waitFits(wait, expected, this.#nameOf)) return this.#beginWait(line, step, wait, expected);
        if (!(await this.#endsWithin(step, passingMs)))
          this.#refuse(line, describeExpectations(expected), describeWait(wait, this.#nameOf));
      }
      const outcome = await step.outcome();
      if (!line.eventually || this.#fits(outcome, expected) || this.#clock.monotonic() >= deadline) {
        this.#judge(line, outcome, expected);
        return;
      }
      await this.#clock.sleep(10, this.#options.signal);
    }
  }

  /** What a statement waits for. Silence alone counts only where the line expects a wait, or records one. */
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

  #beginWait(line: ScheduleLine, step: Step, wait: LockWait, expected: readonly Expectation[]): void {
    this.#waiting.set(line.session, { step, line, wait, blockerCheck: BlockerCheck.of(wait, expected) });
    if (this.#waiting.size > 1) for (const { blockerCheck } of this.#waiting.values()) blockerCheck?.noteDisturbance();
    if (wait.kind === 'unknown')
      this.#warn(
        line,
        'the wait cannot be told from a slow statement: no lock view reports it (the user may lack the PROCESS privilege)',
      );
    this.#options.onCheck?.();
    this.#tell(line, describeWait(wait, this.#nameOf), expected);
  }

  async #answer(line: ScheduleLine, expected: readonly Expectation[]): Promise<void> {
    const waiting = this.#waiting.get(line.session);
    // On this server it did not have to wait.
    if (waiting === undefined) return;
    this.#waiting.delete(line.session);
    const outcome = await waiting.step.outcome();
    this.#checkBlocker(waiting, outcome);
    this.#sent.set(line, waiting.step);
    this.#judge(line, outcome, expected);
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
      this.#refuse(
        line,
        expected,
        `${describeWait(wait, this.#nameOf)} until a line of ${blockerCheck.active.join(' or ')}`,
      );
    // A recording does not store blockers. They were checked when it was made.
    if (verdict === 'unverified' && this.#server.hasRecorded === undefined)
      this.#warn(
        line,
        `the blocker in "${expected}" cannot be checked: the server does not report who holds this lock`,
      );
  }

  /** `next`: what its session is to do although it waits. Without: all lines were played. */
  async #refuseWait({ step, line, wait }: Waiting, next?: ScheduleLine): Promise<never> {
    // By now it may be another one that it waits for.
    const now = (await step.waitsFor()) ?? wait;
    const names = now.blockers.map(this.#nameOf).filter((name) => name !== undefined);
    const end = `a line with which ${names.join(' and ') || 'whoever holds the lock'} ends the transaction`;
    return this.#refuse(
      line,
      `an answer before ${next === undefined ? 'the end' : `"${next.text}"`}`,
      `still ${describeWait(now, this.#nameOf)}; ${next === undefined ? `add ${end}` : `move "${next.text}" below ${end}`}`,
    );
  }

  /** While recording, answers of what waited are taken down as they come, but for those that a line tells. */
  async #gather(after: ScheduleLine): Promise<void> {
    for (const [session, waiting] of this.#waiting) {
      const { step, line } = waiting;
      const { lines, isRecorded = false } = this.#schedule;
      const isTold = lines.find((one) => one.session === session && one.number > line.number)?.type === 'answer';
      if (!isRecorded || isTold || (await step.blocked())) continue;
      this.#waiting.delete(session);
      const outcome = await step.outcome();
      this.#checkBlocker(waiting, outcome);
      this.#warnOfRecordedError(line, outcome);
      this.#outcomes.push({ session, outcome });
      const text = `${session}: => ${this.#describe(outcome)}`;
      this.#told.push(text);
      this.#found.push({ line: after.until, text, late: true });
    }
  }

  #judge(line: ScheduleLine, outcome: StepOutcome, expected: readonly Expectation[]): void {
    this.#outcomes.push({ session: line.session, outcome });
    this.#compare(line, outcome, expected);
    this.#countAnswer();
    this.#tell(line, this.#describe(outcome), expected);
  }

  #compare(line: ScheduleLine | QueryLine, outcome: StepOutcome, expected: readonly Expectation[]): void {
    // A recording would make a test of what was only mistyped.
    const isUnread = !outcome.ok && outcome.error instanceof SqlError && outcome.error.errno === syntaxError;
    if (isUnread && expected.some(({ type }) => type === 'anything'))
      this.#refuse(line, unreadAdvice, describeOutcome(outcome));
    if (expected.some(({ type }) => type === 'anything')) this.#warnOfRecordedError(line, outcome);
    if (this.#fits(outcome, expected)) return;
    // Nobody wrote what is to come, so nobody knows this number either.
    const isSurprise = !outcome.ok && outcome.error instanceof SqlError && expected.some(({ type }) => type === 'done');
    const explanation = isSurprise ? ` (${this.#sandbox.shown(outcome.error.serverMessage)})` : '';
    this.#refuse(line, describeExpectations(expected), this.#describe(outcome), explanation);
  }

  /** A missing table or privilege is rarely what a schedule is about. Once recorded, the error would pass forever. */
  #warnOfRecordedError(line: ScheduleLine | QueryLine, outcome: StepOutcome): void {
    if (outcome.ok || !(outcome.error instanceof SqlError)) return;
    const { errno, serverMessage } = outcome.error;
    if (outcome.error.class === 'statement' || errno === noSchemaSelected)
      this.#warn(
        line,
        `error ${errno} (${this.#sandbox.shown(serverMessage)}) was recorded as the expected result; check the statement and the setup`,
      );
  }

  #warn({ number }: { readonly number: number }, message: string): void {
    this.#warnings.push({ line: number, message });
    this.#options.onWarning?.({ line: number, message });
  }

  #countAnswer(): void {
    this.#answers++;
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

  #tell(line: ScheduleLine | QueryLine, answer: string, expected: readonly Expectation[]): void {
    this.#told.push(`${line.text} => ${answer}`);
    const isAsked = expected.some(({ type }) => type === 'anything');
    // That these succeed goes without saying.
    if (
      isAsked &&
      !(
        answer === '0 changed' && /: (?:BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|SET|CREATE|ALTER|DROP)\b/i.test(line.text)
      )
    )
      this.#found.push({ line: line.until, text: answer, late: false });
  }

  /** What waits is to wait until the line that tells its answer. */
  #refuseEarly(next: ScheduleLine): void {
    for (const { step, line } of this.#waiting.values())
      if (step.ended) this.#refuse(line, `a wait beyond "${next.text}"`, 'answered before');
  }

  async #check(line: QueryLine): Promise<void> {
    await this.#look(line);
    this.#countAnswer();
  }

  async #look(line: QueryLine): Promise<void> {
    const { signal } = this.#options;
    const outcome = await this.#observer.query(this.#statementOf(line, 'observer'), { signal }).then(
      (result): StepOutcome => ({ ok: true, result }),
      (error: unknown): StepOutcome => ({ ok: false, error }),
    );
    signal?.throwIfAborted();
    const expected = this.#expected(line.variants);
    this.#compare(line, outcome, expected);
    if (expected.some(({ type }) => type === 'anything')) this.#tell(line, this.#describe(outcome), expected);
  }

  #expected(variants: readonly Variant[]): readonly Expectation[] {
    return variants.findLast(({ when }) => when.every((fact) => this.#facts.has(fact)))?.expected ?? [{ type: 'done' }];
  }

  #refuse(line: { number: number; text: string }, expected: string, actual: string, explanation = ''): never {
    const sent = this.#sent.get(line);
    throw new ScheduleError(this.#schedule.title, line, expected, actual, {
      so: this.#told.map((told) => `  ${told}`).join('\n'),
      found: [...this.#found],
      explanation,
      sent: sent && { session: sent.session, statement: sent.statement },
    });
  }
}
