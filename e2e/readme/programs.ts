import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultAddress, surroundingsOf } from './surroundings.js';

const root = join(import.meta.dirname, '../..');
const written = join(import.meta.dirname, 'written');

/** One program taken from a Markdown page. */
export interface ReadmeProgram {
  /** The page and the program's number on it: `packages/rawkv/README.md 2`. */
  readonly name: string;
  readonly file: string;
  /** The output that the page claims, one entry for each `console.log(…); // …`. */
  readonly promised: readonly string[];
  /** Why the program is only type-checked. */
  readonly notRun: string | undefined;
}

/**
 * Writes the programs of the READMEs and of every page under `docs/` to files, and lists them.
 *
 * A `ts` block starts a new program if it has an import or follows an `<!-- example: … -->` comment. Any other block
 * continues the previous program. `surroundingsOf` supplies what a page takes for granted, such as a running cluster.
 */
export function writeReadmePrograms(): ReadmeProgram[] {
  rmSync(written, { recursive: true, force: true });
  mkdirSync(written, { recursive: true });
  const packages = readdirSync(join(root, 'packages')).map((name) => `packages/${name}/README.md`);
  return ['README.md', ...packages, ...pagesIn('docs')].flatMap((page) => programsOf(page));
}

function pagesIn(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.name === 'node_modules' || entry.name.startsWith('.')) return [];
    if (entry.isDirectory()) return pagesIn(path);
    return path.endsWith('.md') ? [path] : [];
  });
}

/** A program as its page shows it. */
export interface Example {
  directive: string | undefined;
  source: string;
  /** The packages that the sentence "To run this example, also install …" after it names. */
  alsoInstall: string[];
}

export function examplesOf(page: string): Example[] {
  const text = readFileSync(join(root, page), 'utf8');
  const pattern = /(?:<!-- example: ([^\n]*) -->\s*)?```ts\n(.*?)```(\s*To run this example, also .*?`\.)?/gs;
  const examples: Example[] = [];
  for (const [, directive, block = '', sentence = ''] of text.matchAll(pattern)) {
    const last = examples.at(-1);
    const alsoInstall = [...sentence.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
    if (last === undefined || directive !== undefined || /^import /m.test(block))
      examples.push({ directive, source: block, alsoInstall });
    else last.source += block;
  }
  return examples;
}

function programsOf(page: string): ReadmeProgram[] {
  return examplesOf(page).map(({ directive, source }, i) => {
    const name = `${page} ${i + 1}`;
    const { before = '', after = '', notRun } = surroundingsOf(name, directive, source);
    const file = join(written, `${name.replace(/[^a-z0-9]+/gi, '-')}.ts`);
    const imports = [...source.matchAll(/^import (?:type )?[^;]*;\n/gm)].map(([line]) => line);
    const body = imports.reduce((rest, line) => rest.replace(line, ''), source);
    const program = [...imports, before, body, after, 'export {};'].join('\n');
    writeFileSync(file, notRun === undefined ? program.replaceAll(defaultAddress, 'pdAddress') : program);
    const promised = [...body.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm)].map(([, comment = '']) => comment);
    return { name, file, promised, notRun };
  });
}
