import { once } from 'node:events';
import { connect } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener, createHttp2Transport, parseAddress } from '../src/index.js';
import type { ChannelTls, ServerTls } from '../src/index.js';
import { hostName } from './chain-cases.js';
import { extensions, issue } from './issue-certificate.js';
import type { CertificateSpec, Issued } from './issue-certificate.js';

const path = '/a.Service/Call';
const authority = (name: string, spec: Partial<CertificateSpec> = {}) =>
  issue(name, { extensions: [extensions.ca()], ...spec });
const root = authority('root');
const own = issue('own', { issuer: root, extensions: [extensions.host(hostName)] });

async function listen(tls: Partial<ServerTls>): Promise<string> {
  const server = await createHttp2Listener().listen(
    { unary: { [path]: (request) => request } },
    { address: '127.0.0.1:0', tls: { cert: own.cert, key: own.key, ...tls } },
  );
  onTestFinished(() => server.close());
  return server.address;
}

/** Resolves to the error message, or to undefined if the call succeeded. */
function call(address: string, tls: ChannelTls): Promise<string | undefined> {
  const channel = createHttp2Transport().open(address, { tls: { serverName: hostName, ...tls } });
  onTestFinished(() => channel.close());
  const deadline = systemClock.monotonic() + 10_000;
  return new Promise((resolve) => {
    channel.unary(path, new Uint8Array(), { deadline }, (status) => resolve(status?.message));
  });
}

test('a client cannot renegotiate, which would replace its verified certificate', async () => {
  const address = await listen({ clientCa: root.cert });
  const { cert, key } = issue('client', { issuer: root, extensions: [] });
  const options = { ca: root.cert, cert, key, servername: hostName, maxVersion: 'TLSv1.2' } as const;
  const socket = connect({ ...parseAddress(address)!, ...options, ALPNProtocols: ['http/1.1'] }).resume();
  onTestFinished(() => void socket.destroy());
  await once(socket, 'secureConnect');
  const outcome = await new Promise((resolve) => {
    socket.on('error', () => resolve('rejected')).on('close', () => resolve('rejected'));
    socket.renegotiate({}, (error) => resolve(error === null ? 'renegotiated' : 'rejected'));
  });
  expect(outcome).toBe('rejected');
});

const upper = authority('upper', { issuer: root });
const lower = authority('lower', { issuer: upper });
const leaf = issue('leaf', { issuer: lower, extensions: [] });
const expiredLower = authority('lower', { issuer: upper, keys: lower.keys, validDays: [-2, -1] });

test.each<[string, Issued[]]>([
  ['in order', [leaf, lower, upper]],
  ['out of order', [leaf, upper, lower]],
  ['behind an expired copy', [leaf, expiredLower, lower, upper]],
])('checkClient gets the intermediates that made a client trusted: %s', async (_title, chain) => {
  let checked: string[] = [];
  const checkClient: ServerTls['checkClient'] = async (given) => {
    checked = given.map((certificate) => certificate.toString());
  };
  const address = await listen({ clientCa: root.cert, checkClient });
  const cert = chain.map((one) => one.cert).join('');
  expect(await call(address, { ca: root.cert, cert, key: leaf.key })).toBeUndefined();
  expect(checked[0]).toBe(leaf.cert);
  expect(checked).toEqual(expect.arrayContaining([lower.cert, upper.cert]));
});

test.each([null, 0, ''])('rejectUnauthorized: %j leaves verification on', async (value) => {
  const tls = { ca: authority('other').cert, rejectUnauthorized: value as unknown as boolean };
  expect(await call(await listen({}), tls)).toMatch(/certificate/);
});

test('a checkServer that returns null accepts the server', async () => {
  const checkServer = (() => null) as unknown as ChannelTls['checkServer'];
  expect(await call(await listen({}), { ca: root.cert, checkServer })).toBeUndefined();
});
