import { findKey, keyAt, keywords } from './tokenize.js';
import type { Token } from './tokenize.js';

const modifiers = keywords(
  'OR REPLACE GLOBAL TEMPORARY UNIQUE FULLTEXT SPATIAL VECTOR COLUMNAR AGGREGATE ONLINE OFFLINE IGNORE SQL SECURITY INVOKER',
);
/** The kinds of object that have a body. */
export const storedPrograms = keywords('TRIGGER PROCEDURE FUNCTION EVENT');
const characteristics = keywords(
  'COMMENT LANGUAGE SQL NOT DETERMINISTIC CONTAINS NO READS MODIFIES DATA SECURITY DEFINER INVOKER',
);
const functionBodies = keywords('RETURN BEGIN IF CASE WHILE LOOP REPEAT FOR :');

/** Returns the index of the keyword that names the kind of object in a CREATE, ALTER or DROP. */
export function objectKindAt(tokens: readonly Token[]): number {
  let at = 1;
  for (;;) {
    const key = keyAt(tokens, at);
    if ((key === 'ALGORITHM' || key === 'DEFINER') && keyAt(tokens, at + 1) === '=') {
      at += 3;
      while (tokens[at]?.kind === 'variable' || /^[()]$/.test(keyAt(tokens, at))) at++;
    } else if (modifiers.has(key) || key === 'DEFINER') at++;
    else return at;
  }
}

/** The index at which the body of a stored program starts, or -1. `from` is the index after the keyword `kind`. */
export function bodyStart(tokens: readonly Token[], kind: string, from: number): number {
  if (kind === 'EVENT') {
    const at = findKey(tokens, keywords('DO'), from);
    return at < 0 ? tokens.length : at + 1;
  }
  if (kind === 'TRIGGER') {
    const each = findKey(tokens, keywords('EACH'), from);
    if (each < 0) return -1;
    return /^(?:FOLLOWS|PRECEDES)$/.test(keyAt(tokens, each + 2)) ? each + 4 : each + 2;
  }
  const parameters = findKey(tokens, keywords('( AS IS'), from);
  const end = keyAt(tokens, parameters) !== '(' ? -1 : findKey(tokens, keywords(')'), parameters + 1);
  if (end < 0) return -1;
  if (kind === 'FUNCTION') {
    if (keyAt(tokens, end + 1) !== 'RETURNS') return -1;
    const at = findKey(tokens, functionBodies, end + 1);
    return keyAt(tokens, at) === ':' ? at - 1 : at;
  }
  return tokens.findIndex((token, at) => at > end && token.kind !== 'string' && !characteristics.has(token.key));
}

/**
 * The body of the stored program or anonymous block that a statement defines. It is empty if the tokens end before the
 * body, and undefined for any other statement.
 */
export function bodyOf(tokens: readonly Token[]): readonly Token[] | undefined {
  const verb = keyAt(tokens, 0);
  if (verb === 'BEGIN') return keyAt(tokens, 1) === 'NOT' ? tokens : undefined;
  const at = objectKindAt(tokens);
  const kind = keyAt(tokens, at);
  if (!storedPrograms.has(kind) || (verb !== 'CREATE' && (verb !== 'ALTER' || kind !== 'EVENT'))) return undefined;
  const start = bodyStart(tokens, kind, at + 1);
  return start < 0 ? [] : tokens.slice(start);
}

const blockOpeners = keywords('BEGIN IF CASE WHILE LOOP REPEAT FOR');
/** The maximum depth of flow control to follow. The sandbox rejects a statement that is nested more deeply. */
const maxFlowControl = 100;

/**
 * Returns the change in block nesting depth caused by the text between two semicolons of a stored program's body. Only
 * the start of a statement counts, so a column called `end` or the function `IF()` changes nothing.
 */
export function blocksOpenedBy(tokens: readonly Token[]): number {
  let opened = 0;
  let rest = tokens;
  for (let taken = 0; rest.length > 0 && taken < maxFlowControl; taken++) {
    const verb = keyAt(rest, 1) === ':' ? '' : keyAt(rest, 0);
    if (verb === 'END' || verb === 'UNTIL') return opened - 1;
    if (blockOpeners.has(verb)) opened++;
    rest = flowControlOf(rest)?.rest ?? [];
  }
  return opened;
}

/** The flow control at the start of a statement. */
export interface FlowControl {
  /** Conditions and values, which may contain subqueries. */
  readonly expression: readonly Token[];
  /** The statement that follows before the next semicolon. */
  readonly rest: readonly Token[];
}

const conditionEnds: Readonly<Record<string, string>> = {
  IF: 'THEN',
  ELSEIF: 'THEN',
  WHEN: 'THEN',
  CASE: 'THEN',
  WHILE: 'DO',
  FOR: 'DO',
};
const blockStarts = keywords('ELSE LOOP REPEAT');
const withoutStatement = keywords('END UNTIL RETURN LEAVE ITERATE OPEN FETCH CLOSE DECLARE');

/**
 * Takes one piece of flow control off a statement, if it starts with any. MariaDB also accepts these constructs outside
 * stored programs.
 */
export function flowControlOf(tokens: readonly Token[]): FlowControl | undefined {
  const verb = keyAt(tokens, 0);
  const skip = (count: number): FlowControl => ({ expression: [], rest: tokens.slice(count) });
  if (keyAt(tokens, 1) === ':') return skip(2);
  if (verb === 'BEGIN' && keyAt(tokens, 1) === 'NOT') return skip(3);
  if (blockStarts.has(verb) || (verb === 'BEGIN' && tokens.length > 1 && !transactionModes.has(keyAt(tokens, 1))))
    return skip(1);
  const end = conditionEnds[verb];
  if (end !== undefined) {
    const at = findKey(tokens, keywords(end), 1);
    return at < 0 ? undefined : { expression: tokens.slice(1, at), rest: tokens.slice(at + 1) };
  }
  if (verb === 'DECLARE' && keyAt(tokens, 1) === 'BEGIN') return skip(1);
  if (verb === 'DECLARE' && keyAt(tokens, 2) === 'HANDLER') return skip(handlerBodyStart(tokens));
  return withoutStatement.has(verb) ? { expression: tokens.slice(1), rest: [] } : undefined;
}

const transactionModes = keywords('WORK PESSIMISTIC OPTIMISTIC');

/** Skips `DECLARE EXIT HANDLER FOR SQLSTATE VALUE '23000', NOT FOUND, 1062`. */
function handlerBodyStart(tokens: readonly Token[]): number {
  let at = 3;
  do {
    at++;
    while (/^(?:SQLSTATE|VALUE|NOT)$/.test(keyAt(tokens, at))) at++;
    at++;
  } while (keyAt(tokens, at) === ',');
  return at;
}

/** The variables that hold a row, in lower case: `FOR r IN …`, `DECLARE r, s ROW TYPE OF t` and the parameter `r ROW(…)`. */
export function rowVariablesOf(tokens: readonly Token[]): ReadonlySet<string> {
  const names = new Set<string>();
  const add = (at: number): unknown => names.add(tokens[at]?.value.toLowerCase() ?? '');
  for (const [at, { key }] of tokens.entries()) {
    if (key === 'FOR' && keyAt(tokens, at + 2) === 'IN') add(at + 1);
    if (key !== 'ROW' || !/^(?:TYPE|\()$/.test(keyAt(tokens, at + 1))) continue;
    let name = at - 1;
    add(name);
    for (; keyAt(tokens, name - 1) === ','; name -= 2) add(name - 2);
  }
  return names;
}
