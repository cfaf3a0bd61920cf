import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import type { TestProjectInlineConfiguration } from 'vitest/config';
import { slowFiles, tags, tagsFilter, tier } from './tools/vitest/tiers.js';

/**
 * `npm test` sets this after its build. Tests then import other packages as they are published, which is what users get and
 * needs no transform. Without it, as in an editor, everything is read from the sources and nothing needs a build.
 */
const built = process.env.TEST_BUILT_PACKAGES === '1';

const everyFile = ['{packages,tools}/*/{src,test}/**/*.test.ts', 'e2e/**/*.test.ts'];
const leftOut = tier === 'quick' ? ['**/*.soak.test.ts'] : [];
const slow =
  tier === 'slow'
    ? ['packages', 'tools', 'e2e'].flatMap((folder) => slowFiles(import.meta.dirname, folder))
    : undefined;

/** Files that need a process to themselves, because they count its handles or watch its memory. */
const alone = [
  'e2e/tikv/component/closing.soak.test.ts',
  'packages/sql-test/test/every-order.soak.test.ts',
  'packages/transport/test/robustness.soak.test.ts',
];

/** Projects do not extend the root configuration: an inherited `maxWorkers` would override the flag `--maxWorkers`. */
function project(test: NonNullable<TestProjectInlineConfiguration['test']>): TestProjectInlineConfiguration {
  return {
    resolve: built ? {} : { conditions: ['source'] },
    ssr: built ? {} : { resolve: { conditions: ['source', 'node', 'development|production'] } },
    test: {
      testTimeout: 60_000,
      hookTimeout: 60_000,
      // The default of one second can be less than a child process takes to start.
      expect: { poll: { timeout: 30_000 } },
      // Files share the modules of their worker, because loading takes longer than most tests.
      isolate: false,
      setupFiles: ['./tools/vitest/setup.ts'],
      tags,
      ...(tagsFilter.length > 0 && { tagsFilter }),
      // Clear this variable, because it makes every child process parse a CA bundle at startup. Tests trust only
      // certificates that they generate.
      env: { NODE_EXTRA_CA_CERTS: '' },
      // Most garbage is short-lived, so a larger young generation saves a sixth of the time.
      execArgv: ['--max-semi-space-size=32'],
      // Sources are transformed once, not once per file and run.
      experimental: { fsModuleCache: true },
      server: { deps: { external: built ? [/\/packages\/[^/]+\/dist\//] : [] } },
      ...test,
    },
  };
}

export default defineConfig({
  test: {
    // More workers than cores, because many files wait for real sockets and deadlines.
    maxWorkers: Math.ceil(availableParallelism() * 1.5),
    experimental: { fsModuleCache: true },
    reporters: ['default', './tools/vitest/closing-line-reporter.ts'],
    projects: [
      project({
        name: 'together',
        include: slow ?? everyFile,
        exclude: [...alone, ...leftOut, '**/node_modules/**'],
      }),
      project({
        name: 'alone',
        include: alone.filter((file) => slow?.includes(file) ?? true),
        exclude: leftOut,
        isolate: true,
      }),
    ],
  },
});
