import type { Clock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import type { Beginning } from './begin-member.js';
import type { Identity } from '../directory/identity-file.js';
import type { Member } from '../model/member.js';
import { clusterId, memberId } from '../membership/member-id.js';
import { placeOfUrl } from '../membership/peer-urls.js';
import { leadToSame, sameUrls } from '../membership/same-places.js';
import type { AddressOf } from '../membership/same-places.js';
import { decodeClusterDescription } from '../peers/cluster-description.js';
import type { ClusterDescription } from '../peers/cluster-description.js';
import { peerPaths } from '../peers/peer-protocol.js';

/** What the operator says about a cluster when a member is started for the first time. */
export interface InitialCluster {
  /** This member's name among `members`. */
  readonly name: string;
  /** All members, this one too. */
  readonly members: readonly { readonly name: string; readonly peerUrls: readonly string[] }[];
  /** `existing`: the cluster runs, and this member was added to it. */
  readonly state: 'new' | 'existing';
  /** Tells clusters apart that have the same URLs. */
  readonly token: string;
  /** Why no member can begin with it. One that has its data already takes no notice of any of this. */
  readonly mistake?: string | undefined;
  /** Peer URLs of this member that are written differently in `members`: a mistake only if they lead elsewhere. */
  readonly advertised?: readonly string[] | undefined;
}

export interface InitialClusterDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  /** @default hosts are compared by their names */
  readonly addressOf?: AddressOf | undefined;
}

/** Thrown when a member cannot begin as it was told to. */
export class InitialClusterError extends Error {
  override readonly name = 'InitialClusterError';
}

/** Where a member is served by what its operator says now. */
export function ownPeerUrls({ name, members, advertised }: InitialCluster): readonly string[] | undefined {
  return advertised ?? members.find((member) => member.name === name)?.peerUrls;
}

/** How long the others are asked whether they know this member already: a new cluster's are rarely there yet. */
const newClusterTimeoutMs = 1_000;
const existingClusterTimeoutMs = 10_000;

/**
 * How a member with an empty data directory begins.
 * @throws InitialClusterError
 */
export async function planBeginning(initial: InitialCluster, deps: InitialClusterDeps): Promise<Beginning> {
  await refuseMistake(initial, deps.addressOf);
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
  const beginning = identify(initial);
  const known = await describeCluster(others, newClusterTimeoutMs, deps);
  if (!('failures' in known)) refuseIfStarted(known, beginning.identity.memberId);
  return { kind: 'bootstrap', ...beginning };
}

/**
 * The ids that a new cluster and this member in it have.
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
export async function refuseMistake(initial: InitialCluster, addressOf: AddressOf = byName): Promise<void> {
  const { advertised, mistake } = initial;
  if (mistake === undefined) return;
  if (advertised !== undefined && (await leadToSame(memberNamed(initial).peerUrls, advertised, addressOf))) return;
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
  const asked = urls.map(
    (url) =>
      new Promise<ClusterDescription>((resolve, reject) => {
        const { address, isSecure } = placeOfUrl(url);
        const channel = transport.open(address, isSecure ? { tls: {} } : {});
        const options = { deadline, signal: found.signal };
        channel.unary(peerPaths.cluster, new Uint8Array(), options, (failure, answer) => {
          channel.close();
          // A member that is joining itself knows nothing yet.
          const description = answer === undefined ? undefined : decodeClusterDescription(answer);
          if (description !== undefined && description.members.length > 0) resolve(description);
          else reject(new Error(`${url}: ${failure?.message ?? 'the member knows no cluster yet'}`));
        });
      }),
  );
  try {
    return await Promise.any(asked);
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
  // Only those that are left: a wrong record must not lead a member to the identity of another one.
  for (const { name, peerUrls } of initial.members) {
    if (known.has(name)) continue;
    const left = members.filter((one) => !Array.from(known.values()).includes(one));
    const same = await Promise.all(left.map((one) => leadToSame(one.peerUrls, peerUrls, addressOf)));
    const member = left[same.indexOf(true)];
    if (member === undefined) {
      throw new InitialClusterError(
        `error validating peerURLs: unmatched member while checking PeerURLs: the cluster has no member "${name}" at ${peerUrls.join()}`,
      );
    }
    known.set(name, member);
  }
  const member = known.get(initial.name)!;
  refuseIfStarted({ clusterId: id, members }, member.id);
  return { clusterId: id, memberId: member.id, introducedBy: members };
}

/** What a member has confirmed is counted on, so it must not come back without its data. */
function refuseIfStarted(known: ClusterDescription, id: bigint): void {
  // A name it has from the beginning; where clients reach it, it says itself.
  const clientUrls = known.members.find((member) => member.id === id)?.clientUrls ?? [];
  if (clientUrls.length === 0) return;
  throw new InitialClusterError(
    `member ${id.toString(16)} has already been bootstrapped, and its data directory is empty: remove the member, add it again, and start it with --initial-cluster-state=existing`,
  );
}

function newMember(id: bigint, name: string, peerUrls: readonly string[]): Member {
  return { id, name, peerUrls, clientUrls: [], isLearner: false };
}
