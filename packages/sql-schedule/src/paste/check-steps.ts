// Looks for signs that steps (the sessions' statements) of a pasted bug report are missing or misplaced.
import { prerequisiteIn } from './labels.js';
import { isSession } from './model.js';
import type { Candidate, Note, Step, Token } from './model.js';
import type { Problems, Reject } from './problems.js';
import {
  changesConnection,
  createdTable,
  endsTransaction,
  fingerprint,
  isPlainRead,
  opensTransaction,
  sqlShape,
} from './sql-shape.js';

/** Rejects session names that may be mistakes, and steps that are written as prose. */
export function checkWording(steps: readonly Step[], tokens: readonly Token[], reject: Reject): void {
  const sessions = steps.filter(({ session }) => isSession(session));
  if (sessions.length === 0) return;
  const firstSteps = [...new Map(sessions.toReversed().map((step) => [step.session, step])).values()];
  firstSteps.sort((a, b) => a.line - b.line);
  rejectAliases(firstSteps, reject);
  rejectMistypedNames(firstSteps, reject);
  rejectStepsInProse(steps, tokens, reject);
}

/**
 * Rejects each statement whose session is unknown. One label settles a run of such statements, so only the first of a
 * run is rejected, and none if a rejected line directly above may be meant as that label.
 */
export function rejectUnknownSessions(steps: readonly Candidate[], problems: Problems): void {
  for (const [at, { line, doubt, block }] of steps.entries()) {
    const previous = steps[at - 1];
    if (doubt === undefined || (previous?.doubt === doubt && previous.block === block)) continue;
    if (!problems.hasIn(previous?.until ?? 0, line)) problems.reject(line, doubt);
  }
}

/** Rejects a sequence of steps that would not reproduce the reporter's actions. Returns warnings for lesser problems. */
export function checkSteps(
  steps: readonly Step[],
  tokens: readonly Token[],
  problems: Problems,
  reject: Reject,
): Note[] {
  const setup = steps.filter(({ session }) => session === 'setup');
  const sessions = steps.filter(({ session }) => isSession(session));
  if (sessions.length === 0) return [];
  rejectOpenTransaction(setup, reject);
  rejectUnmetPrerequisite(sessions, reject);
  // Skip the concurrency check if the report has a line such as `finally:`, which is neither setup nor a session's
  // step. With such an invariant, the user can search for the failing order with --interleavings. Also skip it after any
  // other problem, which may hide a switch between the sessions.
  const isSkipped = sessions.length + setup.length < steps.length || problems.hasIn(0, Infinity);
  const serial = isSkipped ? [] : checkConcurrency(sessions, tokens, reject);
  const unseen = setup
    .filter(({ sql }) => changesConnection(sql))
    .map(({ line }) => ({ line, text: 'runs as setup, on a separate connection, so it does not affect the sessions' }));
  return [...unseen, ...serial, ...isolationInProse(steps, tokens)];
}

/**
 * Detects "Run these concurrently" in a report that lists its sessions serially, which leaves their interleaving
 * unknown.
 */
function checkConcurrency(steps: readonly Step[], tokens: readonly Token[], reject: Reject): Note[] {
  if (steps.some(({ step }) => step !== undefined)) return [];
  const switches = steps.filter(({ session }, at) => at > 0 && session !== steps[at - 1]?.session);
  const second = switches[steps[0]?.session === 'init' ? 1 : 0];
  if (second === undefined || switches.length >= new Set(steps.map(({ session }) => session)).size) return [];
  const mention = tokens.find(
    (token) =>
      token.type === 'text' &&
      token.kind !== 'remark' &&
      token.kind !== 'skipped' &&
      /\b(?:run|execute|submit|start)\b.*\b(?:concurrent|simultaneous|in parallel|at the same time)/i.test(
        token.text.slice(0, 1000),
      ),
  );
  if (mention === undefined) return [];
  const last = steps
    .slice(0, steps.indexOf(second))
    .findLast(({ sql }) => opensTransaction(sql) || endsTransaction(sql));
  if (last !== undefined && opensTransaction(last.sql))
    return [{ line: mention.line, text: 'mentions concurrency, but the sessions run one after the other' }];
  reject(
    second.line,
    `line ${mention.line} says that the sessions run concurrently, but not in which order; number the steps, or add a finally: line and use --interleavings`,
  );
  return [];
}

