import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { exportsOf, exportsOfFile, isGeneratedProtobuf, literalsOf, unionMembers } from './declarations.js';
import { publishedPackages, readManifest } from './entry-points.js';
import type { EntryPoint } from './entry-points.js';
import type { Row } from './name-list.js';

/** The subpaths, export conditions and programs of each package, and of the root, which a git install delivers. */
export function manifestRows(root: string): Row[] {
  const folders = [root, ...publishedPackages(root).map((name) => join(root, 'packages', name))];
  return folders
    .map(readManifest)
    .flatMap(({ name, bin = {}, exports = {} }) => [
      ...Object.keys(bin).map((program): Row => [`${name} bin ${program}`]),
      ...Object.entries(exports).map(([subpath, target]): Row => [
        name + subpath.slice(1),
        typeof target === 'string' ? [] : Object.keys(target),
      ]),
    ]);
}

/**
 * What each entry point exports at run time. A type report cannot show this: it looks the same if a class is exported
 * only as a type.
 */
export async function valueRows(entries: readonly EntryPoint[]): Promise<Row[]> {
  const rows: Row[] = [];
  for (const { specifier, module } of entries) {
    const names = Object.keys((await import(pathToFileURL(module).href)) as object);
    rows.push(...names.map((name): Row => [`${specifier} ${name}`]));
  }
  return rows;
}

/** The `code` values of each exported error class. */
export function errorCodeRows(entries: readonly EntryPoint[], program: ts.Program): Row[] {
  const checker = program.getTypeChecker();
  return entries.flatMap(({ specifier, declarations }) =>
    [...exportsOfFile(program, declarations)].flatMap(([name, symbol]) => {
      if (!(symbol.flags & ts.SymbolFlags.Class)) return [];
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      const code = type.getProperty('code');
      if (code === undefined || type.getProperty('stack') === undefined) return [];
      return literalsOf(checker.getTypeOfSymbol(code)).map((value): Row => [`${specifier} ${name} ${value}`]);
    }),
  );
}

/** One row for each generated message, enum and constant, with the names of its fields or members. */
export function protobufRows(entries: readonly EntryPoint[], program: ts.Program): Row[] {
  const checker = program.getTypeChecker();
  const fieldsOf = (symbol: ts.Symbol): string[] => {
    if (!(symbol.flags & ts.SymbolFlags.Interface)) {
      const type = checker.getTypeOfSymbol(symbol);
      return type.flags & ts.TypeFlags.Object ? type.getProperties().map(({ name }) => name) : [];
    }
    return checker
      .getDeclaredTypeOfSymbol(symbol)
      .getProperties()
      .flatMap((field) => [field.name, ...oneofCases(field).map((name) => `${field.name}.${name}`)]);
  };
  const oneofCases = (field: ts.Symbol): string[] =>
    unionMembers(checker.getTypeOfSymbol(field)).flatMap((member) => {
      const tag = member.getProperty('$case');
      return tag === undefined ? [] : literalsOf(checker.getTypeOfSymbol(tag));
    });
  return entries.flatMap(({ name: packageName, declarations }) =>
    [...exportsOfFile(program, declarations)]
      .filter(([, { valueDeclaration: node }]) => node && ts.isSourceFile(node) && isGeneratedProtobuf(node.fileName))
      .flatMap(([namespace, module]) =>
        [...exportsOf(checker, module)].map(([name, symbol]): Row => [
          `${packageName} ${namespace}.${name}`,
          fieldsOf(symbol),
        ]),
      ),
  );
}
