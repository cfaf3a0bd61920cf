import { posix } from 'node:path';
import type { Sources } from './mutants.js';

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | { readonly source?: string }>>;
}

/** Matches imports, re-exports and `import()`, except those of types only. */
const importPattern = /^ *(?:import|export)\s+(?!type\b)(?:[^;'"]*?\bfrom\s+)?'([^']+)'|\bimport\(\s*'([^']+)'/gm;

/** The folder of the package that contains a file. */
export function packageOf(file: string): string | undefined {
  return /^packages\/[^/]+/.exec(file)?.[0];
}

/** Finds the files that can run the code of another file. */
export class ImportGraph {
  readonly #importers = new Map<string, string[]>();

  /** `sources` must include the `package.json` of each package. */
  constructor(sources: Sources) {
    const entries = entryPoints(sources);
    const programs = [...sources.keys()].filter((file) => file.endsWith('/src/cli/main.ts'));
    for (const [file, text] of sources) {
      const imported = Array.from(text.matchAll(importPattern), (match) => {
        const specifier = (match[1] ?? match[2])!;
        if (!specifier.startsWith('.')) return entries.get(specifier);
        return posix.join(posix.dirname(file), specifier).replace(/\.js$/, '.ts');
      });
      // A file with the path of a program may start the program of its own package, or of any package that it names.
      const started = (/\bmain\.[jt]s\b/.test(text) ? programs : []).filter(
        (program) => packageOf(program) === packageOf(file) || new RegExp(`\\b${program.split('/')[1]}\\b`).test(text),
      );
      for (const target of [...imported, ...started]) {
        if (target !== undefined) this.#importers.set(target, [...(this.#importers.get(target) ?? []), file]);
      }
    }
  }

  /** Returns the files and everything that imports them, directly or not. The nearest come first. */
  reaching(...sources: string[]): string[] {
    const found = new Set(sources);
    for (const file of found) for (const importer of this.#importers.get(file) ?? []) found.add(importer);
    return [...found];
  }
}

/** Maps each import specifier of the packages to its source file. */
function entryPoints(sources: Sources): Map<string, string> {
  const entries = new Map<string, string>();
  for (const [file, text] of sources) {
    if (file !== `${packageOf(file)}/package.json`) continue;
    const { name, exports = {} } = JSON.parse(text) as Manifest;
    for (const [subpath, entry] of Object.entries(exports)) {
      const source = typeof entry === 'string' ? entry : entry.source;
      if (source !== undefined) entries.set(posix.join(name, subpath), posix.join(posix.dirname(file), source));
    }
  }
  return entries;
}