const concurrency = /\b(?:concurrent(?:ly)?|simultaneous(?:ly)?|in parallel|parallel DDLs?|at the same time)\b|并发/i;

/** The line that calls the statements concurrent, if no step runs while another session waits or has a transaction open. */
export function findUntriedRace(steps: readonly Step[], tokens: readonly Token[]): number | undefined {
  const statements = steps.filter(({ session }) => isSession(session));
  const busy = new Set<string>();
  for (const { session, sql, reported } of statements) {
    if (busy.size > Number(busy.has(session))) return undefined;
    if (opensTransaction(sql) || reported[0]?.type === 'waits') busy.add(session);
    else if (endsTransaction(sql)) busy.delete(session);
  }
  // Below the steps of a single session, the words more often describe the server's own threads.
  const isOneSession = statements.every(({ session }) => session === statements[0]?.session);
  let isInSteps = true;
  for (const token of tokens) {
    if (token.type === 'section') isInSteps = token.section === 'steps';
    const isText = token.type === 'text' && (token.kind === 'prose' || token.kind === 'comment');
    const text = isText ? token.text : token.type === 'statement' ? token.remark : '';
    if ((isInSteps || !isOneSession) && concurrency.test(text)) return token.line;
  }
  return undefined;
}

function isolationInProse(steps: readonly Step[], tokens: readonly Token[]): Note[] {
  const mention = tokens.find(
    (token) =>
      token.type === 'text' &&
      token.kind !== 'skipped' &&
      (/\bread[ -](?:un)?committed\b|\bserializable\b/i.test(token.text) || /\bRC\b/.test(token.text)),
  );
  return mention === undefined || steps.some(({ sql }) => /isolation/i.test(sql))
    ? []
    : [{ line: mention.line, text: 'mentions an isolation level, but no statement sets one' }];
}

function rejectOpenTransaction(setup: readonly Step[], reject: Reject): void {
  const last = setup.findLast(({ sql }) => opensTransaction(sql) || endsTransaction(sql));
  if (last !== undefined && opensTransaction(last.sql))
    reject(
      last.line,
      'this starts a transaction before the first session is named; name its session, as with -- session 1 above it',
    );
}

/** Rejects probable typos, such as `tl` or `1t` in a report that also has `t1`. */
function rejectMistypedNames(steps: readonly Step[], reject: Reject): void {
  const names = new Map(steps.map(({ session }) => [session.toLowerCase(), session]));
  for (const { line, session } of steps) {
    const meant = [session.replace(/[lI]$/, '1'), session.replace(/^(\d+)(\D+)$/, '$2$1')]
      .filter((name) => name !== session)
      .map((name) => names.get(name.toLowerCase()))
      .find((name) => name !== undefined);
    if (meant !== undefined)
      reject(line, `"${session}" resembles ${meant}; correct its spelling, or use an unrelated name`);
  }
}

/** Rejects pairs of names such as `s1` and `session1`, which may mean one session or two. */
function rejectAliases(steps: readonly Step[], reject: Reject): void {
  const seen = new Map<string, Step>();
  for (const one of steps) {
    const key = one.session
      .toLowerCase()
      .replace(
        /^(?:s|sess|session|terminal|window)_?(?=\d+$)|^(?:session|client|connection|terminal|trans?|transaction)(?=[a-z]$)/,
        '',
      )
      .replace(/^(?:t|tx|txn|trx|trans?|transaction)_?(?=\d+$)/, 't')
      .replace(/^(?:c|con|conn|connection)_?(?=\d+$)/, 'c');
    const first = seen.get(key) ?? one;
    seen.set(key, first);
    if (first.session !== one.session)
      reject(
        one.line,
        `${one.session} may be another name for ${first.session} (line ${first.line}); use one name per session, and unrelated names for different sessions`,
      );
  }
}

/**
 * Rejects a CREATE TABLE that starts a second scenario. There are two signs:
 *
 * - It creates a table that the setup created and that still exists.
 * - It has no session label, two sessions have finished before it, and two sessions run after it.
 */
