import { systemClock } from '@tikv-client/runtime';
import { CapabilityMissingError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { parseSchedule } from '../syntax/parse-schedule.js';
import type { QueryLine, Schedule, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import { Player } from './schedule-runner.js';
import { splitComment } from '../syntax/quoted-text.js';
import { replayPermissions } from '../sandbox/permissions.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import { dropSchema, Sandbox } from '../sandbox/sandbox.js';
import { ScheduleError } from './schedule-run.js';
import type { FoundAnswer, RunScheduleOptions, ScheduleRun, ScheduleWarning } from './schedule-run.js';

export { ScheduleError };
export type { RunScheduleOptions, ScheduleRun };

/**
 * Plays a schedule: sessions do what its lines say, one after the other, and every answer is compared. Throws ScheduleError at the
 * first difference, ScheduleSyntaxError for text that cannot be read, CapabilityMissingError when the server cannot play it.
 * Throws SandboxError, before any statement is sent, for lines that could change the server outside the schedule's own schemas.
 */
export async function runSchedule(
  server: SqlServer,
  schedule: string | Schedule,
  options: RunScheduleOptions = {},
): Promise<ScheduleRun> {
  checkServer(server);
  const parsed = typeof schedule === 'object' ? schedule : parseSchedule(schedule);
  const missing = parsed.needs.find((capability) => !server.has(capability));
  if (missing !== undefined) throw new CapabilityMissingError(missing, server.version);
  const plan = planSandbox(
    parsed,
    server.hasRecorded === undefined ? options : { database: options.database, allow: replayPermissions },
  );
  assertAllowed(plan);
  const { clock = systemClock, signal, onUndo } = options;
  await using connection = await server.connect({ name: 'observer', signal });
  const uniqueName = `schedule_${connection.serverId}_${Math.trunc(clock.now())}`;
  const { database = uniqueName } = options;
  const sandbox = new Sandbox({ server, plan, database, uniqueName, clock, onUndo });
  const cleanupFailures: string[] = [];
  if (options.database === undefined) await connection.query(`CREATE DATABASE ${database}`);
  try {
    await sandbox.open(signal);
    await connection.query(`USE ${database}`);
    return { ...(await new Player(server, parsed, connection, sandbox, options).play()), cleanupFailures };
  } finally {
    // Setup may have left a transaction or a lock open, which would block the clean-up.
    await connection.close();
    cleanupFailures.push(...(await sandbox.close()));
    if (options.database === undefined) cleanupFailures.push(...(await dropSchema(server, database)));
    for (const failure of cleanupFailures) options.onCleanupFailure?.(failure);
  }
}

/**
 * Plays a schedule that expects nothing yet and gives its text back with the answers that came: what two people saw in their terminals
 * becomes a test. Lines that do expect something are held to it, and stay as they are.
 */
export async function recordSchedule(
  server: SqlServer,
  schedule: string,
  options: RunScheduleOptions = {},
): Promise<string> {
  const parsed = parseSchedule(schedule);
  const open: Variant = { when: [], expected: [{ type: 'anything' }] };
  const opened = <Asked extends ScheduleLine | QueryLine>(line: Asked): Asked =>
    line.variants.length > 0 ? line : { ...line, variants: [open] };
  const asking: Schedule = {
    ...parsed,
    isRecorded: true,
    lines: parsed.lines.map(opened),
    finally: parsed.finally.map(opened),
  };
  const warnings: ScheduleWarning[] = [];
  let found: readonly FoundAnswer[] = [];
  try {
    ({ found } = await runSchedule(server, asking, { ...options, onWarning: (warning) => warnings.push(warning) }));
    return writeAnswers(schedule, found);
  } catch (error) {
    if (error instanceof ScheduleError) ({ found } = error);
    throw error;
  } finally {
    for (const { line, message } of warnings) options.onWarning?.({ line: lineAfterWriting(line, found), message });
  }
}

/** The number that a line has once these answers are written into its schedule. */
export function lineAfterWriting(line: number, found: readonly FoundAnswer[]): number {
  return line + found.filter((answer) => answer.late && answer.line < line).length;
}

/** The text of a schedule with answers that came. Throws ScheduleSyntaxError rather than give what cannot be read again. */
export function writeAnswers(schedule: string, found: readonly FoundAnswer[]): string {
  const written = schedule
    .split('\n')
    .flatMap((text, at) => {
      const here = found.filter(({ line }) => line === at + 1);
      const own = here.find(({ late }) => !late);
      const indent = /^\s*/.exec(text)?.[0] ?? '';
      const [code, comment] = splitComment(text);
      const first = own === undefined ? text : `${code.trimEnd()} => ${own.text}${comment}`;
      return [first, ...here.filter(({ late }) => late).map((answer) => `${indent}${answer.text}`)];
    })
    .join('\n');
  parseSchedule(written);
  return written;
}
