import { coverageOf } from './coverage.js';
import type { PassingTest } from './coverage.js';
import { packageOf } from './import-graph.js';
import type { PlacedMutant } from './mutants.js';
import type { PlannedFile, TestEvent } from './plan.js';

/** One Vitest process. */
export interface Run {
  readonly files: readonly PlannedFile[];
  /** The active mutant. A run with one stops at its first failure, and a run without one records coverage. */
  readonly mutant?: string;
  /** How long the run may report nothing after `last`, before it counts as hanging. */
  readonly silenceMs: (last: TestEvent | undefined) => number;
}

export interface Outcome {
  readonly end: 'passed' | 'failed' | 'hung' | 'aborted';
  readonly events: readonly TestEvent[];
  readonly ms: number;
}

export interface SearchDeps {
  readonly run: (run: Run) => Promise<Outcome>;
  /** Returns the test files that can reach a source file, the nearest first. */
  readonly testFilesOf: (file: string) => readonly string[];
  readonly progress: (line: string) => void;
  /** Ends the search early. The findings so far remain valid. */
  readonly signal: AbortSignal;
}

/** `unfinished` means that the mutant passed some tests and that others remain. */
export type Verdict = 'caught' | 'survived' | 'not covered' | 'unfinished' | 'not tried';

export interface Finding {
  readonly mutant: PlacedMutant;
  readonly verdict: Verdict;
  /** The number of tests that passed under the mutant. */
  readonly passed: number;
}

export interface Findings {
  readonly findings: readonly Finding[];
  /** The tests and files that were left out, because they fail without a mutant. */
  readonly unreliable: readonly string[];
  readonly cost: { readonly coverageFiles: number; readonly coverageMs: number; readonly trialMs: number };
}

interface Candidate {
  readonly mutant: PlacedMutant;
  readonly testFiles: ReadonlySet<string>;
  readonly passed: Set<PassingTest>;
  isCaught: boolean;
}

/** An id that no mutant has. */
export const noMutant = 'none';
/** How much test time each mutant gets in the first round. Each later round has four times as much. */
const firstBudgetMs = 2000;
/** How many test files of other packages are added first. Each later step adds twice as many. */
const firstFileCount = 8;
/** Loading a file and its hooks have no measured duration, so their limit is long. */
const longSilenceMs = 180_000;

/** Looks for a failing test for each mutant. Cheap work comes first, so that a time limit cuts off the least useful runs. */
export class Search {
  readonly #deps: SearchDeps;
  readonly #candidates: readonly Candidate[];
  readonly #tests = new Set<PassingTest>();
  readonly #measuredFiles = new Set<string>();
  readonly #loadHits = new Set<string>();
  /** The tests that pass in a process of their own. */
  readonly #confirmed = new Set<PassingTest>();
  readonly #unreliable: string[] = [];
  readonly #cost = { coverageFiles: 0, coverageMs: 0, trialMs: 0 };

