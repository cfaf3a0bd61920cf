import { systemClock } from '@tikv-client/runtime';
import { CapabilityMissingError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer, versionAndStore } from '@tikv-client/sql-session/internal';
import { parseSchedule, withCollation } from '../syntax/parse-schedule.js';
import type { QueryLine, Schedule, ScheduleLine, Variant } from '../syntax/parse-schedule.js';
import { ScheduleRunner } from './schedule-runner.js';
import { splitComment } from '../syntax/quoted-text.js';
import { resolveCollation } from '../sandbox/collation.js';
import { replayPermissions } from '../sandbox/permissions.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import { dropSchema, Sandbox } from '../sandbox/sandbox.js';
import { ScheduleError } from './schedule-run.js';
import type { FoundAnswer, RunScheduleOptions, ScheduleRun, ScheduleWarning } from './schedule-run.js';

export { ScheduleError };
export type { RunScheduleOptions, ScheduleRun };

/**
 * Runs a schedule line by line and compares every result with the expected one.
 *
 * Rejects with ScheduleError at the first mismatch, ScheduleSyntaxError for invalid text, and CapabilityMissingError if
 * the server lacks a required feature. Rejects with SandboxError, before any statement is sent, if a line could change
 * the server outside the schedule's own schemas.
 *
 * @example
 * await runSchedule(server, `
 * setup: CREATE TABLE t (id INT PRIMARY KEY)
 * A: BEGIN
 * A: INSERT INTO t VALUES (1) => 1 changed
 * B: SELECT id FROM t => no rows
 * `);
 */
export async function runSchedule(
  server: SqlServer,
  schedule: string | Schedule,
  options: RunScheduleOptions = {},
): Promise<ScheduleRun> {
  checkServer(server);
  const parsed = typeof schedule === 'object' ? schedule : parseSchedule(schedule);
  const missing = parsed.needs.find((capability) => !server.has(capability));
  if (missing !== undefined) throw new CapabilityMissingError(missing, versionAndStore(server));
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
    return { ...(await new ScheduleRunner(server, parsed, connection, sandbox, options).run()), cleanupFailures };
  } finally {
    // Setup may have left a transaction or a lock open, which would block the clean-up.
    await connection.close();
    cleanupFailures.push(...(await sandbox.close()));
    if (options.database === undefined) cleanupFailures.push(...(await dropSchema(server, database)));
    for (const failure of cleanupFailures) options.onCleanupFailure?.(failure);
  }
}

/**
 * Runs a schedule and returns its text with the server's results filled in, which turns a transcript into a test. Lines
 * that already have an expectation are checked and left unchanged. `collation: default` is replaced with the name of the
 * server's default collation.
 */
export async function recordSchedule(
  server: SqlServer,
  schedule: string,
  options: RunScheduleOptions = {},
): Promise<string> {
  checkServer(server);
  const { text, parsed } = await pinCollation(server, schedule, parseSchedule(schedule), options.signal);
  return recordParsedSchedule(server, text, parsed, options);
}

/** Replaces `collation: default` with the server's default, so that recorded results mean the same on any server. */
export async function pinCollation(
  server: SqlServer,
  text: string,
  parsed: Schedule,
  signal: AbortSignal | undefined,
): Promise<{ readonly text: string; readonly parsed: Schedule }> {
  const collation = await resolveCollation(server, parsed.collation, signal);
  if (collation === parsed.collation) return { text, parsed };
  return { text: withCollation(text, collation), parsed: { ...parsed, collation } };
}

/** As `recordSchedule`, for a caller that has already called `pinCollation`. */
export async function recordParsedSchedule(
  server: SqlServer,
  schedule: string,
  parsed: Schedule,
  options: RunScheduleOptions,
): Promise<string> {
  const open: Variant = { when: [], expected: [{ type: 'anything' }] };
  const opened = <Line extends ScheduleLine | QueryLine>(line: Line): Line =>
    line.variants.length > 0 ? line : { ...line, variants: [open] };
  const recording: Schedule = {
    ...parsed,
    isRecorded: true,
    lines: parsed.lines.map(opened),
    finally: parsed.finally.map(opened),
  };
  const warnings: ScheduleWarning[] = [];
  let found: readonly FoundAnswer[] = [];
  try {
    ({ found } = await runSchedule(server, recording, { ...options, onWarning: (warning) => warnings.push(warning) }));
    return writeAnswers(schedule, found);
  } catch (error) {
    if (error instanceof ScheduleError) ({ found } = error);
    throw error;
  } finally {
    for (const { line, message } of warnings) options.onWarning?.({ line: lineAfterWriting(line, found), message });
  }
}

/** Returns the number that a line will have after these results are written into its schedule. */
export function lineAfterWriting(line: number, found: readonly FoundAnswer[]): number {
  return line + found.filter((answer) => answer.late && answer.line < line).length;
}

/** Writes results into a schedule's text. Throws ScheduleSyntaxError if the new text would not parse. */
export function writeAnswers(schedule: string, found: readonly FoundAnswer[]): string {
  const byLine = new Map<number, FoundAnswer[]>();
  for (const answer of found) byLine.set(answer.line, [...(byLine.get(answer.line) ?? []), answer]);
  const written = schedule
    .split('\n')
    .flatMap((text, at) => {
      const here = byLine.get(at + 1) ?? [];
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
