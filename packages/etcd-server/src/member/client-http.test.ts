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
const upgradeRequest = { method: 'GET', url: '/v3/watch', headers: { upgrade: 'WebSocket', host: 'member:2379' } };
const withHeaders = (headers: Readonly<Record<string, string>>) => ({
  headers: { ...upgradeRequest.headers, ...headers },
});

test.each([
  ['that is valid', true, {}],
  ['under /v3beta', true, { url: '/v3beta/watch' }],
  ['from an allowed origin', true, withHeaders({ origin: 'https://a.example' })],
  ['from another origin', false, withHeaders({ origin: 'https://b.example' })],
  ['with a Host that is not allowed', false, withHeaders({ host: 'evil.example' })],
  ['with a certificate that names a user', false, { clientName: 'root' }],
  ['for another protocol', false, withHeaders({ upgrade: 'h2c' })],
  ['outside the gateway', false, { url: '/health' }],
])('a WebSocket upgrade %s is served: %s', (_how, isServed, difference) => {
  expect(clientHttp(options).upgrade({ ...upgradeRequest, ...difference }) !== undefined).toBe(isServed);
});

test('without a gateway there are no WebSockets', () => {
  expect(clientHttp({ ...options, services: undefined }).upgrade(upgradeRequest)).toBeUndefined();
});
