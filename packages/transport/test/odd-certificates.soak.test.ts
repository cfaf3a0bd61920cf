import { X509Certificate } from 'node:crypto';
import { createSecureContext, TLSSocket } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { attribute, der, extension, extensions, issue, nameOf, sequence } from '../../http2/test/issue-certificate.js';
import type { CertificateSpec, Issued } from '../../http2/test/issue-certificate.js';
import { nodeDefects, oddSpec } from '../../http2/test/odd-certificates.js';
import { createGrpcListener, createGrpcTransport } from '../src/index.js';
import type { ChannelTls, GrpcImplementation, Server, ServerTls } from '../src/index.js';
import { bytes, callUnary, text } from './calls.js';

const path = '/test.Who/Name';
const host = 'db.corp.test';
const authority = (name: string, issuer?: Issued) =>
  issue(name, { ...(issuer && { issuer }), extensions: [extensions.ca()] });
const [root, otherRoot] = [authority('root'), authority('other root')];
const own = issue('own', { issuer: root, extensions: [extensions.host(host)] });
const identityOf = (...chain: readonly Issued[]) => ({
  cert: chain.map(({ cert }) => cert).join(''),
  key: chain[0]!.key,
});
const commonNameOf = (tag: number, hex: string) => der(0x31, attribute('550403', tag, Buffer.from(hex, 'hex')));
const uniqueIdentifier = der(0x31, attribute('55042d', 0x03, Buffer.of(0, 1)));

/** Fails the test on a call that can abort Node. */
function forbidLegacyObjects(): void {
  const spies = [
    ...(nodeDefects.aborts ? [vi.spyOn(TLSSocket.prototype, 'getPeerCertificate')] : []),
    vi.spyOn(X509Certificate.prototype, 'toLegacyObject'),
  ];
  onTestFinished(() => {
    const counts = spies.map((spy) => spy.mock.calls.length);
    for (const spy of spies) spy.mockRestore();
    expect(counts).toEqual(spies.map(() => 0));
  });
}

describe.each<GrpcImplementation>(['http2', 'grpc-js'])('with %s', (implementation) => {
  async function listen(tls: Partial<ServerTls>): Promise<Server> {
    const server = await createGrpcListener({ implementation }).listen(
      { unary: { [path]: (_request, { clientName }) => bytes(clientName ?? 'nobody') } },
      { address: '127.0.0.1:0', tls: { ...identityOf(own), ...tls } },
    );
    onTestFinished(() => server.close());
    return server;
  }

  /** Resolves to the client's name as the server sees it, or to `undefined` if either side rejects the other. */
  async function call({ address }: Server, tls: ChannelTls): Promise<string | undefined> {
    const channel = createGrpcTransport({ implementation }).open(address, {
      tls: { ca: root.cert, serverName: host, ...tls },
    });
    const { response } = await callUnary(channel, path, bytes(''), { deadline: systemClock.monotonic() + 30_000 });
    channel.close();
    return response && text(response);
  }

  test.each<[string, Buffer, string]>([
    ['a unique identifier', sequence(uniqueIdentifier, commonNameOf(0x0c, '41')), 'A'],
    ['a common name that is not text', sequence(commonNameOf(0x0c, '41'), commonNameOf(0x03, '0041')), ''],
    ['a TeletexString', sequence(commonNameOf(0x14, 'e9')), 'é'],
    ['a BMPString', sequence(commonNameOf(0x1e, '4e2d0041')), '中A'],
    ['a UniversalString', sequence(commonNameOf(0x1c, '0001f600')), '😀'],
    ['no attributes', sequence(), ''],
  ])('a subject with %s works if it is trusted, and is rejected otherwise', async (_title, subject, name) => {
    forbidLegacyObjects();
    const server = await listen({ clientCa: root.cert });
    for (const issuer of [root, otherRoot]) {
      const identity = identityOf(issue('odd', { issuer, subject, extensions: [extensions.host(host)] }));
      expect(await call(server, identity)).toBe(issuer === root ? name : undefined);
      const odd = await listen(identity);
      expect(await call(odd, {})).toBe(issuer === root ? 'nobody' : undefined);
      expect(await call(odd, { serverName: 'other.test' })).toBeUndefined();
    }
  });

  test('a trusted certificate in PEM inside an untrusted one is not taken for it', async () => {
    const embedded = extension('2a0304', der(4, Buffer.from(`\n${own.cert}`)));
    const identity = identityOf(issue('stranger', { extensions: [embedded] }));
    expect(await call(await listen({ clientCa: root.cert }), identity)).toBeUndefined();
    expect(await call(await listen(identity), {})).toBeUndefined();
  });

  test('a certificate that cannot be read is rejected', async () => {
    // OpenSSL accepts BER's indefinite length.
    const subject = Buffer.concat([Buffer.of(0x30, 0x80), nameOf(host).subarray(2), Buffer.of(0, 0)]);
    const identity = identityOf(issue('odd', { issuer: root, subject, extensions: [] }));
    expect(await call(await listen({ clientCa: root.cert }), identity)).toBeUndefined();
    expect(await call(await listen(identity), {})).toBeUndefined();
  });

  test('generated chains end no process, and only a trusted CA makes them trusted', { timeout: 300_000 }, async () => {
    forbidLegacyObjects();
    // A wildcard and `checkClient` make both sides read the intermediates.
    const wildcard = extensions.host('*.corp.test');
    const server = await listen({ clientCa: root.cert, checkClient: async () => {} });
    const outcomes = new Set<string>();
    const chains = fc.record({
      isTrusted: fc.boolean(),
      leaf: oddSpec(true),
      middle: fc.option(oddSpec(false), { freq: 2 }),
      decoy: fc.option(oddSpec(false), { freq: 2 }),
    });
    const property = fc.asyncProperty(chains, async ({ isTrusted, ...specs }) => {
      const top = isTrusted ? root : otherRoot;
      const ca = (spec: CertificateSpec) => ({ ...spec, extensions: [extensions.ca(), ...spec.extensions] });
      const middle = specs.middle && issue('middle', { ...ca(specs.middle), issuer: top });
      const issuer = middle ?? top;
      const leaf = issue('leaf', { ...specs.leaf, issuer, extensions: [wildcard, ...specs.leaf.extensions] });
      const decoy = specs.decoy && issue('decoy', { ...ca(specs.decoy), subject: issuer.subject, keys: issuer.keys });
      const identity = identityOf(...[leaf, decoy, middle].filter((one) => one !== null));
      fc.pre(canBeSent(identity));

      const odd = await listen(identity);
      const [asClient, asServer] = await Promise.all([call(server, identity), call(odd, {})]);
      await odd.close();
      expect(isTrusted || (asClient === undefined && asServer === undefined)).toBe(true);
      if (isTrusted) outcomes.add(`client ${asClient !== undefined}`).add(`server ${asServer !== undefined}`);
    });
    const seed = Number(process.env['CERTIFICATE_SEED'] ?? 20261227);
    await fc.assert(property, { seed, numRuns: Number(process.env['CERTIFICATE_RUNS'] ?? 60) });
    expect([...outcomes].sort()).toEqual(['client false', 'client true', 'server false', 'server true']);
    expect(await call(server, identityOf(own))).toBe('own');
  });
});

function canBeSent(identity: { readonly cert: string; readonly key: string }): boolean {
  try {
    createSecureContext(identity);
    return true;
  } catch {
    return false;
  }
}
