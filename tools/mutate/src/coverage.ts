import type { TestEvent } from './plan.js';

/** A test that passes without a mutant. */
export interface PassingTest {
  readonly file: string;
  readonly id: string;
  readonly name: string;
  readonly ms: number;
  /** The mutants whose code ran in the test, or in its file outside the tests. */
  readonly hits: ReadonlySet<string>;
}

/** The result of a run without a mutant. */
export interface Coverage {
  readonly tests: readonly PassingTest[];
  /** The mutants whose code ran while a file was loading. A module loads once, so only its first importer has the hit. */
  readonly loadHits: ReadonlySet<string>;
  /** The files that have started. */
  readonly files: readonly string[];
  /** The tests that failed, and the files that failed outside a test or did not complete. */
  readonly failures: readonly string[];
}

/** Attributes each hit to the test that was running. */
export function coverageOf(events: readonly TestEvent[]): Coverage {
  const tests: PassingTest[] = [];
  const loadHits = new Set<string>();
  const files: string[] = [];
  const failures: string[] = [];
  const starts = events.flatMap((event, at) => (event.kind === 'file' ? [{ file: event.file, at }] : []));
  for (const [index, { file, at }] of starts.entries()) {
    const ofFile = events.slice(at, starts[index + 1]?.at);
    const passed: PassingTest[] = [];
    const shared = new Set<string>();
    const earlierFailures = failures.length;
    let hits = shared;
    for (const event of ofFile) {
      if (event.kind === 'hit') hits.add(event.mutant);
      else if (event.kind === 'loaded') for (const mutant of shared) loadHits.add(mutant);
      else if (event.kind === 'test') hits = new Set();
      else if (event.kind === 'result') {
        const { id, name, ms, state } = event;
        if (state === 'pass') passed.push({ file, id, name, ms, hits });
        if (state === 'fail') failures.push(`${file} > ${name}`);
        hits = shared;
      }
    }
    files.push(file);
    const hasPassed = ofFile.some((event) => event.kind === 'file-end' && !event.hasFailed);
    if (!hasPassed && failures.length === earlierFailures) failures.push(file);
    tests.push(...passed.map((test) => ({ ...test, hits: new Set([...test.hits, ...shared]) })));
  }
  return { tests, loadHits, files, failures };
}
