import { isSystemSchema } from './effects.js';
import type { SchemaUse } from './effects.js';
import { keyAt, keywords } from './tokenize.js';
import type { Token } from './tokenize.js';

/** The state of one level of parentheses. */
interface Scope {
  /** Whether `a.b` is `schema.table` here. In an expression it is `table.column`. */
  expectsTables: boolean;
  /** Whether FROM starts a table list here, unlike in `EXTRACT(YEAR FROM d)`. */
  isQuery: boolean;
  /** Whether a comma or JOIN continues a table list, also after a join condition. */
  isTableList: boolean;
  isRead: boolean;
}

export interface ScanOptions {
  /**
   * How the statement uses its tables:
   * - `read`: it writes none.
   * - `write`: it may write any of them, for example through a view.
   * - `mixed`: tables in subqueries are only read, and the others may be written.
   */
  readonly access: 'read' | 'write' | 'mixed';
  /** Whether the tokens are an expression rather than a statement. */
  readonly isExpression?: boolean;
  /** Variables of a stored program that qualify a field, as a table qualifies a column. */
  readonly rowVariables?: ReadonlySet<string>;
}

const beforeExpressions = keywords('SELECT WHERE SET HAVING BY LIMIT');
const beforeTables = keywords('INTO REFERENCES RENAME TABLE');
const beforeNestedTables = keywords('FROM JOIN STRAIGHT_JOIN UPDATE USING IGNORE LOW_PRIORITY , ( =');
const sequenceFunctions = keywords('NEXTVAL SETVAL LASTVAL');
const sequenceColumns = keywords('NEXTVAL CURRVAL');
const dataVerbs = keywords('INSERT REPLACE DELETE');
const schemaColumn = /^(?:\w*schema|\w*schema_name|db|db_name|database_name|database)$/i;

/**
 * Finds the schema qualifiers of one statement, and distinguishes them from tables and aliases that qualify a column.
 */
export function findSchemaUses(tokens: readonly Token[], options: ScanOptions): SchemaUse[] {
  const { access, isExpression = false, rowVariables = [] } = options;
  const uses: SchemaUse[] = [];
  const verb = keyAt(tokens, 0);
  const tableNames = new Set([...possibleTableNames(tokens), ...rowVariables]);
  const outer: Scope[] = [];
  let scope: Scope = { expectsTables: !isExpression, isQuery: !isExpression, isTableList: false, isRead: false };
  let deletesFrom = false;

  for (let at = 0; at < tokens.length; at++) {
    const parts = qualifiedNameAt(tokens, at);
    const [first, second] = parts;
    if (first !== undefined && second !== undefined) {
      const end = at + parts.length * 2 - 1;
      const isCall = !scope.expectsTables && keyAt(tokens, end) === '(';
      const isSequence = isSequenceAt(tokens, at) || (parts.length > 2 && sequenceColumns.has(keyAt(tokens, end - 1)));
      const isTable = scope.expectsTables && !(deletesFrom && second.key === '*');
      const isSchema =
        parts.length > 2 || isTable || isCall || isSequence || !tableNames.has(first.value.toLowerCase());
      // A stored function can write from inside a query. The system schemas' functions only format and look up values.
      const changes = isSequence || (isCall && !isSystemSchema(first.value));
      const isRead = access === 'read' || (access === 'mixed' && scope.isRead) || !scope.expectsTables;
      // The server rejects a column whose table the statement does not list, so any other qualifier must be a schema.
      const isUnlisted = parts.length === 2 && !scope.expectsTables && !isCall && access !== 'read' && !scope.isRead;
      const writes = changes || !isRead || (isUnlisted && !isSystemSchema(first.value));
      if (isSchema) uses.push({ token: first, access: writes ? 'write' : 'read', object: second.value.toLowerCase() });
      at = end - 1;
      continue;
    }
    const key = keyAt(tokens, at);
    const before = keyAt(tokens, at - 1);
    if (key === '(') {
      outer.push(scope);
      const expectsTables = scope.expectsTables && (at === 0 || beforeNestedTables.has(before));
      scope = { expectsTables, isQuery: expectsTables, isTableList: expectsTables, isRead: scope.isRead };
    } else if (key === ')') scope = outer.pop() ?? scope;
    else {
      deletesFrom ||= key === 'DELETE' && before !== 'ON';
      // FOR UPDATE, and the index hints FOR JOIN and FOR ORDER BY, start no clause.
      const followsFor = (before === 'FOR' && key !== 'SELECT') || (key === 'BY' && keyAt(tokens, at - 2) === 'FOR');
      if (!followsFor) advance(scope, key, before, verb);
    }
  }
  return [...uses, ...findMentions(tokens, uses)];
}

