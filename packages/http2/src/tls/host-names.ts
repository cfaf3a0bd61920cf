import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';

/**
 * Returns whether a certificate's alternative names include a host name or an IP address, by Go's rules. Case is
 * ignored, and `*` matches exactly one label if it is the whole first label. The common name does not count.
 */
export function isValidForHost(certificate: X509Certificate, host: string): boolean {
  // `checkIP` throws for an IPv6 address with a zone, which no certificate can list.
  if (isIP(host) !== 0) return certificate.checkIP(host.replace(/%.*/, '')) !== undefined;
  return dnsNames(certificate).some((name) => matchesHost(name, host));
}

/** The DNS names among a certificate's alternative names. */
export function dnsNames({ subjectAltName }: X509Certificate): string[] {
  // Node escapes the commas within a name. It also quotes such a name, which then matches no host.
  // Node 20 returns null for a malformed extension.
  return (subjectAltName ?? '')
    .split(', ')
    .flatMap((name) => (name.startsWith('DNS:') ? name.slice('DNS:'.length) : []));
}

/** Whether a name in a certificate, which may be a wildcard, covers a host name. */
export function matchesHost(name: string, host: string): boolean {
  const [pattern, labels] = [labelsOf(name), labelsOf(host)];
  if (pattern.length !== labels.length || labels.includes('')) return false;
  return pattern.every((label, at) => (label === '*' ? at === 0 && labels.length > 1 : label === labels[at]));
}

/** Splits a DNS name. Only ASCII is lower-cased, because some other letters would turn into ASCII ones. */
export function labelsOf(name: string): string[] {
  return name
    .replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/\.$/, '')
    .split('.');
}
