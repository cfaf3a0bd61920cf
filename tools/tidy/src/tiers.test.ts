import { expect, test } from 'vitest';
import { repositoryOf } from './repository.js';
import { checkTiers } from './rules/tiers.js';

const [plain, seeds] = ['packages/a/src/a.test.ts', 'packages/a/test/seeds.test.ts'];

test.each([
  [{ [seeds]: null }, []],
  [{ [seeds]: null, [plain]: 'one case' }, []],
  [{ [seeds]: null, [plain]: null }, ['packages/a has no quick test']],
  [{ [seeds]: null, 'e2e/renamed.test.ts': null }, ['e2e/renamed.test.ts does not exist']],
  [{}, [`add ${seeds}, or its extra seeds never run`]],
])('the slow tests %j have the problems %j', (slow, expected) => {
  const files = {
    'packages/a/package.json': '{}',
    [plain]: '',
    [seeds]: 'TEST_SOAK',
    'tools/vitest/slow-tests.json': JSON.stringify(slow),
  };
  expect(checkTiers(repositoryOf(new Map(Object.entries(files)))).map(({ message }) => message)).toEqual(expected);
});
