// Finds the section of SHOW ENGINE INNODB STATUS that describes a deadlock in a pasted bug report. The section is
// skipped, because the statements that it quotes must not be run as steps.
import { findFrom } from './blocks.js';
import { headingIn, splitPrefix } from './labels.js';
import type { SourceLine } from './model.js';
import { hasTerminator } from './sql-shape.js';

const firstLine = /^(?:LATEST DETECTED DEADLOCK$|\*\*\* \(\d+\) TRANSACTION:)/;
const thread = /^(?:MySQL|MariaDB) thread id \d/;
const detail =
  /^(?:-*$|\*\*\* (?:\(\d+\) |WAITING|CONFLICTING|WE ROLL BACK)|\d{4}-\d\d-\d\d +\d|\d{6} +\d+:|TRANSACTION \w|mysql tables in use|(?:LOCK WAIT )?\d+ lock struct|RECORD LOCKS |TABLE LOCK |Record lock, |\d+: (?:len \d|SQL NULL))/;

/** The number of lines of the deadlock log that starts at `lines[at]`, or 0. The lines must be trimmed. */
export function deadlockLogAt(lines: readonly SourceLine[], at: number): number {
  if (!firstLine.test(lines[at]?.text ?? '')) return 0;
  let end = at + 1;
  // Reporters truncate the log, so its usual last line may be missing. Stop at the first line that is not log output.
  while (end < lines.length) {
    const text = lines[end]?.text ?? '';
    if (thread.test(text)) end = endOfQuotedStatement(lines, end + 1);
    else if (detail.test(text)) end++;
    else break;
  }
  return end - at;
}

/**
 * Returns the index of the line after a statement that the log quotes. The server prints no delimiter, prompt or
 * session label there, so a line with any of these is past the statement.
 */
function endOfQuotedStatement(lines: readonly SourceLine[], from: number): number {
  return findFrom(lines, from, (text) => {
    const { label, hasPrompt } = splitPrefix(text);
    const isLabelled = label !== undefined && (text !== lines[from]?.text || !text.startsWith('/*'));
    return detail.test(text) || hasTerminator(text) || hasPrompt || isLabelled || headingIn(text, true) !== undefined;
  });
}
