import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import type { Plan } from './plan.js';
import ShortFilesFirst from './short-files-first.js';

const { sources } = JSON.parse(readFileSync(process.env['MUTATE_PLAN'] ?? '', 'utf8')) as Plan;
const beside = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Runs the tests of one package on its mutated sources. Other packages come from their builds. */
export default defineConfig({
  plugins: [{ name: 'mutants', enforce: 'pre', transform: (_code, id) => sources[id] }],
  test: {
    environment: 'node',
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
    sequence: { sequencer: ShortFilesFirst },
    runner: beside('./mutant-runner.ts'),
    setupFiles: [beside('./first-failure.ts')],
    // The runner sets its own limits, based on each test's duration without a mutant.
    testTimeout: 0,
    // Use one thread, so that killing the process also stops a test that hangs.
    pool: 'threads',
    maxWorkers: 1,
    isolate: false,
    reporters: [],
    dangerouslyIgnoreUnhandledErrors: true,
    onConsoleLog: () => false,
  },
});
