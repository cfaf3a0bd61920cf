import { execFile } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';
import { readFacts } from '../src/tls/certificate-facts.js';
import { findChain } from '../src/tls/find-chain.js';
import { PeerChains } from '../src/tls/peer-chains.js';
import type { Peer } from '../src/tls/peer-chains.js';
import { der, extension, extensions, issue } from './issue-certificate.js';
import type { CertificateSpec, Issued } from './issue-certificate.js';

const root = issue('root', { extensions: [extensions.ca()], validDays: [-1, 9] });
const middleWith = (spec: Partial<CertificateSpec>) =>
  issue('middle', { issuer: root, extensions: [extensions.ca()], ...spec });
const middle = middleWith({});
const constrained = middleWith({ extensions: [extensions.ca(), extensions.permittedDomain('corp.test')] });
const leafOf = (issuer: Issued) => issue('leaf', { issuer, extensions: [], validDays: [-1, 9] });
const pemsOf = (chain: readonly X509Certificate[] | undefined) => chain?.map(String);
const dayMs = 86_400_000;

function create() {
  const anchor = new X509Certificate(root.cert);
  const anchors = [readFacts(anchor)!];
  const state = { reads: 0, now: systemClock.now() };
  const peer = (...chain: readonly Issued[]): Peer => {
    const [leaf, ...sent] = chain.map(({ cert }) => new X509Certificate(cert)) as [X509Certificate];
    const { now } = state;
    const takeSent = () => {
      state.reads += 1;
      return sent;
    };
    const find = (others: readonly X509Certificate[]) => findChain([leaf, ...others], anchors, 'client', now);
    return { leaf, now, scope: '', takeSent, findChain: find, anchors: () => [anchor] };
  };
  return { chains: new PeerChains(), peer, state };
}

test('the intermediates of a CA are read once for all its certificates, and never if an anchor is the issuer', () => {
  const { chains, peer, state } = create();
  expect(chains.ofTrusted(peer(leafOf(root), middle))).toHaveLength(2);
  expect(state.reads).toBe(0);
  for (const leaf of [leafOf(middle), leafOf(middle), leafOf(middle)]) {
    expect(pemsOf(chains.ofTrusted(peer(leaf, middle)))).toEqual([leaf.cert, middle.cert, root.cert]);
  }
  expect(state.reads).toBe(1);
});

test('a remembered CA is not used for another CA of the same name, or to trust a stranger', () => {
  const { chains, peer } = create();
  chains.ofTrusted(peer(leafOf(middle), middle));
  expect(chains.search(peer(leafOf(middle)))).toBeUndefined();
  const namesake = middleWith({});
  expect(pemsOf(chains.ofTrusted(peer(leafOf(namesake), namesake)))?.[1]).toBe(namesake.cert);
});

test('a chain that only OpenSSL can verify is read once, and again when an issuer has expired', () => {
  const { chains, peer, state } = create();
  const leaf = leafOf(constrained);
  const renewed = middleWith({ keys: constrained.keys, extensions: [extensions.ca()], validDays: [-1, 9] });
  for (const _ of [1, 2]) {
    expect(pemsOf(chains.ofTrusted(peer(leaf, middle, constrained)))).toEqual([leaf.cert, constrained.cert, root.cert]);
  }
  expect(state.reads).toBe(1);
  state.now += 2 * dayMs;
  expect(pemsOf(chains.ofTrusted(peer(leaf, renewed)))?.[1]).toBe(renewed.cert);
});

test.each(['ofTrusted', 'search'] as const)('%s reads a chain again only after it was rejected', (method) => {
  const { chains, peer } = create();
  const [leaf, reissued] = [leafOf(middle), middleWith({ keys: middle.keys })];
  chains[method](peer(leaf, middle));
  expect(pemsOf(chains[method](peer(leaf, reissued)))?.[1]).toBe(middle.cert);
  chains.markStale(peer(leaf));
  expect(pemsOf(chains[method](peer(leaf, reissued)))?.[1]).toBe(reissued.cert);
});

const padding = issue('padding', { extensions: [extension('2a0304', der(4, Buffer.alloc(60_000)))] });

test('untrusted peers can leak 16 MiB, which does not affect known peers and is earned back slowly', () => {
  const { chains, peer, state } = create();
  const [known, unknown] = [leafOf(middle), leafOf(middle)];
  expect(chains.search(peer(known, middle))).toHaveLength(3);
  const stranger = peer(leafOf(padding), padding);
  for (let count = 0; count < 1_000; count++) chains.search(stranger);
  expect(state.reads).toBeLessThan((16 * 1024 * 1024) / 120_000);
  expect(chains.search(peer(known, middle))).toHaveLength(3);
  expect(chains.ofTrusted(peer(leafOf(constrained), constrained))).toHaveLength(3);
  expect(chains.search(peer(unknown, middle))).toBeUndefined();
  state.now += dayMs / 24;
  expect(chains.search(peer(unknown, middle))).toHaveLength(3);
});

test('a trusted peer that keeps being rejected draws on the same allowance', () => {
  const { chains, peer, state } = create();
  const revoked = peer(leafOf(middle), middle, padding);
  for (let count = 0; count < 300; count++) {
    expect(chains.ofTrusted(revoked)).toHaveLength(3);
    chains.markStale(revoked);
  }
  expect(state.reads).toBeLessThan((16 * 1024 * 1024) / 120_000);
});

test('what a peer sent is read once for each certificate, within an allowance of its own', () => {
  const { chains, peer, state } = create();
  const known = peer(leafOf(middle), middle, padding);
  for (const _ of [1, 2]) expect(pemsOf(chains.sentBy(known))).toEqual([middle.cert, padding.cert]);
  expect(state.reads).toBe(1);
  for (let count = 0; count < 300; count++) chains.sentBy({ ...known, scope: String(count) });
  expect(state.reads).toBeLessThan((16 * 1024 * 1024) / 120_000);
  expect(chains.sentBy(known)).toHaveLength(2);
  expect(chains.search(peer(leafOf(middle), middle))).toHaveLength(3);
});

test('the name constraints of a CA in NODE_EXTRA_CA_CERTS are enforced', async () => {
  const anchor = issue('anchor', { extensions: [extensions.ca(), extensions.permittedDomain('corp.test')] });
  const { cert, key } = issue('pd0', { issuer: anchor, extensions: [] });
  const server = await createHttp2Listener().listen({}, { address: '127.0.0.1:0', tls: { cert, key } });
  const folder = await mkdtemp(join(tmpdir(), 'extra-ca-'));
  onTestFinished(() => server.close());
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'ca.pem'), anchor.cert);
  const program = `
    import { createHttp2Transport } from ${JSON.stringify(new URL('../src/index.ts', import.meta.url))};
    const channel = createHttp2Transport().open('${server.address}', { tls: { serverName: 'pd0' } });
    channel.unary('/a/B', new Uint8Array(), { deadline: Infinity }, (failure) => {
      console.log(failure.message);
      channel.close();
    });`;
  const args = ['--conditions=source', '--import', 'tsx', '--input-type=module', '--eval', program];
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: join(folder, 'ca.pem') };
  const { stdout } = await promisify(execFile)(process.execPath, args, { env });
  expect(stdout).toMatch('name constraints of the CA "CN=anchor" do not permit');
});
