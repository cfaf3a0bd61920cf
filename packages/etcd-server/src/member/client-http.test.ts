import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { clientHttp } from './client-http.js';
import type { ClientHttpOptions } from './client-http.js';

const options: ClientHttpOptions = {
  fallback: () => ({ status: 200 }),
  services: {},
  hasCertificateUsers: () => true,
  access: { origins: ['https://a.example'], hosts: ['member'] },
  clock: systemClock,
  maxReceiveBytes: 1_000,
  maxBodyBytes: 1_000,
};
const asked = { method: 'GET', url: '/v3/watch', headers: { upgrade: 'WebSocket', host: 'member:2379' } };
const withHeaders = (headers: Readonly<Record<string, string>>) => ({ headers: { ...asked.headers, ...headers } });

test.each([
  ['as it should be', true, {}],
  ['under the older name', true, { url: '/v3beta/watch' }],
  ['from a page that may ask', true, withHeaders({ origin: 'https://a.example' })],
  ['from another page', false, withHeaders({ origin: 'https://b.example' })],
  ['under a name that is not its own', false, withHeaders({ host: 'evil.example' })],
  ['with a certificate that names a user', false, { clientName: 'root' }],
  ['for another protocol', false, withHeaders({ upgrade: 'h2c' })],
  ['for a page', false, { url: '/health' }],
])('a WebSocket that is asked for %s: %s', (_how, isServed, difference) => {
  expect(clientHttp(options).upgrade({ ...asked, ...difference }) !== undefined).toBe(isServed);
});

test('without a gateway there are no WebSockets', () => {
  expect(clientHttp({ ...options, services: undefined }).upgrade(asked)).toBeUndefined();
});