  constructor(mutants: readonly PlacedMutant[], deps: SearchDeps) {
    this.#deps = deps;
    this.#candidates = mutants.map((mutant) => ({
      mutant,
      testFiles: new Set(deps.testFilesOf(mutant.file)),
      passed: new Set(),
      isCaught: false,
    }));
  }

  async complete(): Promise<Findings> {
    // A mutant's own package catches most, and then the files that reach only caught mutants never run.
    await this.#measure(this.#unmeasured((file, mutant) => packageOf(file) === packageOf(mutant.file)));
    for (let count = firstFileCount; !this.#deps.signal.aborted; count *= 2) {
      await this.#tryInRounds(2);
      const files = this.#unmeasured(() => true).slice(0, count);
      if (files.length === 0) break;
      await this.#measure(files);
    }
    await this.#tryInRounds(Infinity);
    const findings = this.#candidates.map((candidate) => ({
      mutant: candidate.mutant,
      verdict: this.#verdictOf(candidate),
      passed: candidate.passed.size,
    }));
    return { findings, unreliable: this.#unreliable, cost: this.#cost };
  }

  /** Returns the wanted test files that can reach an uncaught mutant and have not run. The nearest come first. */
  #unmeasured(isWanted: (file: string, mutant: PlacedMutant) => boolean): string[] {
    const ranked = this.#candidates
      .filter(({ isCaught }) => !isCaught)
      .flatMap(({ mutant, testFiles }) =>
        [...testFiles]
          .filter((file) => !this.#measuredFiles.has(file) && isWanted(file, mutant))
          .map((file, rank) => ({ file, rank })),
      );
    return [...new Set(ranked.toSorted((a, b) => a.rank - b.rank).map(({ file }) => file))];
  }

  /** Records the coverage of test files. After a crash, it continues with the next file. */
  async #measure(wanted: readonly string[]): Promise<void> {
    const { progress, run, signal } = this.#deps;
    for (;;) {
      const files = wanted.filter((file) => !this.#measuredFiles.has(file));
      if (files.length === 0 || signal.aborted) return;
      progress(`recording the coverage of ${files.length} test files`);
      const { end, events, ms } = await run({ files: files.map((file) => ({ file })), silenceMs: () => longSilenceMs });
      this.#cost.coverageMs += ms;
      const complete = end === 'aborted' ? events.findLastIndex(({ kind }) => kind === 'file-end') + 1 : events.length;
      const coverage = coverageOf(events.slice(0, complete));
      if (coverage.files.length === 0 && end !== 'aborted') throw new Error(`Vitest did not start ${files[0]}`);
      for (const file of coverage.files) this.#measuredFiles.add(file);
      for (const test of coverage.tests) this.#tests.add(test);
      for (const mutant of coverage.loadHits) this.#loadHits.add(mutant);
      this.#unreliable.push(...coverage.failures);
      this.#cost.coverageFiles += coverage.files.length;
    }
  }

  async #tryInRounds(rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round += 1) {
      const open = this.#candidates.filter((candidate) => this.#remaining(candidate).length > 0);
      if (open.length === 0) return;
      for (const candidate of open) {
        if (this.#deps.signal.aborted) return;
        const tests = cheapest(this.#remaining(candidate), firstBudgetMs * 4 ** round);
        if (tests.length > 0) await this.#try(candidate, tests);
      }
    }
  }

  async #try(candidate: Candidate, tests: readonly PassingTest[]): Promise<void> {
    const { file, id, location } = candidate.mutant;
    const place = `${file}:${location.start.line + 1}`;
    const { end, events } = await this.#run(tests, id);
    const passedIds = events.flatMap((event) => (event.kind === 'result' && event.state === 'pass' ? [event.id] : []));
    if (end === 'passed' || end === 'aborted') {
      for (const test of tests) if (end === 'passed' || passedIds.includes(test.id)) candidate.passed.add(test);
      return this.#deps.progress(`${place}: passed ${candidate.passed.size} tests`);
    }
    // An unhandled rejection or a failure outside a test can come from any of the tests.
    const culprit = events.find((event) => event.kind === 'test' && !passedIds.includes(event.id));
    const suspects = culprit?.kind === 'test' ? tests.filter((test) => test.id === culprit.id) : tests;
    const names = suspects.map((test) => `${test.file} > ${test.name}`);
    // A test can also fail because it needs a test that was skipped, or because the machine is overloaded.
    const isConfirmed = end === 'failed' && suspects.every((test) => this.#confirmed.has(test));
    const control = isConfirmed ? 'passed' : (await this.#run(suspects, noMutant)).end;
    if (control === 'passed') {
      for (const test of suspects) this.#confirmed.add(test);
      candidate.isCaught = true;
      this.#deps.progress(`${place}: caught, ${end} ${suspects.length === 1 ? `in ${names[0]}` : 'outside a test'}`);
    } else if (control !== 'aborted') {
      for (const test of suspects) this.#tests.delete(test);
      this.#unreliable.push(...names);
    }
  }

  async #run(tests: readonly PassingTest[], mutant: string): Promise<Outcome> {
    const files = Array.from(new Set(tests.map(({ file }) => file)), (file) => ({
      file,
      tests: tests.filter((test) => test.file === file).map(({ id }) => id),
    }));
    const silenceMs = (last: TestEvent | undefined): number => {
      const running = last?.kind === 'test' ? tests.find(({ id }) => id === last.id) : undefined;
      return running === undefined ? longSilenceMs : 20_000 + 10 * running.ms;
    };
    const outcome = await this.#deps.run({ files, mutant, silenceMs });
    this.#cost.trialMs += outcome.ms;
    return outcome;
  }

  /** Returns the covering tests that have not run under an uncaught mutant. */
  #remaining({ mutant, testFiles, passed, isCaught }: Candidate): PassingTest[] {
    if (isCaught) return [];
    // Any test can depend on a value that is computed at load time. Those of other packages would take too long.
    const mayUseValue = (file: string): boolean =>
      this.#loadHits.has(mutant.id) && testFiles.has(file) && packageOf(file) === packageOf(mutant.file);
    return [...this.#tests].filter((test) => !passed.has(test) && (test.hits.has(mutant.id) || mayUseValue(test.file)));
  }

  #verdictOf(candidate: Candidate): Verdict {
    const { isCaught, passed, testFiles } = candidate;
    if (isCaught) return 'caught';
    const isMeasured = [...testFiles].every((file) => this.#measuredFiles.has(file));
    if (isMeasured && this.#remaining(candidate).length === 0) return passed.size > 0 ? 'survived' : 'not covered';
    return passed.size > 0 ? 'unfinished' : 'not tried';
  }
}

/** Returns the quickest tests that together fit into the budget, and at least one. */
function cheapest(tests: readonly PassingTest[], budgetMs: number): PassingTest[] {
  let totalMs = 0;
  return tests.toSorted((a, b) => a.ms - b.ms).filter(({ ms }, at) => (totalMs += ms) <= budgetMs || at === 0);
}
