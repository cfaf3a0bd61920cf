import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { PeerCertificate } from 'node:tls';
import { commonNames } from './common-names.js';
import { dnsNames, isValidForHost, matchesHost } from './host-names.js';
import { permitsName } from './name-constraints.js';

/**
 * Checks that a trusted certificate is valid for the host that the client dialled. The rules are Go's, except that a
 * certificate without DNS names is valid for its common name, as in Node.
 *
 * OpenSSL has already applied the issuers' name constraints, with two gaps: it skips common names that have one label
 * or a wildcard, and it does not expand a wildcard when it looks for excluded names. `issuers` is called only if the
 * host matches by common name or the certificate lists a wildcard.
 */
export function checkServerName(
  certificate: X509Certificate,
  host: string,
  issuers: () => readonly X509Certificate[],
): Error | undefined {
  const listed = dnsNames(certificate);
  const common = listed.length === 0 && isIP(host) === 0 ? commonNames(certificate) : [];
  const fallback = common.find((name) => matchesHost(name, host));
  if (fallback === undefined && !isValidForHost(certificate, host)) return mismatch(certificate, host);
  const unchecked = fallback === undefined ? listed.filter((name) => name.startsWith('*.')) : [fallback];
  for (const issuer of unchecked.length === 0 ? [] : issuers()) {
    const name = unchecked.find((one) => !permitsName(issuer, one));
    if (name === undefined) continue;
    const message = `the name constraints of the CA ${JSON.stringify(issuer.subject)} do not permit ${JSON.stringify(name)}`;
    return Object.assign(new Error(message), { code: invalidName });
  }
  return undefined;
}

const invalidName = 'ERR_TLS_CERT_ALTNAME_INVALID';

/**
 * Returns Node's mismatch error, which lists the certificate's names. Node accepts a partial wildcard such as
 * `db*.example.com`, so that case gets a custom error.
 */
function mismatch(certificate: X509Certificate, host: string): Error {
  const message = `Hostname/IP does not match certificate's altnames: ${host} matches only a partial wildcard, which is not supported`;
  const common = commonNames(certificate);
  // `toLegacyObject` could abort the process.
  const names = { subject: { CN: common.length > 1 ? common : common[0] }, subjectaltname: certificate.subjectAltName };
  return (
    checkServerIdentity(host, names as PeerCertificate) ?? Object.assign(new Error(message), { code: invalidName })
  );
}
