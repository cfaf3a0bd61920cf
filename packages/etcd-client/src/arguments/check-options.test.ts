import { expect, test } from 'vitest';
import { checkOptions } from './check-options.js';

test.each([
  [
    { prefix: true },
    "options.prefix must be omitted: range, scan, watch and delete take { prefix: 'a/' } in place of the key",
  ],
  [{ limits: 3 }, 'options.limits must be omitted: the known options are limit, revision'],
])('%j is rejected with a hint', (options, message) => {
  expect(() => checkOptions(options, ['limit', 'revision'])).toThrow(message);
});
