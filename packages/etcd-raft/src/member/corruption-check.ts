import { etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Member, Replicator } from '@tikv-client/raft-node';
import { addressOfUrl } from '@tikv-client/raft-node/internal';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { callMethod, methodHandler } from '@tikv-client/transport';
import type { Handlers, Transport } from '@tikv-client/transport';
import { encodeCommand } from '../store/command.js';
import type { EtcdStore } from '../store/etcd-store.js';
import { corruptMembers, everyMember } from './compare-hashes.js';
import type { MemberHash } from './compare-hashes.js';

/** When members compare their data. Each time all of it is read once. */
export interface CorruptionChecks {
  /** Before the member serves clients. */
  readonly atStart: boolean;
  /** The leader compares the newest data so often, in milliseconds. 0: never */
  readonly everyMs: number;
  /** The leader compares what the last compaction has left so often, which costs nothing but the asking. 0: never */
  readonly compactionsEveryMs: number;
}

export interface CorruptionCheckDeps {
  readonly store: Pick<EtcdStore, 'hashKeys' | 'state'>;
  readonly replicator: Pick<Replicator<unknown>, 'members' | 'propose' | 'status'>;
  /** To other members. */
  readonly transport: Transport;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Thrown by a member whose data is not that of the others. */
export class CorruptionError extends Error {
  override readonly name = 'CorruptionError';
}

/** Reading a large store takes its time. */
const answerMs = 30_000;
const { AlarmRequest_AlarmAction: AlarmAction, AlarmType } = etcdserverpb;

/** What members ask each other, as anybody may ask them who is allowed to. For the port of members. */
export function hashHandlers(store: CorruptionCheckDeps['store'], self: bigint): Pick<Handlers, 'unary'> {
  const method = maintenanceMethods.HashKV;
  const answer = async ({ revision: asked }: etcdserverpb.HashKVRequest) => {
    const { hash, compactRevision, revision } = await store.hashKeys(asked);
    const header = { clusterId: 0n, memberId: self, revision: BigInt(store.state.keys.revision), raftTerm: 0n };
    return { header, hash, compactRevision: BigInt(compactRevision), hashRevision: BigInt(revision) };
  };
  return { unary: { [method.path]: methodHandler(method, answer) } };
}

/** Finds members whose data has become another than that of the others, by a defect or a disk. */
export class CorruptionCheck {
  readonly #deps: CorruptionCheckDeps;
  readonly #timers = new Set<Timer>();
  #isClosed = false;

  constructor(deps: CorruptionCheckDeps) {
    this.#deps = deps;
  }

  /** @throws CorruptionError when this member is the one, or when nobody can tell */
  async beforeServing(): Promise<void> {
    const { logger, replicator } = this.#deps;
    const { memberId } = replicator.status;
    logger.info('starting initial corruption check', { 'local-member-id': memberId.toString(16) });
    const corrupt = await this.#compare(0n);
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

  /** The leader alone asks, so that the others are read once. */
  #repeat(ms: number, check: () => Promise<readonly bigint[]>): void {
    if (ms === 0 || this.#isClosed) return;
    const { clock, logger, replicator } = this.#deps;
    const timer = clock.setTimer(ms, () => {
      this.#timers.delete(timer);
      const { leader, memberId } = replicator.status;
      const checked = leader === memberId ? check().then((corrupt) => this.#alarm(corrupt)) : Promise.resolve();
      void checked
        .catch((error: unknown) => logger.warn('members could not be compared', { error }))
        .then(() => this.#repeat(ms, check));
    });
    timer.unref();
    this.#timers.add(timer);
  }

  /** Whose data is wrong at a revision, 0 for the newest. */
  async #compare(revision: bigint): Promise<readonly bigint[]> {
    const { logger, replicator, store } = this.#deps;
    const { memberId } = replicator.status;
    const own = { member: memberId, ...(await store.hashKeys(revision)) };
    const members = replicator.members.filter(({ id }) => id !== memberId);
    const answers = await Promise.all(members.map((member) => this.#ask(member, BigInt(own.revision))));
    const others = answers.filter((answer) => answer !== undefined);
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

  async #ask({ id, peerUrls }: Member, revision: bigint): Promise<MemberHash | undefined> {
    const { clock, logger, transport } = this.#deps;
    const { address, isSecure } = addressOfUrl(peerUrls[0]!);
    const channel = transport.open(address, isSecure ? { tls: {} } : {});
    try {
      const deadline = clock.monotonic() + answerMs;
      const answer = await callMethod(channel, maintenanceMethods.HashKV, { revision }, { deadline });
      const { compactRevision, hash, hashRevision } = answer;
      return { member: id, hash, revision: Number(hashRevision), compactRevision: Number(compactRevision) };
    } catch (error) {
      // It is behind or has gone on, is away, or of a version that is not asked.
      logger.info('cannot fetch hash from remote peer', { 'remote-peer-id': id.toString(16), error });
      return undefined;
    } finally {
      channel.close();
    }
  }

  /** All members refuse to go on until somebody has looked at it. */
  async #alarm(corrupt: readonly bigint[]): Promise<void> {
    const { replicator, store } = this.#deps;
    const known = new Set(store.state.alarms.list(AlarmType.CORRUPT).map(({ memberID }) => memberID));
    for (const memberID of corrupt.filter((id) => !known.has(id))) {
      const request = { action: AlarmAction.ACTIVATE, memberID, alarm: AlarmType.CORRUPT };
      await replicator.propose(encodeCommand({ kind: 'alarm', request, caller: { user: '', authRevision: 0 } }));
    }
  }
}
