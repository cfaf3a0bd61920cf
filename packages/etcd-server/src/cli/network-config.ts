import { addressOfUrl } from '@tikv-client/replication/internal';
import type { ServerOptions } from '@tikv-client/transport';
import { isIP } from 'node:net';
import type { ClientPortOptions } from '../member/client-ports.js';
import type { FlagName } from './flags.js';
import { durationMs, FlagError, isTrue } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';
import { securePorts } from './tls/secure-ports.js';
import type { SecurePorts } from './tls/secure-ports.js';
import { hostOf, lacksHost, listOf, requireAddress } from './urls.js';

/** How a server listens and connects. */
export interface NetworkConfig {
  /** The local address of connections to peers, or `undefined` to let the system choose. */
  readonly localAddress: string | undefined;
  /** Whether the client ports defer acks of BDP pings. */
  readonly deferBdpPingAcks: boolean;
  /** Whether other processes may listen on the same ports. */
  readonly reusePort: boolean;
  /** The keepalive settings of the client ports. */
  readonly keepalive: Pick<ServerOptions, 'keepaliveTimeMs' | 'keepaliveTimeoutMs'>;
  /** The TLS settings of the client ports, or `undefined` if none uses TLS. */
  readonly clientTls: SecurePorts | undefined;
  readonly peerTls: SecurePorts | undefined;
}

/**
 * @param peerDomain The name that peer certificates are verified against, if there is no `--peer-trusted-ca-file`.
 * @throws FlagError for invalid TLS flags
 */
export function networkOf(
  values: GivenFlags['values'],
  features: ReadonlySet<string>,
  warnings: string[],
  peerDomain?: string,
): NetworkConfig {
  return {
    localAddress:
      isTrue(values['set-member-localaddr']) || features.has('SetMemberLocalAddr')
        ? localAddressOf(values['initial-advertise-peer-urls'], warnings)
        : undefined,
    clientTls: securePorts('', values, warnings),
    peerTls: securePorts('peer-', values, warnings, peerDomain),
    deferBdpPingAcks: isTrue(values['defer-bdp-ping-acks']),
    reusePort: reusePortOf(values, warnings),
    keepalive: {
      keepaliveTimeMs: keepaliveMs(values, 'grpc-keepalive-interval', 86_400_000, warnings),
      keepaliveTimeoutMs: keepaliveMs(values, 'grpc-keepalive-timeout', 600_000, warnings),
    },
  };
}

/** Returns the addresses on which a server listens, and what it serves there. */
export function portsOf(
  values: GivenFlags['values'],
): ClientPortOptions & { readonly peerAddresses: readonly string[] } {
  return {
    access: { origins: listOf(values.cors), hosts: listOf(values['host-whitelist']) },
    hasGateway: isTrue(values['enable-grpc-gateway']),
    callTimes: {
      warnAfterMs: durationMs(values['warning-unary-request-duration']) || 300,
      isMetric: values.metrics === 'extensive',
    },
    peerAddresses: addressesOf(values['listen-peer-urls']),
    clientAddresses: addressesOf(values['listen-client-urls']),
    httpAddresses: addressesOf(values['listen-client-http-urls']),
    statusAddresses: addressesOf(values['listen-metrics-urls']),
    keyAddresses: addressesOf(values['listen-kv-urls']),
    clientUrls: listOf(values['advertise-client-urls']),
    // Node counts streams in 31 bits. In etcd, 0 means no limit.
    maxConcurrentStreams: Math.min(Number(values['max-concurrent-streams']) || Infinity, 2 ** 31 - 1),
  };
}

/** @throws FlagError if the client URLs to advertise are missing */
export function requireClientUrls(given: ReadonlySet<string>): void {
  if (given.has('listen-client-urls') && !given.has('advertise-client-urls')) {
    throw new FlagError('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  }
}

const listening = [
  'listen-peer-urls',
  'listen-client-urls',
  'listen-client-http-urls',
  'listen-metrics-urls',
  'listen-kv-urls',
] as const;

/** @throws FlagError for a URL that cannot be bound or dialed */
export function checkUrls(values: GivenFlags['values']): void {
  for (const flag of listening) for (const url of listOf(values[flag])) requireAddress(url);
  const forms = {
    'initial-advertise-peer-urls': 'must be "host:port"',
    'advertise-client-urls': 'must be in the format "host:port", "unix:/path/to/socket" or "unixs:/path/to/socket"',
  } as const;
  for (const [flag, form] of Object.entries(forms) as [keyof typeof forms, string][]) {
    const wrong = listOf(values[flag]).find(lacksHost);
    if (wrong !== undefined) {
      throw new FlagError(`--${flag} ${JSON.stringify(values[flag])} ${form} (unexpected empty host (${wrong}))`);
    }
  }
}

/** Clamps a keepalive setting to what a listener accepts. 0 disables keepalive in etcd, so it becomes the maximum. */
function keepaliveMs(values: GivenFlags['values'], flag: FlagName, maxMs: number, warnings: string[]): number {
  const requested = durationMs(values[flag]) || maxMs;
  const used = Math.min(Math.max(Math.round(requested), 10), maxMs);
  if (used !== requested) warnings.push(`--${flag}=${values[flag]} is out of range; using ${used}ms`);
  return used;
}

function reusePortOf(values: GivenFlags['values'], warnings: string[]): boolean {
  if (!isTrue(values['socket-reuse-port'])) return false;
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (process.platform === 'linux' && (major > 23 || (major === 23 && minor >= 1))) return true;
  warnings.push(
    `--socket-reuse-port has no effect with Node ${process.versions.node} on this platform: it needs Linux and Node 23.1 or newer`,
  );
  return false;
}

/** Returns the first IP address in the URLs that is neither loopback nor a wildcard. */
function localAddressOf(urls: string, warnings: string[]): string | undefined {
  const address = listOf(urls)
    .map((url) => hostOf(url))
    .find((host) => isIP(host) !== 0 && !/^(?:127\.|0\.0\.0\.0$|::1?$)/.test(host));
  if (address === undefined) {
    warnings.push('unable to set a member local address due to lack of suitable local addresses');
  }
  return address;
}

function addressesOf(written: string): string[] {
  // Remove duplicates, because the flag lists a port twice if it serves both TLS and plain text.
  return Array.from(new Set(listOf(written).map((url) => addressOfUrl(url).address)));
}
