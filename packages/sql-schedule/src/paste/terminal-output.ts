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
const partOfResult = /^(?:\+-|\|(?!\|)|Query OK|\d+ rows? in set|Rows matched|Records: |(?:Warning|Note) \(Code)/i;
const chatter =
  /^(?:Database changed|Reading table information|You can turn off this feature|No connection\. Trying|Connection id:|Current database:|Bye$|Time: [\d.]+s|\^C|ERROR:? ?$|No query specified)/i;
/** The transcripts of TiDB's test tools: `-- t1 >> 1 rows affected`, continued by `-- t1    | 1 |`. */
const echoed = /^-- (\w+) (?:>> ?(.*)|\s*([+|].*|\d+ rows? affected|is blocked|resumed))$/;

/** The result that one line states. */
export function resultIn(text: string): ReportedResult | undefined {
  const changed = /^(?:Query OK, )?(\d+) rows? affected/i.exec(text)?.[1];
  if (changed !== undefined) return { type: 'changed', rows: Number(changed) };
  const code = /^(?:ERROR:? |E(?=\d{4}:)|(?=1\d{3} - [a-z]+ [a-z]))(\d+)\b/i.exec(text)?.[1];
  if (code !== undefined) return { type: 'error', code: Number(code) };
  return /^Empty set/i.test(text) ? { type: 'rows', rows: [] } : undefined;
}

/** The output that starts at `lines[at]`, if any does. */
export function outputAt(lines: readonly SourceLine[], at: number): Output | undefined {
  const text = lines[at]?.text.trim() ?? '';
  if (echoed.test(text)) return echoedOutput(lines, at);
  if (rowHeading.test(text)) return verticalRows(lines, at);
  if (border.test(text)) {
    const end = findFrom(lines, at, (next) => !/^[+|]/.test(next));
    const grid = lines.slice(at, end).map((next) => next.text.trim());
    const count = rowCount.exec(lines[end]?.text.trim() ?? '')?.[1];
    return { length: end - at + (count === undefined ? 0 : 1), result: gridRows(grid, count) };
  }
  const result = resultIn(text.replace(/^-- /, ''));
  if (result !== undefined && /^(?:Rows matched|Records):/.test(lines[at + 1]?.text.trim() ?? ''))
    return { length: 2, result };
  const isChatter = chatter.test(text);
  return result !== undefined || isChatter || partOfResult.test(text) ? { length: 1, result, isChatter } : undefined;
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
  const [top = '', , rule = '', ...body] = grid;
  if (!border.test(rule) || !border.test(grid.at(-1) ?? '')) return undefined;
  const rows = body.filter((text) => !border.test(text)).map((text) => text.split('|').slice(1, -1));
  const width = top.split('+').length - 2;
  if (rows.some((row) => row.length !== width) || Number(count ?? rows.length) !== rows.length) return undefined;
  return { type: 'rows', rows: rows.map((row) => row.map((cell) => cell.trim())) };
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
