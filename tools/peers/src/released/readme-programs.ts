import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The setup and teardown code that a README's program needs but does not show. */
export interface Surroundings {
  /** Code between the imports and the program. */
  readonly before?: string;
  /** Code after the program. */
  readonly after?: string;
  /** Why the program is only compiled. */
  readonly notRun?: string;
}

export interface ReadmeSetup {
  /** The setup and teardown code of each program, by the program's name. */
  readonly surroundings: Readonly<Record<string, Surroundings>>;
  /** Pages on which every block starts a program. */
  readonly pagesOfSeparateBlocks?: readonly string[];
}

export interface ReadmeProgram {
  /** The page and the program's number on it: `packages/rawkv/README.md 2`. */
  readonly name: string;
  /** Relative to the release's folder. */
  readonly file: string;
  /** The output that the page claims in comments after `console.log`. */
  readonly output: readonly string[];
  readonly notRun: string | undefined;
}

/**
 * Writes the programs of a release's pages to `folder/programs`. A `ts` block with an import starts a program, and any
 * other block continues the previous program. The default addresses of PD and a store become the variables `pdAddress`
 * and `storeAddress`, which the program's setup code must define.
 */
export function writePrograms(
  folder: string,
  pages: readonly string[],
  { surroundings, pagesOfSeparateBlocks = [] }: ReadmeSetup,
): ReadmeProgram[] {
  mkdirSync(join(folder, 'programs'));
  return pages.flatMap((page) =>
    sourcesOf(readFileSync(join(folder, page), 'utf8'), pagesOfSeparateBlocks.includes(page)).map((source, index) => {
      const name = `${page} ${index + 1}`;
      const { before = '', after = '', notRun } = surroundings[name] ?? {};
      const imports = source.match(/^import [^;]*;\n/gm) ?? [];
      const body = imports
        .reduce((rest, line) => rest.replace(line, ''), source)
        .replaceAll("'127.0.0.1:2379'", 'pdAddress')
        .replaceAll("'127.0.0.1:20160'", 'storeAddress');
      const file = `programs/${name.replace(/[^a-z0-9]+/gi, '-')}.ts`;
      writeFileSync(join(folder, file), [...imports, before, body, after, 'export {};'].join('\n'));
      const comments = [...body.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm)].map(([, comment = '']) => comment);
      return { name, file, output: expectedOutput(comments), notRun };
    }),
  );
}

/**
 * Picks the expected output from the comments after `console.log`. A comment of several words that starts in lower case
 * or with `(` is a remark, and is dropped.
 */
export function expectedOutput(comments: readonly string[]): string[] {
  return comments.filter((comment) => !/^[a-z(].* /.test(comment));
}

function sourcesOf(page: string, separate: boolean): string[] {
  const sources: string[] = [];
  for (const [, block = ''] of page.matchAll(/```ts\n(.*?)```/gs)) {
    const continued = separate || /^import /m.test(block) ? undefined : sources.pop();
    sources.push((continued ?? '') + block);
  }
  return sources;
}

/** The source of a Vitest file that runs the programs and checks their output. */
export function testOf(release: string, programs: readonly ReadmeProgram[]): string {
  const cases = programs.filter(({ notRun }) => notRun === undefined);
  return `import { format } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';

for (const { name, file, output } of ${JSON.stringify(cases)}) {
  test('${release} ' + name, async () => {
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    await import(import.meta.dirname + '/' + file);
    expect(log.mock.calls.map((values) => format(...values))).toEqual(expect.arrayContaining(output));
  });
}
`;
}
