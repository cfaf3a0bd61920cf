import { resolve } from 'node:path';
import ts from 'typescript';

const options: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2022,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  types: ['node'],
  strict: true,
  skipLibCheck: true,
};

/**
 * Whether a file holds generated declarations of kvproto or etcd-proto. The type reports omit these declarations, and
 * `api/protobuf.txt` lists them compactly.
 */
export function isGeneratedProtobuf(file: string): boolean {
  return /\/(kvproto|etcd-proto)\/dist\/types\/gen\//.test(file);
}

/** Loads declaration files into one program. `virtualFiles` maps absolute paths to texts that are not on disk. */
export function loadDeclarations(
  files: readonly string[],
  virtualFiles: ReadonlyMap<string, string> = new Map(),
): ts.Program {
  const host = ts.createCompilerHost(options);
  const cache = ts.createModuleResolutionCache(host.getCurrentDirectory(), (name) => name, options);
  // API Extractor cannot follow `export * as` into an external module, but it can follow the two-step form.
  host.readFile = (file) =>
    virtualFiles.get(resolve(file)) ??
    ts.sys
      .readFile(file)
      ?.replaceAll(/^export \* as (\w+) from ('.\/gen\/.*');/gm, 'import * as $1 from $2; export { $1 };');
  host.resolveModuleNameLiterals = (literals, importer) =>
    literals.map(({ text }) => {
      const { resolvedModule } = ts.resolveModuleName(text, importer, options, host, cache);
      // API Extractor refers to an external module by its name and does not copy its declarations.
      return resolvedModule !== undefined && isGeneratedProtobuf(resolvedModule.resolvedFileName)
        ? { resolvedModule: { ...resolvedModule, isExternalLibraryImport: true } }
        : { resolvedModule };
    });
  return ts.createProgram([...files, ...virtualFiles.keys()], options, host);
}

/** The exports of a module by name, with aliases resolved. */
export function exportsOf(checker: ts.TypeChecker, module: ts.Symbol | undefined): Map<string, ts.Symbol> {
  const symbols = module === undefined ? [] : checker.getExportsOfModule(module);
  return new Map(
    symbols.map((symbol) => [
      symbol.name,
      symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    ]),
  );
}

export function exportsOfFile(program: ts.Program, file: string): Map<string, ts.Symbol> {
  const checker = program.getTypeChecker();
  return exportsOf(checker, checker.getSymbolAtLocation(program.getSourceFile(file)!));
}

export function unionMembers(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** The string and number literals of a union. */
export function literalsOf(type: ts.Type): string[] {
  return unionMembers(type).flatMap((member) =>
    member.isStringLiteral() || member.isNumberLiteral() ? [String(member.value)] : [],
  );
}