export function rejectSecondScenario(steps: readonly Candidate[], reject: Reject): void {
  const isStep = ({ session }: Step): boolean => isSession(session) && session !== 'init';
  const lastSession = steps.findLast(isStep)?.session;
  const lastSwitch = steps.findLastIndex((one) => isStep(one) && one.session !== lastSession);
  const above = new Set<string>();
  const inTransaction = new Set<string>();
  const created = new Map<string, number>();
  const setupTables = new Set<string>();
  for (const [at, step] of steps.entries()) {
    const { line, session, sql, reported, isNamed } = step;
    if (isStep(step)) above.add(session);
    if (opensTransaction(sql)) inTransaction.add(session);
    else if (endsTransaction(sql)) inTransaction.delete(session);
    if (!isStep(step)) setupTables.add(createdTable(sql) ?? '');
    // Many reports leave their transactions open. Recreating a setup table therefore marks a new scenario even inside a
    // transaction.
    const isReset = inTransaction.has(session) && setupTables.has(createdTable(sql) ?? '');
    const isBetweenTests = above.size > 1 && (inTransaction.size === 0 || isReset) && at < lastSwitch;
    if (/^(?:drop|rename|use|alter\b.*\brename)\b/i.test(sql)) created.clear();
    const table = /\bif\s+not\s+exists\b/i.test(sql) || sql.includes(' => ') ? undefined : createdTable(sql);
    if (table !== undefined && created.has(table) && !reported.some(({ type }) => type === 'error'))
      return reject(line, `line ${created.get(table)} has already created ${table}; keep one scenario per file`);
    if (isBetweenTests && createdTable(sql) !== undefined && !(isNamed && isStep(step)))
      return reject(
        line,
        "this looks like the setup of another scenario; keep one scenario per file, or put its session's label directly above this statement",
      );
    if (table !== undefined && (session === 'setup' || session === 'init')) created.set(table, line);
  }
}

function rejectUnmetPrerequisite(steps: readonly Step[], reject: Reject): void {
  const starts = new Map(steps.map(({ session }, at) => [session.toLowerCase(), at] as const).toReversed());
  for (const [at, { line, remark }] of steps.entries()) {
    const name = /block|wait|return|resum/i.test(remark) ? undefined : prerequisiteIn(remark)?.toLowerCase();
    if (name !== undefined && (starts.get(name) ?? -1) > at)
      reject(line, `the comment puts this statement after ${name}, which starts below; move it, or number the steps`);
  }
}

/** Rejects prose that contains a step, such as "Then run `commit` in session 1". Skipping it would change the test. */
function rejectStepsInProse(steps: readonly Step[], tokens: readonly Token[], reject: Reject): void {
  let keys: string | undefined;
  const start = Math.min(
    ...steps
      .filter(({ session }) => isSession(session))
      .slice(0, 1000)
      .map(({ line }) => line),
  );
  let isInSteps = true;
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'section') isInSteps = token.section === 'steps';
    if (token.type !== 'text' || token.kind !== 'prose' || !isInSteps) continue;
    const { line, text } = token;
    const next = tokens.slice(at + 1, at + 4).find(({ type }) => type === 'statement');
    const nextKey = next?.type === 'statement' ? fingerprint(next.sql.slice(0, 2000)) : '';
    const isMissing = [...text.matchAll(/(\b(?:run|execute|issue|do):? )?`([^`]+)`/gi)].some(([, order, code = '']) => {
      const key = fingerprint(code).replace(/;$/, '');
      if (sqlShape(code) !== 'whole' || isPlainRead(code) || code.includes('...') || nextKey.startsWith(key))
        return false;
      keys ??= [...new Set(steps.map(({ sql }) => `\n${fingerprint(sql.slice(0, 2000))}`))].join('');
      const isKnown = keys.includes(`\n${key}`);
      return line > start ? order !== undefined || !isKnown : !isKnown && (order !== undefined || /;$|[(=]/.test(code));
    });
    const isOrder =
      line > start &&
      /^(?:\d+\. |[-*] )?(?:(?:then|now|finally|and),? )*(?:commit|roll ?back) (?:the |in |both |it\b|session|transaction|t\d|tx)/i.test(
        text,
      ) &&
      !/^(?:commit|rollback)/.test(nextKey);
    const isAssignment =
      /^(?:\d+\. |[-*] )?(?:set|update) [^=`]*\w ?= ?\S.*[^:]$/i.test(text) &&
      !/\b(?:is|was|should|fails|returns|blocks|hangs)\b/.test(text);
    if (isMissing || isOrder || isAssignment)
      reject(
        line,
        'this sentence seems to contain a step; write the statement on its own line with its session, or put "-- remark:" in front of the sentence',
      );
  }
}
