import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { TlsFiles } from './tls-files.js';

const usageIds = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2', any: '2.5.29.37.0' } as const;

type Usage = 'serverAuth' | 'clientAuth';
type Problem = { readonly file: string; readonly reason: string };

/**
 * Finds problems that will make clients or peers reject this member's certificates. A failed handshake does not always
 * report its cause to this member, so the member logs these problems when it starts.
 * @param now Milliseconds since 1970.
 */
export function certificateProblems(
  { cert, clientCert }: Pick<TlsFiles, 'cert' | 'clientCert'>,
  side: 'client' | 'peer',
  now: number,
): Problem[] {
  if (side === 'client') return problemsOf(cert, ['serverAuth'], now);
  if (clientCert === '') return problemsOf(cert, ['serverAuth', 'clientAuth'], now);
  return [...problemsOf(cert, ['serverAuth'], now), ...problemsOf(clientCert, ['clientAuth'], now)];
}

/** Returns the certificates of a PEM file, or none if it cannot be read. That is reported when a port needs the file. */
export function certificatesIn(file: string): X509Certificate[] {
  try {
    const blocks = readFileSync(file, 'latin1').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
    return (blocks ?? []).map((block) => new X509Certificate(block));
  } catch {
    return [];
  }
}

function problemsOf(file: string, usages: readonly Usage[], now: number): Problem[] {
  return certificatesIn(file).flatMap((certificate, at) => {
    const prefix = at === 0 ? '' : `CA ${JSON.stringify(certificate.subject)} in its chain: `;
    return reasonsOf(certificate, usages, now).map((reason) => ({ file, reason: prefix + reason }));
  });
}

function reasonsOf(certificate: X509Certificate, usages: readonly Usage[], now: number): string[] {
  const { validFrom, validTo } = certificate;
  // Node calls the extended key usages `keyUsage`. It is undefined if they are not restricted.
  const allowed = certificate.keyUsage as readonly string[] | undefined;
  const missing = usages.filter(
    (usage) => allowed?.some((id) => id === usageIds[usage] || id === usageIds.any) === false,
  );
  return [
    ...(now > Date.parse(validTo) ? [`it expired on ${validTo}`] : []),
    ...(now < Date.parse(validFrom) ? [`it is not valid before ${validFrom}`] : []),
    ...missing.map((usage) => `its extended key usage lacks ${usage}`),
  ];
}
