import { InitialClusterError } from '@tikv-client/raft-node';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Logger } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import { membersOf } from '../initial-cluster-flags.js';
import type { SrvDiscovery } from './discovery-flags.js';

/** A DNS resolver. Both methods reject if the name does not exist. */
export interface Resolver {
  /** The SRV records of a name like `_etcd-server._tcp.example.com`. */
  services(name: string): Promise<readonly ServiceRecord[]>;
  /** Resolves a host to the address that a connection would use. */
  address(host: string): Promise<string>;
}

export interface ServiceRecord {
  /** The host name, possibly with a trailing dot. */
  readonly host: string;
  readonly port: number;
}

/**
 * Finds members in a domain's SRV records, as etcd does: `_etcd-server-ssl._tcp` for TLS and `_etcd-server._tcp` for
 * plain text. A record that resolves to one of this member's peer addresses gets this member's name. The others are
 * named by number.
 * @throws InitialClusterError if no record can be read, or none matches this member
 */
export async function findSrvMembers(
  own: InitialCluster,
  { domain, serviceName }: SrvDiscovery,
  { resolver, logger }: { readonly resolver: Resolver; readonly logger: Logger },
): Promise<InitialCluster> {
  if (domain === '')
    throw new InitialClusterError(`couldn't find local name "${own.name}" in the initial cluster configuration`);
  const suffix = serviceName === '' ? '' : `-${serviceName}`;
  const found: string[] = [];
  const problems: string[] = [];
  for (const [scheme, service] of [
    ['https', `etcd-server-ssl${suffix}`],
    ['http', `etcd-server${suffix}`],
  ] as const) {
    try {
      const members = await membersOfService(own, scheme, service, domain, resolver);
      logger.info(`get cluster for ${service} SRV`, { 'discovery-srv': domain, 'found-cluster': members });
      found.push(...members);
    } catch (error) {
      problems.push(`error querying DNS SRV records for _${service} ${messageOf(error)}`);
    }
  }
  if (problems.length > 0) logger.warn('failed to resolve during SRV discovery', { error: problems.join('\n') });
  if (found.length === 0) throw failed(problems.join('\n'));
  const members = membersOf(found.join());
  if (members.every(({ name }) => name !== own.name)) {
    throw failed(`cannot find local etcd member ${JSON.stringify(own.name)} in SRV records`);
  }
  return { ...own, members };
}

/** Returns `NAME=URL` for each record. Skips records that do not resolve, and throws if no record is left. */
async function membersOfService(
  own: InitialCluster,
  scheme: 'http' | 'https',
  service: string,
  domain: string,
  resolver: Resolver,
): Promise<readonly string[]> {
  const ownUrls = new Map<string, URL>();
  for (const written of own.members.flatMap(({ peerUrls }) => peerUrls)) {
    const url = new URL(written);
    ownUrls.set(await resolveAddress(url.hostname, portOf(url), resolver), url);
  }
  const members: string[] = [];
  let problem: unknown;
  let nameless = 0;
  for (const { host, port } of await resolver.services(`_${service}._tcp.${domain}`)) {
    const url = `${scheme}://${host.replace(/\.$/, '')}:${port}`;
    try {
      const ownUrl = ownUrls.get(await resolveAddress(host, port, resolver));
      if (ownUrl !== undefined && ownUrl.protocol !== `${scheme}:`) {
        problem = new Error(
          `bootstrap at ${url} from DNS for ${service} has scheme mismatch with expected peer ${ownUrl.origin}`,
        );
      } else members.push(`${ownUrl === undefined ? nameless++ : own.name}=${url}`);
    } catch (error) {
      problem = error;
    }
  }
  if (members.length === 0 && problem !== undefined) throw problem;
  return members;
}

/** Resolves a host and port to a string that is equal for all names of that address. */
async function resolveAddress(host: string, port: number, resolver: Resolver): Promise<string> {
  return `${await resolver.address(host.replace(/^\[|\]$/g, ''))} ${port}`;
}

function portOf({ port, protocol }: URL): number {
  // `URL` drops the scheme's default port.
  return port === '' ? { 'https:': 443, 'http:': 80 }[protocol]! : Number(port);
}

function failed(problem: string): InitialClusterError {
  return new InitialClusterError(`error setting up initial cluster: ${problem}`);
}
