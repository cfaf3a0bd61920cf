import type { Problem, Repository } from '../repository.js';

const list = 'tools/vitest/slow-tests.json';

/** The list of slow tests names existing files, and leaves every member a quick test. */
export function checkTiers({ files, members }: Repository): Problem[] {
  const slow = JSON.parse(files.get(list) ?? '{}') as Record<string, string | null>;
  const tests = [...files.keys()].filter((file) => /(?<!\.soak)\.test\.ts$/.test(file));
  const isWhollySlow = (folder: string): boolean => {
    const own = tests.filter((file) => file.startsWith(`${folder}/`));
    return own.length > 0 && own.every((file) => slow[file] === null);
  };
  const readsSoakVariable = (file: string): boolean =>
    !file.startsWith('tools/') && /\b(TEST_SOAK|isSoak)\b/.test(files.get(file) ?? '');
  return [
    ...Object.keys(slow)
      .filter((file) => !files.has(file))
      .map((file) => `${file} does not exist`),
    ...members.filter(({ folder }) => isWhollySlow(folder)).map(({ folder }) => `${folder} has no quick test`),
    ...tests
      .filter((file) => readsSoakVariable(file) && !(file in slow))
      .map((file) => `add ${file}, or its extra seeds never run`),
  ].map((message) => ({ rule: 'tiers', file: list, message }));
}
