// Reads a peer's certificates without `getPeerCertificate` and `toLegacyObject`. On Node 24, those abort the process if
// a name has an attribute that is not text.
import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { readSequence } from './der.js';

/** The tag of the field `peer` in OpenSSL's encoding of a session. */
const peerTag = 0xa3;

/** Returns the peer's own certificate, or `undefined` if it sent none. */
export function peerCertificate(socket: TLSSocket): X509Certificate | undefined {
  const session = socket.getSession();
  if (session === undefined) return undefined;
  const der = readSequence(session).find(({ tag }) => tag === peerTag)?.content;
  const certificate = der && parseDer(der);
  // The session includes its secret.
  session.fill(0);
  return certificate;
}

/** Parses a certificate. Node's constructor tries PEM first, and would return one that a peer has embedded in its own. */
export function parseDer(der: Buffer): X509Certificate {
  const lines = der.toString('base64').replaceAll(/.{1,64}/g, '$&\n');
  return new X509Certificate(`-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`);
}

/**
 * Returns the other certificates that the peer sent. Call it at most once for a socket, because it consumes them. Node
 * never frees their memory, so `PeerChains` limits the calls.
 */
export function takeIntermediates(socket: TLSSocket): X509Certificate[] {
  const sent: X509Certificate[] = [];
  for (let link = socket.getPeerX509Certificate(); link !== undefined; link = link.issuerCertificate) sent.push(link);
  return sent.slice(1);
}

/**
 * Makes `getPeerCertificate` safe for Node and grpc-js, which call it unasked. It then returns only the common name, or
 * an empty object without one.
 * @returns A function that restores the method.
 */
export function maskPeerCertificate(socket: TLSSocket, commonName?: string): () => void {
  const masked = commonName === undefined ? {} : { raw: Buffer.alloc(0), subject: { CN: commonName } };
  Object.assign(socket, { getPeerCertificate: () => masked });
  return () => void Reflect.deleteProperty(socket, 'getPeerCertificate');
}
