// Runs before each test file. In a file that both tiers share, it leaves out the tests of the other tier.
import { beforeAll, TestRunner } from 'vitest';
import type { RunnerTask } from 'vitest';
import { slowFiles, tier } from './tiers.js';

const { file } = TestRunner.getCurrentSuite();

beforeAll(() => {
  const source = slowFiles[file.name];
  if ((tier !== 'quick' && tier !== 'slow') || typeof source !== 'string') return;
  const pattern = new RegExp(source);
  const tests = testsIn(file);
  const quick = tests.filter(({ fullTestName = '' }) => pattern.test(fullTestName));
  if (quick.length === 0) throw new Error(`tools/vitest/slow-tests.json: no title in ${file.name} matches ${pattern}`);
  for (const test of tier === 'slow' ? quick : tests.filter((one) => !quick.includes(one))) {
    test.mode = 'skip';
    test.meta.otherTier = true;
  }
});

function testsIn(task: RunnerTask): RunnerTask[] {
  return task.type === 'suite' ? task.tasks.flatMap(testsIn) : [task];
}
