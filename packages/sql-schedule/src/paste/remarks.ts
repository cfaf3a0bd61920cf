// Reads the few fixed forms in which a reporter's own words give a result, or say whose output follows.
import { hideQuoted } from '../syntax/quoted-text.js';
import { reportsWait } from './labels.js';
import type { ReportedResult } from './model.js';
import { isQuery } from './sql-shape.js';
import { isWish, resultIn } from './terminal-output.js';

const seen = /^(?:(?:but )?(?:actual(?:ly)?(?: result)?|got|returns|returned|result)\b:? *|=> *)/i;
/** An expectation before or after the result, as in `expected: 1, actual: 0` and `0 rows, should be 2`. */
const wishBefore = /^(?:expect(?:ed|s)?|should)\b.*?[,;] *(?=(?:but )?(?:actual|got)\b)/i;
const wishAfter = /(?:[,;] *|\s+\()(?:but )?(?:expect(?:ed|s)?:?|should (?:be|return)) [^,;]+$/i;
/** An explanation in parentheses, or a judgement of one word. */
const aside =
  /\s+\((?![^)]*\b(?:expect|should|mysql|if|or|before|after|sometimes))[^()]*\)$|[ ,]+(?:wrong|incorrect|correct|bug)!*$/i;
const value = String.raw`(-?\d+(?:\.\d+)?|NULL)`;
/** A query that always returns one value, so that a number beside it cannot be a count of its rows. */
const oneAggregate =
  /^select\s+(?:\/\*.*?\*\/\s*)?(?:count|sum|min|max|avg)\s*\([^()]*\)(?:\s+(?:as\s+)?\w+)?\s+from\b(?!.*\b(?:group\s+by|union)\b)/i;

/**
 * The result that the remark beside a statement gives.
 *
 * @param hasBareSteps Whether the report may number its steps with remarks such as `-- 2`.
 */
export function resultInRemark(remark: string, sql: string, hasBareSteps: boolean): ReportedResult | undefined {
  if (reportsWait(remark)) return { type: 'waits' };
  const stated = remark.slice(0, 1000).replace(wishBefore, '');
  const text = stated.replace(seen, '');
  const bare = text.replace(wishAfter, '').replace(aside, '');
  const printed = resultIn(text);
  if (printed !== undefined) return isWish(printed.type === 'error' ? text : bare) ? undefined : printed;
  const rows = /^(\d+|no) rows?$/i.exec(bare)?.[1];
  if (!isQuery(sql)) return undefined;
  if (/^(?:\{ ?\}|empty(?: result)?|(?:0|no) rows?)$/i.test(bare)) return { type: 'rows', rows: [] };
  if (rows !== undefined) return /\bcount\s*\(/i.test(sql) ? undefined : { type: 'count', rows: Number(rows) };
  const braced = new RegExp(String.raw`^\{ ?${value} ?\}$`, 'i').exec(bare)?.[1];
  const isValue = text !== stated || (!hasBareSteps && oneAggregate.test(hideQuoted(sql.slice(0, 2000))));
  const found = braced ?? (isValue ? new RegExp(`^${value}$`, 'i').exec(bare)?.[1] : undefined);
  return found === undefined ? undefined : { type: 'value', text: found.toUpperCase() };
}

/**
 * Whose output a caption announces: the faulty server's, MySQL's, or the output that the reporter wishes for. A caption
 * is a line that has few words or ends in a colon.
 */
export function sourceIn(text: string): 'seen' | 'mysql' | 'wish' | undefined {
  if (!/[:：]\W*$/.test(text.slice(-10)) && text.split(' ', 7).length > 6) return undefined;
  // In "MySQL accepts it, but TiDB returns:", the last name counts. In "TiDB, unlike MySQL:", neither does.
  const words = text.slice(-300).replaceAll(/\b(?:unlike|with|from|than) mysql\b/gi, '');
  const last = words
    .match(/\b(?:mysql|mariadb|tidb|actual|instead(?! of)|got|expect(?:ed)?|should|correct)\b/gi)
    ?.at(-1);
  if (last === undefined) return undefined;
  if (/mysql|mariadb/i.test(last)) return 'mysql';
  return /expect|should|correct/i.test(last) ? 'wish' : 'seen';
}