function advance(scope: Scope, key: string, before: string, verb: string): void {
  if (key === 'SELECT') scope.isQuery = scope.isRead = true;
  const endsTables = (key === 'UPDATE' && before === 'KEY') || (key === 'RETURNING' && dataVerbs.has(verb));
  if (beforeExpressions.has(key) || endsTables) {
    if (before !== 'CHARACTER') scope.expectsTables = scope.isTableList = false;
  } else if ((key === 'FROM' && scope.isQuery) || (key === 'UPDATE' && before !== 'ON' && verb !== 'CREATE'))
    scope.expectsTables = scope.isTableList = true;
  else if (key === 'ON' && scope.isTableList) scope.expectsTables = false;
  else if (key === ',' || key === 'JOIN' || key === 'STRAIGHT_JOIN') scope.expectsTables ||= scope.isTableList;
  else if (beforeTables.has(key)) {
    scope.expectsTables = true;
    // INSERT INTO t TABLE source
    scope.isRead ||= key === 'TABLE' && dataVerbs.has(verb);
  } else if (key === 'LIKE' && verb === 'CREATE' && (scope.expectsTables || before === '('))
    scope.expectsTables = scope.isRead = true;
}

/** Under ANSI_QUOTES a double-quoted text is an identifier. Next to a dot it can be nothing else. */
export function isIdentifier(token: Token | undefined): token is Token {
  return token?.kind === 'word' || token?.kind === 'name' || token?.kind === 'string';
}

/** The parts of the name that starts at this index: `shop`, `jar` and `id` for `shop.jar.id`. */
export function qualifiedNameAt(tokens: readonly Token[], start: number): Token[] {
  const parts: Token[] = [];
  for (let at = start; ; at += 2) {
    const token = tokens[at];
    const isLater = at > start && (token?.key === '*' || token?.kind === 'number');
    if (token === undefined || !(isIdentifier(token) || isLater)) return parts;
    parts.push(token);
    if (keyAt(tokens, at + 1) !== '.') return parts;
  }
}

/** Returns every identifier that could be a table or an alias, including a trigger's NEW and OLD. */
function possibleTableNames(tokens: readonly Token[]): ReadonlySet<string> {
  const names = tokens.filter((token, at) => isIdentifier(token) && keyAt(tokens, at + 1) !== '.');
  return new Set(['new', 'old', ...names.map(({ value }) => value.toLowerCase())]);
}

function isSequenceAt(tokens: readonly Token[], at: number): boolean {
  const [keyword, mark] = [keyAt(tokens, at - 2), keyAt(tokens, at - 1)];
  return (keyword === 'VALUE' && mark === 'FOR') || (sequenceFunctions.has(keyword) && mark === '(');
}

/** Strings that are compared with a schema name: `DATABASE() = 'a'`, or `table_schema IN ('a', 'b')` in a system table. */
function findMentions(tokens: readonly Token[], uses: readonly SchemaUse[]): SchemaUse[] {
  const readsCatalog = keyAt(tokens, 0) === 'SHOW' || uses.some(({ token }) => isSystemSchema(token.value));
  const mentions: SchemaUse[] = [];
  /** How much of `column IN ('a', 'b')` or `DATABASE() = 'a'` has been read. */
  let state: 'none' | 'subject' | 'operator' | 'list' = 'none';
  for (const [at, token] of tokens.entries()) {
    if (token.kind === 'string') {
      if (state === 'operator' || state === 'list') mentions.push({ token, access: 'mention' });
      if (state !== 'list') state = 'none';
    } else if (comparisonKeys.has(token.key)) {
      if (state !== 'none') state = token.key === 'IN' ? 'list' : 'operator';
    } else if (token.key === ')' || token.key === ',') {
      if (state !== (token.key === ')' ? 'subject' : 'list')) state = 'none';
    } else if (token.key !== '(') {
      const isSubject =
        (schemaColumn.test(token.value) && (readsCatalog || keyAt(tokens, at + 1) === '(')) ||
        (readsCatalog && (token.key === 'DATABASES' || token.key === 'SCHEMAS'));
      state = isSubject ? 'subject' : 'none';
    }
  }
  return mentions;
}

const comparisonKeys = keywords('= ! < > IN NOT LIKE');
