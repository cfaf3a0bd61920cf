import { addressOfUrl } from '@tikv-client/replication/internal';
import type { TlsLimits } from '@tikv-client/transport';
import type { FlagName } from '../flags.js';
import { FlagError, isTrue } from '../parse-flags.js';
import type { GivenFlags } from '../parse-flags.js';
import { listOf } from '../urls.js';
import { cipherList } from './cipher-suites.js';
import type { TlsFiles } from './tls-files.js';

export interface SecurePorts {
  /** The `host:port` addresses that serve TLS. */
  readonly addresses: ReadonlySet<string>;
  /** The `host:port` addresses that serve plain text. */
  readonly plain: ReadonlySet<string>;
  readonly files: TlsFiles;
  /** The validity of a self-signed certificate. */
  readonly validYears: number;
}

/** The flag prefix of client ports or peer ports. */
type Side = '' | 'peer-';

const urlFlags = {
  '': ['listen-client-urls', 'listen-client-http-urls', 'listen-metrics-urls', 'listen-kv-urls'],
  'peer-': ['listen-peer-urls'],
} as const satisfies Record<Side, readonly FlagName[]>;

const versions: Readonly<Record<string, TlsLimits['minVersion']>> = {
  '': undefined,
  'TLS1.2': 'TLSv1.2',
  'TLS1.3': 'TLSv1.3',
};

/**
 * Returns the TLS settings of the client or peer side, or `undefined` if that side uses no TLS. A member with
 * plain-text peer ports still needs its TLS files to reach peers that have already switched to TLS.
 * @throws FlagError for an invalid value or combination
 */
export function securePorts(
  side: Side,
  values: GivenFlags['values'],
  warnings: string[],
  domain?: string,
): SecurePorts | undefined {
  const limits = limitsOf(values);
  const urls = urlFlags[side].flatMap((flag) => listOf(values[flag]).map((url) => ({ flag, url })));
  const [secure, plain] = [true, false].map((speaks) =>
    urls.filter(({ url }) => addressOfUrl(url).isSecure === speaks),
  ) as [typeof urls, typeof urls];
  const [cert, key] = [values[`${side}cert-file`], values[`${side}key-file`]];
  const isGiven = cert !== '' || key !== '';
  const isOwn = !isGiven && isTrue(values[`${side}auto-tls`]);
  if (isGiven) {
    if (isTrue(values[`${side}auto-tls`])) {
      warnings.push(`ignoring ${side === '' ? 'client' : 'peer'} auto TLS since certs given`);
    }
    for (const { url } of plain) {
      warnings.push(`${url}: scheme is http or unix while key and cert files are present; ignoring key and cert files`);
    }
  }
  if (isOwn && (isTrue(values[`${side}client-cert-auth`]) || values[`${side}trusted-ca-file`] !== '')) {
    warnings.push(
      `--${side}auto-tls ignores --${side}client-cert-auth and --${side}trusted-ca-file, so anyone can connect ` +
        `without a certificate; to require one, set --${side}cert-file and --${side}key-file`,
    );
  }
  if (isOwn && Number(values['self-signed-cert-validity']) === 0) {
    throw new FlagError('selfSignedCertValidity is invalid,it should be greater than 0');
  }
  const [first] = secure;
  const isForOthers = side === 'peer-' && (isGiven || isOwn || values['peer-trusted-ca-file'] !== '');
  if (first === undefined && !isForOthers) return undefined;
  if (first !== undefined && !isGiven && !isOwn) throw new FlagError(withoutCertificate(first.flag, first.url));
  if (isGiven && (cert === '' || key === '')) {
    throw new FlagError(`KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  }
  const addresses = (of: typeof urls): Set<string> => new Set(of.map(({ url }) => addressOfUrl(url).address));
  const files = isOwn ? { ...withoutFiles, isOwn, limits } : { ...filesOf(side, values, domain), limits };
  return {
    addresses: addresses(secure),
    plain: addresses(plain),
    files,
    validYears: Number(values['self-signed-cert-validity']),
  };
}

const withoutFiles: Omit<TlsFiles, 'limits'> = {
  cert: '',
  key: '',
  clientCert: '',
  clientKey: '',
  trustedCa: '',
  requiresClientCert: false,
  revoked: '',
  clients: { names: [], hosts: [], checksOrigin: false },
  isOwn: false,
};

function filesOf(side: Side, values: GivenFlags['values'], domain: string | undefined): Omit<TlsFiles, 'limits'> {
  const isPeer = side === 'peer-';
  const [clientCert, clientKey] = isPeer ? [values['peer-client-cert-file'], values['peer-client-key-file']] : ['', ''];
  if ((clientCert === '') !== (clientKey === '')) {
    throw new FlagError(
      `ClientKeyFile and ClientCertFile must both be present or both absent: key: ${clientKey}, cert: ${clientCert}]`,
    );
  }
  const names = isPeer ? listOf(values['peer-cert-allowed-cn']) : [];
  const hosts = listOf(values[isPeer ? 'peer-cert-allowed-hostname' : 'client-cert-allowed-hostname']);
  if (names.length > 0 && hosts.length > 0) {
    const [cns, hostnames] = [names, hosts].map((list) => `[${list.map((name) => JSON.stringify(name)).join(' ')}]`);
    throw new FlagError(`AllowedCNs and AllowedHostnames are mutually exclusive (cns=${cns}, hostnames=${hostnames})`);
  }
  const trustedCa = values[`${side}trusted-ca-file`];
  return {
    cert: values[`${side}cert-file`],
    key: values[`${side}key-file`],
    clientCert,
    clientKey,
    trustedCa,
    // With SRV discovery and no trusted CA, expect publicly signed certificates for the discovery domain.
    serverName: trustedCa === '' ? domain : undefined,
    requiresClientCert: isTrue(values[`${side}client-cert-auth`]),
    revoked: values[isPeer ? 'peer-crl-file' : 'client-crl-file'],
    clients: { names, hosts, checksOrigin: isPeer && !isTrue(values['peer-skip-client-san-verification']) },
    isOwn: false,
  };
}

function withoutCertificate(flag: string, url: string): string {
  const files = 'TLS key/cert (--cert-file, --key-file) must be provided for';
  if (flag === 'listen-peer-urls') {
    return `cannot listen on TLS for ${addressOfUrl(url).address}: KeyFile and CertFile are not presented`;
  }
  return flag === 'listen-metrics-urls'
    ? `client ${files} metrics secure url`
    : `${files} client url ${url} with HTTPS scheme`;
}

function limitsOf(values: GivenFlags['values']): TlsLimits {
  const [minVersion, maxVersion] = (['tls-min-version', 'tls-max-version'] as const).map((flag) => {
    const version = values[flag];
    if (Object.hasOwn(versions, version)) return versions[version];
    throw new FlagError(`unexpected TLS version ${JSON.stringify(version)} (must be one of: TLS1.2, TLS1.3)`);
  });
  if (minVersion === 'TLSv1.3' && maxVersion === 'TLSv1.2') {
    throw new FlagError('min version (TLS1.3) is greater than max version (TLS1.2)');
  }
  const suites = listOf(values['cipher-suites']);
  if (minVersion === 'TLSv1.3' && suites.length > 0) {
    throw new FlagError('cipher suites cannot be configured when only TLS1.3 is enabled');
  }
  return { minVersion, maxVersion, ciphers: cipherList(suites), opensslOnly: isTrue(values['tls-openssl-only']) };
}
