// Distinguishes SQL from English by its outline. Validating the SQL is left to the server.
import { hideQuoted, splitComment } from '../syntax/quoted-text.js';

const name = String.raw`[\p{L}\w$.@]+`;
const object =
  'table|tables|index|view|database|schema|user|role|procedure|function|trigger|event|sequence|binding|stats|prepare|policy|group|instance|range|tablespace|server';
const modifiers = String.raw`(?:(?:or replace|temporary|global|session|unique|fulltext|spatial|vector|online|ignore|placement|resource|sql security \w+|(?:definer|algorithm) ?= ?\S+) )*`;
const priority = '(?:(?:low_priority|high_priority|delayed|quick|ignore) )*';
const definition = `${modifiers}(?:${object}) \\S`;
const tables = String.raw`(?:(?:local|no_write_to_binlog) )?tables? ${name}(?:$| ?,| (?:partition|index|with|all|columns|predicate|update|drop|persistent|for|quick|extended)\b)`;

/** For each verb, a pattern for the text that follows it in a complete statement. */
const outlines: Readonly<Record<string, string>> = {
  begin: '(?:work|pessimistic|optimistic|transaction)?$|not atomic',
  start: 'transaction(?:$| with | read )|(?:slave|replica)$',
  stop: '(?:slave|replica)$',
  commit: '(?:work)?$|(?:work )?(?:and (?:no )?chain|(?:no )?release)',
  rollback: `(?:work)?$|(?:work )?(?:and (?:no )?chain|to (?:savepoint )?${name}$)`,
  savepoint: `${name}$`,
  release: 'savepoint ',
  xa: '(?:start|begin|end|prepare|commit|rollback|recover)\\b',
  select: String.raw`.*\bfrom\b|.*[(@*,]|[-\d_$]|null|true|false|current_`,
  with: String.raw`.*\bas ?\(`,
  table: `${name}(?:$| order | limit )`,
  insert: String.raw`${priority}(?:into )?${name}.*\b(?:values?|select|set|table)\b`,
  replace: String.raw`${priority}(?:into )?${name}.*\b(?:values?|select|set|table)\b`,
  update: String.raw`.*\bset\b.*=`,
  delete: String.raw`.*\bfrom \S`,
  create: `(?!table (?:if not exists )?${name}(?:$| with ))${definition}`,
  alter: `(?!table ${name}$)${definition}`,
  drop: definition,
  rename: '(?:tables?|user) .* to ',
  truncate: `(?:table )?${name}$`,
  set: String.raw`[^=]*=|(?:session |global )?transaction |names |character set |charset |(?:default )?role |resource group `,
  use: `${name}$`,
  show: String.raw`(?:(?:full|global|session|extended) )?(?:create|tables?|databases|schemas|columns|fields|index|indexes|keys|variables|status|processlist|warnings|errors|engines?|grants|triggers|open|master|slave|replica|binary|binlog|bindings|config|analyze|stats_\w+)\b`,
  explain: String.raw`.*\b(?:select|insert|update|delete|replace|for connection)\b|${name}$`,
  desc: String.raw`.*\b(?:select|insert|update|delete|replace)\b|${name}$`,
  describe: `${name}$`,
  trace: String.raw`.*\b(?:select|insert|update|delete|replace)\b`,
  lock: String.raw`tables? .*\b(?:read|write)\b|instance |stats `,
  unlock: '(?:tables?|instance)$|stats ',
  analyze: `${tables}|select |format`,
  check: tables,
  checksum: tables,
  optimize: tables,
  repair: tables,
  prepare: `${name} from `,
  execute: `${name}(?:$| using )|immediate `,
  deallocate: 'prepare ',
  call: String.raw`${name} ?(?:\(|$)`,
  do: String.raw`${name} ?\(|[@\d]`,
  handler: `${name} (?:open|read|close)`,
  load: '(?:data|xml|stats|index) ',
  import: 'into ',
  flush: '(?:\\w+ )?(?:tables?|logs|privileges|status|hosts)\\b',
  kill: String.raw`(?:(?:tidb|query|connection) )*[\d@$]`,
  grant: '.* to ',
  revoke: '.* from ',
  admin: '(?:check|checksum|show|cancel|pause|resume|recover|cleanup|reload|flush|set|repair|alter) ',
  split: '(?:partition |region for )*table ',
  batch: '(?:on|limit) ',
  flashback: '(?:table|database|cluster) ',
  recover: 'table ',
  backup: '(?:stage|lock|database|table) |unlock$',
};
const wholeStatements = new Map(
  Object.entries(outlines).map(([verb, rest]) => [verb, new RegExp(`^(?:${rest})`, 'iu')] as const),
);

/** The first line of a statement that continues below. */
const opening = new RegExp(
  String.raw`^(?:select(?: distinct)?(?: ${name}(?: as ${name})?)?|(?:insert|replace)(?: ${priority}(?:into ?)?(?:${name} ?)?(?:\(.*)?)?|update(?: ${priority}${name}(?:(?: as)? ${name})?(?: set)?| .*(?:,|\bjoin\b).*)?|delete(?: ${name})?(?: from)?|(?:create|alter|drop)(?: ${modifiers}(?:${object})(?: if (?:not )?exists)?(?: ${name})?)?|explain(?: analyze)?|with(?: recursive)?(?: ${name}(?: as)?)?|lock tables?|set)$`,
  'iu',
);

