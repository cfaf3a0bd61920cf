import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer } from 'vitest/node';
import type { TestSpecification } from 'vitest/node';
import { readPlan } from './plan.js';

const files = readPlan().files.map(({ file }) => file);
const beside = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
/** The process runs in the sandbox, whose `node_modules` links to the work tree. Caches must not go there. */
const caches = resolve('../caches');

class PlannedOrder extends BaseSequencer {
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const paths = files.map((file) => resolve(file));
    const placeOf = ({ moduleId }: TestSpecification): number => paths.indexOf(resolve(moduleId));
    return specifications.toSorted((a, b) => placeOf(a) - placeOf(b));
  }
}

/** Runs the planned files in one worker, with the settings of `npm test`. */
export default defineConfig({
  cacheDir: join(caches, 'vite'),
  test: {
    include: files,
    sequence: { sequencer: PlannedOrder },
    runner: beside('./mutant-runner.ts'),
    setupFiles: [beside('../../vitest/setup.ts'), beside('./first-failure.ts')],
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    experimental: { fsModuleCache: true, fsModuleCachePath: join(caches, 'modules') },
    execArgv: ['--max-semi-space-size=32'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    strictTags: false,
    maxWorkers: 1,
    isolate: false,
    reporters: [{}],
    onConsoleLog: () => false,
  },
});
