import { etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { EtcdStore } from '@tikv-client/etcd-server';
import { encodeCommand } from '@tikv-client/etcd-server/internal';
import type { Member, Replicator } from '@tikv-client/raft-node';
import { addressOfUrl } from '@tikv-client/replication/internal';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { callMethod, methodHandler } from '@tikv-client/transport';
import type { Handlers, Transport } from '@tikv-client/transport';
import { corruptMembers, everyMember } from './compare-hashes.js';
import type { MemberHash } from './compare-hashes.js';

/** When members compare hashes of their data. Each comparison reads all of the hashed data once. */
export interface CorruptionChecks {
  /** Compares before the member serves clients. */
  readonly atStart: boolean;
  /** The interval at which the leader compares the latest revision, in milliseconds. 0 disables it. */
  readonly everyMs: number;
  /** The interval at which the leader compares the latest compacted revision, if it is new. 0 disables it. */
  readonly compactionsEveryMs: number;
}

export interface CorruptionCheckDeps {
  readonly store: Pick<EtcdStore, 'hashKeys' | 'state'>;
  readonly replicator: Pick<Replicator<unknown>, 'members' | 'propose' | 'status'>;
  /** Connects to the other members. */
  readonly transport: Transport;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Thrown when a member's data differs from the other members'. */
export class CorruptionError extends Error {
  override readonly name = 'CorruptionError';
}

/** Hashing a large store is slow. */
const hashTimeoutMs = 30_000;
const { AlarmRequest_AlarmAction: AlarmAction, AlarmType } = etcdserverpb;

/** Serves `HashKV` on the peer port, for the other members' corruption checks. */
export function hashHandlers(store: CorruptionCheckDeps['store'], self: bigint): Pick<Handlers, 'unary'> {
  const method = maintenanceMethods.HashKV;
  const hashKv = async ({ revision: requested }: etcdserverpb.HashKVRequest) => {
    const { hash, compactRevision, revision } = await store.hashKeys(requested);
    const header = { clusterId: 0n, memberId: self, revision: BigInt(store.state.keys.revision), raftTerm: 0n };
    return { header, hash, compactRevision: BigInt(compactRevision), hashRevision: BigInt(revision) };
  };
  return { unary: { [method.path]: methodHandler(method, hashKv) } };
}

/** Detects members whose data has diverged from the others', through a bug or a bad disk. */
export class CorruptionCheck {
  readonly #deps: CorruptionCheckDeps;
  readonly #timers = new Set<Timer>();
  #isClosed = false;

  constructor(deps: CorruptionCheckDeps) {
    this.#deps = deps;
  }

  /** @throws CorruptionError if this member is corrupt, or if it is unknown which member is */
  async beforeServing(): Promise<void> {
    const { logger, replicator } = this.#deps;
    const { memberId } = replicator.status;
    logger.info('starting initial corruption check', { 'local-member-id': memberId.toString(16) });
    const corrupt = await this.#compare(0n, { untilQuorum: true });
    if (corrupt.includes(memberId) || corrupt.includes(everyMember)) {
      throw new CorruptionError(`${memberId.toString(16)} found data inconsistency with peers`);
    }
    logger.info('initial corruption checking passed; no corruption', { 'local-member-id': memberId.toString(16) });
  }

  start({ everyMs, compactionsEveryMs }: CorruptionChecks): void {
    const { store } = this.#deps;
    this.#repeat(everyMs, () => this.#compare(0n));
    let checked = 0;
    this.#repeat(compactionsEveryMs, async () => {
      const { compactRevision } = store.state.keys;
      if (compactRevision <= checked) return [];
      const corrupt = await this.#compare(BigInt(compactRevision));
      checked = compactRevision;
      return corrupt;
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#timers) timer.cancel();
  }

  /** Runs a check every `ms`, but only on the leader, so that each member hashes its data once per interval. */
  #repeat(ms: number, check: () => Promise<readonly bigint[]>): void {
    if (ms === 0 || this.#isClosed) return;
    const { clock, logger, replicator } = this.#deps;
    const timer = clock.setTimer(ms, () => {
      this.#timers.delete(timer);
      const { leader, memberId } = replicator.status;
      const checked = leader === memberId ? check().then((corrupt) => this.#alarm(corrupt)) : Promise.resolve();
      void checked
        .catch((error: unknown) => logger.warn('corruption check failed', { error }))
        .then(() => this.#repeat(ms, check));
    });
    timer.unref();
    this.#timers.add(timer);
  }

  /**
   * Returns the members that are corrupt at a revision. 0 is the latest revision. With `untilQuorum`, it stops once a
   * quorum has this member's hash, so that a member that hangs does not delay a start.
   */
  async #compare(revision: bigint, { untilQuorum = false } = {}): Promise<readonly bigint[]> {
    const { logger, replicator, store } = this.#deps;
    const { memberId } = replicator.status;
    const own = { member: memberId, ...(await store.hashKeys(revision)) };
    const members = replicator.members.filter(({ id }) => id !== memberId);
    const others: MemberHash[] = [];
    const agreed = new AbortController();
    const fetch = async (member: Member): Promise<void> => {
      const other = await this.#fetchHash(member, BigInt(own.revision), agreed.signal);
      if (other !== undefined) others.push(other);
      const same = others.filter(
        ({ hash, compactRevision }) => hash === own.hash && compactRevision === own.compactRevision,
      );
      if (untilQuorum && 2 * (same.length + 1) > members.length + 1) agreed.abort();
    };
    await Promise.all(members.map(fetch));
    const corrupt = corruptMembers(own, others, members.length + 1);
    const comparable = others.filter(({ compactRevision }) => compactRevision === own.compactRevision);
    logger.info('finished peer corruption check', {
      revision: own.revision,
      'number-of-peers-checked': comparable.length,
    });
    if (corrupt.length > 0) {
      const hashes = [own, ...others].map(({ member, hash }) => `${member.toString(16)}: ${hash.toString(16)}`);
      logger.error('found different hash values', { revision: own.revision, hashes });
    }
    return corrupt;
  }

  async #fetchHash({ id, peerUrls }: Member, revision: bigint, signal: AbortSignal): Promise<MemberHash | undefined> {
    const { clock, logger, transport } = this.#deps;
    const { address, isSecure } = addressOfUrl(peerUrls[0]!);
    const channel = transport.open(address, isSecure ? { tls: {} } : {});
    try {
      const deadline = clock.monotonic() + hashTimeoutMs;
      const response = await callMethod(channel, maintenanceMethods.HashKV, { revision }, { deadline, signal });
      const { compactRevision, hash, hashRevision } = response;
      return { member: id, hash, revision: Number(hashRevision), compactRevision: Number(compactRevision) };
    } catch (error) {
      // The peer is behind, has compacted the revision, is down, or has a version without this RPC.
      if (!signal.aborted)
        logger.info('cannot fetch hash from remote peer', { 'remote-peer-id': id.toString(16), error });
      return undefined;
    } finally {
      channel.close();
    }
  }

  /**
   * Raises the CORRUPT alarm, which makes all members reject writes to keys and leases until an operator disarms it.
   */
  async #alarm(corrupt: readonly bigint[]): Promise<void> {
    const { replicator, store } = this.#deps;
    const known = new Set(store.state.alarms.list(AlarmType.CORRUPT).map(({ memberID }) => memberID));
    for (const memberID of corrupt.filter((id) => !known.has(id))) {
      const request = { action: AlarmAction.ACTIVATE, memberID, alarm: AlarmType.CORRUPT };
      await replicator.propose(encodeCommand({ kind: 'alarm', request, caller: { user: '', authRevision: 0 } }));
    }
  }
}
