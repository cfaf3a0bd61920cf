// Rejects a pasted bug report if a line that would be ignored may be a step (a session's statement), a label (the name
// of the session that runs the steps below it) or the start of another scenario.
import { undecorated } from './labels.js';
import { hasMisspeltLabel, isSessionAssignment, remarkMarker, SessionNames } from './mentions.js';
import { isSession } from './model.js';
import type { Span, Step, Token } from './model.js';
import { isRejectedLine } from './problems.js';
import type { Reject } from './problems.js';
import { createdTable, isTypicalSetup } from './sql-shape.js';

/** The title of a further scenario: `Case 2`, `Another example`, `How to repeat`. */
const scenario =
  /^(?:(?:scenario|test ?case|case|test|example|variant|experiment|repro\w*)[ #]*(?:\d+|[b-z]|two)\b|(?:an?other|second|next|alternative) (?:scenario|test|case|example|variant|repro)|how to (?:repeat|reproduce)\W*$|steps to reproduce\W*$)/i;
/** Matches a comment such as `-- this blocks T2`. It names a session, but only describes the statement above it. */
const blockingRemark = /^-- this (?:un)?blocks \w+(?: \w)?$/;

/** The message for a line that names a session or resembles a label, but is not a label. */
export function notALabel(text: string): string {
  return `"${shortened(text)}" names a session or resembles a label, but is not a label or a step; correct a misspelt label, write a step as its SQL below a label such as "-- session 2" (with the report's own name for that session) in the place where it runs, or put "${remarkMarker}" in front of a remark`;
}

/** Truncates a line for use in a message. */
export function shortened(text: string): string {
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

/** The lines from the first step, or its label, to the last step. A rejected line in that step's section counts as one. */
export function spanOf(steps: readonly Step[], tokens: readonly Token[]): Span {
  let [line, until] = [Infinity, 0];
  for (const step of steps)
    if (isSession(step.session)) [line, until] = [Math.min(line, step.line), Math.max(until, step.until)];
  for (const token of tokens) {
    if (token.line <= until) continue;
    if (token.type === 'section') break;
    if (isRejectedLine(token)) until = token.line;
  }
  const above = tokens.findLast((token) => token.line < line && ['statement', 'section'].includes(token.type));
  const label = tokens.find((token) => token.type === 'heading' && token.line > (above?.line ?? 0));
  return { line: Math.min(line, label?.line ?? line), until };
}

/**
 * Rejects each line that names a session or resembles a label, but is not used as a label. Unlike `steps`, `all`
 * includes the statements that do not run.
 */
export function checkLines(
  steps: readonly Step[],
  tokens: readonly Token[],
  all: readonly Step[],
  reject: Reject,
): void {
  const span = spanOf(steps, tokens);
  const names = new SessionNames(
    all.flatMap(({ session }) => (session !== '' && isSession(session) ? session : [])),
    all.flatMap(({ sql }) => createdTable(sql) ?? []),
  );
  const first = tokens.find((token) => token.type === 'heading' && token.line >= span.line);
  const allowsAnyWord = first?.type === 'heading' && first.line === span.line && first.mayBeComment === true;
  /** The latest line above the first step that mentions a session. Between the steps, such a line would be rejected. */
  let introduction: { readonly line: number; readonly text: string } | undefined;
  for (const [at, token] of tokens.entries()) {
    const { line } = token;
    if (line > span.until) continue;
    if (token.type === 'heading' && line >= span.line) {
      if ((token.mayBeComment === true && !allowsAnyWord) || hasMisspeltLabel(token.session))
        reject(line, notALabel(token.text ?? token.session));
      const next = tokens[at + 1];
      // A label without statements may refer to steps that are listed elsewhere.
      const isAboveLabel = next?.type === 'heading' && next.text !== undefined && next.mayBeComment !== true;
      const isEmpty = isAboveLabel && next.session.toLowerCase() !== token.session.toLowerCase();
      if (isEmpty && token.text !== undefined && line > span.line && names.isIn(token.text))
        reject(
          line,
          `"${shortened(token.text)}" has no statement; write the session's SQL below it, or put "${remarkMarker}" in front of it`,
        );
    } else if (token.type === 'statement') {
      if (introduction !== undefined && line < span.line && mayBeLabelOf(token.sql, introduction.text))
        reject(introduction.line, notALabel(introduction.text));
      introduction = undefined;
      const comment = /^\/\*[^!+]{1,200}?\*\//.exec(token.sql)?.[0];
      if (token.label === undefined && comment !== undefined && names.isIn(comment)) reject(line, notALabel(comment));
      const misspelt = [token.label ?? '', /^\w+ ?\w?/.exec(token.remark)?.[0] ?? ''].find(hasMisspeltLabel);
      if (misspelt !== undefined) reject(line, `"${misspelt}" resembles a label; correct its spelling, or delete it`);
      // Behind SELECT CONNECTION_ID(), such a remark is the result.
      if (isSessionAssignment(token.remark) && !/connection_id/i.test(token.sql))
        reject(
          token.until,
          `"${shortened(token.remark)}" resembles a label; write it as in -- session 2, or delete it`,
        );
    } else if (token.type === 'text' && token.kind !== 'remark') {
      if (tokens[at - 1]?.type === 'statement' && blockingRemark.test(token.text)) continue;
      if (!names.isIn(token.text)) continue;
      if (line >= span.line) reject(line, notALabel(token.text));
      else introduction = token;
    }
  }
}

/**
 * Whether `text`, a line that mentions a session, may be meant as the label of `sql`, which would otherwise run as
 * setup.
 */
function mayBeLabelOf(sql: string, text: string): boolean {
  const { rest } = undecorated(text);
  if (rest.split(' ').length <= 2) return true;
  if (rest.endsWith(':')) return !/^(?:create|drop|use)\b/i.test(sql);
  return !isTypicalSetup(sql);
}

/** Rejects the title of a scenario that has steps above and below it. */
export function rejectScenarioTitle(steps: readonly Step[], tokens: readonly Token[], reject: Reject): void {
  const first = steps.find(({ session }) => isSession(session))?.line ?? 0;
  const { until } = spanOf(steps, tokens);
  for (const token of tokens)
    if (token.type === 'text' && token.kind !== 'remark' && token.line > first && token.line < until)
      if (scenario.test(undecorated(token.text).rest))
        reject(
          token.line,
          `"${shortened(token.text)}" starts another scenario; keep one scenario per file, or put "${remarkMarker}" in front of this line if the steps go on`,
        );
}
