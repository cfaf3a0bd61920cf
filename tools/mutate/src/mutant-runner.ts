import { appendFileSync, readFileSync } from 'node:fs';
import { TestRunner } from 'vitest';
import type { RunnerTestCase as Test } from 'vitest';
import type { Plan, TestEvent } from './plan.js';

/** The global state that the instrumented sources read and write. */
interface Switches {
  activeMutant?: string | undefined;
  currentTestId?: string | undefined;
  hitCount?: number | undefined;
  hitLimit?: number | undefined;
  mutantCoverage?: { readonly static: Hits; readonly perTest: Record<string, Hits> };
}
type Hits = Readonly<Record<string, number>>;

const switches = ((globalThis as { __stryker__?: Switches }).__stryker__ ??= {});
const plan = JSON.parse(readFileSync(process.env['MUTATE_PLAN'] ?? '', 'utf8')) as Plan;
const settled = new Set(plan.settled);
const ended = new Set(plan.ended);
const emit = (event: TestEvent): void => appendFileSync(plan.events, `${JSON.stringify(event)}\n`);

/**
 * Runs each test unmutated, then under every undetected mutant that it covers, and finally unmutated again. Modules are
 * loaded once in one process, so a mutant takes milliseconds instead of seconds.
 */
export default class MutantRunner extends TestRunner {
  #covered: readonly string[] = [];
  #mutants: readonly string[] = [];
  #hits: Hits = {};
  #spoilt = false;
  #leftOut = false;
  #tookMs = 0;
  #cpuMs = 0;

  override async onBeforeRunTask(test: Test): Promise<void> {
    await super.onBeforeRunTask(test);
    if (ended.has(test.id)) test.mode = 'skip';
    this.#mutants = [];
    this.#spoilt = false;
    // Repeat until the last attempt skips the test.
    test.repeats = Infinity;
  }

  override onBeforeTryTask(test: Test, { repeats = 0 }: { repeats?: number } = {}): void {
    super.onBeforeTryTask(test);
    if (test.result !== undefined) Object.assign(test.result, { state: 'run', errors: undefined });
    switches.currentTestId = test.id;
    if (repeats === 0) return;
    const mutant = this.#mutants[repeats - 1];
    if (mutant === undefined) {
      if (repeats > this.#mutants.length + 1) test.context.skip();
      return;
    }
    emit({ kind: 'try', mutant });
    switches.activeMutant = mutant;
    switches.hitCount = 0;
    switches.hitLimit = 100 * (this.#hits[mutant] ?? 0) + 1000;
  }

  async runTask(test: Test): Promise<void> {
    const limitMs = 2000 + 5 * this.#tookMs;
    const begin = performance.now();
    const cpu = process.cpuUsage();
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise((_resolve, reject) => {
      timer = setTimeout(
        () => reject(new Error('the test takes too long')),
        switches.activeMutant === undefined ? 60_000 : limitMs,
      );
    });
    try {
      await Promise.race([TestRunner.getTestFn(test)(), late]);
    } finally {
      clearTimeout(timer);
      if (switches.activeMutant === undefined) {
        this.#tookMs = performance.now() - begin;
        const { user, system } = process.cpuUsage(cpu);
        this.#cpuMs = (user + system) / 1000;
      }
    }
  }

  onAfterRetryTask(test: Test, { repeats = 0 }: { repeats?: number }): void {
    const failed = test.result?.state === 'fail';
    const mutant = switches.activeMutant;
    switches.activeMutant = undefined;
    switches.hitCount = undefined;
    // From here on, coverage comes from modules that are loading.
    switches.currentTestId = undefined;
    if (mutant !== undefined) {
      if (!failed) return;
      settled.add(mutant);
      emit({ kind: 'noticed', mutant, test: test.name });
    } else if (repeats === 0) {
      this.#hits = { ...switches.mutantCoverage?.perTest[test.id] };
      this.#covered = Object.keys(this.#hits);
      this.#spoilt = failed;
      const open = this.#covered.filter((id) => !settled.has(id));
      this.#leftOut = open.length * this.#cpuMs > plan.longestCpuMs;
      this.#mutants = failed || this.#leftOut ? [] : open;
    } else if (repeats === this.#mutants.length + 1) {
      const spoilt = this.#spoilt || failed;
      const { id, name } = test;
      emit({ kind: 'ended', test: id, name, covered: this.#covered, spoilt, leftOut: this.#leftOut });
    }
  }

  override onAfterRunFiles(): void {
    super.onAfterRunFiles();
    emit({ kind: 'static', mutants: Object.keys(switches.mutantCoverage?.static ?? {}) });
  }
}
