import { clusterMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import { OptionWarnings, checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';

/** A member of the cluster. */
export interface Member {
  /** The member's ID. */
  readonly id: bigint;
  /** The member's name, or `''` until it has started. */
  readonly name: string;
  /** The URLs at which other members reach it. */
  readonly peerUrls: readonly string[];
  /** The URLs at which clients reach it. Empty until it has started. */
  readonly clientUrls: readonly string[];
  /** Whether the member is a learner, which replicates the data but does not vote. */
  readonly isLearner: boolean;
}

const nonIdempotent = (operation: string) => ({ operation, repeatable: false });

/** The API for cluster membership, available as `client.members`. */
export class Members {
  readonly #caller: EtcdCaller;
  readonly #options = new OptionWarnings();

  constructor(caller: EtcdCaller) {
    this.#caller = caller;
  }

  /** Returns all members. The read is linearizable. */
  async list(options?: CallOptions): Promise<Member[]> {
    checkCallOptions(options, []);
    const manner = { operation: 'member list', repeatable: true };
    return membersOf(await this.#caller.call(clusterMethods.MemberList, { linearizable: true }, options, manner));
  }

  /** Adds a member and returns its entry. Start it afterwards with `--initial-cluster-state existing`. */
  async add(
    peerUrls: readonly string[],
    options?: CallOptions & { readonly learner?: boolean | undefined },
  ): Promise<Member> {
    checkCallOptions(options, ['learner']);
    const fields = { peerURLs: urls(peerUrls), isLearner: options?.learner ?? false };
    const { member } = await this.#caller.call(clusterMethods.MemberAdd, fields, options, nonIdempotent('member add'));
    return memberOf(member as etcdserverpb.Member);
  }

  /** Removes a member and returns the remaining ones. */
  async remove(id: bigint, options?: CallOptions): Promise<Member[]> {
    this.#options.check('members.remove', options);
    const fields = { ID: checkInt64Like(id) };
    return membersOf(
      await this.#caller.call(clusterMethods.MemberRemove, fields, options, nonIdempotent('member remove')),
    );
  }

  /** Changes a member's peer URLs and returns all members. */
  async update(id: bigint, peerUrls: readonly string[], options?: CallOptions): Promise<Member[]> {
    this.#options.check('members.update', options);
    const fields = { ID: checkInt64Like(id), peerURLs: urls(peerUrls) };
    return membersOf(
      await this.#caller.call(clusterMethods.MemberUpdate, fields, options, nonIdempotent('member update')),
    );
  }

  /** Promotes a learner that has caught up to a voter, and returns all members. */
  async promote(id: bigint, options?: CallOptions): Promise<Member[]> {
    this.#options.check('members.promote', options);
    const fields = { ID: checkInt64Like(id) };
    return membersOf(
      await this.#caller.call(clusterMethods.MemberPromote, fields, options, nonIdempotent('member promote')),
    );
  }
}

/** Validates a member ID, which is an unsigned 64-bit integer. */
export function checkInt64Like(id: unknown): bigint {
  if (typeof id === 'bigint' && id > 0n && id < 1n << 64n) return id;
  return checkInt64(id, 'id', 1n);
}

function urls(peerUrls: unknown): string[] {
  if (Array.isArray(peerUrls) && peerUrls.length > 0 && peerUrls.every((url) => typeof url === 'string'))
    return peerUrls;
  throw InvalidArgumentError.of('peerUrls', "an array of URLs, such as ['http://10.0.0.1:2380']", peerUrls);
}

function membersOf({ members }: { readonly members: readonly etcdserverpb.Member[] }): Member[] {
  return members.map(memberOf);
}

function memberOf({ ID, name, peerURLs, clientURLs, isLearner }: etcdserverpb.Member): Member {
  return jsonReady({ id: ID, name, peerUrls: [...peerURLs], clientUrls: [...clientURLs], isLearner });
}
