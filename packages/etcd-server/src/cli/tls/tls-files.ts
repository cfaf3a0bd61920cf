import type { ChannelOptions, ChannelTls, Listener, ServerTls, TlsLimits, Transport } from '@tikv-client/transport';
import { readFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';
import { isAllowed, notAllowedError, requireOrigin } from './client-rules.js';
import type { ClientRules, HostNames } from './client-rules.js';
import { RevocationFile } from './revocation-file.js';
import { systemTrust } from './system-trust.js';

/**
 * The TLS settings of the client ports or of the peer ports. Files are given as paths, and an empty path counts as
 * unset.
 */
export interface TlsFiles {
  readonly cert: string;
  readonly key: string;
  /** A separate certificate for outgoing connections. */
  readonly clientCert: string;
  readonly clientKey: string;
  readonly trustedCa: string;
  /** The name that other members' certificates must be valid for. The default is the host in their URL. */
  readonly serverName?: string | undefined;
  /** Whether clients must present a certificate. As in etcd, `trustedCa` implies it. */
  readonly requiresClientCert: boolean;
  readonly revoked: string;
  readonly clients: ClientRules;
  readonly limits: TlsLimits;
  /** Whether the certificate is self-signed by auto-TLS, so that identities cannot be verified. */
  readonly isOwn: boolean;
  /** PEM text that takes the place of the files `cert` and `key`. */
  readonly inMemory?: { readonly cert: string; readonly key: string } | undefined;
}

/** Returns the TLS options of a listening port. The files are read for each connection. */
export function serverTls(files: TlsFiles, hostNames: HostNames, onRejected: ServerTls['onRejected']): ServerTls {
  const { cert, key, trustedCa, requiresClientCert, inMemory } = files;
  return {
    get cert() {
      return inMemory?.cert ?? readFileSync(cert);
    },
    get key() {
      return inMemory?.key ?? readFileSync(key);
    },
    get clientCa() {
      if (trustedCa !== '') return readFileSync(trustedCa);
      return requiresClientCert ? systemRoots : undefined;
    },
    checkClient: clientCheck(files, hostNames),
    onRejected,
    ...files.limits,
  };
}

/** Returns the TLS options for outgoing connections to a port with the same settings. */
export function channelTls({ cert, key, clientCert, clientKey, ...files }: TlsFiles): ChannelTls {
  const { clients, isOwn, limits, serverName, trustedCa } = files;
  let system: string | undefined;
  return {
    get cert() {
      return contentOf(clientCert === '' ? cert : clientCert);
    },
    get key() {
      return contentOf(clientKey === '' ? key : clientKey);
    },
    get ca() {
      return trustedCa === '' && !isOwn ? (system ??= systemTrust(process)) : contentOf(trustedCa);
    },
    // Members are each other's clients and servers, and the same names are allowed for both.
    checkServer: (certificate) => (isAllowed(certificate, clients) ? undefined : notAllowedError(certificate, clients)),
    rejectUnauthorized: !isOwn,
    serverName,
    ...limits,
  };
}

/** Wraps a listener so that the ports in `addresses` serve TLS. Ports that are also in `plain` serve both. */
export function listenerWithTls(
  listener: Listener,
  { addresses, plain }: { readonly addresses: ReadonlySet<string>; readonly plain: ReadonlySet<string> },
  tls: ServerTls,
): Listener {
  return {
    listen: (handlers, options) => {
      if (!addresses.has(options.address)) return listener.listen(handlers, options);
      const own = plain.has(options.address) ? withPlain(tls) : tls;
      return listener.listen(handlers, { ...options, tls: own });
    },
  };
}

/** Wraps a transport so that its TLS connections use these certificates. */
export function transportWithTls(transport: Transport, tls: ChannelOptions['tls']): Transport {
  return {
    open: (address, options) => transport.open(address, options?.tls === undefined ? options : { ...options, tls }),
  };
}

function contentOf(file: string): Buffer | undefined {
  return file === '' ? undefined : readFileSync(file);
}

const systemRoots = rootCertificates.join('\n');

function clientCheck({ clients, revoked }: TlsFiles, hostNames: HostNames): ServerTls['checkClient'] {
  const { checksOrigin, hosts, names } = clients;
  if (!checksOrigin && revoked === '' && hosts.length === 0 && names.length === 0) return undefined;
  const list = revoked === '' ? undefined : new RevocationFile(revoked);
  return async (chain, address, related) => {
    const revocable = list === undefined ? [] : [...chain, ...(related?.() ?? [])];
    const certificate = chain[0]!;
    if (!isAllowed(certificate, clients)) throw notAllowedError(certificate, clients);
    if (checksOrigin) await requireOrigin(certificate, address, hostNames);
    await list?.check(revocable);
  };
}

/** Copies property descriptors, so that the getters keep rereading the files. */
function withPlain(tls: ServerTls): ServerTls {
  return Object.defineProperties({} as ServerTls, {
    ...Object.getOwnPropertyDescriptors(tls),
    alsoPlain: { value: true, enumerable: true },
  });
}
