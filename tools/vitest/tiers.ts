// The two tiers of tests. `TEST_TIER=quick` or `slow` selects one. Without the variable, Vitest runs both.
import { readFileSync } from 'node:fs';

declare module 'vitest' {
  interface TaskMeta {
    /** The test did not run, because it belongs to the other tier. That is not a skip. */
    otherTier?: boolean;
  }
}

export const tier = process.env['TEST_TIER'];

/** The slow files. Each has null, or a pattern for the full titles of its tests that stay in the quick tier. */
export const slowFiles = JSON.parse(readFileSync(new URL('./slow-tests.json', import.meta.url), 'utf8')) as Readonly<
  Record<string, string | null>
>;

/** These files are slow without being listed. */
export const soakFiles = '{packages/*/{src,test},tools/*/{src,test},e2e}/**/*.soak.test.ts';

/** The listed files that have no test in the quick tier. */
export const whollySlowFiles = Object.keys(slowFiles).filter((file) => slowFiles[file] === null);
