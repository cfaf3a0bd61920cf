import type { SchemaUse } from './effects.js';
import { qualifiedNameAt } from './schema-uses.js';
import { keywords, tokenize } from './tokenize.js';

/** Hints in which a dotted name is a path of views, or a variable. */
const withoutTables = keywords('QB_NAME SET_VAR');

/**
 * Finds the schemas that qualify tables in a text's optimizer hints, as in `USE_INDEX(shop.jar, i)`. TiDB drops a hint
 * that matches no table of its statement, so these schemas must be renamed with the others.
 */
export function findHintedSchemas(sql: string, backslashEscapes: boolean): SchemaUse[] {
  const uses: SchemaUse[] = [];
  if (!sql.includes('/*+')) return uses;
  tokenize(sql, backslashEscapes, (offset, hints) => {
    const tokens = tokenize(hints, backslashEscapes);
    let [depth, hint] = [0, ''];
    for (const [at, { key }] of tokens.entries()) {
      if (key === '(' || key === ')') depth += key === '(' ? 1 : -1;
      else if (depth === 0) hint = key;
      if (depth === 0 || withoutTables.has(hint) || tokens[at - 1]?.key === '.') continue;
      const [schema, table] = qualifiedNameAt(tokens, at);
      if (schema === undefined || table === undefined) continue;
      const token = { ...schema, start: offset + schema.start, end: offset + schema.end };
      uses.push({ token, access: 'read', object: table.value.toLowerCase(), isInHint: true });
    }
  });
  return uses;
}
