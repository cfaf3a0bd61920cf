import { FlagError, listOf, urlProblem } from '@tikv-client/etcd-server/internal/cli';
import type { InitialCluster } from '@tikv-client/raft-node';
import { sameUrls } from '@tikv-client/raft-node/internal';

/**
 * Builds the initial cluster from `--initial-cluster`, or with only this member if the flag is unset. An invalid value
 * is returned as `mistake`, because it matters only when the member bootstraps.
 */
export function initialClusterOf(
  values: Readonly<
    Record<
      'name' | 'initial-advertise-peer-urls' | 'initial-cluster' | 'initial-cluster-state' | 'initial-cluster-token',
      string
    >
  >,
  given: ReadonlySet<string>,
): InitialCluster {
  const { name } = values;
  const own = listOf(values['initial-advertise-peer-urls']);
  const base = {
    name,
    state: values['initial-cluster-state'] === 'new' ? 'new' : 'existing',
    token: values['initial-cluster-token'],
  } as const;
  const written = values['initial-cluster'];
  try {
    const members = membersOf(written === '' ? ownMember(name, own) : written);
    const listed = members.find((member) => member.name === name)?.peerUrls;
    if (!given.has('initial-advertise-peer-urls') || listed === undefined || sameUrls(listed, own)) {
      return { ...base, members };
    }
    return { ...base, members, advertised: own, mistake: mismatch(name, listed.toSorted(), own.toSorted()) };
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    return { ...base, members: [], mistake: error.message };
  }
}

/** Formats one member's peer URLs as comma-separated `NAME=URL` pairs. */
export function ownMember(name: string, peerUrls: readonly string[]): string {
  return peerUrls.map((url) => `${name}=${url}`).join();
}

/**
 * Parses a member list such as `a=http://10.0.0.1:2380,b=http://10.0.0.2:2380`.
 * @throws FlagError for an invalid URL
 */
export function membersOf(written: string): InitialCluster['members'] {
  const members = new Map<string, string[]>();
  for (const part of listOf(written)) {
    const at = part.includes('=') ? part.indexOf('=') : part.length;
    const [member, url] = [part.slice(0, at), part.slice(at + 1)];
    const problem = urlProblem(url);
    if (problem !== undefined) throw new FlagError(`error setting up initial cluster: ${problem}`);
    members.set(member, [...(members.get(member) ?? []), url]);
  }
  return Array.from(members, ([name, peerUrls]) => ({ name, peerUrls }));
}

function mismatch(name: string, listed: readonly string[], own: readonly string[]): string {
  const named = (urls: readonly string[]): string => ownMember(name, urls);
  const unknown = listed.filter((url) => !own.includes(url));
  if (unknown.length === 0) {
    const more = own.filter((url) => !listed.includes(url));
    return `--initial-advertise-peer-urls has ${named(more)} but missing from --initial-cluster=${named(listed)}`;
  }
  const at = own.findIndex((url, place) => url !== listed[place]);
  const detail =
    own.length === listed.length
      ? `resolved urls: ${JSON.stringify(own[at])} != ${JSON.stringify(listed[at])}`
      : `len(${JSON.stringify(own)}) != len(${JSON.stringify(listed)})`;
  return `--initial-cluster has ${named(unknown)} but missing from --initial-advertise-peer-urls=${own.join()} (${detail})`;
}
