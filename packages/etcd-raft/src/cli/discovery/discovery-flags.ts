import { durationMs, FlagError, isTrue, listOf } from '@tikv-client/etcd-server/internal';
import type { GivenFlags } from '@tikv-client/etcd-server/internal';

/** Where a member that begins finds out who the others are. */
export type Discovery = RegistryDiscovery | SrvDiscovery;

/** In another etcd, where each of them enters itself. */
export interface RegistryDiscovery {
  readonly kind: 'registry';
  /** `http://host:port`, `https://host:port` or `host:port`. */
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly user: { readonly name: string; readonly password: string } | undefined;
  /** Names of PEM files, empty for none. */
  readonly files: { readonly ca: string; readonly cert: string; readonly key: string };
  /** Endpoints that do not say it speak TLS. */
  readonly isSecure: boolean;
  readonly verifiesServer: boolean;
  readonly opensslOnly: boolean;
  readonly connectTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly keepaliveTimeMs: number;
  readonly keepaliveTimeoutMs: number;
}

/** In the DNS records of a domain. */
export interface SrvDiscovery {
  readonly kind: 'srv';
  /** Empty where only the name of the service was given: nobody is found then. */
  readonly domain: string;
  /** Follows the usual names of the services, empty for none. */
  readonly serviceName: string;
}

/**
 * What the flags say of it; undefined where `--initial-cluster` names the members.
 * @throws FlagError for flags that do not fit together
 */
export function discoveryOf(values: GivenFlags['values']): Discovery | undefined {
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
