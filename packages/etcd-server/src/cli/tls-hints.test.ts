import type { LogFields } from '@tikv-client/runtime';
import { silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { clientTlsFlags, loggerWithFlagNames, peerTlsFlags, withFlagNames } from './tls-hints.js';

test.each([
  [
    'requires a client certificate: set tls.cert and tls.key: alert',
    'requires a client certificate: set --cert and --key: alert',
  ],
  ['issued the client certificate (tls.cert): alert', 'issued the client certificate (--cert): alert'],
  ['or a different one (tls.cert and tls.key): alert', 'or a different one (--cert and --key): alert'],
  ['connect by a name that it lists, or set tls.serverName: TLS', 'connect by a name that it lists: TLS'],
])('the hint %j names flags', (hint, expected) => {
  expect(withFlagNames(hint, clientTlsFlags)).toBe(expected);
});

test('a file named like an option is left alone', () => {
  const message = 'open tls.key: no such file or directory; /etc/pki/tls.cert must be readable';
  expect(withFlagNames(message, clientTlsFlags)).toBe(message);
});

test('a logger rewrites hints in strings and errors, and keeps all other fields', () => {
  const logged: (LogFields | undefined)[] = [];
  const logger = loggerWithFlagNames({ ...silentLogger, warn: (_, fields) => logged.push(fields) }, peerTlsFlags);
  const [hint, rewritten] = ['tls.ca must contain the CA', '--peer-trusted-ca-file must contain the CA'];
  const other = new Error('connection refused');
  logger.warn('cannot connect', { reason: hint, error: new Error(hint), other, member: 7n });
  logger.warn('no fields');
  expect(logged).toEqual([{ reason: rewritten, error: rewritten, other, member: 7n }, undefined]);
});
