import { createHash } from 'node:crypto';
import type { Random } from '@tikv-client/runtime';

const letters = 'abcdefghijklmnopqrstuvwxyz0123456789';

/** Returns eight random letters and digits that separate the schemas of concurrent runs on one server. */
export function randomRunTag(random: Random): string {
  return Array.from({ length: 8 }, () => letters[random.below(letters.length)]).join('');
}

/** Builds a name like `th_d01_k3x9q0ab` from the harness prefix, the test and the run. */
export function schemaNameOf(testId: string, runTag: string): string {
  const test = testId.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
  // A truncated id gets a digest, because tests that run concurrently may have long ids that differ only at the end.
  const digest = createHash('sha256').update(testId).digest('hex').slice(0, 8);
  return `th_${test.length > 40 ? test.slice(0, 32) + digest : test}_${runTag}`;
}

/** Replaces the random part of schema and data directory names, as in `th_d01_~`, so that runs can be compared. */
export function withoutRunTag(text: string): string {
  return text
    .replaceAll(/(?<![a-z0-9])(th_[a-z0-9]+_)[a-z0-9]{8}(?![a-z0-9])/g, '$1~')
    .replaceAll(/(tikv-harness-)[a-zA-Z0-9]{6}(?=\/)/g, '$1~');
}
