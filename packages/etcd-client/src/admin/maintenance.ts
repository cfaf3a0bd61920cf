import { copyBytes } from '@tikv-client/codec';
import type { OwnedBytes } from '@tikv-client/codec';
import { etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/http2';
import { parseEndpoint } from '@tikv-client/http2/building-blocks';
import type { Status } from '@tikv-client/http2';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import { OptionWarnings, checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import { serverStream } from '../call/streams.js';
import { checkInt64Like } from './members.js';

/** Options of a call that is addressed to one member. */
export interface MemberOptions extends CallOptions {
  /** The member's `host:port`. @default the member that the client currently uses */
  readonly endpoint?: string | undefined;
}

/** The status of one member, as returned by `maintenance.status`. */
export interface MemberStatus {
  /** The member's ID. */
  readonly memberId: bigint;
  /** The leader's member ID, or 0 if the member knows no leader. */
  readonly leader: bigint;
  /** The server's version. */
  readonly version: string;
  /** The member's current revision. */
  readonly revision: bigint;
  /** The member's current Raft term. */
  readonly raftTerm: bigint;
  /** The member's Raft commit index. */
  readonly raftIndex: bigint;
  /** The index of the last Raft entry that the member has applied. */
  readonly raftAppliedIndex: bigint;
  /** The allocated size of the database, in bytes. */
  readonly dbSize: bigint;
  /** The part of `dbSize` that is in use, in bytes. */
  readonly dbSizeInUse: bigint;
  /** Whether the member is a learner. */
  readonly isLearner: boolean;
  /** The alarms and errors that the member reports. */
  readonly errors: readonly string[];
}

/** An active alarm. */
export interface Alarm {
  /** The ID of the member that raised the alarm. */
  readonly memberId: bigint;
  /** The kind of alarm: the space quota is exceeded, or the data is corrupt. */
  readonly alarm: 'noSpace' | 'corrupt';
}

const alarmTypes = { noSpace: etcdserverpb.AlarmType.NOSPACE, corrupt: etcdserverpb.AlarmType.CORRUPT } as const;
const { GET, DEACTIVATE } = etcdserverpb.AlarmRequest_AlarmAction;

/** The API for member status, alarms, defragmentation and backups, available as `client.maintenance`. */
export class Maintenance {
  readonly #caller: EtcdCaller;
  readonly #options = new OptionWarnings();
  readonly #endpoints: Endpoints;

  constructor(caller: EtcdCaller, endpoints: Endpoints) {
    this.#caller = caller;
    this.#endpoints = endpoints;
  }

  /** Returns the status of one member. It works without a leader. */
  async status(options?: MemberOptions): Promise<MemberStatus> {
    const manner = { operation: 'status', repeatable: true, leaderless: true, ...memberOf(options) };
    const status = await this.#caller.call(maintenanceMethods.Status, {}, options, manner);
    const { header, version, leader, raftTerm, raftIndex, raftAppliedIndex, dbSize, dbSizeInUse, isLearner } = status;
    return jsonReady({
      memberId: header?.memberId ?? 0n,
      revision: header?.revision ?? 0n,
      errors: [...status.errors],
      version,
      leader,
      raftTerm,
      raftIndex,
      raftAppliedIndex,
      dbSize,
      dbSizeInUse,
      isLearner,
    });
  }

  /** Returns the cluster's active alarms. */
  async alarms(options?: CallOptions): Promise<Alarm[]> {
    this.#options.check('maintenance.alarms', options);
    const fields = { action: GET, memberID: 0n, alarm: etcdserverpb.AlarmType.NONE };
    const manner = { operation: 'alarm list', repeatable: true };
    const { alarms } = await this.#caller.call(maintenanceMethods.Alarm, fields, options, manner);
    return alarms.map(({ memberID, alarm }) => {
      return jsonReady({ memberId: memberID, alarm: alarm === alarmTypes.noSpace ? 'noSpace' : 'corrupt' });
    });
  }

  /** Clears an alarm, so that writes are accepted again. */
  async disarm({ memberId, alarm }: Alarm, options?: CallOptions): Promise<void> {
    if (!Object.hasOwn(alarmTypes, alarm)) throw InvalidArgumentError.of('alarm', "'noSpace' or 'corrupt'", alarm);
    if (typeof memberId !== 'bigint') throw InvalidArgumentError.of('memberId', 'a bigint', memberId);
    this.#options.check('maintenance.disarm', options);
    const fields = { action: DEACTIVATE, memberID: memberId, alarm: alarmTypes[alarm] };
    await this.#caller.call(maintenanceMethods.Alarm, fields, options, { operation: 'alarm disarm', repeatable: true });
  }

  /**
   * Defragments one member, returning the space of compacted revisions to the file system. The member serves no
   * requests meanwhile.
   */
  async defragment(options?: MemberOptions): Promise<void> {
    const manner = { operation: 'defragment', repeatable: false, leaderless: true, ...memberOf(options) };
    await this.#caller.call(maintenanceMethods.Defragment, {}, options, manner);
  }

  /** Returns one member's hash of all keys up to a revision. Members with the same data return the same hash. */
  async hashKv(options?: MemberOptions & { readonly revision?: bigint | undefined }): Promise<{
    readonly hash: number;
    readonly hashRevision: bigint;
    readonly compactRevision: bigint;
  }> {
    const manner = { operation: 'hash', repeatable: true, leaderless: true, ...memberOf(options, ['revision']) };
    const fields = { revision: checkInt64(options?.revision ?? 0n, 'revision') };
    const { hash, hashRevision, compactRevision } = await this.#caller.call(
      maintenanceMethods.HashKV,
      fields,
      options,
      manner,
    );
    return jsonReady({ hash, hashRevision, compactRevision });
  }

  /** Transfers leadership to another member. `endpoint` must be the current leader's. */
  async moveLeader(targetId: bigint, options?: MemberOptions): Promise<void> {
    const manner = { operation: 'move leader', repeatable: false, ...memberOf(options) };
    await this.#caller.call(maintenanceMethods.MoveLeader, { targetID: checkInt64Like(targetId) }, options, manner);
  }

  /** Streams a backup of one member's data, in that server's format. Leaving the loop cancels the transfer. */
  async *snapshot(options?: MemberOptions): AsyncGenerator<OwnedBytes, void, undefined> {
    const { endpoint = this.#endpoints.inOrder()[0] as string } = memberOf(options);
    const caller = this.#caller;
    const { limits, release } = caller.begin(options, { isDrained: true });
    try {
      if (caller.tokens.missing) await caller.tokens.renew(undefined);
      const token = caller.tokens.current;
      try {
        return yield* this.#blobs(endpoint, limits);
      } catch (error) {
        // Retry once with a new token if the token was rejected. No data is repeated, because a member checks the token
        // before it sends anything.
        if (!(error instanceof EtcdError)) throw error;
        const { kind } = caller.judge({ code: StatusCode.UNKNOWN, message: error.text }, endpoint);
        if (kind !== 'authenticate') throw error;
      }
      await caller.tokens.renew(token);
      yield* this.#blobs(endpoint, limits);
    } finally {
      release();
    }
  }

  async *#blobs(
    endpoint: string,
    limits: CallLimits & { readonly signal: AbortSignal },
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const caller = this.#caller;
    const { path, request, response } = maintenanceMethods.Snapshot;
    const onEnd = (status: Status): void => {
      if (status.code === StatusCode.OK) return;
      limits.signal.throwIfAborted();
      if (status.code === StatusCode.DEADLINE_EXCEEDED) throw new DeadlineExceededError({ what: 'snapshot' });
      throw caller.judge(status, endpoint).reason;
    };
    const options = { ...limits, metadata: caller.metadata(true) };
    const messages = serverStream(this.#endpoints.channel(endpoint), path, request.encode({}), options, onEnd);
    for await (const bytes of messages) yield copyBytes(response.decode(bytes).blob);
  }
}

function memberOf(options: MemberOptions | undefined, more: readonly string[] = []): { endpoint?: string } {
  checkCallOptions(options, ['endpoint', ...more]);
  return options?.endpoint === undefined ? {} : { endpoint: parseEndpoint(options.endpoint, 'endpoint') };
}
