import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { readPlan } from './plan.js';

const { root, sources, tests } = readPlan();
const conditions = ['source'];

/** Runs the files of the sampled tests, with all packages loaded from source. */
export default defineConfig({
  root,
  plugins: [{ name: 'switches', enforce: 'pre', transform: (_code, id) => sources[id] }],
  resolve: { conditions },
  ssr: { resolve: { conditions: [...conditions, 'node', 'development|production'] } },
  test: {
    environment: 'node',
    include: [...new Set(Object.keys(tests).map((id) => id.split(' :: ')[0] ?? id))],
    runner: fileURLToPath(new URL('switching-runner.ts', import.meta.url)),
    // A test may wait forever for the removed behaviour.
    testTimeout: 20_000,
    isolate: false,
    dangerouslyIgnoreUnhandledErrors: true,
    onConsoleLog: () => false,
  },
});
