import { readFileSync } from 'node:fs';
import ts from 'typescript';

const packages = new URL('../../../packages/', import.meta.url);

function nodesOf(file: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(new URL(file, packages), 'utf8'), ts.ScriptTarget.Latest));
  return nodes;
}

/**
 * The string literals and identifiers of a file under `packages/`. Callers try them on the real parser or router, to
 * see which it accepts.
 */
export function wordsIn(file: string): string[] {
  return [
    ...new Set(
      nodesOf(file).flatMap((node) => (ts.isStringLiteralLike(node) || ts.isIdentifier(node) ? [node.text] : [])),
    ),
  ];
}

/** The keys of a table that its module does not export: the object literal that a variable or property `name` holds. */
export function keysOfTable(file: string, name: string): string[] {
  for (const node of nodesOf(file)) {
    if (!ts.isVariableDeclaration(node) && !ts.isPropertyAssignment(node)) continue;
    let table = node.initializer;
    while (table !== undefined && (ts.isAsExpression(table) || ts.isSatisfiesExpression(table)))
      table = table.expression;
    if (!ts.isIdentifier(node.name) || node.name.text !== name || !table || !ts.isObjectLiteralExpression(table))
      continue;
    return table.properties.flatMap(({ name: key }) => (key !== undefined && 'text' in key ? [key.text] : []));
  }
  throw new Error(`packages/${file} has no table "${name}": if it has moved, update its reader in tools/api`);
}
