import ts from 'typescript';

/** The symbols that each entry point exports, by specifier and name. */
export type ExportedSymbols = ReadonlyMap<string, ReadonlyMap<string, ts.Symbol>>;

/** A deprecated export, member, option or overload. */
export interface Deprecation {
  /** Such as `AbortError`, `TxnClient.askOutcome` or `new Trace(keepLines)`. */
  readonly name: string;
  /** The entry points that export it. */
  readonly specifiers: readonly string[];
  /** The text of its `@deprecated` tag. */
  readonly advice: string;
  /** The names that the advice recommends and that a user cannot reach. */
  readonly missing: readonly string[];
}

/** Finds every `@deprecated` tag in the declarations of the exports, and in the members that they inherit. */
export function findDeprecations(checker: ts.TypeChecker, entries: ExportedSymbols): Deprecation[] {
  const found = new Map<string, Deprecation>();
  for (const [specifier, exports] of entries) {
    for (const [owner, symbol] of exports) {
      const nodes = declarationsOf(checker, symbol).flatMap(signatureNodes);
      for (const node of nodes) {
        const tag = ts.getJSDocDeprecatedTag(node);
        if (tag === undefined) continue;
        const name = nameOf(owner, symbol, node);
        const advice = (ts.getTextOfJSDocComment(tag.comment) ?? '').replaceAll(/\{@link\s+([^\s}]+)\s*\}/g, '`$1`');
        const scope = entries.get(/ from `(@.+?)`/.exec(advice)?.[1] ?? specifier);
        const isReachable = ([first = '', ...members]: readonly string[]) =>
          [
            scope?.get(first),
            ...nodes.filter((one) => declaredName(one) === first).map((one) => symbolOf(checker, one)),
          ]
            .map((start) => members.reduce((parent, member) => memberOf(checker, parent, member), start))
            .some((end) => end !== undefined);
        const missing = recommendedNames(advice).filter((path) => !isReachable(path.split('.')));
        // A class alias has two declarations, and several entry points can export it.
        const earlier = found.get(name);
        found.set(name, {
          name,
          advice: earlier?.advice ?? advice,
          specifiers: [...new Set([...(earlier?.specifiers ?? []), specifier])],
          missing: [...new Set([...(earlier?.missing ?? []), ...missing])],
        });
      }
    }
  }
  return [...found.values()];
}

/** A Markdown table, sorted by name. @throws Error if a replacement does not exist. */
export function deprecationTable(deprecations: readonly Deprecation[]): string {
  const problems = deprecations.flatMap(({ name, missing }) => missing.map((one) => `${one} (for ${name})`));
  if (problems.length > 0) throw new Error(`these replacements are not exported: ${problems.join(', ')}`);
  const rows = deprecations
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ name, specifiers, advice }) => {
      const packages = specifiers.map((specifier) => `\`${specifier.replace(/^@[^/]+\//, '')}\``).join(', ');
      return `| \`${name}\` | ${packages} | ${advice.replaceAll(/\s*\n\s*/g, ' ').replaceAll('|', '\\|')} |`;
    });
  return ['| Deprecated | Exported by | What to do |', '| --- | --- | --- |', ...rows].join('\n');
}

/** A symbol's own declarations and those of its inherited members, without generated and third-party code. */
function declarationsOf(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Declaration[] {
  const own = symbol.declarations ?? [];
  const inherits = (symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) !== 0;
  const members = inherits ? checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol)) : [];
  return [...own, ...members.flatMap((member) => member.declarations ?? [])].filter(
    (node) => !ts.isSourceFile(node) && !/\/(gen|node_modules)\//.test(node.getSourceFile().fileName),
  );
}

/** The declarations in `node`, including itself, that are outside function bodies. */
function signatureNodes(node: ts.Node): ts.Node[] {
  const nodes = declaredName(node) !== undefined || ts.isConstructorDeclaration(node) ? [node] : [];
  node.forEachChild((child) => {
    if (!ts.isBlock(child)) nodes.push(...signatureNodes(child));
  });
  return nodes;
}

function declaredName(node: ts.Node): string | undefined {
  const { name } = node as ts.NamedDeclaration;
  return name !== undefined && ts.isIdentifier(name) && !ts.isExpression(node) ? name.text : undefined;
}

function nameOf(owner: string, symbol: ts.Symbol, node: ts.Node): string {
  const parameters = ts.isFunctionLike(node) ? node.parameters.map(({ name }) => name.getText()).join(', ') : '';
  if (ts.isConstructorDeclaration(node)) return `new ${owner}(${parameters})`;
  const isOverload = (ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node)) && node.body === undefined;
  const suffix = isOverload ? `(${parameters})` : ts.isSetAccessor(node) ? ' = …' : '';
  if (symbol.declarations?.includes(node as ts.Declaration)) return owner + suffix;
  const member = declaredName(node) + suffix;
  return (symbol.flags & ts.SymbolFlags.Function) === 0 ? `${owner}.${member}` : `${owner}({ ${member} })`;
}

/** The names in the first sentence of advice such as "Use `health.reset()` or `Store.id`." */
function recommendedNames(advice: string): string[] {
  const [sentence = ''] = /^(Use|Call|Run) [^]*?(\.\s|$)/.exec(advice) ?? [];
  return Array.from(sentence.matchAll(/`([\w.]+)(?:\(\))?`/g), ([, path = '']) => path);
}

function symbolOf(checker: ts.TypeChecker, node: ts.Node): ts.Symbol | undefined {
  return checker.getSymbolAtLocation((node as ts.NamedDeclaration).name ?? node);
}

function memberOf(checker: ts.TypeChecker, parent: ts.Symbol | undefined, name: string): ts.Symbol | undefined {
  if (parent === undefined) return undefined;
  const isType = (parent.flags & ts.SymbolFlags.Type) !== 0;
  const type = isType ? checker.getDeclaredTypeOfSymbol(parent) : checker.getTypeOfSymbol(parent);
  return checker.getPropertyOfType(checker.getNonNullableType(type), name);
}
