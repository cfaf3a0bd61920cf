import { readFileSync } from 'node:fs';
import tls from 'node:tls';

/** The CA bundles of Debian and Alpine, of Red Hat, of SUSE, and of the BSDs. */
const systemBundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/**
 * Returns Node's CAs and those of the system in PEM, or `undefined` if Node already uses the system's. As in Go,
 * `SSL_CERT_FILE` takes the place of the system's bundle.
 */
export function systemTrust({ env, execArgv }: Pick<NodeJS.Process, 'env' | 'execArgv'>): string | undefined {
  if ([...execArgv, env['NODE_OPTIONS']].join(' ').includes('--use-openssl-ca')) return undefined;
  // Node has this function from 22.15 on.
  const { getCACertificates } = tls as { readonly getCACertificates?: (type: string) => string[] };
  const known =
    getCACertificates === undefined
      ? [...tls.rootCertificates, textOf(env['NODE_EXTRA_CA_CERTS'])]
      : [...getCACertificates('default'), ...getCACertificates('system')];
  const bundle = env['SSL_CERT_FILE'] ? textOf(env['SSL_CERT_FILE']) : systemBundles.map(textOf).find(Boolean);
  const blocks = [...known, bundle].join('\n').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  // The sources overlap, and wrap their lines differently.
  return [...new Map(blocks?.map((block) => [block.replaceAll(/\s/g, ''), block])).values()].join('\n');
}

/** A file that cannot be read adds no trust. */
function textOf(path: string = ''): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}
