// @module-tag slow
import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { silentLogger } from '@tikv-client/runtime';
import type { LogFields } from '@tikv-client/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import { pausingClock as clock } from '../../runtime/test/pausing-clock.js';
import { createHttp2Listener, createHttp2Transport, parseAddress } from '../src/index.js';
import type { ChannelTls, ServerOptions } from '../src/index.js';
import { readFacts } from '../src/tls/certificate-facts.js';
import { findChain } from '../src/tls/find-chain.js';
import { chainCases, hostName } from './chain-cases.js';
import { der, extension, extensions, issue, sequence, withKeyAtInfinity } from './issue-certificate.js';
import type { CertificateSpec, Issued } from './issue-certificate.js';

const path = '/a.Service/Call';
const pemOf = (certificates: readonly Issued[]): string => certificates.map(({ cert }) => cert).join('');
const issued = issue('own', { extensions: [extensions.host(hostName)] });
const own = { cert: issued.cert, key: issued.key };
const other = issue('other', { extensions: [extensions.host(hostName)] });

async function listen(options: Omit<ServerOptions, 'address'>) {
  const warnings: string[] = [];
  const warn = (message: string, { peer, error, reason }: LogFields = {}): void =>
    void warnings.push(`${message}: ${String(peer)} ${String(error ?? reason)}`);
  const server = await createHttp2Listener({ clock, logger: { ...silentLogger, warn } }).listen(
    { unary: { [path]: (request) => request } },
    { address: '127.0.0.1:0', ...options },
  );
  onTestFinished(() => server.close());
  /** Resolves to the error message, or to undefined if the call succeeded. */
  const call = async (tls: ChannelTls | undefined): Promise<string | undefined> => {
    const channel = createHttp2Transport({ clock }).open(server.address, {
      tls: tls && { serverName: hostName, ...tls },
    });
    const deadline = clock.monotonic() + 10_000;
    const failure = await new Promise<string | undefined>((resolve) => {
      channel.unary(path, new Uint8Array(), { deadline }, (status) => resolve(status?.message));
    });
    channel.close();
    return failure;
  };
  const send = async (bytes: string): Promise<void> => {
    const socket = connect(parseAddress(server.address)!).on('error', () => undefined);
    socket.resume().write(bytes);
    await new Promise((resolve) => socket.once('close', resolve));
  };
  const expectWarning = (pattern: RegExp) => expect.poll(() => warnings[0]).toMatch(pattern);
  return { address: server.address, warnings, call, send, expectWarning };
}

describe('chains are verified as Go verifies them', () => {
  test.each(chainCases)('$title', async ({ trusted, chain, admits }) => {
    const [ca, presented] = [pemOf(trusted), { cert: pemOf(chain), key: chain[0]!.key }];
    const asServer = await (await listen({ tls: presented })).call({ ca });
    const asClient = await (await listen({ tls: { ...own, clientCa: ca } })).call({ ca: own.cert, ...presented });
    expect({ server: asServer === undefined, client: asClient === undefined }).toEqual({
      server: admits === 'both' || admits === 'server',
      client: admits === 'both' || admits === 'client',
    });
  });

  test.each(chainCases.filter(({ admits }) => admits === 'both'))(
    'a wrong host name is rejected: $title',
    async (given) => {
      const { call } = await listen({ tls: { cert: pemOf(given.chain), key: given.chain[0]!.key } });
      expect(await call({ ca: pemOf(given.trusted), serverName: 'other.test' })).toMatch(/does not match/);
    },
  );
});

test('findChain accepts no weak signature or key', () => {
  const ca = issue('ca', { extensions: [extensions.ca()] });
  const anchors = [readFacts(new X509Certificate(ca.cert))!];
  const chainOf = (spec: Partial<CertificateSpec>) => {
    const leaf = new X509Certificate(issue('leaf', { issuer: ca, extensions: [], ...spec }).cert);
    return findChain([leaf], anchors, 'client', clock.now());
  };
  expect(chainOf({})).toHaveLength(2);
  expect(chainOf({ hash: 'sha1' })).toBeUndefined();
  expect(chainOf({ keys: generateKeyPairSync('rsa', { modulusLength: 1024 }) })).toBeUndefined();
  expect(chainOf({ keys: generateKeyPairSync('rsa', { modulusLength: 2048 }) })).toHaveLength(2);
  expect(chainOf({ keys: generateKeyPairSync('ed25519') })).toHaveLength(2);
  for (const namedCurve of ['P-384', 'P-521', 'secp256k1']) {
    const chain = chainOf({ keys: generateKeyPairSync('ec', { namedCurve }) });
    expect(chain !== undefined).toBe(namedCurve !== 'secp256k1');
  }
  expect(chainOf({ edit: withKeyAtInfinity })).toBeUndefined();
});

test('findChain accepts no malformed alternative names', { tags: 'quick' }, () => {
  const { cert } = issue('leaf', { extensions: [extension('551d11', sequence(der(5)))] });
  expect(readFacts(new X509Certificate(cert))).toBeUndefined();
});

describe('a server logs why it rejects a connection', () => {
  const mutual = { tls: { ...own, clientCa: own.cert } };

  test.each<[string, ChannelTls | undefined, RegExp]>([
    [
      'an untrusted certificate',
      { ca: own.cert, cert: other.cert, key: other.key },
      /self.signed certificate.* \(subject "CN=other", issuer/,
    ],
    ['no certificate', { ca: own.cert }, /did not return a certificate/],
    [
      'a client that does not trust the server',
      { ca: other.cert, cert: own.cert, key: own.key },
      /may not trust|ECONNRESET|EPIPE/,
    ],
    ['plain text', undefined, /wrong version number|http request/],
  ])('%s', async (_title, tls, cause) => {
    const { call, expectWarning } = await listen(mutual);
    expect(await call(tls)).toBeDefined();
    await expectWarning(/^rejected a TLS connection: 127\.0\.0\.1 /);
    await expectWarning(cause);
  });

  test('TLS on a plain text port', { tags: 'quick' }, async () => {
    const { call, expectWarning } = await listen({});
    await call({ ca: own.cert });
    await expectWarning(/TLS handshake on a plain text port/);
  });

  test.each([
    ['another protocol', {}, '*1\r\n$4\r\nPING\r\n', /the protocol is not HTTP/],
    ['malformed HTTP', {}, 'GET / HTTP/9.9.9\r\n\r\n', /malformed HTTP request/],
    ['an unfinished HTTP request', {}, 'GET / HT', /no HTTP request within 200 ms/],
    ['an unfinished HTTP/2 preface', {}, 'PRI * HTTP', /no HTTP\/2 settings within 200 ms/],
    ['an unfinished TLS handshake', mutual, '\x16\x03\x01', /TLS handshake did not finish within 200 ms/],
  ])('%s', async (_title, options, bytes, cause) => {
    const { send, expectWarning } = await listen({ ...options, handshakeTimeoutMs: 200 });
    await send(bytes);
    await expectWarning(cause);
  });

  test('a port probe is not logged, and repeats are limited', async () => {
    const { address, send, warnings } = await listen(mutual);
    await once(connect(parseAddress(address)!).resume().end(), 'close');
    for (let count = 0; count < 20; count++) await send('GET / HTTP/1.1\r\n\r\n');
    expect(warnings).toEqual(Array.from({ length: 5 }, () => expect.stringMatching(/http request/)));
  });
});
