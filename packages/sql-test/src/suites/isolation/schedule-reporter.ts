import { planSandbox } from '@tikv-client/sql-schedule';
import type { Permission, Schedule, ScheduleWarning } from '@tikv-client/sql-schedule';
import type { RunScheduleOptions, ScheduleError } from '@tikv-client/sql-schedule';
import { ExpectationError } from '../../suite/expectations.js';
import type { TestContext } from '../../suite/test.js';

/** A schedule's source file and permissions. */
export interface ScheduleSource {
  /** What the schedule may change outside its own schemas. Default: nothing. */
  readonly allow?: readonly Permission[] | undefined;
  readonly file?: string | undefined;
  /** Maps a line of the schedule to the line of the file that it was read from. */
  readonly lineOf?: ((line: number) => number) | undefined;
}

/** Whether the schedule would affect other tests, so that it must run alone. */
export function isExclusive(schedule: Schedule, { allow }: ScheduleSource): boolean {
  return schedule.needs.includes('global-read-lock') || planSandbox(schedule, { allow }).isExclusive;
}

/** Connects the runs of a schedule to one test: its limits, warnings, failures and clean-up. */
export class ScheduleReporter {
  readonly #t: TestContext;
  #source: ScheduleSource;
  readonly #undo = new Set<string>();

  constructor(t: TestContext, source: ScheduleSource) {
    this.#t = t;
    this.#source = source;
  }

  /**
   * The options for running the schedule. Each undo statement is also registered with the test's teardown, which runs
   * even after a timeout. The teardown reports the undo statements that fail, so `onCleanupFailure` skips them.
   */
  get options(): Pick<RunScheduleOptions, 'allow' | 'onUndo' | 'onCleanupFailure'> &
    Pick<TestContext, 'clock' | 'signal'> {
    const t = this.#t;
    return {
      allow: this.#source.allow,
      clock: t.clock,
      signal: t.signal,
      onUndo: (statement) => {
        if (!this.#undo.has(statement)) t.afterwards(statement);
        this.#undo.add(statement);
      },
      onCleanupFailure: (failure) => {
        if (![...this.#undo].some((statement) => failure.startsWith(statement))) t.warn(`clean-up failed: ${failure}`);
      },
    };
  }

  /**
   * Stops mapping line numbers. Call it once a pasted bug report's file has been replaced by the schedule converted
   * from it.
   */
  fileWasRewritten(): void {
    this.#source = { ...this.#source, lineOf: undefined };
  }

  warn({ line, message }: ScheduleWarning): void {
    this.#t.warn(`line ${this.lineOf(line)}: ${message}`);
  }

  lineOf(line: number): number {
    return this.#source.lineOf?.(line) ?? line;
  }

  /** Builds the test failure for a schedule error. `remark` follows the line number in the message. */
  failure(
    { line, text = '', expected, actual, explanation, sent }: Omit<ScheduleError, keyof Error | 'found'>,
    remark = '',
  ): ExpectationError {
    const source = { file: this.#source.file, line: this.lineOf(line), text };
    return new ExpectationError(`line ${source.line}${remark}`, expected, `${actual}${explanation}`, { source, sent });
  }
}
