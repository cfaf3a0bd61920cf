import { commonName, isValidForHost } from '@tikv-client/transport';
import type { X509Certificate } from 'node:crypto';
import { isIPv6, SocketAddress } from 'node:net';

/** Further restrictions on valid client certificates. One match in a list suffices, and an empty list allows all. */
export interface ClientRules {
  /** The allowed common names. */
  readonly names: readonly string[];
  /** The certificate must be valid for one of these host names or addresses. */
  readonly hosts: readonly string[];
  /** Whether a client whose certificate lists hosts must connect from one of those hosts. */
  readonly checksOrigin: boolean;
}

/** The system's name resolution. */
export interface HostNames {
  readonly namesOf: (address: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly addressesOf: (name: string, signal: AbortSignal) => Promise<readonly string[]>;
}

/** The error for a certificate that `isAllowed` rejects. It starts with etcd's message, which operators search for. */
export function notAllowedError(certificate: X509Certificate, { names, hosts }: ClientRules): Error {
  const allowed = names.length > 0 ? `common names (${names.join(', ')})` : `host names (${hosts.join(', ')})`;
  // Node has no subject for a certificate that has only alternative names.
  const quoted = JSON.stringify((certificate.subject ?? '').replaceAll('\n', ', '));
  return new Error(`client certificate authentication failed: subject ${quoted} has none of the allowed ${allowed}`);
}

export function isAllowed(certificate: X509Certificate, { names, hosts }: ClientRules): boolean {
  if (names.length > 0) return names.includes(commonName(certificate));
  return hosts.length === 0 || hosts.some((host) => hasAllowedHost(certificate, host));
}

/** A leading dot allows every subdomain. etcd has no such rule, but deployments rely on it. */
function hasAllowedHost(certificate: X509Certificate, host: string): boolean {
  if (!host.startsWith('.')) return isValidForHost(certificate, host);
  return certificate.checkHost(host, { subject: 'never' }) !== undefined;
}

/** Rejects if the certificate lists host names or addresses, and `address` matches none of them. */
export async function requireOrigin(
  certificate: X509Certificate,
  address: string,
  { addressesOf, namesOf }: HostNames,
): Promise<void> {
  const hosts = alternativeNames(certificate, 'DNS:');
  const addresses = alternativeNames(certificate, 'IP Address:');
  if (hosts.length === 0 && addresses.length === 0) return;
  if (isValidForHost(certificate, address)) return;
  // The messages are etcd's, because operators search for them.
  if (hosts.length === 0) {
    const short = addresses.map((one) =>
      isIPv6(one) ? new SocketAddress({ address: one, family: 'ipv6' }).address : one,
    );
    throw new Error(`x509: certificate is valid for ${short.join(', ')}, not ${address}`);
  }
  // The first match decides, because a certificate that members share can list the name of a dead site.
  const decided = new AbortController();
  const isListed = (name: string): boolean =>
    hosts.some((host) => (host.startsWith('*.') ? name.endsWith(host.slice(1)) : name === host));
  const isMatch = await anyIsTrue([
    namesOf(address, decided.signal).then((own) => own.some(isListed)),
    ...hosts
      .filter((host) => !host.startsWith('*.'))
      .map(async (host) => (await addressesOf(host, decided.signal)).includes(address)),
  ]);
  decided.abort();
  if (isMatch) return;
  const listed = hosts.map((host) => JSON.stringify(host)).join(' ');
  throw new Error(`tls: ${JSON.stringify(address)} does not match any of DNSNames [${listed}]`);
}

/** Node escapes the commas within a name. It also quotes such a name, which then matches no host. */
function alternativeNames({ subjectAltName }: X509Certificate, prefix: string): string[] {
  return (subjectAltName ?? '')
    .split(', ')
    .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
}

/** Resolves to true as soon as one check does. A check that rejects counts as false. */
function anyIsTrue(checks: readonly Promise<boolean>[]): Promise<boolean> {
  return new Promise((resolve) => {
    const settled = checks.map(async (check) => {
      if (await check) resolve(true);
    });
    void Promise.allSettled(settled).then(() => resolve(false));
  });
}
