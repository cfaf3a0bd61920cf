import { X509Certificate } from 'node:crypto';

const certificateBlock = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** The certificates in PEM text. Damaged blocks are skipped, as Go skips them. */
export function readBundle(pem: string): X509Certificate[] {
  return (pem.match(certificateBlock) ?? []).flatMap((block) => parse(block) ?? []);
}

/**
 * Removes each certificate that closes a cycle of issuers, such as the second of two CAs that cross-sign each other.
 * Node follows issuers through the trust store without detecting cycles, and would block the event loop forever.
 * The first certificate is always kept. Damaged blocks are removed too, because OpenSSL stops reading at the first.
 */
export function withoutCycles(pem: string): string {
  const kept: X509Certificate[] = [];
  const leadsTo = (from: string, to: string): boolean => {
    const names = new Set([from]);
    for (const name of names) {
      for (const { subject, issuer } of kept) {
        if (subject === name && issuer === to) return true;
        if (subject === name) names.add(issuer);
      }
    }
    return false;
  };
  return pem.replaceAll(certificateBlock, (block) => {
    const certificate = parse(block);
    if (certificate === undefined) return '';
    if (certificate.checkIssued(certificate)) return block;
    if (leadsTo(certificate.issuer, certificate.subject)) return '';
    kept.push(certificate);
    return block;
  });
}

/** A system's store has hundreds of certificates, which would block the event loop on each connection. */
const parsed = new Map<string, X509Certificate>();
const maxParsed = 1_024;

function parse(block: string): X509Certificate | undefined {
  if (parsed.size >= maxParsed) parsed.clear();
  try {
    if (!parsed.has(block)) parsed.set(block, new X509Certificate(block));
    return parsed.get(block);
  } catch {
    return undefined;
  }
}
