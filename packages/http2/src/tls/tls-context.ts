import { X509Certificate } from 'node:crypto';
import { createSecureContext, rootCertificates } from 'node:tls';
import type { DetailedPeerCertificate, SecureContext, SecureContextOptions, TLSSocket } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { readBundle, withoutCycles } from './ca-bundle.js';
import { readFacts } from './certificate-facts.js';
import type { CertificateFacts } from './certificate-facts.js';
import { findChain, isCurrent } from './find-chain.js';
import type { TlsRole } from './find-chain.js';

/** Node's only way to get OpenSSL's verdict as an error. Its types omit it. */
interface VerifiedSocket {
  readonly ssl: { verifyError(): Error | null };
}

export interface PeerVerification {
  /** The peer's certificate, followed by its issuers as far as they are known. */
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
    if (error === undefined || this.#opensslOnly) return { presented, error };
    return { presented, error: this.#findChain(presented, role) === undefined ? error : undefined };
  }

  /**
   * Returns the certificate of a trusted client, followed by issuers that include a whole valid chain. `presented` is
   * not enough: Node builds it by linking issuers without verifying them, so a client could keep a revoked issuer out
   * of it.
   */
  clientChain(socket: TLSSocket, presented: readonly X509Certificate[]): readonly X509Certificate[] {
    return this.#findChain(presented, 'client') ?? sentCertificates(socket);
  }

  /**
   * Returns CAs that include all issuers of a trusted server. These are the issuers in `presented` if they form a valid
   * chain. Otherwise the server may have sent a decoy to hide a constrained CA, so every possible issuer is returned.
   */
  serverIssuers(socket: TLSSocket, presented: readonly X509Certificate[]): readonly X509Certificate[] {
    if (this.#isSignedChain(presented)) return presented.slice(1);
    const found = this.#opensslOnly ? undefined : this.#findChain(presented, 'server');
    if (found !== undefined) return found.slice(1);
    const anchors = readBundle(this.#ca ?? '');
    const issuers = new Set([...presented, ...sentCertificates(socket)]);
    for (const one of issuers) for (const anchor of anchors) if (one.checkIssued(anchor)) issuers.add(anchor);
    return [...issuers].slice(1);
  }

  /**
   * Whether each certificate is signed by the next, each signer is a CA within its validity period, and the last
   * certificate is a trust anchor.
   */
  #isSignedChain(chain: readonly X509Certificate[]): boolean {
    const now = systemClock.now();
    const last = chain.at(-1)!.raw.toString('base64');
    const bundles = this.#ca === undefined ? rootCertificates : [this.#ca];
    return (
      bundles.some((pem) => pem.replaceAll(/\s/g, '').includes(last)) &&
      chain.slice(1).every((issuer, at) => issuer.ca && isCurrent(issuer, now) && chain[at]!.verify(issuer.publicKey))
    );
  }

  #findChain(presented: readonly X509Certificate[], role: TlsRole): X509Certificate[] | undefined {
    this.#anchors ??= readAnchors(this.#ca ?? '');
    // OpenSSL reads the system's time too, so an injected clock would make the two disagree.
    return findChain(presented, this.#anchors, role, systemClock.now());
  }
}

/** OpenSSL's verdict on the peer's chain, after the handshake. */
export function verifyWithOpenSsl(socket: TLSSocket): PeerVerification {
  const error = (socket as TLSSocket & VerifiedSocket).ssl.verifyError() ?? undefined;
  const presented = presentedChain(socket);
  return { presented, error: presented.length === 0 ? (error ?? new Error('the peer sent no certificate')) : error };
}

/** The peer's certificate and the issuers that Node links to it. */
function presentedChain(socket: TLSSocket): X509Certificate[] {
  const seen = new Set<object>();
  const chain: X509Certificate[] = [];
  let link = socket.getPeerCertificate(true) as Partial<DetailedPeerCertificate> | null | undefined;
  for (; link?.raw !== undefined && !seen.has(link); link = link.issuerCertificate) {
    seen.add(link);
    chain.push(new X509Certificate(link.raw));
  }
  return chain;
}

/** Every certificate that the peer sent. This is a last resort, because Node leaks the memory of the intermediates. */
function sentCertificates(socket: TLSSocket): X509Certificate[] {
  const sent: X509Certificate[] = [];
  for (let link = socket.getPeerX509Certificate(); link !== undefined; link = link.issuerCertificate) sent.push(link);
  return sent;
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
