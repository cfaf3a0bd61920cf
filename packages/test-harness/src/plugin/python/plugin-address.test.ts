import { expect, test } from 'vitest';
import { pluginAddress } from './plugin-address.js';

test.each([
  [null, null, '127.0.0.1', 4000],
  ['db', 3306, 'db', 3306],
  ['db:1', 3306, 'db', 1],
  ['::1', 3306, '::1', 3306],
  ['::1', null, '::1', 4000],
  ['[::1]:1', 3306, '::1', 1],
  ['::1:3306', null, '::1', 3306],
  ['::1:3306', 3306, '::1', 3306],
  ['fd00::1:5', 3306, 'fd00::1:5', 3306],
])('the host %j and the port %j name %s and %d', (givenHost, givenPort, host, port) => {
  expect(pluginAddress(givenHost, givenPort)).toEqual({ host, port });
});
