import { spansOf } from './syntax.js';
import type { Syntax } from './syntax.js';
import { positionAfter, TextFileError } from './text-file-error.js';

/**
 * Rejects deep nesting in one pass, before a recursive parser can overflow its stack on it. Brackets count in every
 * syntax, as do indentation in YAML and dotted keys in TOML.
 *
 * @param file the name to use in error messages
 * @throws TextFileError at the place where the nesting exceeds `maxDepth`
 */
export function checkNesting(text: string, file: string, syntax: Syntax, maxDepth: number): void {
  const offset = firstExcess(text, syntax, maxDepth);
  if (offset !== undefined)
    throw new TextFileError('too-deep', file, `nested more than ${maxDepth} levels deep`, {
      position: positionAfter(text.slice(0, offset)),
    });
}

/** Group 1 opens a level and group 2 closes one. */
const tokens: Readonly<Record<Syntax, RegExp>> = {
  json: /([[{])|([\]}])/g,
  sql: /(\()|(\))|\n\n/g,
  toml: /([[{])|([\]}])|[.,=\n]/g,
  yaml: /([[{])|([\]}])|\n *(?=[^ \n])|[-?] +/g,
};

function firstExcess(text: string, syntax: Syntax, maxDepth: number): number | undefined {
  let brackets = 0;
  let keyParts = 0;
  let lineStart = 0;
  const indents: number[] = [];
  for (const { kind, start, end } of spansOf(text, syntax)) {
    if (kind !== 'code') continue;
    for (const { 0: token, 1: opens, 2: closes, index } of text.slice(start, end).matchAll(tokens[syntax])) {
      if (opens !== undefined) brackets++;
      else if (closes !== undefined) brackets = Math.max(0, brackets - 1);
      // The prose around SQL statements may leave a parenthesis open, so start counting again.
      else if (syntax === 'sql') brackets = 0;
      else if (syntax === 'toml') keyParts = token === '.' ? keyParts + 1 : 0;
      else {
        if (token.startsWith('\n')) lineStart = start + index + 1;
        const indent = start + index + token.length - lineStart;
        while ((indents.at(-1) ?? -1) >= indent) indents.pop();
        indents.push(indent);
      }
      if (brackets + keyParts + indents.length > maxDepth) return start + index + token.length - 1;
    }
  }
  return undefined;
}
