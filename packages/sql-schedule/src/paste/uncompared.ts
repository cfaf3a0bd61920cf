// Finds lines of a pasted bug report that may state results but were not parsed as a statement's output. The user is
// asked to compare these lines.
import { isSession } from './model.js';
import type { Section, Span, Step, Token, Uncompared } from './model.js';

const resultWords =
  /\b(?:return|give|gave|get|got|show|see|saw|read|print|result|output|error|fail|succe|block|wait|hang|stuck|deadlock|time(?:d |s )?out|empty|null\b|(?:is|are|was|were|has|be|now) -?\d)|=/i;
/**
 * Matches a single clause that states an expectation. A second clause, as in "expected 10, got 11", may state the
 * actual result.
 */
const expectationOnly =
  /^(?!.*(?:[,;(]|[.!] |\b(?:but|and|yet|not|instead|actual\w*|got|however)\b))(?=.*\b(?:should|expect))/i;

/**
 * The first line of prose or of a skipped block below the last step, in the same section. It may describe a step that the
 * report does not give as SQL.
 */
export function findFurtherStep(tokens: readonly Token[], { until }: Span): number | undefined {
  const start = tokens.findLast(({ type, line }) => type === 'section' && line <= until);
  if (start?.type === 'section' && start.section !== 'steps') return undefined;
  const next = tokens.find(
    (token) =>
      token.line > until &&
      (token.type === 'section' ||
        (token.type === 'text' && (token.kind === 'prose' || token.kind === 'shell')) ||
        (token.type === 'ignored' && token.mayBeResult === true)),
  );
  return next?.type === 'section' ? undefined : next?.line;
}

/**
 * Marks each line that was not compared as output or prose. `outputs` and `remarks` are the lines that the other stages
 * could not use.
 */
export function findUncompared(
  steps: readonly Step[],
  tokens: readonly Token[],
  span: Span,
  { outputs, remarks }: { readonly outputs: readonly number[]; readonly remarks: readonly number[] },
): Omit<Uncompared, 'text'>[] {
  const possible = new Set([...outputs, ...remarks, ...possibleResults(steps, tokens, span)]);
  const printed = new Set(outputs);
  for (const token of tokens)
    if (token.type === 'ignored' && /^client output|table/.test(token.reason)) printed.add(token.line);
  const sections = tokens.filter((token) => token.type === 'section');
  let next = 0;
  return [...possible]
    .toSorted((a, b) => a - b)
    .map((line) => {
      while ((sections[next]?.line ?? Infinity) <= line) next++;
      return { line, isOutput: printed.has(line), isActual: sections[next - 1]?.section === 'actual' };
    });
}

/**
 * The lines of prose, comments, skipped blocks and setup output that may state a result. The parser cannot interpret
 * prose, so every line from the first step onwards counts. In the description above the steps, a line counts only if it
 * has a word such as "returns".
 */
function possibleResults(steps: readonly Step[], tokens: readonly Token[], span: Span): number[] {
  // The setup's affected-row counts are left out, because they describe the initial state and not the reported bug.
  const lines = steps
    .filter(({ session }) => !isSession(session))
    .flatMap(({ reported }) => reported.filter(({ type }) => type !== 'changed').map(({ line }) => line));
  let section: Section = 'steps';
  let title = 0;
  for (const token of tokens) {
    const { line } = token;
    if (token.type === 'section') [section, title] = [token.section, line];
    if (section === 'expected' || section === 'version' || line === title) continue;
    const isInScope = section === 'actual' || line >= span.line;
    if (token.type === 'ignored' && token.mayBeResult === true && isInScope) lines.push(line);
    if (token.type !== 'text' || token.kind === 'skipped' || token.kind === 'shell') continue;
    const text = token.text.slice(0, 1000);
    // A line that ends in a colon introduces the result below it.
    const isClaim = (isInScope || resultWords.test(text)) && !text.endsWith(':') && !expectationOnly.test(text);
    if (isClaim || /\berror \d{4}/i.test(text)) lines.push(line);
  }
  return lines;
}
