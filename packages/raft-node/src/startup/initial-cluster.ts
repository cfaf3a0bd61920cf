import type { Member } from '@tikv-client/replication';
import { addressOfUrl } from '@tikv-client/replication/internal';
import type { Clock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import type { BootstrapPlan } from './bootstrap-member.js';
import type { Identity } from '../directory/identity-file.js';
import { clusterId, memberId } from '../membership/member-id.js';
import { resolveToSame, sameUrls } from '../membership/compare-urls.js';
import type { AddressOf } from '../membership/compare-urls.js';
import { decodeClusterDescription } from '../peers/cluster-description.js';
import type { ClusterDescription } from '../peers/cluster-description.js';
import { peerPaths } from '../peers/peer-protocol.js';

/** The configuration of a cluster that a member uses on its first start, as in etcd's `--initial-cluster` flags. */
export interface InitialCluster {
  /** This member's name among `members`. */
  readonly name: string;
  /** All members, including this one. */
  readonly members: readonly { readonly name: string; readonly peerUrls: readonly string[] }[];
  /** `existing` means that the cluster is running and has added this member. */
  readonly state: 'new' | 'existing';
  /** Distinguishes clusters that have the same URLs. */
  readonly token: string;
  /** An error in this configuration, reported only on a first start. A member with data ignores the configuration. */
  readonly mistake?: string | undefined;
  /**
   * This member's advertised peer URLs, if they differ from its URLs in `members`. `mistake` is ignored if both lists
   * resolve to the same addresses.
   */
  readonly advertised?: readonly string[] | undefined;
}

export interface InitialClusterDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Resolves host names. @default hosts are compared by name */
  readonly addressOf?: AddressOf | undefined;
}

/** Thrown when a member cannot start for the first time with its `InitialCluster`. */
export class InitialClusterError extends Error {
  override readonly name = 'InitialClusterError';
}

/** This member's peer URLs according to its current configuration. */
export function ownPeerUrls({ name, members, advertised }: InitialCluster): readonly string[] | undefined {
  return advertised ?? members.find((member) => member.name === name)?.peerUrls;
}

/**
 * The timeout for asking the other members whether this member has run before. It is short because, in a new cluster,
 * they are rarely running yet.
 */
const newClusterTimeoutMs = 1_000;
const existingClusterTimeoutMs = 10_000;

/**
 * Decides how a member with an empty data directory starts.
 * @throws InitialClusterError
 */
export async function planBootstrap(initial: InitialCluster, deps: InitialClusterDeps): Promise<BootstrapPlan> {
  await assertValid(initial, deps.addressOf);
  const self = memberNamed(initial);
  const others = initial.members.filter((member) => member !== self).flatMap(({ peerUrls }) => peerUrls);
  if (initial.state === 'existing') {
    const description = await describeCluster(others, existingClusterTimeoutMs, deps);
    if ('failures' in description) {
      const message =
        'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
      throw new InitialClusterError([message, ...description.failures].join('; '));
    }
    return { kind: 'join', identity: await identityIn(description, initial, deps.addressOf) };
  }
  const initialState = identify(initial);
  const known = await describeCluster(others, newClusterTimeoutMs, deps);
  if (!('failures' in known)) assertNeverStarted(known, initialState.identity.memberId);
  return { kind: 'bootstrap', ...initialState };
}

/**
 * Computes the IDs of a new cluster and its members.
 * @throws InitialClusterError
 */
export function identify(initial: InitialCluster): {
  readonly identity: Identity;
  readonly members: readonly Member[];
} {
  const members = initial.members.map(({ name, peerUrls }) =>
    newMember(memberId(peerUrls, initial.token), name, peerUrls),
  );
  const identity = {
    clusterId: clusterId(members.map((member) => member.id)),
    memberId: memberId(memberNamed(initial).peerUrls, initial.token),
    introducedBy: members,
  };
  return { identity, members };
}

