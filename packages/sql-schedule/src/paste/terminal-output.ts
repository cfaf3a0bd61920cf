// Reads what SQL clients print.
import { findFrom } from './blocks.js';
import { headingIn, splitPrefix } from './labels.js';
import type { ReportedResult, SourceLine } from './model.js';

export interface Output {
  /** The number of lines. */
  readonly length: number;
  /** Undefined if the lines hold no result, or only a part of one. */
  readonly result: ReportedResult | undefined;
  /** Whether the line is a client message that is unrelated to any result. */
  readonly isChatter?: boolean;
  /** The session that the output names. */
  readonly session?: string | undefined;
}

const border = /^\+-[-+]*$/;
const rowHeading = /^\*{3,} *\d+\. row *\*{3,}$/;
const rowCount = /^(\d+) rows? in set/i;
const partOfResult = /^(?:\+-|\|(?!\|)|Query OK|Rows matched|Records: |(?:Warning|Note) \(Code)/i;
const chatter =
  /^(?:Database changed|Reading table information|You can turn off this feature|No connection\. Trying|Connection id:|Current database:|Bye$|Time: [\d.]+s|\^C|ERROR:? ?$|No query specified)/i;
/** The transcripts of TiDB's test tools: `-- t1 >> 1 rows affected`, continued by `-- t1    | 1 |`. */
const echoed = /^-- (\w+) (?:>> ?(.*)|\s*([+|].*|\d+ rows? affected|is blocked|resumed))$/;

/** The start of an error, up to its message, as the clients and drivers print it. */
const errorForms = [
  /^(?:ERROR:? |E(?=\d{4}:)|Error Code: |\[Err\] )(\d+)\b(?: ?\(\w{5}\))?(?: at line \d+)?/i,
  /^(?:> )?(1\d{3}|[389]\d{3})(?= - [a-z]+ [a-z])/i,
  /^\((\d{4}), (?=u?['"])u?/,
  /^(?:\[\w{5}\] ?\[|\[[a-z]+:)(\d{4})\] ?/,
  /^SQL Error \[(\d{4})\](?: \[\w{5}\])?/i,
];

/** The result that one line states. */
export function resultIn(line: string): ReportedResult | undefined {
  const text = line.replace(/^(?:> ?)?(`+|\*\*)(.+)\1$/, '$2').replace(/^> ?(?=ERROR)/i, '');
  const changed = /^(?:Query OK, )?(\d+) rows? affected/i.exec(text)?.[1];
  if (changed !== undefined) return { type: 'changed', rows: Number(changed) };
  for (const form of errorForms) {
    const [start, code] = form.exec(text) ?? [];
    if (start === undefined) continue;
    // Words that follow the number after only a space or a comma are the reporter's, and not the server's.
    const message = /^(?:[:.]| -|(?=[^\s,;]))\s*(.+)/.exec(text.slice(start.length).replace(/ {2,}-- .*/, ''))?.[1];
    return { type: 'error', code: Number(code), ...(message !== undefined && { message }) };
  }
  const count = rowCount.exec(text)?.[1];
  if (count !== undefined) return count === '0' ? { type: 'rows', rows: [] } : { type: 'count', rows: Number(count) };
  return /^Empty set/i.test(text) ? { type: 'rows', rows: [] } : undefined;
}

/** The output that starts at `lines[at]`, if any does. */
export function outputAt(lines: readonly SourceLine[], at: number): Output | undefined {
  const text = lines[at]?.text.trim() ?? '';
  if (echoed.test(text)) return echoedOutput(lines, at);
  if (rowHeading.test(text)) return verticalRows(lines, at);
  if (border.test(uncommented(text))) return gridAt(lines, at);
  const result = resultIn(text.replace(/^-- /, ''));
  if (result?.type === 'error' && isWish(text)) return undefined;
  if (result !== undefined && /^(?:Rows matched|Records):/.test(lines[at + 1]?.text.trim() ?? ''))
    return { length: 2, result };
  const isChatter = chatter.test(text);
  return result !== undefined || isChatter || partOfResult.test(text) ? { length: 1, result, isChatter } : undefined;
}

/** Whether an error number is followed by the reporter's words about what should happen. */
export function isWish(text: string): boolean {
  return /^[^:'"]*\b(?:expected|should|in mysql)\b/i.test(text);
}

function uncommented(text: string): string {
  return text.trim().replace(/^(?:--|#) +/, '');
}

/** A grid with its row count. It can be in a comment, and a cell can span lines, as that of SHOW CREATE TABLE does. */
function gridAt(lines: readonly SourceLine[], at: number): Output {
  const grid: string[] = [];
  let end = at;
  for (let borders = 0; end < lines.length;) {
    const text = uncommented(lines[end]?.text ?? '');
    const startsAnother = borders > 2 && border.test(text) && border.test(grid.at(-1) ?? '');
    if (!/^[+|]/.test(text) || startsAnother) break;
    const isOpen = borders === 2 && text.startsWith('|') && !text.endsWith('|');
    const last = isOpen
      ? findFrom(lines, end + 1, (next) => /\|$|^\+-/.test(next) || splitPrefix(next).hasPrompt)
      : end;
    const isClosed = last > end && lines[last]?.text.trim().endsWith('|') === true;
    const below = isClosed ? lines.slice(end + 1, last + 1).map((one) => one.text.trim()) : [];
    grid.push([text, ...below].join('\n'));
    if (border.test(text)) borders++;
    end += 1 + below.length;
    if (isOpen && !isClosed) break;
  }
  const footer = findFrom(lines, end, (next) => next !== '');
  const count = rowCount.exec(uncommented(lines[footer]?.text ?? ''))?.[1];
  return { length: (count === undefined ? end : footer + 1) - at, result: gridRows(grid, count) };
}

function echoedOutput(lines: readonly SourceLine[], at: number): Output {
  const contentOf = (text: string): string => {
    const [, , first, further] = echoed.exec(text.trim()) ?? [];
    return (first ?? further ?? '').trim();
  };
  const first = lines[at]?.text.trim() ?? '';
  const session = echoed.exec(first)?.[1];
  const content = contentOf(first);
  if (!border.test(content))
    return { length: 1, session, result: /^(?:is )?blocked$/.test(content) ? { type: 'waits' } : resultIn(content) };
  const end = findFrom(lines, at + 1, (next) => next.includes(' >> +') || !/^[+|]/.test(contentOf(next)));
  const grid = lines.slice(at, end).map(({ text }) => contentOf(text));
  return { length: end - at, session, result: gridRows(grid, undefined) };
}

/** Parses the rows of an ASCII result table. Returns undefined if the table was shortened or a value contains `|`. */
function gridRows(grid: readonly string[], count: string | undefined): ReportedResult | undefined {
  const [top = '', header = '', rule = '', ...body] = grid;
  if (!border.test(rule) || !border.test(grid.at(-1) ?? '')) return undefined;
  const rows = body.filter((text) => !border.test(text)).map((text) => text.split('|').slice(1, -1));
  const width = top.split('+').length - 2;
  if (rows.some((row) => row.length !== width) || Number(count ?? rows.length) !== rows.length) return undefined;
  const columns = header.split('|').slice(1, -1);
  return {
    type: 'rows',
    rows: rows.map((row) => row.map((cell) => cell.trim())),
    ...(columns.length === width && { columns: columns.map((name) => name.trim()) }),
  };
}

/** The output of `\G`. Its values can be anything, including empty lines and text that looks like SQL. */
function verticalRows(lines: readonly SourceLine[], at: number): Output {
  const isPrompt = (text: string): boolean => splitPrefix(text).hasPrompt;
  const isLabel = (text: string): boolean => /^(?:--|#|\/\*)/.test(text) && headingIn(text, true) !== undefined;
  const isFirstRow = (text: string): boolean => rowHeading.test(text) && text.includes(' 1. ');
  const stop = findFrom(
    lines,
    at + 1,
    (text) => rowCount.test(text) || isPrompt(text) || isLabel(text) || isFirstRow(text),
  );
  const isCounted = rowCount.test(lines[stop]?.text.trim() ?? '');
  const isNext = (text: string): boolean =>
    text === '' || isPrompt(text) || /^(?:--|#|\/\*)/.test(text) || headingIn(text, true) !== undefined;
  const end = isCounted ? stop : findFrom(lines, at, isNext);
  const rows: string[][] = [];
  let isWhole = true;
  for (const { text } of lines.slice(at, end)) {
    const value = /^\s*[^:]+:(?: (.*))?$/.exec(text);
    if (rowHeading.test(text.trim())) rows.push([]);
    else if (value === null) isWhole = false;
    else rows.at(-1)?.push(value[1]?.trim() ?? '');
  }
  return { length: end - at + (isCounted ? 1 : 0), result: isWhole ? { type: 'rows', rows } : undefined };
}
