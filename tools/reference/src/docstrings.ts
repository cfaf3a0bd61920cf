import ts from 'typescript';
import { findDeprecations } from './deprecations.js';
import type { Deprecation } from './deprecations.js';
import type { SourceEntry } from './published.js';

/** One property of an options type, as its docstring describes it. */
export interface OptionDoc {
  readonly name: string;
  readonly description: string;
  /** The text of its `@default` tag. */
  readonly fallback: string | undefined;
  readonly required: boolean;
  readonly deprecated: boolean;
}

/** Reads the docstrings of the public API from its sources. */
export class Docstrings {
  readonly #checker: ts.TypeChecker;
  readonly #exports = new Map<string, Map<string, ts.Symbol>>();

  constructor(entries: readonly SourceEntry[]) {
    const program = ts.createProgram(
      entries.map(({ source }) => source),
      { module: ts.ModuleKind.NodeNext, customConditions: ['source'], strict: true, types: [] },
    );
    this.#checker = program.getTypeChecker();
    for (const { specifier, source } of entries) {
      const file = program.getSourceFile(source);
      const module = file && this.#checker.getSymbolAtLocation(file);
      if (module === undefined) throw new Error(`${source} is not a module`);
      const symbols = this.#checker.getExportsOfModule(module);
      this.#exports.set(specifier, new Map(symbols.map((symbol) => [symbol.name, this.#declared(symbol)])));
    }
  }

  /** Everything in the exports that has a `@deprecated` tag. */
  deprecations(): Deprecation[] {
    return findDeprecations(this.#checker, this.#exports);
  }

  /**
   * The exports of `specifiers` without a docstring, each as `file:line name`. A `@deprecated` tag counts as a
   * docstring.
   */
  undocumented(specifiers: readonly string[]): string[] {
    const symbols = new Set(specifiers.flatMap((specifier) => [...(this.#exports.get(specifier)?.values() ?? [])]));
    return [...symbols].flatMap((symbol) => {
      const declaration = symbol.declarations?.[0];
      if (declaration === undefined || this.#description(symbol) !== '' || this.#tag(symbol, 'deprecated')) return [];
      const file = declaration.getSourceFile();
      // Generated code and namespaces have no place for a docstring.
      if (ts.isSourceFile(declaration) || /\/(gen|node_modules)\//.test(file.fileName)) return [];
      return [`${file.fileName}:${file.getLineAndCharacterOfPosition(declaration.getStart()).line + 1} ${symbol.name}`];
    });
  }

  /** The properties of an exported interface, inherited ones included. */
  options(specifier: string, typeName: string): OptionDoc[] {
    const symbol = this.#exports.get(specifier)?.get(typeName);
    if (symbol === undefined) throw new Error(`${specifier} does not export ${typeName}`);
    return this.#checker.getPropertiesOfType(this.#checker.getDeclaredTypeOfSymbol(symbol)).map((property) => ({
      name: property.name,
      description: this.#description(property),
      fallback: ts.displayPartsToString(this.#tag(property, 'default')?.text) || undefined,
      required: (property.flags & ts.SymbolFlags.Optional) === 0,
      deprecated: this.#tag(property, 'deprecated') !== undefined,
    }));
  }

  #declared(symbol: ts.Symbol): ts.Symbol {
    return (symbol.flags & ts.SymbolFlags.Alias) === 0 ? symbol : this.#checker.getAliasedSymbol(symbol);
  }

  #description(symbol: ts.Symbol): string {
    return ts.displayPartsToString(symbol.getDocumentationComment(this.#checker));
  }

  #tag(symbol: ts.Symbol, name: string): ts.JSDocTagInfo | undefined {
    return symbol.getJsDocTags(this.#checker).find((tag) => tag.name === name);
  }
}
