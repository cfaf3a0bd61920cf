import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ImportGraph } from './import-graph.js';
import { listMutants, placeMutants } from './mutants.js';
import type { Mutant, Sources } from './mutants.js';
import type { Options } from './options.js';
import { runTests } from './run-tests.js';
import { Sandbox } from './sandbox.js';
import { Search } from './search.js';
import type { Findings } from './search.js';
import { everyLine, isMutable, isOnLines, isTestFile, linesSelectedBy, sample } from './selection.js';
import type { LineRange } from './selection.js';
import { changesSince, filesIn } from './work-tree.js';

export interface MutateDeps {
  /** The root of a Git work tree. */
  readonly root: string;
  /** Builds the packages in a copy of the work tree. */
  readonly build: (root: string) => Promise<unknown>;
  readonly progress: (line: string) => void;
  /** Ends the run early, with the findings so far. */
  readonly signal: AbortSignal;
}

/** Samples mutants, and runs the tests under each in a copy of the work tree. */
export async function mutate(options: Omit<Options, 'minutes'>, deps: MutateDeps): Promise<Findings> {
  const { root, progress, signal } = deps;
  const files = filesIn(root);
  assertMatches(options.paths, files.filter(isMutable), 'source file');
  assertMatches(options.tests, files.filter(isTestFile), 'test file');
  const changes = options.since === undefined ? undefined : changesSince(root, options.since);
  const sandbox = new Sandbox();
  try {
    sandbox.fill(root, files);
    const code = files.filter((file) => /\.[cm]?[jt]s$|\/package\.json$/.test(file));
    const sources: Sources = new Map(code.map((file) => [file, readFileSync(join(sandbox.root, file), 'utf8')]));
    const all: Mutant[] = [];
    for (const file of files.filter(isMutable)) {
      const changed = changes === undefined ? [everyLine] : (changes.get(file) ?? []);
      const selected = selectedLines(options.paths, file);
      if (changed.length === 0 || selected.length === 0) continue;
      const mutants = await listMutants(file, sources.get(file)!);
      all.push(...mutants.filter((mutant) => isOnLines(mutant, changed) && isOnLines(mutant, selected)));
    }
    const placed = await placeMutants(sample(all, options.seed, options.sample), sources, sandbox.planPath);
    progress(`sampled ${placed.mutants.length} of ${all.length} mutants with --seed ${options.seed}`);
    sandbox.write(placed.sources);
    if (placed.mutants.length > 0 && !signal.aborted) await deps.build(sandbox.root);
    const graph = new ImportGraph(sources);
    const testFiles = new Set(
      files.filter((file) => isTestFile(file) && selectedLines(options.tests, file).length > 0),
    );
    return await new Search(placed.mutants, {
      run: (run) => runTests(sandbox, run, signal),
      testFilesOf: (source) =>
        graph
          .reaching(source)
          .filter((file) => testFiles.has(file))
          .toSorted(soakLast),
      progress,
      signal,
    }).complete();
  } finally {
    sandbox.remove();
  }
}

function selectedLines(filters: readonly string[], file: string): LineRange[] {
  return filters.length === 0 ? [everyLine] : filters.flatMap((filter) => linesSelectedBy(filter, file));
}

function assertMatches(filters: readonly string[], files: readonly string[], kind: string): void {
  const unused = filters.find((filter) => files.every((file) => linesSelectedBy(filter, file).length === 0));
  if (unused !== undefined) throw new Error(`no ${kind} matches ${unused}; paths start at the repository's root`);
}

/** Soak tests take the longest, so they run only for the mutants that the other tests leave. */
function soakLast(a: string, b: string): number {
  return Number(a.endsWith('.soak.test.ts')) - Number(b.endsWith('.soak.test.ts'));
}
