import { relative } from 'node:path';
import { TestRunner } from 'vitest';
import type { RunnerTestCase as Test } from 'vitest';
import { readPlan, switchName } from './plan.js';

const { root, tests } = readPlan();

/**
 * Runs only the tests in the plan. For each test, it switches off the behaviour that the plan assigns to it, if any.
 */
export default class SwitchingRunner extends TestRunner {
  override async onBeforeRunTask(test: Test): Promise<void> {
    await super.onBeforeRunTask(test);
    const turned = tests[idOf(test)];
    if (turned === undefined) test.mode = 'skip';
    (globalThis as Record<string, unknown>)[switchName] = turned;
  }
}

function idOf(test: Test): string {
  const titles = [test.name];
  for (let { suite } = test; suite !== undefined; { suite } = suite) titles.unshift(suite.name);
  return `${relative(root, test.file.filepath)} :: ${titles.join(' > ')}`;
}
