import type { X509Certificate } from 'node:crypto';
import { readFacts } from './certificate-facts.js';
import type { CertificateFacts } from './certificate-facts.js';

/** The role of the certificate's owner in the handshake. */
export type TlsRole = 'server' | 'client';

const usageOf = { server: '2b06010505070301', client: '2b06010505070302' } as const;
const anyUsage = '551d2500';

/** `maxPresented` and `maxSignatureChecks` limit the work that an unauthenticated peer can cause. */
const maxPresented = 10;
const maxSignatureChecks = 32;

/**
 * Searches for a valid chain from a peer's certificate to a trust anchor, by the rules of Go's `crypto/x509`.
 *
 * OpenSSL commits to the first plausible issuer of each certificate, whereas Go tries them all. Go also ignores the
 * leaf's key usage bits, and honours `anyExtendedKeyUsage`. Host names are not checked here.
 *
 * @param presented The peer's certificate, followed by the intermediates that it sent.
 * @param now Milliseconds since 1970.
 * @returns The chain from the leaf to the anchor, or undefined if there is none.
 */
export function findChain(
  presented: readonly X509Certificate[],
  anchors: readonly CertificateFacts[],
  role: TlsRole,
  now: number,
): X509Certificate[] | undefined {
  const [leaf, ...intermediates] = presented.slice(0, maxPresented).map(readFacts);
  if (leaf === undefined || !isUsable(leaf, role, now)) return undefined;
  const issuers = [...anchors, ...intermediates.filter((facts) => facts !== undefined)];
  let signatureChecks = 0;

  const extend = (chain: readonly CertificateFacts[]): readonly CertificateFacts[] | undefined => {
    const last = chain.at(-1)!;
    if (anchors.some(({ certificate }) => certificate.raw.equals(last.certificate.raw))) return chain;
    if (!last.hasStrongSignature) return undefined;
    for (const issuer of issuers) {
      if (issuer.subject !== last.issuer || chain.includes(issuer)) continue;
      // `ca` also requires the keyCertSign bit, if the certificate has a key usage.
      if (!issuer.certificate.ca || chain.length - 1 > issuer.maxPathLength || !isUsable(issuer, role, now)) continue;
      if (++signatureChecks > maxSignatureChecks) return undefined;
      const complete = last.certificate.verify(issuer.certificate.publicKey) ? extend([...chain, issuer]) : undefined;
      if (complete !== undefined) return complete;
    }
    return undefined;
  };
  return extend([leaf])?.map(({ certificate }) => certificate);
}

/** Whether `now`, in milliseconds since 1970, is within a certificate's validity period. */
export function isCurrent({ validFrom, validTo }: X509Certificate, now: number): boolean {
  return Date.parse(validFrom) <= now && now <= Date.parse(validTo);
}

function isUsable({ certificate, extendedKeyUsages }: CertificateFacts, role: TlsRole, now: number): boolean {
  return (
    isCurrent(certificate, now) &&
    (extendedKeyUsages?.some((usage) => usage === usageOf[role] || usage === anyUsage) ?? true)
  );
}
