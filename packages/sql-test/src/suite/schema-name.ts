import { createHash } from 'node:crypto';
import type { Random } from '@tikv-client/runtime';

const letters = 'abcdefghijklmnopqrstuvwxyz0123456789';

/** Eight letters and digits that keep the schemas of two runs on one server apart. */
export function randomRunTag(random: Random): string {
  return Array.from({ length: 8 }, () => letters[random.below(letters.length)]).join('');
}

/** `th_d01_k3x9q0ab`: the harness, the test, the run. */
export function schemaNameOf(testId: string, runTag: string): string {
  const test = testId.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
  // Long ids may differ at their ends alone, and their tests run side by side.
  const digest = createHash('sha256').update(testId).digest('hex').slice(0, 8);
  return `th_${test.length > 40 ? test.slice(0, 32) + digest : test}_${runTag}`;
}

/** Schemas as `th_d01_~`, which are the same in every run, and folders for files likewise. */
export function withoutRunTag(text: string): string {
  return text
    .replaceAll(/(?<![a-z0-9])(th_[a-z0-9]+_)[a-z0-9]{8}(?![a-z0-9])/g, '$1~')
    .replaceAll(/(tikv-harness-)[a-zA-Z0-9]{6}(?=\/)/g, '$1~');
}
