import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { resolveEtcdClientOptions } from './options.js';

test.each([
  ['a:1, b:2,', ['a:1', 'b:2']],
  [new URL('http://a:2379'), ['a:2379']],
  [
    [new URL('http://a:80'), new URL('https://[::1]'), 'unix:///run/a@b.sock'],
    ['a:80', '[::1]:443', 'unix:/run/a@b.sock'],
  ],
])('the endpoints %s are accepted', (endpoints, expected) => {
  expect(resolveEtcdClientOptions({ endpoints }).endpoints).toEqual(expected);
});

test('an https URL turns TLS on', () => {
  expect(resolveEtcdClientOptions({ endpoints: new URL('https://a:2379') }).channel.tls).toEqual({});
});

test.each([
  ['http://root:hunter2@a:2379'],
  ['a:2379,root:hunter2,hunter3@b:2379'],
  ['https://root:hunter2/x@a'],
  ['unix:///a.sock,http://root:hunter2@a:1'],
  [[new URL('https://root:hunter2@a:2379')]],
])('a password in the endpoints %s is rejected without being printed', (endpoints) => {
  let error: unknown;
  try {
    resolveEtcdClientOptions({ endpoints });
  } catch (caught) {
    error = caught;
  }
  expect(error).toMatchObject({ code: 'CONFIG', message: expect.stringContaining('user name or password') });
  expect(inspect(error)).not.toContain('hunter');
});
