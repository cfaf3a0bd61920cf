import { once } from 'node:events';
import { connect } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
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

test('a final dot is not sent in the server name', async () => {
  const serverName = `${hostName}.`;
  expect(await call(await listen({}), { ca: root.cert, serverName })).toBeUndefined();
  const names: string[] = [];
  const address = await listen({ clientCa: root.cert, onRejected: (rejected) => names.push(rejected.hostName) });
  const { cert, key } = issue('stranger', { extensions: [] });
  await call(address, { ca: root.cert, serverName, cert, key });
  expect(names[0]).toBe(hostName);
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

test('a client is admitted once it sends a replacement for a rejected intermediate', async () => {
  const revoked = authority('replaced', { issuer: root });
  const replacement = authority('replaced', { issuer: root, keys: revoked.keys });
  const { cert, key } = issue('client', { issuer: revoked, extensions: [] });
  const checkClient: ServerTls['checkClient'] = async (chain) => {
    if (chain.map(String).includes(revoked.cert)) throw new Error('revoked');
  };
  const address = await listen({ clientCa: root.cert, checkClient });
  expect(await call(address, { ca: root.cert, cert: cert + revoked.cert, key })).toBeDefined();
  expect(await call(address, { ca: root.cert, cert: cert + replacement.cert, key })).toBeUndefined();
});

test('the second of two certificates for one intermediate can lead to the trusted CA', async () => {
  const stray = authority('lower', { issuer: authority('other root'), keys: lower.keys });
  const { cert, key } = issue('client', { issuer: lower, extensions: [] });
  const address = await listen({ clientCa: upper.cert });
  expect(await call(address, { ca: root.cert, cert: cert + stray.cert + lower.cert, key })).toBeUndefined();
});

test.each([null, 0, ''])('rejectUnauthorized: %j leaves verification on', async (value) => {
  const tls = { ca: authority('other').cert, rejectUnauthorized: value as unknown as boolean };
  expect(await call(await listen({}), tls)).toMatch(/certificate/);
});

test('a checkServer that returns null accepts the server', async () => {
  const checkServer = (() => null) as unknown as ChannelTls['checkServer'];
  expect(await call(await listen({}), { ca: root.cert, checkServer })).toBeUndefined();
});

describe('server names', () => {
  const permitting = (domain: string, spec: Partial<CertificateSpec> = { issuer: root }) =>
    authority('limited', { ...spec, extensions: [extensions.ca(), extensions.permittedDomain(domain)] });
  const excluding = (domain: string) =>
    authority('limited', { issuer: root, extensions: [extensions.ca(), extensions.excludedDomain(domain)] });
  const named = (name: string, issuer = root) => [
    issue('leaf', { issuer, extensions: [extensions.host(name)] }),
    issuer,
  ];
  const common = (name: string, issuer = root) => [issue(name, { issuer, extensions: [] }), issuer];
  const linkLocal = issue('leaf', { issuer: root, extensions: [extensions.address(`fe80${'0'.repeat(27)}1`)] });
  const dial = async (serverName: string, chain: readonly Issued[], ca = root.cert) =>
    call(await listen({ cert: chain.map(({ cert }) => cert).join(''), key: chain[0]!.key }), { ca, serverName });

  test.each<[string, string, Issued[]]>([
    ['a wildcard above one label', 'etcd-0.etcd', named('*.etcd')],
    ['another case and a final dot', 'DB.corp.test.', named('db.CORP.test')],
    ['a partial wildcard that is given as the server name', 'd*.corp.test', named('d*.corp.test')],
    ['an IPv6 address with a zone', 'fe80::1%eth0', [linkLocal]],
    ['a common name without constraints', 'pd0', common('pd0')],
    ['a permitted common name', 'db.corp.test', common('*.corp.test', permitting('corp.test'))],
    [
      'a wildcard that cannot match the excluded name',
      'db.corp.test',
      named('*.corp.test', excluding('a.b.corp.test')),
    ],
  ])('accepts %s', async (_title, host, chain) => {
    expect(await dial(host, chain)).toBeUndefined();
  });

  test.each<[string, string, Issued[]]>([
    ['two labels for a wildcard', 'a.b.etcd', named('*.etcd')],
    ['no label for a wildcard', 'etcd', named('*.etcd')],
    ['a bare wildcard', 'etcd', named('*')],
    ['a partial wildcard', 'db.corp.test', named('d*.corp.test')],
    ['the common name beside a DNS name', 'leaf', named('other')],
    ['another IPv6 address with a zone', 'fe80::2%eth0', [linkLocal]],
    ['an address in the common name', '127.0.0.1', common('127.0.0.1')],
  ])('rejects %s', async (_title, host, chain) => {
    expect(await dial(host, chain)).toMatch(/does not match certificate's altnames/);
  });

  test.each<[string, string, Issued[]]>([
    ['a common name with one label', 'pd0', common('pd0', permitting('else.test'))],
    ['a wildcard common name', 'db.corp.test', common('*.corp.test', permitting('else.test'))],
    ['a domain of which only subdomains are permitted', 'corp', common('corp', permitting('.corp'))],
    ['a wildcard that covers an excluded name', 'db.corp.test', named('*.corp.test', excluding('db.corp.test'))],
  ])('name constraints reject %s', async (_title, host, chain) => {
    expect(await dial(host, chain)).toMatch(/name constraints of the CA "CN=limited" do not permit/);
  });

  test('the name constraints of a trust anchor are enforced', async () => {
    const anchor = permitting('else.test', {});
    expect(await dial('pd0', common('pd0', anchor).slice(0, 1), anchor.cert)).toMatch(/name constraints/);
  });

  test('a server is accepted once it sends a CA without the constraints', async () => {
    const limited = permitting('else.test');
    const [server] = common('pd0', limited);
    expect(await dial('pd0', [server!, limited])).toMatch(/name constraints/);
    expect(await dial('pd0', [server!, authority('limited', { issuer: root, keys: limited.keys })])).toBeUndefined();
  });

  test('an expired copy of a CA does not hide its constraints', async () => {
    const limited = permitting('else.test');
    const expired = authority('limited', { issuer: root, keys: limited.keys, validDays: [-2, -1] });
    expect(await dial('pd0', [common('pd0', limited)[0]!, expired, limited])).toMatch(/name constraints/);
  });
});

describe('opensslOnly', () => {
  // Go ignores the key usage bits of a peer's own certificate, and OpenSSL does not.
  const odd = issue('odd', {
    issuer: root,
    extensions: [extensions.host(hostName), extensions.keyUsage('keyCertSign')],
  });

  test('makes a client reject what only Go accepts', async () => {
    const address = await listen({ cert: odd.cert, key: odd.key });
    expect(await call(address, { ca: root.cert })).toBeUndefined();
    expect(await call(address, { ca: root.cert, opensslOnly: true })).toMatch(/purpose/);
  });

  test('makes a server reject what only Go accepts', async () => {
    const from = ({ cert, key }: Issued) => ({ ca: root.cert, cert, key, opensslOnly: true });
    expect(await call(await listen({ clientCa: root.cert }), from(odd))).toBeUndefined();
    const address = await listen({ clientCa: root.cert, opensslOnly: true });
    expect(await call(address, from(odd))).toBeDefined();
    expect(await call(address, from(own))).toBeUndefined();
  });

  test('must be a boolean', async () => {
    await expect(listen({ opensslOnly: 'false' as unknown as boolean })).rejects.toThrow('tls.opensslOnly');
  });

  test('still reads the CAs that follow a damaged one', async () => {
    const damaged = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    const ca = authority('other').cert + damaged + root.cert;
    expect(await call(await listen({}), { ca, opensslOnly: true })).toBeUndefined();
  });
});
