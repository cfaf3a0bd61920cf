// The two tiers of tests. `TEST_TIER=quick` or `slow` selects one. Without the variable, Vitest runs both.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const tier = process.env['TEST_TIER'];

export const tags = [
  { name: 'slow', description: 'Runs in the slow tier, although its file is not named *.soak.test.ts.' },
  { name: 'quick', description: 'Runs in the quick tier, although its file or suite has the tag "slow".' },
  { name: 'release', description: 'Runs more seeds. The slow tier leaves it out with TEST_SOAK=0.' },
];

const hasFewSeeds = process.env['TEST_SOAK'] === '0';

/** Selects the tier's tests within its files. */
export const tagsFilter =
  tier === 'quick' ? ['!slow || quick'] : tier === 'slow' ? [hasFewSeeds ? '!quick && !release' : '!quick'] : [];

/** Whether a test with these tags is left to the other tier. That is not a skip. */
export function isInOtherTier(own: readonly string[]): boolean {
  if (own.includes('release')) return tier === 'slow' && hasFewSeeds;
  return own.includes('slow') && tier === (own.includes('quick') ? 'slow' : 'quick');
}

/** The files below `folder` that have slow tests. Vitest would have to load every file to find the tags. */
export function slowFiles(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return /^(node_modules|dist|cache)$/.test(entry.name) ? [] : slowFiles(root, path);
    if (!path.endsWith('.test.ts')) return [];
    const isTagged = (): boolean => /@module-tag slow|\btags:.*'slow'/.test(readFileSync(join(root, path), 'utf8'));
    return path.endsWith('.soak.test.ts') || isTagged() ? [path] : [];
  });
}
