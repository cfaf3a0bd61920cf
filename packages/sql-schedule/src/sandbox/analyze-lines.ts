import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { quote } from '../syntax/quoted-text.js';
import { analyzeSql } from './analyze-sql.js';
import type { AnalyzeOptions } from './analyze-sql.js';
import type { Effects, EmbeddedSql } from './effects.js';
import { isInstanceScoped } from './global-variables.js';

/** The effects of a text, and those of the SQL inside its literals. */
export interface Analysis {
  /** The analyzed SQL text. */
  readonly sql: string;
  /** What the text itself can change. */
  readonly effects: Effects;
  /** The analysis of each piece of SQL inside its string literals. */
  readonly embedded: readonly (readonly [EmbeddedSql, Analysis])[];
}

export interface AnalyzedLine extends QueryLine {
  /** Undefined for `setup:`, `always:` and `finally:`, which share one connection. */
  readonly session: string | undefined;
  readonly isSetup: boolean;
  readonly analysis: Analysis;
  /** The effects of the line and of all SQL embedded in it. */
  readonly effects: readonly Effects[];
  /** The error numbers and error classes that the line accepts. */
  readonly errors: readonly (number | string)[];
  /** The `$name` placeholders in its expected rows, which capture values from the result. Without the `$`. */
  readonly captures: readonly string[];
}

const maxEmbedding = 4;

/** Analyzes every statement of a schedule, in the order in which they run. */
export function analyzeLines(schedule: Schedule): AnalyzedLine[] {
  const { setup, lines, always, finally: last } = schedule;
  const statements = [
    ...setup.map((line) => ({ ...line, session: undefined, isSetup: true })),
    ...lines.flatMap((line) => (line.type === 'statement' && line.sql !== '' ? [{ ...line, isSetup: false }] : [])),
    ...[...always, ...last, ...instanceSettings(schedule)].map((line) => ({
      ...line,
      session: undefined,
      isSetup: false,
    })),
  ];
  const mayDisableEscapes = statements.some(({ sql, variants }) =>
    /no_backslash_escapes/i.test([sql, ...variants.flatMap(({ when }) => when)].join()),
  );
  const executedVariables = new Set<string>();
  // A user variable is known to hold SQL only when a later PREPARE uses it. Repeat the analysis until it finds no more
  // such variables, so that their assignments are analyzed as SQL too.
  for (;;) {
    const analyzed = statements.map((line): AnalyzedLine => {
      const expected = line.variants.flatMap((variant) => variant.expected);
      const errors = expected.flatMap((one) => (one.type === 'error' ? [one.which] : []));
      const literals = expected.flatMap((one) => (one.type === 'rows' ? one.rows.flat() : []));
      const captures = literals.filter(({ kind }) => kind === 'name').map(({ text }) => text.slice(1));
      const expectsSyntaxError = errors.includes(1064) || errors.includes('statement');
      const analysis = analyze(line.sql, { executedVariables, mayDisableEscapes, expectsSyntaxError }, 0);
      return { ...line, analysis, effects: flatten(analysis), errors, captures };
    });
    const known = executedVariables.size;
    for (const effects of analyzed.flatMap((line) => line.effects))
      for (const name of effects.executedVariables) executedVariables.add(name);
    if (executedVariables.size === known) return analyzed;
  }
}

/**
 * The statements with which sessions apply the `name=value` conditions of `when` lines, if those change a whole TiDB
 * instance.
 */
function instanceSettings({ lines, always, finally: last, exactlyOne }: Schedule): QueryLine[] {
  return [...lines, ...always, ...last, ...exactlyOne].flatMap(({ number, until, text, variants }) =>
    variants
      .flatMap(({ when }) => when)
      .filter((fact) => isInstanceScoped(fact.split('=')[0] ?? ''))
      .map((fact) => ({ number, until, text, sql: `SET SESSION ${fact}`, variants: [] })),
  );
}

function analyze(sql: string, options: AnalyzeOptions, depth: number): Analysis {
  const effects = analyzeSql(sql, options);
  if (depth === maxEmbedding && effects.embedded.length > 0)
    effects.need('server', 'the statement is nested too deeply to check');
  const distinct = new Map(effects.embedded.map((literal) => [`${literal.start} ${literal.sql}`, literal]));
  const literals = depth === maxEmbedding ? [] : [...distinct.values()];
  return { sql, effects, embedded: literals.map((literal) => [literal, analyze(literal.sql, options, depth + 1)]) };
}

function flatten({ effects, embedded }: Analysis): Effects[] {
  return [effects, ...embedded.flatMap(([, inner]) => flatten(inner))];
}

/** The SQL with schemas renamed. `realNames` is keyed by lower-case name. All other text stays as it is. */
export function renameSchemas(
  { sql, effects, embedded }: Analysis,
  realNames: ReadonlyMap<string, string>,
  inHints = true,
): string {
  const edits = new Map<number, { readonly end: number; readonly text: string }>();
  for (const { token, access, isInHint = false } of effects.schemas) {
    const name = realNames.get(token.value.toLowerCase());
    if (name !== undefined && (inHints || !isInHint))
      edits.set(token.start, {
        end: token.end,
        text: access === 'mention' ? quote(name) : identifier(name, token.kind === 'word'),
      });
  }
  for (const [{ start, end }, inner] of embedded) {
    const renamed = renameSchemas(inner, realNames, inHints);
    if (renamed !== inner.sql) edits.set(start, { end, text: quote(renamed) });
  }
  let result = '';
  let at = 0;
  for (const [start, { end, text }] of [...edits].toSorted(([a], [b]) => a - b)) {
    if (start < at) continue;
    result += sql.slice(at, start) + text;
    at = end;
  }
  return result + sql.slice(at);
}

/**
 * Formats a schema name. A name that was quoted stays quoted, because it may directly follow a keyword without a space.
 */
function identifier(name: string, wasBare: boolean): string {
  return wasBare && /^\w+$/.test(name) ? name : `\`${name.replaceAll('`', '``')}\``;
}
