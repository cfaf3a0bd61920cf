import { basename, extname } from 'node:path';
import { InvalidArgumentError } from '@tikv-client/errors';
import { describeSandbox, parseSchedule, planSandbox, ScheduleSyntaxError } from '@tikv-client/sql-schedule';
import type { Permission, ResultDetails } from '@tikv-client/sql-schedule';
import {
  assertAllowed,
  compareOutput,
  describeReading,
  describeUnused,
  describeWarnings,
  detailsByStep,
  inFile,
  parsePermissions,
  readScheduleFile,
  withOriginal,
} from '@tikv-client/sql-schedule/internal';
import type { ScheduleFile } from '@tikv-client/sql-schedule/internal';
import { interleavingTest, scheduleTests, twoServerTest } from '@tikv-client/sql-test/internal';
import { checkNesting, readTextFile, TextFileError } from '@tikv-client/text-file';
import { settingsOfSides } from '../config/session-settings.js';
import { ModuleLoadError } from './load-module.js';
import type { TestModule } from './load-module.js';
import { rewriteFile } from './rewrite-file.js';
import { SavedSchedules } from './saved-schedules.js';

const maxBytes = 4 * 2 ** 20;
const maxParentheses = 200;

export interface ScheduleModule extends TestModule {
  /** How the file was read and what the sandbox does with it, for a dry run. */
  readonly describe: (allow: unknown) => { readonly lines: readonly string[]; readonly isAllowed: boolean };
  /** The printable list of the lines between a pasted bug report's steps that were ignored. Empty if there are none. */
  readonly unused: readonly string[];
  /** The printable list of doubts about how a pasted bug report was read. Empty if there are none. */
  readonly warnings: readonly string[];
  /**
   * Printable lines that compare this server's results with the output shown in a pasted bug report. Empty until
   * `--write-answers` has run it.
   */
  readonly comparison: () => readonly string[];
}

export function isScheduleModule(module: TestModule): module is ScheduleModule {
  return 'comparison' in module;
}

/** Whether an argument names a schedule or a pasted report. */
export function isSchedulePath(argument: string): boolean {
  return /\.(schedule|txt|md|sql)$/i.test(argument);
}

/**
 * Loads a schedule or a pasted report as a test named after the file. With `run.writeAnswers`, the test writes the
 * server's results into the file.
 *
 * @throws ModuleLoadError
 */
export function loadSchedule(path: string): ScheduleModule {
  const source = loading(path, () => readTextFile(path, { maxBytes }));
  const file = loading(path, () => {
    checkNesting(source, path, 'sql', maxParentheses);
    return readScheduleFile(source);
  });
  const { text, parsed, schedule, paste, lineOf } = file;
  const { lines, finally: last, always } = schedule;
  if (lines.length === 0) throw new ModuleLoadError(`${path} has no session statement, such as "A: SELECT 1"`);
  const expectsNothing = [...lines, ...last, ...always].every(({ variants }) => variants.length === 0);
  const name = basename(path, extname(path)).replaceAll(/[^\w.-]+/g, '-');
  const id = /^[a-z]/i.test(name) ? name : `schedule-${name}`;
  let comparison: readonly string[] = [];
  const onRecorded = (recorded: string, isComplete: boolean, details: readonly ResultDetails[]): void => {
    if (paste !== undefined)
      comparison = compareOutput(paste, parseSchedule(recorded), isComplete, detailsByStep(paste, parsed, details));
  };
  const rewrite = (recorded: string): void => {
    rewriteFile(path, paste === undefined ? recorded : withOriginal(recorded, comparison, source));
  };
  return {
    path,
    settings: {},
    describe(allow) {
      const plan = planSandbox(schedule, { allow: permissionsIn(allow) });
      const sandbox = describeSandbox(plan).map((line) => `  ${line}`);
      return {
        lines: [...describeReading(schedule, paste), ...(sandbox.length === 0 ? [] : ['Sandbox:', ...sandbox])],
        isAllowed: plan.rejections.length === 0,
      };
    },
    unused: paste === undefined ? [] : describeUnused(paste),
    warnings: paste === undefined ? [] : describeWarnings(paste),
    comparison: () => comparison,
    tests(values) {
      const allow = permissionsIn(values['run.allow']);
      const isReplay = typeof values['target'] === 'string' && values['target'].startsWith('replay:');
      // Only commands that run tests have the setting `run.writeAnswers`. `list` lacks it, and needs no sandbox check.
      const isRun = 'run.writeAnswers' in values;
      if (isRun && !isReplay) loading(path, () => assertAllowed(planSandbox(schedule, { allow })));
      const origin = { allow, file: path, lineOf, parsed };
      const settings = settingsOfSides(values);
      const maxOrders = Number(values['run.maxOrders']);
      if (values['run.against'] !== undefined) {
        const saved = new SavedSchedules(path, 'difference');
        const save = (difference: string, number: number): string => saved.write(difference, number);
        const timeoutMs = Number(values['run.timeout']);
        const clearSaved = (): void => saved.clear();
        return [
          loading(
            path,
            () => twoServerTest(id, schedule, { allow, maxOrders, settings, timeoutMs, clearSaved, save }),
            lineOf,
          ),
        ];
      }
      const exhaustive = values['run.allOrders'] === true;
      const orders = exhaustive ? maxOrders : values['run.interleavings'];
      if (typeof orders === 'number') {
        const write = (smallest: string): void => void new SavedSchedules(path, 'smallest').write(smallest);
        return [loading(path, () => interleavingTest(id, text, { ...origin, orders, exhaustive, write }), lineOf)];
      }
      const isWritten = values['run.writeAnswers'] === true;
      if (expectsNothing && !isWritten && isRun)
        throw new ModuleLoadError(
          `${path}: no line has an expected result (=> …); use --write-answers to record the server's results`,
        );
      return scheduleTests(id, text, {
        ...origin,
        suite: 'schedules',
        settings: settings[0],
        rewrite: isWritten ? rewrite : undefined,
        onRecorded,
      });
    },
  };
}

function permissionsIn(allow: unknown): readonly Permission[] {
  try {
    return parsePermissions(allow);
  } catch (error) {
    throw error instanceof InvalidArgumentError ? new ModuleLoadError(`--${error.message}`, { cause: error }) : error;
  }
}

/**
 * Converts a problem with the file to a ModuleLoadError. Pass `lineOf` if `work` reports line numbers of the converted
 * schedule.
 */
function loading<Result>(path: string, work: () => Result, lineOf?: ScheduleFile['lineOf']): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof TextFileError) throw new ModuleLoadError(error.message, { cause: error });
    if (!(error instanceof ScheduleSyntaxError)) throw error;
    throw new ModuleLoadError(`${path}: ${(lineOf === undefined ? error : inFile(error, lineOf)).message}`, {
      cause: error,
    });
  }
}
