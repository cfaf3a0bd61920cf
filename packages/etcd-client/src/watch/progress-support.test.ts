import { expect, test } from 'vitest';
import { hasSafeProgress } from './progress-support.js';

test.each(['3.4.31', '3.4.45', '3.5.13', '3.6.0', '3.7.1', '3.10.0'])('progress requests are safe on %s', (version) => {
  expect(hasSafeProgress(version)).toBe(true);
});

test.each(['3.3.40', '3.4.30', '3.5.7', '3.5.12', '3.6.0-alpha.0', '13.6.0', '4.0.0', '3.6', ''])(
  'progress requests are not known to be safe on "%s"',
  (version) => {
    expect(hasSafeProgress(version)).toBe(false);
  },
);
