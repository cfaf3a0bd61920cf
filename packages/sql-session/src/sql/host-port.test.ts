import { expect, test } from 'vitest';
import { joinHostPort, splitHostPort } from './host-port.js';

test.each([
  ['db:4000', 'db', 4000],
  ['127.0.0.1:1', '127.0.0.1', 1],
  ['[::1]:4000', '::1', 4000],
])('%s is split and joined again', (text, host, port) => {
  expect(splitHostPort(text)).toEqual({ host, port });
  expect(joinHostPort({ host, port })).toBe(text);
});

test.each([
  ['db', 'db'],
  ['::1', '::1'],
  ['[::1]', '::1'],
])('%s has no port', (text, host) => {
  expect(splitHostPort(text)).toEqual({ host, port: undefined });
});
