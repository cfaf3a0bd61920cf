import { durationMs, FlagError, isTrue, listOf } from '@tikv-client/etcd-server/internal/cli';
import type { MemberFlags } from '../flags.js';

/** How a new member discovers its peers. */
export type Discovery = RegistryDiscovery | SrvDiscovery;

/** Discovery through another etcd cluster, in which each member registers itself. */
export interface RegistryDiscovery {
  readonly kind: 'registry';
  /** `http://host:port`, `https://host:port` or `host:port`. */
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly user: { readonly name: string; readonly password: string } | undefined;
  /** Paths of PEM files. An empty path counts as unset. */
  readonly files: { readonly ca: string; readonly cert: string; readonly key: string };
  /** Whether endpoints without a scheme use TLS. */
  readonly isSecure: boolean;
  readonly verifiesServer: boolean;
  readonly opensslOnly: boolean;
  readonly connectTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly keepaliveTimeMs: number;
  readonly keepaliveTimeoutMs: number;
}

/** Discovery through a domain's DNS SRV records. */
export interface SrvDiscovery {
  readonly kind: 'srv';
  /** Empty if only the service name was given. Discovery then finds no members. */
  readonly domain: string;
  /** A suffix for the standard service names, or empty. */
  readonly serviceName: string;
}

/**
 * Returns the discovery method that the flags select, or `undefined` if the members are listed statically.
 * @throws FlagError for conflicting flags
 */
export function discoveryOf(values: MemberFlags['values']): Discovery | undefined {
  if (values['discovery-fallback'] === 'proxy') {
    throw new FlagError(`v2 proxy is deprecated, and --discovery-fallback can't be configured as "proxy"`);
  }
  const endpoints = values['discovery-endpoints'];
  const token = values['discovery-token'];
  const domain = values['discovery-srv'];
  if ([values['initial-cluster'], domain, endpoints].filter((value) => value !== '').length > 1) {
    throw new FlagError(
      'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery-endpoints" or "discovery-srv"',
    );
  }
  if ((token === '') !== (endpoints === '')) {
    throw new FlagError('both --discovery-token and --discovery-endpoints must be set');
  }
  if (endpoints === '') {
    const serviceName = values['discovery-srv-name'];
    const isStatic = values['initial-cluster'] !== '' || (domain === '' && serviceName === '');
    return isStatic ? undefined : { kind: 'srv', domain, serviceName };
  }
  if (endpoints.split(',').some((endpoint) => endpoint.trim() === '')) {
    throw new FlagError('--discovery-endpoints must not contain empty endpoints');
  }
  const files = { ca: values['discovery-cacert'], cert: values['discovery-cert'], key: values['discovery-key'] };
  const verifiesServer = !isTrue(values['discovery-insecure-skip-tls-verify']);
  return {
    kind: 'registry',
    endpoints: listOf(endpoints),
    token,
    user: userOf(values['discovery-user'], values['discovery-password']),
    files,
    isSecure:
      !isTrue(values['discovery-insecure-transport']) ||
      !verifiesServer ||
      Object.values(files).some((file) => file !== ''),
    verifiesServer,
    opensslOnly: isTrue(values['tls-openssl-only']),
    connectTimeoutMs: durationMs(values['discovery-dial-timeout'])!,
    requestTimeoutMs: durationMs(values['discovery-request-timeout'])!,
    keepaliveTimeMs: durationMs(values['discovery-keepalive-time'])!,
    keepaliveTimeoutMs: durationMs(values['discovery-keepalive-timeout'])!,
  };
}

function userOf(written: string, password: string): RegistryDiscovery['user'] {
  if (written === '') return undefined;
  const colon = written.indexOf(':');
  if (password !== '' || colon === -1) return { name: written, password };
  return { name: written.slice(0, colon), password: written.slice(colon + 1) };
}
