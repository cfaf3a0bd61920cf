import { expect, test } from 'vitest';
import { toSqlError } from './errors.js';

test('a login that needs TLS names the remedy, and is not a connection failure to retry', () => {
  const failure = Object.assign(new Error('set `allowPublicKeyRetrieval`'), {
    code: 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED',
  });
  expect(toSqlError(failure, '', 'connecting')).toMatchObject({
    errno: 2061,
    class: 'statement',
    serverMessage: expect.stringContaining('?tls=required') as string,
    cause: failure,
  });
});
