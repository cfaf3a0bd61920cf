import { posix } from 'node:path';

/** The keys of one new cluster in the registry: the etcd cluster that serves as the discovery service. */
export interface RegistryKeys {
  /** The key that holds the cluster size as a decimal number. The operator writes it. */
  readonly size: string;
  /** The prefix of the members' entries. */
  readonly members: string;
}

export function registryKeys(token: string): RegistryKeys {
  const prefix = posix.join('/_etcd/registry', token);
  return { size: `${prefix}/_config/size`, members: `${prefix}/members/` };
}

/** A member's entry in the registry. */
export interface Entry {
  readonly key: string;
  /** `NAME=URL`, separated by commas. */
  readonly urls: string;
  /** The entry's create revision, which orders the registrations. */
  readonly revision: bigint;
}

/** The registration state of a new cluster. */
export type Registration =
  | { readonly state: 'waiting'; readonly found: readonly Entry[] }
  | { readonly state: 'complete'; readonly found: readonly Entry[] }
  /** Other members filled the cluster first. */
  | { readonly state: 'full' };

/** Returns the state for the member whose key is `own`. The first `size` members to register form the cluster. */
export function registrationOf(entries: readonly Entry[], size: number, own: string): Registration {
  const found = entries
    .filter(({ urls }) => urls.includes('='))
    .toSorted((a, b) => (a.revision < b.revision ? -1 : 1))
    .slice(0, size);
  if (found.length < size) return { state: 'waiting', found };
  if (!found.some(({ key }) => key === own)) return { state: 'full' };
  return { state: 'complete', found };
}

/** Parses the cluster size. Returns `undefined` unless it is a positive integer. */
export function sizeOf(written: string): number | undefined {
  const size = /^\+?\d+$/.test(written) ? Number(written) : 0;
  return size > 0 && Number.isSafeInteger(size) ? size : undefined;
}
