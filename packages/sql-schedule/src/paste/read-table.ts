import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { Block } from './blocks.js';
import { classifyLine, withoutCodeSpan } from './classify-line.js';
import { headingIn, isSessionName, reportsWait, sessionName } from './labels.js';
import { remarkMarker } from './mentions.js';
import type { Token } from './model.js';
import { recovering, rejectedLine } from './problems.js';
import type { Reject } from './problems.js';
import { readLines, withPlainSpaces } from './read-lines.js';
import { endsTransaction, isPlainRead, isPreamble, sqlShape } from './sql-shape.js';
import { resultIn } from './terminal-output.js';

type Column =
  | { readonly type: 'session'; readonly name: string }
  /** `names` and `sql` are the two columns of a table with one statement per row. */
  | { readonly type: 'names' | 'sql' | 'steps' | 'remarks' };

interface Row {
  readonly line: number;
  /** Each cell as its lines. */
  readonly cells: readonly (readonly string[])[];
}

const remarkHeader = /result|comment|remark|note|descri|expla|expect|output|status|outcome|备注|说明|结果/i;
const entities: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  nbsp: ' ',
  '#39': "'",
  '#124': '|',
};

/** Reads a Markdown table that has a column per session, or a column of sessions and one of statements. */
export function readTable({ lines }: Block, reject: Reject): Token[] {
  const [header, , ...rows] = lines.map(({ line, text }): Row => ({ line, cells: cellsOf(text) }));
  if (header === undefined) return [];
  const titles = header.cells.map((cell) => cell.join(' ').replaceAll(/[*`]/g, '').trim());
  const columns = titles.map((title, at) =>
    columnOf(
      title,
      rows.map(({ cells }) => cells[at] ?? []),
    ),
  );
  const { line } = header;
  const has = (type: Column['type']): boolean => columns.some((column) => column.type === type);
  if (!has('session') && !has('sql'))
    return [
      { type: 'ignored', line, until: lines.at(-1)?.line ?? line, reason: 'a table without SQL', mayBeResult: true },
    ];
  const names = columns.flatMap((column) => (column.type === 'session' ? [column.name.toLowerCase()] : []));
  const isComparison = names.some((name) => /^(?:mysql|mariadb|tidb)[\dv]*$/.test(name));
  if (names.includes('') || new Set(names).size < names.length || isComparison || has('sql') !== has('names'))
    throw new ScheduleSyntaxError(
      line,
      'name a different session above each column of SQL, as in | session 1 | session 2 |',
    );
  return [
    { type: 'boundary', kind: 'table', line },
    ...rows.flatMap((row) =>
      recovering(
        reject,
        () => readRow(row, columns, reject),
        () => [rejectedLine(row.line)],
      ),
    ),
    { type: 'boundary', kind: 'table', line },
  ];
}

function cellsOf(text: string): string[][] {
  return withPlainSpaces(text)
    .trim()
    .replace(/^\||(?<!\\)\|$/g, '')
    .split(/(?<!\\)\|/)
    .map((cell) =>
      withoutCodeSpan(cell.trim().replace(/^(`[^`]*`)$/, (span) => (/<br/i.test(span) ? span.slice(1, -1) : span)))
        .replaceAll(/`\s*<br\s*\/?>\s*`/gi, cell.trim().startsWith('`') ? '<br>' : '$&')
        .replaceAll(/<\/?(?:code|pre|b)>/gi, '')
        .replaceAll(String.raw`\|`, '|')
        .split(/<\/?br\s*\/?>/i)
        .map((part) => part.replaceAll(/&(#?\w+);/g, (whole, name: string) => entities[name] ?? whole).trim())
        .map((part) => withoutCodeSpan(part.replace(/^\*\*(.*)\*\*$/, '$1')))
        .filter((part) => part !== ''),
    );
}

function columnOf(title: string, cells: readonly (readonly string[])[]): Column {
  const filled = cells.filter((cell) => cell.length > 0);
  const named = isSessionName(title) ? sessionName(title) : headingIn(title, true)?.session;
  const hasSql = filled.some((cell) => cell.some((text) => classifyLine(text, false).type === 'sql'));
  if (hasSql && named !== undefined) return { type: 'session', name: named };
  if (remarkHeader.test(title)) return { type: 'remarks' };
  if (hasSql)
    return /^(?:sql|statements?|query|command|operation|action)$/i.test(title)
      ? { type: 'sql' }
      : { type: 'session', name: sessionName(title) };
  if (/^(?:session|connection|client|transaction|txn?|thread)$/i.test(title)) return { type: 'names' };
  // A column with a session's title belongs to that session even if all of its SQL is mistyped.
  if (named !== undefined && filled.some((cell) => cell.some((text) => text.endsWith(';'))))
    return { type: 'session', name: named };
  const isNumbered = filled.length > 0 && filled.every(([text = '']) => /^(?:t|step ?)?\d+\.?$/i.test(text));
  return { type: isNumbered && /^(?:|#|no\.?|steps?|time|order|seq\w*)$/i.test(title) ? 'steps' : 'remarks' };
}

function readRow({ line, cells }: Row, columns: readonly Column[], reject: Reject): Token[] {
  if (cells.slice(columns.length).some((cell) => cell.length > 0))
    throw new ScheduleSyntaxError(line, String.raw`this row has more cells than the header; write a | in SQL as \|`);
  const textOf = (type: Column['type']): string =>
    cells.flatMap((cell, at) => (columns[at]?.type === type ? cell : [])).join(' ');
  const digits = /\d+/.exec(textOf('steps'))?.[0];
  const step = digits === undefined ? undefined : Number(digits);
  const active = columns.flatMap((column, at) => {
    const cell = cells[at] ?? [];
    if (cell.length === 0 || (column.type !== 'session' && column.type !== 'sql')) return [];
    const session = column.type === 'session' ? column.name : sessionName(textOf('names'));
    if (session === '') throw new ScheduleSyntaxError(line, 'name the session of this row');
    return [readCell(cell, line, session, step, reject)];
  });
  const statements = active
    .map((tokens) => tokens.flatMap((token) => (token.type === 'statement' ? [token.sql] : [])))
    .filter((sql) => sql.length > 0);
  const areAll = (test: (sql: string) => boolean): boolean => statements.flat().every(test);
  if (statements.length > 1 && !areAll(endsTransaction) && !areAll((sql) => isPreamble(sql) || isPlainRead(sql)))
    throw new ScheduleSyntaxError(
      line,
      'several sessions act in this row, and their order matters; give each its own row',
    );
  const remark = textOf('remarks');
  const result = reportsWait(remark) ? ({ type: 'waits' } as const) : resultIn(remark);
  if (remark === '') return active.flat();
  if (active.length === 0)
    return [{ type: 'text', kind: remark.startsWith(remarkMarker) ? 'remark' : 'comment', line, text: remark }];
  return [
    ...active.flat(),
    result !== undefined && statements.length === 1
      ? { type: 'output', line, result }
      : { type: 'ignored', line, until: line, reason: `a remark in the table: ${remark}`, mayBeResult: true },
  ];
}

function readCell(
  cell: readonly string[],
  line: number,
  session: string,
  step: number | undefined,
  reject: Reject,
): Token[] {
  const [first = ''] = cell;
  const text = cell.join(' ');
  const result = resultIn(first);
  if (result !== undefined && cell.every((part) => classifyLine(part, false).type !== 'sql'))
    return [{ type: 'output', line, result, session }];
  if (reportsWait(text)) return [{ type: 'output', line, result: { type: 'waits' }, session }];
  // "execute success here" is a remark. "commit the transaction" and "comit" are steps that cannot be run.
  const isRemark =
    cell.every((part) => classifyLine(part, false).type !== 'sql') &&
    (sqlShape(text) === 'none' || /\b(?:success|succe[es]d|ok\b|block|return|fail|done|finish)/i.test(text)) &&
    !/[;=]/.test(text) &&
    (!/^[a-z]+$/i.test(text) || /^(?:ok|done|success|resumed?s?|unblocked|returns|timeout|deadlock)$/i.test(text));
  if (isRemark)
    return [{ type: 'ignored', line, until: line, reason: `a remark in the table: ${text}`, mayBeResult: true }];
  const tokens = readLines(
    cell.map((part) => ({ line, text: part })),
    { isProse: false, isMysqltest: false, isCell: true, reject },
  );
  if (!tokens.some(({ type }) => type === 'statement'))
    throw new ScheduleSyntaxError(
      line,
      `"${text}" is not a statement; write its SQL, or move it to a column of remarks`,
    );
  return tokens.map((token) => {
    if (token.type === 'output') return { ...token, session };
    return token.type === 'statement' ? { ...token, label: session, step: token.step ?? step } : token;
  });
}