/** @throws InitialClusterError */
export async function assertValid(initial: InitialCluster, addressOf: AddressOf = byName): Promise<void> {
  const { advertised, mistake } = initial;
  if (mistake === undefined) return;
  if (advertised !== undefined && (await resolveToSame(memberNamed(initial).peerUrls, advertised, addressOf))) return;
  throw new InitialClusterError(mistake);
}

const byName: AddressOf = (host) => Promise.resolve(host);

function memberNamed({ name, members }: InitialCluster) {
  const self = members.find((member) => member.name === name);
  if (self !== undefined) return self;
  throw new InitialClusterError(`couldn't find local name "${name}" in the initial cluster configuration`);
}

/** Returns the description from the first member that responds, or else the failure at each URL. */
async function describeCluster(
  urls: readonly string[],
  timeoutMs: number,
  { transport, clock }: InitialClusterDeps,
): Promise<ClusterDescription | { readonly failures: readonly string[] }> {
  const found = new AbortController();
  const deadline = clock.monotonic() + timeoutMs;
  const requests = urls.map(
    (url) =>
      new Promise<ClusterDescription>((resolve, reject) => {
        const { address, isSecure } = addressOfUrl(url);
        const channel = transport.open(address, isSecure ? { tls: {} } : {});
        const options = { deadline, signal: found.signal };
        channel.unary(peerPaths.cluster, new Uint8Array(), options, (failure, response) => {
          channel.close();
          // A member that is still joining knows no members.
          const description = response === undefined ? undefined : decodeClusterDescription(response);
          if (description !== undefined && description.members.length > 0) resolve(description);
          else reject(new Error(`${url}: ${failure?.message ?? 'the member knows no cluster yet'}`));
        });
      }),
  );
  try {
    return await Promise.any(requests);
  } catch (error) {
    return { failures: (error as AggregateError).errors.map((failure: Error) => failure.message) };
  } finally {
    found.abort();
  }
}

async function identityIn(
  { clusterId: id, members }: ClusterDescription,
  initial: InitialCluster,
  addressOf: AddressOf = byName,
): Promise<Identity> {
  if (members.length !== initial.members.length) {
    throw new InitialClusterError(
      `error validating peerURLs: member count is unequal: the cluster has ${members.length} members, --initial-cluster names ${initial.members.length}`,
    );
  }
  const known = new Map<string, Member>();
  for (const { name, peerUrls } of initial.members) {
    const member = members.find((one) => sameUrls(one.peerUrls, peerUrls));
    if (member !== undefined) known.set(name, member);
  }
  // Resolve only the unmatched members, so that a wrong DNS record cannot give a member another one's identity.
  for (const { name, peerUrls } of initial.members) {
    if (known.has(name)) continue;
    const left = members.filter((one) => !Array.from(known.values()).includes(one));
    const same = await Promise.all(left.map((one) => resolveToSame(one.peerUrls, peerUrls, addressOf)));
    const member = left[same.indexOf(true)];
    if (member === undefined) {
      throw new InitialClusterError(
        `error validating peerURLs: unmatched member while checking PeerURLs: the cluster has no member "${name}" at ${peerUrls.join()}`,
      );
    }
    known.set(name, member);
  }
  const member = known.get(initial.name)!;
  assertNeverStarted({ clusterId: id, members }, member.id);
  return { clusterId: id, memberId: member.id, introducedBy: members };
}

/** The cluster relies on what a member has acknowledged, so the member must not return without its data. */
function assertNeverStarted(known: ClusterDescription, id: bigint): void {
  // A member has a name from the start, but publishes its client URLs only once it has run.
  const clientUrls = known.members.find((member) => member.id === id)?.clientUrls ?? [];
  if (clientUrls.length === 0) return;
  throw new InitialClusterError(
    `member ${id.toString(16)} has already been bootstrapped, and its data directory is empty: remove the member, add it again, and start it with --initial-cluster-state=existing`,
  );
}

function newMember(id: bigint, name: string, peerUrls: readonly string[]): Member {
  return { id, name, peerUrls, clientUrls: [], isLearner: false };
}
