import { kvMethods } from '@tikv-client/etcd-proto';
import { memberId } from '@tikv-client/raft-node';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Clock, Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { EtcdEnd } from '../../migrate/etcd-end.js';
import { membersOf, ownMember } from '../initial-cluster-flags.js';
import { DiscoveryError } from './discovery-error.js';
import { gather, registryKeys, sizeOf } from './registry.js';
import type { Entry, Gathering } from './registry.js';

export interface JoinRegistryDeps {
  /** The etcd cluster in which members register. */
  readonly registry: EtcdEnd;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

/** The interval between polls for new members. Unlike a watch, polling need not handle disconnects or compaction. */
const lookMs = 500;
/** The first retry delay. It doubles after each consecutive failure, up to the eighth. */
const firstPauseMs = 2_000;
const longestPauses = 8;

/**
 * Registers a new member under a discovery token, as etcd does, and waits until the cluster has reached its configured
 * size. Failed requests are retried indefinitely.
 * @throws DiscoveryError if the cluster has no valid size, or is already full
 */
export async function joinRegistry(
  own: InitialCluster,
  token: string,
  deps: JoinRegistryDeps,
): Promise<InitialCluster> {
  const { logger } = deps;
  await refuseBadUser(deps);
  const keys = registryKeys(token);
  const peerUrls = own.members.flatMap((member) => member.peerUrls);
  const key = `${keys.members}${memberId(peerUrls, token).toString(16)}`;

  await look(keys, key, deps);
  const urls = ownMember(own.name, peerUrls.toSorted());
  const entry = { key: Buffer.from(key), value: Buffer.from(urls) };
  await persist('register member itself', deps, () => deps.registry.call(kvMethods.Put, entry));
  logger.info('register member itself successfully', { memberKey: key, memberInfo: urls });

  let told = 0;
  for (;;) {
    const { size, gathering } = await look(keys, key, deps);
    for (const { key: memberKey, urls: memberInfo } of gathering.found.slice(told)) {
      logger.info('found peer from discovery service', { memberKey, memberInfo });
    }
    if (gathering.state === 'complete') {
      const members = membersIn(gathering.found);
      const cluster = gathering.found.map((found) => found.urls).join();
      logger.info('discovery joined cluster successfully', { cluster });
      return { ...own, token, members };
    }
    if (told < gathering.found.length) {
      told = gathering.found.length;
      logger.info('waiting for peers from discovery service', { clusterSize: size, 'found-peers': told });
    }
    await pause(lookMs, deps);
  }
}

/** Fails early on bad credentials, which a retry cannot fix. An unreachable registry is retried later. */
async function refuseBadUser({ registry }: JoinRegistryDeps): Promise<void> {
  try {
    await registry.metadata();
  } catch (error) {
    if (error instanceof StatusError && isPassing(error)) return;
    throw new DiscoveryError(error instanceof Error ? error.message : String(error));
  }
}

function isPassing({ status }: StatusError): boolean {
  return status.code === StatusCode.UNAVAILABLE || status.code === StatusCode.DEADLINE_EXCEEDED;
}

type Present = Exclude<Gathering, { readonly state: 'full' }>;

async function look(
  keys: ReturnType<typeof registryKeys>,
  own: string,
  deps: JoinRegistryDeps,
): Promise<{ readonly size: number; readonly gathering: Present }> {
  const end = Buffer.from(keys.members);
  end[end.length - 1]! += 1;
  const read = (key: string, rangeEnd?: Uint8Array) =>
    persist('cluster status check', deps, () =>
      deps.registry.call(kvMethods.Range, { key: Buffer.from(key), ...(rangeEnd && { rangeEnd }) }),
    );
  const config = await read(keys.size);
  const [written] = config.kvs;
  if (written === undefined) throw new DiscoveryError('discovery: size key not found');
  const size = sizeOf(text(written.value));
  if (size === undefined) throw new DiscoveryError('discovery: size key is bad');
  const entries = await read(keys.members, end);
  const found = entries.kvs.map(({ key, value, createRevision }) => ({
    key: text(key),
    urls: text(value).trim(),
    revision: createRevision,
  }));
  const gathering = gather(found, size, own);
  if (gathering.state === 'full') throw new DiscoveryError('discovery: cluster is full');
  return { size, gathering };
}

/** Retries until the action succeeds, because an operator may not have started the registry yet. */
async function persist<T>(reason: string, deps: JoinRegistryDeps, act: () => Promise<T>): Promise<T> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      return await act();
    } catch (error) {
      deps.signal.throwIfAborted();
      const backoffMs = firstPauseMs * 2 ** Math.min(pauses, longestPauses - 1);
      deps.logger.warn('retry connecting to discovery service', { reason, backoff: `${backoffMs / 1_000}s`, error });
      await pause(backoffMs, deps);
    }
  }
}

function pause(ms: number, { clock, signal }: JoinRegistryDeps): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const timer = clock.setTimer(ms, () => {
      signal.removeEventListener('abort', stop);
      resolve();
    });
    const stop = (): void => {
      timer.cancel();
      reject(signal.reason as Error);
    };
    signal.addEventListener('abort', stop, { once: true });
  });
}

function membersIn(entries: readonly Entry[]): InitialCluster['members'] {
  let members: InitialCluster['members'];
  try {
    members = entries.flatMap(({ urls }) => membersOf(urls));
  } catch {
    throw new DiscoveryError('discovery: invalid peer URL');
  }
  const urls = members.flatMap(({ peerUrls }) => peerUrls);
  const cluster = entries.map((entry) => entry.urls).join();
  if (new Set(urls).size < urls.length) throw new DiscoveryError(`discovery cluster ${cluster} has duplicate url`);
  // etcd would merge them into one member with several URLs, and each process would assume that identity.
  if (new Set(members.map(({ name }) => name)).size < members.length) {
    throw new DiscoveryError(`discovery cluster ${cluster} has duplicate member names; give each member a unique --name`);
  }
  return members;
}

function text(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
