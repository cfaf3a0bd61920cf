// Decides between the schedule syntax and the layouts of bug reports.
import type { Schedule } from '../syntax/parse-schedule.js';
import { hideQuoted, splitComment } from '../syntax/quoted-text.js';
import { classifyLine, isSentence } from './classify-line.js';
import { splitPrefix } from './labels.js';
import { continuesStatement, sqlShape } from './sql-shape.js';

/**
 * Whether text that is not a valid schedule should be read as a pasted report. If not, the schedule's syntax error is more
 * helpful.
 */
export function hasPasteLayout(text: string): boolean {
  const lines = text.split('\n').map((line) => line.trim());
  const code = lines.filter((line) => !/^(?:$|#|--\s)/.test(line));
  const isLabelled = (line: string): boolean => /^\w+:\s/.test(line);
  const hasResults = code.some((line) => isLabelled(line) && /\s=>\s/.test(hideQuoted(splitComment(line)[0])));
  if (hasResults && isLabelled(code[0] ?? '')) return code.some((line) => /^(?:\w+> |Query OK|\+-|```)/.test(line));
  return lines.some((line) => {
    const found = classifyLine(line, false);
    if (found.type === 'sql') return found.label === undefined || !isLabelled(line);
    return ['heading', 'word', 'columns'].includes(found.type) || /^(?:```|~~~|\{code|\+-|Query OK)|\|/.test(line);
  });
}

/** Matches text with several statements. Stored programs are exempt, because their bodies contain semicolons. */
const severalStatements = /^(?!\s*create\s.*\b(?:procedure|function|trigger|event)\b).*(?:;\s*\S|\\g\s*;?\s*$)/is;

/** Whether a valid schedule is really a pasted report. A file with expected results never is. */
export function isMisreadAsSchedule(text: string, schedule: Schedule): boolean {
  const entries = [...schedule.setup, ...schedule.lines, ...schedule.finally, ...schedule.always];
  if ([...entries, ...schedule.exactlyOne].some(({ variants }) => variants.length > 0)) return false;
  const lines = text.split('\n').map((line) => line.trim());
  if (lines.some((line) => /^(?:```|~~~|-- \w+ >>)/.test(line))) return true;
  return entries.some((entry) => {
    if (!('sql' in entry)) return false;
    const [head = '', ...below] = lines
      .slice(entry.number - 1, entry.until)
      .filter((line) => !/^(?:$|#|--\s)/.test(line));
    if (head.startsWith('/*') || severalStatements.test(hideQuoted(entry.sql))) return true;
    if (sqlShape(entry.sql) === 'none' && isSentence(head)) return true;
    let sql = splitComment(splitPrefix(head).rest)[0];
    const depthOf = (code: string): number => code.split('(').length - code.split(')').length;
    let depth = depthOf(sql);
    let isInBody = /^create\b.*\bbegin\b/i.test(sql);
    // The schedule syntax joins an unlabelled line to the statement above it.
    return below.some((line) => {
      const { type } = classifyLine(line, false);
      const isNested = depth > 0 || isInBody;
      const isNew = sql !== '' && !isNested && (type === 'sql' ? !continuesStatement(sql, line) : type === 'heading');
      const [code] = splitComment(line);
      sql = `${sql} ${code}`.trim();
      depth += depthOf(code);
      isInBody ||= /^create\b/i.test(sql) && /\bbegin\b/i.test(code);
      if (sql.length > 1100) sql = `${sql.slice(0, 1000)} ${sql.slice(-99)}`;
      return isNew || (type === 'prose' && /[.:!?]$/.test(line));
    });
  });
}
