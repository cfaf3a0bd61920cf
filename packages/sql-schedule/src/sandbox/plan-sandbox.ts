import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { analyzeLines } from './analyze-lines.js';
import type { AnalyzedLine, Analysis } from './analyze-lines.js';
import { isReadOnlySchema, isSystemSchema } from './effects.js';
import { mapSchemas } from './map-schemas.js';
import type { SchemaMapping } from './map-schemas.js';
import { isAllowed, parsePermissions } from './permissions.js';
import type { Permission } from './permissions.js';

/** Options of {@link planSandbox}. */
export interface SandboxOptions {
  /** The changes that the schedule may make outside its own schemas. Default: none. */
  readonly allow?: readonly Permission[] | undefined;
  /** The real name of the test's schema. A schedule that uses this name stays inside the sandbox. */
  readonly database?: string | undefined;
}

/** A line that the sandbox does not allow to run. */
export interface Rejection {
  /** The line number, starting at 1. */
  readonly line: number;
  /** The text of the line. */
  readonly text: string;
  /** The permission that would allow the line. */
  readonly permission: Permission;
  /** The reason, and how to allow the line. */
  readonly message: string;
}

/**
 * The plan that confines a schedule to its own schemas. It depends on the schedule and the options, not on a server.
 */
export interface SandboxPlan extends SchemaMapping {
  /** The collation of the schedule's schemas, as in `Schedule`. */
  readonly collation?: string | undefined;
  /** The global variables to restore, each with the first line that sets it. */
  readonly globals: readonly { readonly name: string; readonly line: number }[];
  /** The ids of the XA transactions that are prepared, as SQL. They outlive their connections. */
  readonly preparedXids: readonly string[];
  /** Whether other tests on the same server would be affected while the schedule runs. */
  readonly isExclusive: boolean;
  /** The lines that need a permission that was not granted. */
  readonly rejections: readonly Rejection[];
  /** The analysis of each line, keyed by its SQL. */
  readonly analyses: ReadonlyMap<string, Analysis>;
  /**
   * The `$name` placeholders that are passed to KILL, and whose values must be checked at run time to be connection ids
   * of the schedule's sessions.
   */
  readonly uncheckedIds: ReadonlySet<string>;
}

/** The error for a schedule that could change the server outside its own schemas. The message lists every such line. */
export class SandboxError extends ScheduleSyntaxError {
  /** Every rejected line, in order. */
  readonly rejections: readonly Rejection[];

  constructor(first: Rejection, ...others: readonly Rejection[]) {
    super(first.line, [first.message, ...others.map(({ line, message }) => `line ${line}: ${message}`)].join('\n'));
    this.rejections = [first, ...others];
  }
}

/** Throws SandboxError if the plan rejects a line. */
export function assertAllowed({ rejections: [first, ...others] }: SandboxPlan): void {
  if (first !== undefined) throw new SandboxError(first, ...others);
}

export function rejectionOf(line: { number: number; text: string }, permission: Permission, reason: string): Rejection {
  return { line: line.number, text: line.text, permission, message: `${reason}; pass --allow ${permission} to run it` };
}

/** Decides, without a server, which schemas are mapped, which globals are restored and which lines are rejected. */
export function planSandbox(schedule: Schedule, options: SandboxOptions = {}): SandboxPlan {
  const allow = parsePermissions(options.allow);
  const lines = analyzeLines(schedule);
  const all = lines.flatMap(({ effects }) => effects);
  const needs = findNeeds(lines, allow);
  const rejections = new Map(
    needs.filter(({ permission }) => !isAllowed(allow, permission)).map((one) => [`${one.line} ${one.message}`, one]),
  );
  const globals = new Map<string, number>();
  for (const { number, effects } of lines)
    for (const name of effects.flatMap((one) => one.globals)) if (!globals.has(name)) globals.set(name, number);
  const ownIds = ownConnectionIds(lines);
  const killed = isAllowed(allow, 'kill') ? [] : all.flatMap((one) => one.killed);
  const usesRealSchemas = isAllowed(allow, 'schemas');
  return {
    ...mapSchemas(usesRealSchemas ? [] : lines, options.database),
    collation: schedule.collation,
    globals: [...globals].map(([name, line]) => ({ name, line })),
    preparedXids: [
      ...new Set(all.flatMap(({ xa }) => xa.filter(({ verb }) => verb === 'PREPARE').map(({ xid }) => xid))),
    ],
    isExclusive:
      needs.length > 0 ||
      globals.size > 0 ||
      all.some(
        ({ locksServer, xa, schemas }) => locksServer || xa.length > 0 || (usesRealSchemas && schemas.length > 0),
      ),
    rejections: [...rejections.values()].toSorted((a, b) => a.line - b.line),
    analyses: new Map(lines.map(({ sql, analysis }) => [sql, analysis])),
    uncheckedIds: new Set(killed.filter((name) => !ownIds.has(name))),
  };
}

function findNeeds(lines: readonly AnalyzedLine[], allow: readonly Permission[]): Rejection[] {
  // Both `schemas` and `server` allow writes to a system schema. If neither is granted, the rejection suggests
  // `server`, because `schemas` would also expose the server's real schemas.
  const system = allow.includes('schemas') ? 'schemas' : 'server';
  const all = lines.flatMap(({ effects }) => effects);
  const computed = new Set(all.flatMap(({ computedVariables }) => computedVariables));
  const ownXids = new Set(
    all.flatMap(({ xa }) => xa.filter(({ verb }) => /^(?:START|BEGIN)$/.test(verb)).map(({ xid }) => xid)),
  );
  const captured = new Set(lines.flatMap(({ captures }) => captures));
  // A later USE may fail, or be left out of an interleaving, so a connection never counts as having left a system schema.
  const inSystemSchema = new Map<string | undefined, string>();
  return lines.flatMap((line) => {
    const found: Rejection[] = [];
    const need = (permission: Permission, reason: string): void =>
      void found.push(rejectionOf(line, permission, reason));
    for (const effects of line.effects) {
      for (const { permission, reason } of effects.needs) need(permission, reason);
      for (const { token, access } of effects.schemas) {
        if (!isSystemSchema(token.value) || isReadOnlySchema(token.value)) continue;
        if (access === 'use') inSystemSchema.set(line.session, token.value);
        else if (access !== 'read' && access !== 'mention')
          need(system, `the statement can change the system schema ${token.value}`);
      }
      const current = inSystemSchema.get(line.session);
      if (effects.writes && current !== undefined)
        need(system, `after USE ${current}, the statement can change that system schema`);
      for (const name of effects.executedVariables)
        if (computed.has(name)) need('server', `the SQL in ${name} is computed at run time and cannot be checked`);
      for (const name of effects.killed)
        if (!captured.has(name)) need('kill', `no line captures the connection id $${name}`);
      for (const { verb, xid } of effects.xa)
        if (/^(?:COMMIT|ROLLBACK)$/.test(verb) && !ownXids.has(xid))
          need('server', `XA ${verb} can end a transaction that this schedule did not start`);
    }
    return found;
  });
}

/** The `$name` placeholders whose values are only ever captured from `SELECT CONNECTION_ID()`. */
function ownConnectionIds(lines: readonly AnalyzedLine[]): ReadonlySet<string> {
  const isOwn = ({ sql }: AnalyzedLine): boolean => /^select\s+connection_id\s*\(\s*\)\s*;?$/i.test(sql);
  const others = new Set(lines.filter((line) => !isOwn(line)).flatMap(({ captures }) => captures));
  return new Set(lines.flatMap(({ captures }) => captures).filter((name) => !others.has(name)));
}
