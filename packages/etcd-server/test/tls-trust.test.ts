// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import type { ChannelTls } from '@tikv-client/transport';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { der, extensions, issue, sequence } from '../../http2/test/issue-certificate.js';
import type { Issued } from '../../http2/test/issue-certificate.js';
import { systemHostNames } from '../src/cli/tls/system-host-names.js';
import { channelTls, serverTls } from '../src/cli/tls/tls-files.js';
import type { TlsFiles } from '../src/cli/tls/tls-files.js';

const folder = mkdtempSync(join(tmpdir(), 'tls-trust-'));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;
function file(content: string | Buffer): string {
  const path = join(folder, String(count++));
  writeFileSync(path, content);
  return path;
}

const pem = (chain: readonly Issued[]) => chain.map(({ cert }) => cert).join('');
const root = issue('root', { extensions: [extensions.ca()] });
const middle = issue('middle', { issuer: root, extensions: [extensions.ca()] });
const reissued = issue('middle', { issuer: root, keys: middle.keys, extensions: [extensions.ca()] });
const issuing = issue('issuing', { issuer: middle, extensions: [extensions.ca()] });
const own = issue('own', { issuer: root, extensions: [extensions.host('etcd.test')] });

const files: TlsFiles = {
  cert: file(own.cert),
  key: file(own.key),
  clientCert: '',
  clientKey: '',
  trustedCa: '',
  serverName: 'etcd.test',
  requiresClientCert: false,
  revoked: '',
  clients: { names: [], hosts: [], checksOrigin: false },
  limits: {},
  isOwn: false,
};

/** The root's list, without a signature. */
function listOf({ cert }: Issued): Buffer {
  const time = der(0x17, Buffer.from('260101000000Z'));
  const entry = sequence(der(0x02, Buffer.from(new X509Certificate(cert).serialNumber, 'hex')), time);
  return sequence(sequence(sequence(), root.subject, time, sequence(entry)), sequence(), der(0x03, Buffer.alloc(2)));
}

async function listen(changed: Partial<TlsFiles>): Promise<(tls: ChannelTls) => Promise<boolean>> {
  const server = await createGrpcListener().listen(
    { unary: { '/a/B': (request) => request } },
    { address: '127.0.0.1:0', tls: serverTls({ ...files, ...changed }, systemHostNames, undefined) },
  );
  onTestFinished(() => server.close());
  return (tls) => {
    const channel = createGrpcTransport().open(server.address, { tls });
    const deadline = systemClock.monotonic() + 10_000;
    return new Promise<boolean>((resolve) => {
      channel.unary('/a/B', new Uint8Array(), { deadline }, (status) => resolve(status === undefined));
    }).finally(() => channel.close());
  };
}

const newLeaf = () => issue('client', { issuer: issuing, extensions: [] });
function client(sent: readonly Issued[], leaf = newLeaf()): ChannelTls {
  return { ca: root.cert, serverName: 'etcd.test', cert: pem([leaf, ...sent]), key: leaf.key };
}

test.each<[string, Issued[], Issued[]]>([
  ['the root', [root], [issuing, middle]],
  ['the whole chain', [issuing, middle, root], [issuing, middle]],
  ['the whole chain, and the client sends none of it', [issuing, middle, root], []],
  ['the issuing CA', [issuing], [issuing, middle]],
  ['the issuing CA and the root', [issuing, root], [issuing, middle]],
])('a revoked intermediate is rejected if the CA file holds %s', { tags: 'quick' }, async (_title, trusted, sent) => {
  const revoked = file(listOf(own));
  const admits = await listen({ trustedCa: file(pem(trusted)), revoked });
  const known = client(sent);
  expect(await admits(known)).toBe(true);
  writeFileSync(revoked, listOf(middle));
  expect([await admits(known), await admits(client(sent))]).toEqual([false, false]);
});

test.each<[string, Issued[]]>([
  ['the root', [root]],
  ['the old chain', [issuing, middle, root]],
])(
  'with %s in the CA file, only the clients that send a reissued intermediate are admitted',
  async (_title, trusted) => {
    const admits = await listen({ trustedCa: file(pem(trusted)), revoked: file(listOf(middle)) });
    const late = newLeaf();
    expect(await admits(client([issuing, reissued]))).toBe(true);
    expect(await admits(client([issuing, middle], late))).toBe(false);
    expect(await admits(client([issuing, reissued]))).toBe(true);
    expect(await admits(client([issuing, reissued], late))).toBe(true);
  },
);

test('without a CA file, SSL_CERT_FILE is trusted for dialled peers, and never for clients', async () => {
  const admits = await listen({});
  expect(await admits(channelTls(files))).toBe(false);
  vi.stubEnv('SSL_CERT_FILE', file(root.cert));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await admits(channelTls(files))).toBe(true);
  expect(String(channelTls(files).ca).replaceAll(/\s/g, '')).toContain(rootCertificates[0]!.replaceAll(/\s/g, ''));
  expect(await admits(channelTls({ ...files, trustedCa: file(issuing.cert) }))).toBe(false);
  expect(await (await listen({ requiresClientCert: true }))(channelTls(files))).toBe(false);
});
