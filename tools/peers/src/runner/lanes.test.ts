import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runInLanes } from './lanes.js';

/** `meet-*` jobs each wait for the other's file, so they finish only if they run at the same time. */
const program = `
const { existsSync, writeFileSync } = require('node:fs');
const [folder, ...names] = process.argv.slice(2);
(async () => {
  for (const name of names) {
    if (name === 'crash') process.exit(3);
    writeFileSync(folder + '/' + name, '');
    while (name.startsWith('meet') && !(existsSync(folder + '/meet-a') && existsSync(folder + '/meet-b')))
      await new Promise(setImmediate);
    await new Promise((sent) => process.send({ name, passed: 1, failed: [], skipped: new Map([['why', 2]]) }, sent));
  }
  process.exit(0);
})();`;

async function run(jobs: { name: string; lane?: string }[]) {
  const folder = mkdtempSync(join(tmpdir(), 'lanes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'worker.cjs');
  writeFileSync(file, program);
  const finished: string[] = [];
  const described = jobs.map((job) => ({ ...job, about: '' }));
  const results = await runInLanes(described, { file, args: [folder] }, ({ name }) => finished.push(name));
  return { results, finished };
}

test('lanes run together, a job without one runs after them, and results keep the order of the jobs', async () => {
  const { results, finished } = await run([
    { name: 'alone' },
    { name: 'meet-a', lane: 'a' },
    { name: 'meet-b', lane: 'b' },
  ]);
  expect(finished.at(-1)).toBe('alone');
  expect(results.map(({ name }) => name)).toEqual(['alone', 'meet-a', 'meet-b']);
  expect(results[0]?.skipped).toEqual(new Map([['why', 2]]));
});

test('a job that makes its process exit fails, and the jobs after it still run', async () => {
  const { results } = await run([{ name: 'first' }, { name: 'crash' }, { name: 'last' }]);
  expect(results.map(({ name, failed }) => [name, failed])).toEqual([
    ['first', []],
    ['crash', [{ id: 'start', detail: 'its process exited with exit code 3' }]],
    ['last', []],
  ]);
});
