import { expect, test } from 'vitest';
import { serverLogLevel } from './server-log.js';

test.each([
  ['info', 'info'],
  ['INFO', 'info'],
  ['Warn', 'warn'],
  ['loud', undefined],
  ['constructor', undefined],
])('the log level %s is %s', (name, level) => {
  expect(serverLogLevel(name)).toBe(level);
});
