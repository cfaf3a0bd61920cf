import { quote } from '../syntax/quoted-text.js';
import { Effects } from './effects.js';
import type { SchemaUse } from './effects.js';
import { isInstanceScoped, isRestorable } from './global-variables.js';
import { findHintedSchemas } from './hints.js';
import { findSchemaUses, isIdentifier, qualifiedNameAt } from './schema-uses.js';
import type { ScanOptions } from './schema-uses.js';
import { externalEngines, kindOf, schemaObjects, serverFunctions } from './statement-kinds.js';
import { bodyStart, flowControlOf, objectKindAt, rowVariablesOf, storedPrograms } from './stored-programs.js';
import { findKey, keyAt, keywords, readingsOf, splitAt, tokenize } from './tokenize.js';
import type { Token } from './tokenize.js';

export interface AnalyzeOptions {
  /** User variables that the schedule executes as SQL. A literal that is assigned to one counts as embedded SQL. */
  readonly executedVariables: ReadonlySet<string>;
  /** Whether the schedule may turn on NO_BACKSLASH_ESCAPES, which moves the ends of strings. */
  readonly mayDisableEscapes: boolean;
  /** Whether the line expects a syntax error, so that an unknown first word is intended. */
  readonly expectsSyntaxError: boolean;
}

/**
 * Finds the possible effects of the statements in a text, under every way that a server may parse it. Embedded SQL is
 * listed but not analyzed.
 */
export function analyzeSql(sql: string, options: AnalyzeOptions): Effects {
  const effects = new Effects();
  for (const backslashEscapes of options.mayDisableEscapes && sql.includes('\\') ? [true, false] : [true]) {
    const readings = readingsOf(tokenize(sql, backslashEscapes));
    if (readings === undefined) effects.need('server', 'the statement has too many executable comments to check');
    for (const tokens of readings ?? []) new Analyzer(effects, options).run(tokens);
    for (const use of findHintedSchemas(sql, backslashEscapes)) effects.schemas.push(use);
  }
  return effects;
}

const explainedVerbs = keywords('SELECT INSERT REPLACE UPDATE DELETE WITH');
const databaseOptions = keywords('DEFAULT CHARACTER CHARSET COLLATE COMMENT ENCRYPTION READ PLACEMENT SET');
const scopes = keywords('GLOBAL SESSION LOCAL PERSIST PERSIST_ONLY INSTANCE');
const listingsOfSchema = keywords('TABLES STATUS TRIGGERS EVENTS');
const maxNesting = 100;

class Analyzer {
  readonly #effects: Effects;
  readonly #options: AnalyzeOptions;
  /**
   * The user variable tokens that are accounted for: assigned a literal that is analyzed as SQL, or executed by PREPARE
   * or EXECUTE IMMEDIATE. `#clauses` does not report these tokens as computed at run time.
   */
  readonly #understood = new Set<Token>();
  #rowVariables: ReadonlySet<string> = new Set();
  #isInBody = false;
  #nesting = 0;

  constructor(effects: Effects, options: AnalyzeOptions) {
    this.#effects = effects;
    this.#options = options;
  }

  run(tokens: readonly Token[]): void {
    this.#rowVariables = rowVariablesOf(tokens);
    for (const statement of splitAt(tokens, ';')) {
      this.#nesting = 0;
      this.#statement(statement);
      this.#clauses(statement);
    }
  }

