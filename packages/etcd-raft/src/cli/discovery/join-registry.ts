import { kvMethods } from '@tikv-client/etcd-proto';
import { memberId } from '@tikv-client/raft-node';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Clock, Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { EtcdEnd } from '../../migrate/etcd-end.js';
import { membersOf, ownMember } from '../initial-cluster-flags.js';
import { DiscoveryError } from './discovery-error.js';
import { registrationOf, registryKeys, sizeOf } from './registry.js';
import type { Entry, Registration } from './registry.js';

export interface JoinRegistryDeps {
  /** The etcd cluster in which members register. */
  readonly registry: EtcdEnd;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

/** The interval between polls for new members. Unlike a watch, polling need not handle disconnects or compaction. */
const pollIntervalMs = 500;
/** The first retry delay. It doubles after each consecutive failure, and stays constant from the eighth failure on. */
const firstPauseMs = 2_000;
const maxBackoffSteps = 8;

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
  await checkCredentials(deps);
  const keys = registryKeys(token);
  const peerUrls = own.members.flatMap((member) => member.peerUrls);
  const key = `${keys.members}${memberId(peerUrls, token).toString(16)}`;

  await poll(keys, key, deps);
  const urls = ownMember(own.name, peerUrls.toSorted());
  const entry = { key: Buffer.from(key), value: Buffer.from(urls) };
  await retryForever('register member itself', deps, () => deps.registry.call(kvMethods.Put, entry));
  logger.info('register member itself successfully', { memberKey: key, memberInfo: urls });

  let reported = 0;
  for (;;) {
    const { size, registration } = await poll(keys, key, deps);
    for (const { key: memberKey, urls: memberInfo } of registration.found.slice(reported)) {
      logger.info('found peer from discovery service', { memberKey, memberInfo });
    }
    if (registration.state === 'complete') {
      const members = membersIn(registration.found);
      const cluster = registration.found.map((found) => found.urls).join();
      logger.info('discovery joined cluster successfully', { cluster });
      return { ...own, token, members };
    }
    if (reported < registration.found.length) {
      reported = registration.found.length;
      logger.info('waiting for peers from discovery service', { clusterSize: size, 'found-peers': reported });
    }
    await pause(pollIntervalMs, deps);
  }
}

/** Fails early on bad credentials, which a retry cannot fix. An unreachable discovery service is retried later. */
async function checkCredentials({ registry }: JoinRegistryDeps): Promise<void> {
  try {
    await registry.metadata();
  } catch (error) {
    if (error instanceof StatusError && isTransient(error)) return;
    throw new DiscoveryError(error instanceof Error ? error.message : String(error));
  }
}

function isTransient({ status }: StatusError): boolean {
  return status.code === StatusCode.UNAVAILABLE || status.code === StatusCode.DEADLINE_EXCEEDED;
}

type Present = Exclude<Registration, { readonly state: 'full' }>;

async function poll(
  keys: ReturnType<typeof registryKeys>,
  own: string,
  deps: JoinRegistryDeps,
): Promise<{ readonly size: number; readonly registration: Present }> {
  const end = Buffer.from(keys.members);
  end[end.length - 1]! += 1;
  const read = (key: string, rangeEnd?: Uint8Array) =>
    retryForever('cluster status check', deps, () =>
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
  const registration = registrationOf(found, size, own);
  if (registration.state === 'full') throw new DiscoveryError('discovery: cluster is full');
  return { size, registration };
}

/** Retries until the action succeeds, because an operator may not have started the discovery service yet. */
async function retryForever<T>(reason: string, deps: JoinRegistryDeps, act: () => Promise<T>): Promise<T> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      return await act();
    } catch (error) {
      deps.signal.throwIfAborted();
      const backoffMs = firstPauseMs * 2 ** Math.min(pauses, maxBackoffSteps - 1);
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
  // Reject duplicate names. etcd would merge such entries into one member with several URLs, and each of the processes
  // would assume that member's identity.
  if (new Set(members.map(({ name }) => name)).size < members.length) {
    throw new DiscoveryError(
      `discovery cluster ${cluster} has duplicate member names; give each member a unique --name`,
    );
  }
  return members;
}

function text(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
