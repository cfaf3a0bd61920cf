import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { defectsOf } from '../src/tls/node-defects.js';
import { openSslError, peerCertificate } from '../src/tls/peer-certificates.js';
import { issue } from './issue-certificate.js';

const certificate = new X509Certificate(issue('peer', { extensions: [] }).cert);
const socketWith = (members: object) => members as TLSSocket;

test.each(['24.24.0', '24.99.0', '26.10.0', '27.0.0', '40.1.0'])(
  'Node %s needs only the documented call',
  (version) => {
    const socket = socketWith({ getPeerX509Certificate: () => certificate });
    expect(peerCertificate(socket, defectsOf(version))).toBe(certificate);
  },
);

test.each(['20.19.0', '22.23.0', '22.99.0'])('Node %s uses the documented call that does not leak', (version) => {
  const read = (legacy: object) =>
    peerCertificate(socketWith({ getPeerCertificate: () => legacy }), defectsOf(version));
  expect(read({ raw: certificate.raw })?.fingerprint256).toBe(certificate.fingerprint256);
  expect(read({})).toBeUndefined();
});

test.each(['23.11.1', '24.17.0', '25.9.0', '26.5.0'])('Node %s finds no certificate without its handle', (version) => {
  expect(peerCertificate(socketWith({}), defectsOf(version))).toBeUndefined();
});

test.each<[string, object]>([
  ['no handle', {}],
  ['no verifyError', { ssl: {} }],
  ['an unknown result', { ssl: { verifyError: () => undefined } }],
  ['a rejection by Node', { ssl: { verifyError: () => null }, authorizationError: 'CERT_HAS_EXPIRED' }],
])('a socket with %s is not trusted', (_title, members) => {
  expect(openSslError(socketWith({ authorized: false, ...members }))).toBeInstanceOf(Error);
});

test('a client needs no handle to trust a server', () => {
  expect(openSslError(socketWith({ authorized: true }))).toBeUndefined();
});