  #statement(tokens: readonly Token[]): void {
    if (tokens.length === 0) return;
    if (++this.#nesting > maxNesting)
      return this.#effects.need('server', 'the statement is nested too deeply to check');
    const flow = flowControlOf(tokens);
    if (flow !== undefined) {
      this.#isInBody = true;
      this.#expression(flow.expression);
      return this.#statement(flow.rest);
    }
    const verb = keyAt(tokens, 0);
    const kind = kindOf(tokens.slice(0, 3).map(({ key }) => key));
    // A bare statement is a single keyword, apart from numbers and placeholders, so it names no object to change. It
    // needs the `server` permission only if it is SHUTDOWN or RESTART.
    const isBare = tokens.every((token, at) => at === 0 || token.kind === 'number' || /^\$\w+$/.test(token.key));
    if (this.#special(verb, tokens, kind !== undefined && kind !== 'server')) return;
    this.#effects.locksServer ||= /^(?:FLUSH|BACKUP)$/.test(verb) || (verb === 'LOCK' && kind === 'session');
    if (kind === 'session' && verb === 'FLUSH' && tokens.length > 2)
      this.#effects.need('server', 'FLUSH can change the server');
    else if (kind === 'session') this.#expression(tokens.slice(1));
    else if (kind === 'read') this.#scan(tokens, { access: 'read' });
    else if (kind === 'write') this.#scan(tokens, { access: 'mixed' });
    else if (kind === 'accounts') {
      this.#effects.need('accounts', `${headOf(tokens)} changes accounts or privileges`);
      this.#grantedSchemas(tokens);
    } else if (kind !== undefined && (!isBare || verb === 'SHUTDOWN' || verb === 'RESTART'))
      this.#effects.need('server', `${headOf(tokens)} can change the server`);
    else if (!isBare && !this.#options.expectsSyntaxError)
      this.#effects.need('server', `${headOf(tokens)} is not a statement that is known to stay inside the schema`);
  }

  /**
   * Records the effects of a statement whose first keywords are not enough to classify it, such as SET, KILL or CREATE.
   *
   * @param isListed Whether the table in statement-kinds.ts gives the statement a kind other than `server`. Such a
   * statement is left to the caller, unless it is EXECUTE IMMEDIATE or an ANALYZE that runs a query.
   * @returns True if the statement was handled here, and false if the caller must classify it by its kind.
   */
  #special(verb: string, tokens: readonly Token[], isListed: boolean): boolean {
    if (verb === 'EXECUTE' && keyAt(tokens, 1) === 'IMMEDIATE') this.#dynamic(tokens.slice(2));
    else if (verb === 'ANALYZE' && findKey(tokens, keywords('TABLE TABLES')) < 0) this.#explain(tokens);
    else if (isListed) return false;
    else if (verb === 'CREATE' || verb === 'ALTER' || verb === 'DROP') return this.#definition(verb, tokens);
    else if (verb === 'SET') return this.#set(tokens);
    else if (verb === 'USE') this.#schema(tokens[1], 'use');
    else if (verb === 'SHOW') this.#show(tokens);
    else if (verb === 'PREPARE') this.#dynamic(tokens.slice(3));
    else if (verb === 'KILL') this.#kill(tokens);
    else if (verb === 'XA') this.#xa(tokens);
    else if (verb === 'BATCH') this.#statement(tokens.slice(this.#batch(tokens)));
    else if (/^(?:EXPLAIN|DESC|DESCRIBE|TRACE)$/.test(verb)) this.#explain(tokens);
    else if (verb === 'WITH' || verb === '(') {
      const writes = findKey(tokens, keywords('INSERT REPLACE UPDATE DELETE SELECT'));
      this.#scan(tokens, {
        access: writes < 0 || keyAt(tokens, writes) === 'SELECT' || verb === '(' ? 'read' : 'mixed',
      });
    } else return false;
    return true;
  }

  #scan(tokens: readonly Token[], options: ScanOptions): void {
    this.#effects.writes ||= options.access !== 'read';
    for (const use of findSchemaUses(tokens, { ...options, rowVariables: this.#rowVariables }))
      this.#effects.schemas.push(use);
  }

  #expression(tokens: readonly Token[]): void {
    this.#scan(tokens, { access: 'read', isExpression: true });
  }

  #schema(token: Token | undefined, access: SchemaUse['access']): void {
    if (isIdentifier(token)) this.#effects.schemas.push({ token, access });
  }

  /**
   * Records the effects of CREATE, ALTER or DROP. Returns false, so that the caller requires the `server` permission,
   * for an unsupported kind of object or a stored program whose body cannot be located.
   */
  #definition(verb: string, tokens: readonly Token[]): boolean {
    const at = objectKindAt(tokens);
    const kind = keyAt(tokens, at);
    const hasCondition = keyAt(tokens, at + 1) === 'IF';
    const nameAt = at + 1 + (hasCondition ? (verb === 'CREATE' ? 3 : 2) : 0);
    if (kind === 'USER' || kind === 'ROLE')
      this.#effects.need('accounts', `${verb} ${kind} changes accounts or privileges`);
    else if (kind === 'DATABASE' || kind === 'SCHEMA') {
      if (verb === 'ALTER' && databaseOptions.has(keyAt(tokens, nameAt))) this.#effects.writes = true;
      else if (verb === 'DROP') this.#schema(tokens[nameAt], hasCondition ? 'drop-if-exists' : 'drop');
      else this.#schema(tokens[nameAt], verb === 'CREATE' ? 'create' : 'write');
    } else if (!schemaObjects.has(kind)) return false;
    else if (storedPrograms.has(kind) && (verb === 'CREATE' || (verb === 'ALTER' && kind === 'EVENT'))) {
      const body = bodyStart(tokens, kind, at + 1);
      if (body < 0) return false;
      this.#scan(tokens.slice(0, body), { access: 'write' });
      this.#isInBody = true;
      this.#statement(tokens.slice(body));
    } else {
      const parts = qualifiedNameAt(tokens, nameAt).map(({ value }) => value.toLowerCase());
      if (verb === 'CREATE' && kind !== 'INDEX')
        this.#effects.created.push({ schema: parts.at(-2), name: parts.at(-1) ?? '' });
      this.#tableOptions(tokens);
      // A write to a view changes the tables that it selects from.
      this.#scan(tokens, { access: kind === 'VIEW' ? 'write' : 'mixed' });
    }
    return true;
  }

  #tableOptions(tokens: readonly Token[]): void {
    for (const [at, { key }] of tokens.entries()) {
      const value = tokens[keyAt(tokens, at + 1) === '=' ? at + 2 : at + 1];
      if (key === 'DIRECTORY' && value?.kind === 'string')
        this.#effects.need('files', 'DIRECTORY puts files outside the schema');
      if (key === 'ENGINE' && externalEngines.has(value?.value.toUpperCase() ?? ''))
        this.#effects.need('server', `the engine ${value?.value} stores its data outside the schema`);
    }
  }

  /** Records the effects of clauses that mean the same in every statement, such as INTO OUTFILE. */
  #clauses(tokens: readonly Token[]): void {
    const mayAssign = this.#isInBody || /^(?:SET|CALL|LOAD|IMPORT|GET|EXECUTE)$/.test(keyAt(tokens, 0));
    let isAfterInto = false;
    for (const [at, token] of tokens.entries()) {
      const next = keyAt(tokens, at + 1);
      isAfterInto = token.key === 'INTO' || (isAfterInto && (token.kind === 'variable' || token.key === ','));
      if (token.key === 'INTO' && (next === 'OUTFILE' || next === 'DUMPFILE'))
        this.#effects.need('files', `INTO ${next} writes a file on the server`);
      else if (next === '(' && serverFunctions.test(token.key))
        this.#effects.need('server', `the function ${token.value} can change the server`);
      else if (token.kind === 'variable' && !this.#understood.has(token) && (mayAssign || isAfterInto || next === ':='))
        this.#effects.computedVariables.push(token.value.toLowerCase());
    }
  }

  #set(tokens: readonly Token[]): boolean {
    const second = keyAt(tokens, 1);
    const isAssigned = /^:?=$/.test(keyAt(tokens, 2));
    if (/^(?:CONFIG|BINDING|SESSION_STATES)$/.test(second) && !isAssigned) return false;
    if (second === 'GLOBAL' && keyAt(tokens, 2) === 'TRANSACTION') {
      const keys = tokens.map(({ key }) => key);
      // Save both spellings. MariaDB before 11.1 has only the `tx_` variables, and MySQL 8 only the `transaction_`
      // ones.
      if (keys.includes('ISOLATION')) this.#global('transaction_isolation', 'tx_isolation');
      if (keys.includes('ONLY') || keys.includes('WRITE')) this.#global('transaction_read_only', 'tx_read_only');
      return true;
    }
    const statement = second === 'STATEMENT' && !isAssigned ? findKey(tokens, keywords('FOR')) : -1;
    if (statement >= 0) {
      this.#statement(tokens.slice(statement + 1));
      return true;
    }
    // A scope keyword also applies to the assignments after it.
    let scope = 'SESSION';
    for (const assignment of splitAt(tokens.slice(1), ',')) {
      const equals = findKey(assignment, keywords('= :='));
      const target = assignment.slice(0, Math.max(equals, 0));
      if (target.length > 1 && scopes.has(keyAt(target, 0))) scope = target.shift()?.key ?? scope;
      if (keyAt(assignment, 0) === 'RESOURCE' && findKey(assignment, keywords('FOR')) >= 0)
        this.#effects.need('server', 'SET RESOURCE GROUP changes other threads');
      if (
        keyAt(assignment, 0) === 'PASSWORD' ||
        (keyAt(assignment, 0) === 'DEFAULT' && keyAt(assignment, 1) === 'ROLE')
      )
        this.#effects.need('accounts', `SET ${keyAt(assignment, 0)} changes accounts or privileges`);
      this.#assign(scope, target, assignment.slice(equals + 1));
    }
    return true;
  }

  #assign(keywordScope: string, target: readonly Token[], value: readonly Token[]): void {
    this.#expression(value);
    const written = target.map((token) => token.value.toLowerCase()).join('');
    if (/^@(?!@)/.test(written)) {
      if (this.#options.executedVariables.has(written) && target[0] !== undefined && this.#embed(value))
        this.#understood.add(target[0]);
      return;
    }
    const [, prefix, name = ''] =
      /^(?:@@(?:(global|session|local|persist|persist_only|instance)\.)?)?(.*)$/s.exec(written) ?? [];
    const scope = prefix?.toUpperCase() ?? (written.startsWith('@@') ? 'SESSION' : keywordScope);
    if (scope.startsWith('PERSIST'))
      this.#effects.need('server', `SET ${scope} changes the server's configuration file`);
    else if (scope === 'GLOBAL' || scope === 'INSTANCE' || isInstanceScoped(name)) this.#global(name);
  }

  #global(...names: readonly [string, ...string[]]): void {
    this.#effects.globals.push(...names);
    if (!isRestorable(names[0]))
      this.#effects.need(
        'globals',
        `setting the global variable ${names[0]} can have effects that restoring it does not undo`,
      );
  }

  /** Records the SQL that PREPARE or EXECUTE IMMEDIATE runs, which is a literal or a user variable. */
  #dynamic(tokens: readonly Token[]): void {
    const using = findKey(tokens, keywords('USING'));
    const source = using < 0 ? tokens : tokens.slice(0, using);
    if (using >= 0) this.#expression(tokens.slice(using + 1));
    const [first] = source;
    if (source.length === 1 && first?.kind === 'variable' && !first.value.startsWith('@@')) {
      this.#understood.add(first);
      this.#effects.executedVariables.push(first.value.toLowerCase());
    } else if (!this.#embed(source)) this.#effects.need('server', 'SQL that is computed at run time cannot be checked');
  }

  /** Lists a literal as embedded SQL. Adjacent strings form one literal. Returns false for any other expression. */
  #embed(tokens: readonly Token[]): boolean {
    const [first, last] = [tokens[0], tokens.at(-1)];
    if (first === undefined || last === undefined) return false;
    if (tokens.some(({ kind, condition }) => kind !== 'string' || condition !== first.condition)) return false;
    this.#effects.embedded.push({ start: first.start, end: last.end, sql: tokens.map(({ value }) => value).join('') });
    return true;
  }

  #kill(tokens: readonly Token[]): void {
    const target = tokens
      .filter(({ key }) => !/^(?:KILL|TIDB|HARD|SOFT|CONNECTION|QUERY)$/.test(key))
      .map(({ kind, value }) => (kind === 'string' ? quote(value) : value))
      .join(' ');
    if (/^\$\w+$/.test(target)) this.#effects.killed.push(target.slice(1));
    else if (!/^connection_id \( \)$/i.test(target))
      this.#effects.need(
        'kill',
        'KILL can end a connection of another client unless its id comes from SELECT CONNECTION_ID() => $id',
      );
  }

  #xa(tokens: readonly Token[]): void {
    const end = findKey(tokens, keywords('JOIN RESUME SUSPEND ONE'), 2);
    const xid = tokens
      .slice(2, end < 0 ? undefined : end)
      .map(({ kind, value }) => (kind === 'string' ? quote(value) : value));
    this.#effects.xa.push({ verb: keyAt(tokens, 1), xid: xid.join('') });
  }

  /** TiDB's `BATCH ON t.id LIMIT 10 DELETE …`. Returns where the statement after the prefix starts. */
  #batch(tokens: readonly Token[]): number {
    const at = findKey(tokens, explainedVerbs);
    const column = qualifiedNameAt(tokens, 2);
    if (column.length > 2) this.#schema(column[0], 'read');
    return at < 0 ? tokens.length : at;
  }

  /** EXPLAIN ANALYZE and TRACE run their statement. */
  #explain(tokens: readonly Token[]): void {
    const runs = /^(?:ANALYZE|TRACE)$/.test(keyAt(tokens, 0)) || keyAt(tokens, 1) === 'ANALYZE';
    let at = keyAt(tokens, 1) === 'ANALYZE' || keyAt(tokens, 1) === 'PLAN' ? 2 : 1;
    while (keyAt(tokens, at + 1) === '=') at += 3;
    if (runs) this.#statement(tokens.slice(at));
    else this.#scan(tokens.slice(at), { access: 'read' });
  }

  #show(tokens: readonly Token[]): void {
    const filter = findKey(tokens, keywords('LIKE WHERE'));
    const head = tokens.slice(0, filter < 0 ? undefined : filter);
    const sources = head.flatMap(({ key }, at) => (key === 'FROM' || key === 'IN' ? [at] : []));
    // SHOW TABLES FROM schema, but SHOW COLUMNS FROM table FROM schema.
    const source = listingsOfSchema.has(keyAt(head, (sources[0] ?? 0) - 1)) ? sources[0] : sources[1];
    if (source !== undefined) this.#schema(head[source + 1], 'read');
    if (keyAt(head, 1) === 'CREATE' && /^(?:DATABASE|SCHEMA)$/.test(keyAt(head, 2))) this.#schema(head.at(-1), 'read');
    this.#scan(tokens, { access: 'read' });
  }

  /** A grant on a sandboxed schema applies to its temporary replacement. */
  #grantedSchemas(tokens: readonly Token[]): void {
    for (const use of findSchemaUses(tokens, { access: 'read' })) this.#effects.schemas.push(use);
  }
}

/** The first keywords of a statement, to name it in a message. */
function headOf(tokens: readonly Token[]): string {
  const [first, second] = tokens;
  return first?.kind === 'word' ? `${first.key}${second?.kind === 'word' ? ` ${second.key}` : ''}` : 'this';
}
