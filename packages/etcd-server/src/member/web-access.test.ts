import { expect, test } from 'vitest';
import { crossOrigin, misdirected } from './web-access.js';

const request = (headers: Readonly<Record<string, string>>, isSecure = false) => ({
  method: 'GET',
  url: '/',
  headers,
  body: new Uint8Array(),
  signal: new AbortController().signal,
  isSecure,
});
const access = { origins: ['https://a.example:1'], hosts: ['member.example'] };

test('a request in plain text needs an allowed Host header', () => {
  expect(misdirected(request({ host: 'member.example:2379' }), access)).toBeUndefined();
  expect(misdirected(request({ host: 'evil.example' }, true), access)).toBeUndefined();
  expect(misdirected(request({ host: 'evil.example' }), { ...access, hosts: ['*'] })).toBeUndefined();
  const refusal = misdirected(request({ host: 'evil.example' }), access);
  expect([refusal?.status, refusal?.body]).toEqual([421, expect.stringContaining('--host-whitelist "evil.example"')]);
});

test('CORS allows the listed origins, or all', () => {
  const origin = 'https://a.example:1';
  expect(crossOrigin(request({ origin }), access)).toMatchObject({ 'access-control-allow-origin': origin });
  expect(crossOrigin(request({ origin: 'https://b.example' }), access)).toEqual({});
  expect(crossOrigin(request({}), { ...access, origins: ['*'] })).toMatchObject({ 'access-control-allow-origin': '*' });
});
