import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder that holds this package and its siblings: `packages` in a checkout, the scope's folder once installed. */
const siblings = dirname(dirname(createRequire(import.meta.url).resolve('@tikv-client/sql-test/package.json')));

/** Returns the first stack frame in the user's code, such as `/tests/orders.mjs:12`, or undefined if there is none. */
export function placeOfFailure(stack = ''): string | undefined {
  for (const [, where = '', line = ''] of stack.matchAll(
    /(?:\(|at (?:async )?)((?:file:\/\/)?\/[^\s()]+?):(\d+):\d+\)?$/gm,
  )) {
    const file = where.startsWith('file:') ? fileURLToPath(where) : where;
    if (!file.startsWith(`${siblings}/`) && !file.includes('/node_modules/')) return `${file}:${line}`;
  }
  return undefined;
}
