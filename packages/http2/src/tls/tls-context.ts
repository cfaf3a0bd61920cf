import { createHash } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';
import tls, { createSecureContext } from 'node:tls';
import type { SecureContext, SecureContextOptions, TLSSocket } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { readBundle, withoutCycles } from './ca-bundle.js';
import { readFacts } from './certificate-facts.js';
import type { CertificateFacts } from './certificate-facts.js';
import { findChain } from './find-chain.js';
import type { TlsRole } from './find-chain.js';
import { nodeDefects } from './node-defects.js';
import { openSslError, parseDer, peerCertificate, takeIntermediates } from './peer-certificates.js';
import { PeerChains } from './peer-chains.js';
import type { Peer } from './peer-chains.js';

const sharedChains = new PeerChains();

/** Where Node leaks, all contexts share one cache and one allowance. Elsewhere, each handshake starts afresh. */
function chains(): PeerChains {
  return nodeDefects.leaks ? sharedChains : new PeerChains();
}

export interface PeerVerification {
  /** The peer's certificate, followed by its issuers if OpenSSL rejected it and `findChain` found them. */
  readonly presented: readonly X509Certificate[];
  /** OpenSSL's error, if the certificate is not trusted. */
  readonly error: Error | undefined;
}

/** Node's options, with the trust anchors as text and the option `opensslOnly` of `TlsLimits`. */
export interface TlsContextOptions extends SecureContextOptions {
  readonly ca?: string | undefined;
  readonly opensslOnly?: boolean | undefined;
}

/**
 * The certificates of one side of a connection. It trusts the same peers as a Go program with the same files: every
 * certificate in `ca` is a trust anchor, whether it is self-signed or not.
 */
export class TlsContext {
  readonly secureContext: SecureContext;
  readonly #ca: string | undefined;
  readonly #opensslOnly: boolean;
  #anchors: readonly CertificateFacts[] | undefined;
  #caDigest: string | undefined;

  constructor({ opensslOnly = false, ...options }: TlsContextOptions) {
    const { ca } = options;
    this.#ca = ca;
    this.#opensslOnly = opensslOnly;
    const trust = ca === undefined ? {} : { ca: withoutCycles(ca), allowPartialTrustChain: holdsOnlyCas(ca) };
    this.secureContext = createSecureContext({ ...options, ...trust });
  }

  /** Verifies the peer's chain after the handshake. OpenSSL goes first, and `findChain` tries the chains it skipped. */
  verifyPeer(socket: TLSSocket, role: TlsRole): PeerVerification {
    const { presented, error } = verifyWithOpenSsl(socket);
    if (error === undefined || presented.length === 0 || this.#opensslOnly || this.#ca === undefined) {
      return { presented, error };
    }
    const chain = chains().search(this.#peer(socket, presented, role));
    return chain === undefined ? { presented, error } : { presented: chain, error: undefined };
  }

  /** Returns the certificate of a trusted client, followed by issuers that include a whole valid chain. */
  clientChain(socket: TLSSocket, presented: readonly X509Certificate[]): readonly X509Certificate[] {
    return presented.length > 1 ? presented : chains().ofTrusted(this.#peer(socket, presented, 'client'));
  }

  /** Returns what a trusted client sent besides its certificate, and the CAs of `ca` that continue its chain. */
  relatedTo(socket: TLSSocket, chain: readonly X509Certificate[]): readonly X509Certificate[] {
    const peer = this.#peer(socket, chain, 'client');
    const all = [...chain, ...chains().sentBy(peer)];
    for (const one of all) {
      if (all.some((other) => one.checkIssued(other))) continue;
      const issuers = new Set(peer.anchors().filter((anchor) => one.checkIssued(anchor)));
      // Of several issuers, one may have replaced another that is revoked.
      if (issuers.size === 1) all.push(...issuers);
    }
    return all.slice(chain.length);
  }

  /** Returns CAs that include all issuers of a trusted server. */
  serverIssuers(socket: TLSSocket, presented: readonly X509Certificate[]): readonly X509Certificate[] {
    return (presented.length > 1 ? presented : chains().ofTrusted(this.#peer(socket, presented, 'server'))).slice(1);
  }

  /** Reports that a trusted peer was rejected, so that its issuers are read again on its next connection. */
  rejectChain(leaf: X509Certificate, role: TlsRole): void {
    chains().markStale({ leaf, scope: this.#scope(role) });
  }

  #peer(socket: TLSSocket, [first]: readonly X509Certificate[], role: TlsRole): Peer {
    const anchors = (this.#anchors ??= readAnchors(this.#ca ?? ''));
    // OpenSSL reads the system's time too, so an injected clock would make the two disagree.
    const [leaf, now] = [first!, systemClock.now()];
    return {
      leaf,
      now,
      scope: this.#scope(role),
      takeSent: () => takeIntermediates(socket),
      findChain: (intermediates) => findChain([leaf, ...intermediates], anchors, role, now),
      anchors: () => (this.#ca === undefined ? defaultAnchors(socket) : readBundle(this.#ca)),
    };
  }

  #scope(role: TlsRole): string {
    this.#caDigest ??= createHash('sha256')
      .update(this.#ca ?? '')
      .digest('hex');
    return `${role} ${this.#caDigest}`;
  }
}

/** OpenSSL's verdict on the peer's chain, after the handshake. */
export function verifyWithOpenSsl(socket: TLSSocket): PeerVerification {
  const error = openSslError(socket);
  const leaf = peerCertificate(socket);
  if (leaf === undefined) return { presented: [], error: error ?? new Error('the peer sent no certificate') };
  return { presented: [leaf], error };
}

/** Node's default trust anchors, or at least the one that a trusted peer's chain leads to. */
function defaultAnchors(socket: TLSSocket): X509Certificate[] {
  const { getCACertificates } = tls as { readonly getCACertificates?: () => string[] };
  if (getCACertificates !== undefined) return readBundle(getCACertificates().join('\n'));
  // Before 22.15, only this call reveals the CAs of `NODE_EXTRA_CA_CERTS`. It does not abort in those versions.
  const linked = new Set([socket.getPeerCertificate(true)]);
  for (const { issuerCertificate } of linked) if (issuerCertificate !== undefined) linked.add(issuerCertificate);
  return Array.from(linked, ({ raw }) => parseDer(raw));
}

/**
 * Whether every certificate in the bundle is a CA or self-signed. This matters because OpenSSL, when it allows partial
 * chains, lets an anchor without basic constraints issue certificates. `findChain` does not.
 */
function holdsOnlyCas(pem: string): boolean {
  return readBundle(pem).every((certificate) => certificate.ca || certificate.checkIssued(certificate));
}

function readAnchors(pem: string): CertificateFacts[] {
  // Such a block carries OpenSSL's own trust settings, which can distrust a certificate.
  if (pem.includes('-----BEGIN TRUSTED CERTIFICATE-----')) return [];
  return readBundle(pem).flatMap((certificate) => readFacts(certificate) ?? []);
}