/** Words that are common in English and do not occur in SQL. */
const english =
  /(?<![\w.@$])(?:the|this|that|these|those|should|will|would|we|you|are|was|were|does|did|has|have|but|which|please|again|both|it|below|above|following|statement(?! \w+ ?=)|blocked|blocks|hangs|fails|failed|succeeds|works|returned|returns(?! \w*(?:int|char|text|decimal|double|bool|date))|is(?! (?:not|null|true|false|unknown)\b))(?![\w.(])/i;

/**
 * Matches the opening of a versioned comment, which servers execute. It excludes the comment for version 999999 at the
 * start of MariaDB's dumps, which no server executes.
 */
const versioned = String.raw`/\*M?!(?!999999)\d*`;
const startOfVersioned = new RegExp(`^${versioned}`);
const commentMarks = new RegExp(String.raw`${versioned}|/\*.*?\*/|\*/`, 'g');

/** Whether a text starts with a versioned comment, such as `/*!40101`. */
export function startsVersioned(text: string): boolean {
  return startOfVersioned.test(text);
}

/** The start of a text's first statement, with quoted text masked, comments removed and white space collapsed. */
function outlineOf(text: string): { readonly outline: string; readonly isTerminated: boolean } {
  const head = text.slice(0, 2000);
  // A line can hold many statements, and those after the first need not be examined.
  const first = /^[^'"`/;]*;/.exec(head)?.[0] ?? head;
  const [code] = splitComment(first.replaceAll(commentMarks, ' '));
  const masked = hideQuoted(code);
  const end = masked.search(/;|\\g/i);
  const outline = (end < 0 ? masked : masked.slice(0, end)).replaceAll(/\s+/g, ' ').replace(/^[( ]+/, '');
  return { outline: outline.trim(), isTerminated: end >= 0 };
}

/**
 * - `whole`: the text starts with what can be a whole statement.
 * - `opening`: it can be the first line of a statement.
 * - `verb`: it starts with an SQL verb, but is English or unrecognizable.
 * - `none`: it does not start with an SQL verb.
 */
export function sqlShape(text: string): 'whole' | 'opening' | 'verb' | 'none' {
  const { outline, isTerminated } = outlineOf(text);
  const [, verb = '', rest = ''] = /^([a-z]+)\b ?(.*)$/is.exec(outline) ?? [];
  const whole = wholeStatements.get(verb.toLowerCase());
  if (whole === undefined) return 'none';
  if (startsVersioned(text)) return 'whole';
  const isEnglish = english.test(outline) || /^set \S+ to \S+$/i.test(outline);
  if (isTerminated) return whole.test(rest) || !isEnglish ? 'whole' : 'verb';
  // Ignore the column list, because columns can have any name.
  const words = /^(?:create|alter|insert)$/i.test(verb) ? outline.replace(/\(.*/s, '') : outline;
  if (english.test(words) || /[.:?!。：]$|: /.test(words) || /\)[.:]$/.test(outline)) return 'verb';
  if (whole.test(rest)) return 'whole';
  return opening.test(outline) || text.length > 2000 ? 'opening' : 'verb';
}

export function startsSql(text: string): boolean {
  return ['whole', 'opening'].includes(sqlShape(text));
}

export function hasEnglish(text: string): boolean {
  return english.test(outlineOf(text).outline);
}

export function readsLikeEnglish(text: string): boolean {
  const { outline, isTerminated } = outlineOf(text);
  return !isTerminated && english.test(outline) && !/[=(,]/.test(outline);
}

/**
 * Whether a text has English words, and no keyword or symbol that suggests a statement or an instruction to run one.
 */
export function isPlainEnglish(text: string): boolean {
  const sqlWord =
    /[=*(]|\b(?:select|insert|update|delete|replace|commit|roll|abort|begin|start|create|alter|drop|truncate|kill|(?:set|from|into|where)\b)/i;
  return english.test(text) && text.split(' ').length > 3 && sqlShape(text) === 'none' && !sqlWord.test(text);
}

export function hasTerminator(text: string): boolean {
  return outlineOf(text).isTerminated;
}

/** Pairs of patterns: the start of a statement, and a line that continues it despite starting with an SQL verb. */
const clauses: readonly (readonly [statement: RegExp, line: RegExp])[] = [
  [/^(?:insert|replace)\b(?!.*\b(?:values?|select|set)\b)/i, /^(?:select|with|set|table|\()/i],
  [/^(?:update\b(?!.*\bset\b)|load )/i, /^set\b/i],
  [/^alter table \S+$/i, /^(?:drop|alter|rename|truncate|analyze|check|optimize|repair|import|set)\b/i],
  [/^(?:explain|desc|trace)\b(?!.*\b(?:select|insert|update|delete|replace)\b)/i, /^/],
  [/^(?:with\b.*\)$|batch\b(?!.*\b(?:insert|update|delete)\b))/i, /^(?:select|insert|update|delete|\()/i],
  [
    /^/,
    /^(?:lock in share|use (?:index|key)|with (?:rollup|consistent|read lock|check|grant)|desc\s*(?:[,;]|limit|$))/i,
  ],
  [/(?:[,(=]|\b(?:union|all|distinct|except|intersect|as|for|key|on|in|exists|from|join))$/i, /^/],
];

/**
 * Whether a line that starts like a statement is a clause of the unterminated `sql`. If the statement is long, `sql`
 * may be an excerpt without its middle.
 */
export function continuesStatement(sql: string, line: string): boolean {
  const { outline } = outlineOf(sql);
  return clauses.some(([statement, clause]) => statement.test(outline) && clause.test(line));
}

/** Whether no clause can follow, so that the statement needs no delimiter. */
export function isSelfContained(sql: string): boolean {
  return /^(?:begin(?: \w+)?|commit|unlock tables|exit|quit)$/i.test(sql);
}

export function opensTransaction(sql: string): boolean {
  return /^(?:begin\b(?!\s+not\b)|start\s+transaction|xa\s+(?:start|begin)|lock\s+tables?\b|set\b.*\bautocommit\s*=\s*(?:0|off|false))/i.test(
    sql,
  );
}

export function endsTransaction(sql: string): boolean {
  return /^(?:commit\b|rollback\b(?!.*\bto\b)|xa\s+(?:commit|rollback)|unlock\s+tables?\b|set\b.*\bautocommit\s*=\s*(?:1|on|true))/i.test(
    sql,
  );
}

/** Whether a statement changes its own connection, and so has no effect on the sessions if it runs as setup. */
export function changesConnection(sql: string): boolean {
  return /^(?:set\s+(?!global\b|@@global\.)|prepare\b|create\s+temporary\b|handler\b|flush\b.*\block\b|backup\s|(?:select|do)\b.*(?:\bget_lock\b|\binto\s+@|:=))/i.test(
    sql,
  );
}

/** Whether a statement only starts a transaction or configures its session. */
export function isPreamble(sql: string): boolean {
  return /^(?:begin\b(?!\s+not\b)|start\s+transaction|use\s|set\s+(?!global\b|@@global\.))/i.test(sql);
}

/** Whether a statement is of a kind that prepares a test or occurs in a dump. */
export function isTypicalSetup(sql: string): boolean {
  return /^(?:create|drop|use|insert|set|(?:un)?lock tables)\b/i.test(sql) || startsVersioned(sql);
}

/** Whether a statement neither writes nor locks. */
export function isPlainRead(sql: string): boolean {
  return (
    /^(?:select|show|desc|describe|table|explain(?!\s+analyze)|admin\s+(?:check|show))\b/i.test(sql) &&
    !/\bfor\s+(?:update|share)\b|\block\s+in\b|_lock\b|\binto\b|:=/i.test(hideQuoted(sql))
  );
}

/** Whether a statement usually returns rows. */
export function isQuery(sql: string): boolean {
  return /^[( ]*(?:select|with|show|desc|describe|table|values|explain|trace|execute|admin\s+show)\b/i.test(sql);
}

/** Whether a statement changes nothing, also if it starts with a parenthesis or a common table expression. */
export function changesNothing(sql: string): boolean {
  if (!/^(?:\(|with\b|explain\b)/i.test(sql)) return isPlainRead(sql);
  return isPlainRead(`select ${sql}`) && !/\b(?:update|delete|insert|replace)\b(?! ?\()/i.test(hideQuoted(sql));
}

/** A statement's first word, in lower case. */
export function verbOf(sql: string): string {
  return /[a-z]+/i.exec(sql)?.[0].toLowerCase() ?? '';
}

/** Whether a query reads only tables, and no connection state. */
export function readsOnlyTables(sql: string): boolean {
  const code = hideQuoted(sql);
  return (
    isPlainRead(sql) &&
    /^select\b.*\bfrom\b/i.test(code) &&
    !/@|\b(?:last_insert_id|row_count|found_rows|connection_id|lastval|\w+_schema)\b/i.test(code)
  );
}

export function isVersionQuery(sql: string): boolean {
  return /^select\s+(?:(?:tidb_)?version\s*\(\s*\)|@@version\w*)$/i.test(sql);
}

/** The name of the table that a statement creates, in lower case. */
export function createdTable(sql: string): string | undefined {
  return /^create\s+table\s+(?:if\s+not\s+exists\s+)?`?([\w$.]+)/i.exec(sql)?.[1]?.toLowerCase();
}

/** Equal for statements that differ only in white space or in case outside string literals. */
export function fingerprint(sql: string): string {
  return sql.replaceAll(/('[^']*'|"[^"]*")|[^'"]+/g, (part, literal?: string) =>
    literal === undefined ? part.toLowerCase().replaceAll(/[\s`]+/g, '') : part,
  );
}
