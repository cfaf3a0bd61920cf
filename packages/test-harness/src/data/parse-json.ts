import { parseTree, printParseErrorCode } from 'jsonc-parser';
import type { Node, ParseError } from 'jsonc-parser';

/** Parses JSON and rejects duplicate keys. Throws SyntaxError with a line and column. */
export function parseJson(text: string): unknown {
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { disallowComments: true });
  const [error] = errors;
  if (error !== undefined) throw flawAt(text, error.offset, wordsOf(error));
  const again = tree === undefined ? undefined : repeatedName(tree);
  if (again !== undefined) throw flawAt(text, again.offset, `duplicate key ${String(again.value)}`);
  return JSON.parse(text);
}

/** Converts an error code such as `CommaExpected` to `comma expected`. */
export function wordsOf({ error }: ParseError): string {
  return printParseErrorCode(error)
    .replaceAll(/(?!^)[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
    .toLowerCase();
}

function flawAt(text: string, offset: number, problem: string): SyntaxError {
  const before = text.slice(0, offset).split('\n');
  return new SyntaxError(`line ${before.length}, column ${before.at(-1)!.length + 1}: ${problem}`);
}

/** Finds a duplicate key, which JSON.parse would silently accept. */
function repeatedName({ type, children = [] }: Node): Node | undefined {
  const seen = new Set<unknown>();
  for (const child of children) {
    const [name] = type === 'object' ? (child.children ?? []) : [];
    if (name !== undefined && seen.has(name.value)) return name;
    seen.add(name?.value);
    const below = repeatedName(child);
    if (below !== undefined) return below;
  }
  return undefined;
}
