import { appendFileSync } from 'node:fs';
import { TestRunner } from 'vitest';
import type { RunnerTestCase, RunnerTestFile } from 'vitest';
import { readPlan } from './plan.js';
import type { TestEvent } from './plan.js';

const plan = readPlan();

function emit(event: TestEvent): void {
  // The instrumented sources report each mutant once, until this set is cleared.
  (globalThis as { __stryker__?: { reported: Set<string> } }).__stryker__?.reported.clear();
  appendFileSync(plan.events, `${JSON.stringify(event)}\n`);
}

/** Runs the planned tests and reports their progress. It writes synchronously, so a crash loses no event. */
export default class MutantRunner extends TestRunner {
  #file: RunnerTestFile | undefined;
  #planned: readonly string[] | undefined;

  override onCollectStart(file: RunnerTestFile): void {
    super.onCollectStart(file);
    this.#file = file;
    this.#planned = plan.files.find((planned) => planned.file === file.name)?.tests;
    emit({ kind: 'file', file: file.name });
  }

  onBeforeRunFiles(): void {
    emit({ kind: 'loaded' });
  }

  override async onBeforeRunTask(test: RunnerTestCase): Promise<void> {
    if (this.#planned?.includes(test.id) === false) test.mode = 'skip';
    await super.onBeforeRunTask(test);
    if (test.mode === 'run' || test.mode === 'queued') emit({ kind: 'test', id: test.id });
  }

  override onAfterRunTask(test: RunnerTestCase): void {
    super.onAfterRunTask(test);
    const { id, name, result } = test;
    emit({ kind: 'result', id, name, ms: result?.duration ?? 0, state: result?.state ?? 'skip' });
  }

  override onAfterRunFiles(): void {
    super.onAfterRunFiles();
    emit({ kind: 'file-end', hasFailed: this.#file?.result?.state === 'fail' });
  }
}
