import type { Member, ReplicationErrorCode } from '@tikv-client/replication';
import { fromJson, toJson } from '../model/bigint-json.js';
import type { MemberChange } from './member-change.js';

/** The attributes that a member publishes when it starts. */
export interface MemberAttributes {
  readonly id: bigint;
  readonly name: string;
  readonly clientUrls: readonly string[];
}

/**
 * The number of request IDs that are kept to detect duplicates. It exceeds the changes that can be in flight at once.
 */
const rememberedRequests = 64;

/** The members of a cluster according to the log. Every member applies and rejects the same changes. */
export class Membership {
  #members = new Map<bigint, Member>();
  #removed = new Set<bigint>();
  #requests: string[] = [];
  #sorted: readonly Member[] | undefined;

  /** Sorted by id. */
  get members(): readonly Member[] {
    this.#sorted ??= Object.freeze(Array.from(this.#members.values()).sort((a, b) => (a.id < b.id ? -1 : 1)));
    return this.#sorted;
  }

  get(id: bigint): Member | undefined {
    return this.#members.get(id);
  }

  /** Whether the ID belonged to a removed member. IDs are never reused. */
  wasRemoved(id: bigint): boolean {
    return this.#removed.has(id);
  }

  /**
   * Applies a change, or returns why it is rejected and leaves the members unchanged. `request` is the proposal's ID. A
   * change that seems lost is proposed again, so a non-empty ID that is among the last `rememberedRequests` is not
   * applied again.
   */
  apply(change: MemberChange, request: string): ReplicationErrorCode | 'repeated' | undefined {
    if (request !== '') {
      if (this.#requests.includes(request)) return 'repeated';
      this.#requests = [...this.#requests.slice(1 - rememberedRequests), request];
    }
    const rejection = this.#validate(change);
    if (rejection !== undefined) return rejection;
    this.#sorted = undefined;
    switch (change.kind) {
      case 'add':
        this.#set(change.member);
        return undefined;
      case 'promote':
        this.#set({ ...this.#members.get(change.id)!, isLearner: false });
        return undefined;
      case 'update':
        this.#set({ ...this.#members.get(change.id)!, peerUrls: change.peerUrls });
        return undefined;
      case 'remove':
        this.#members.delete(change.id);
        this.#removed.add(change.id);
        return undefined;
    }
  }

  /** Ignores the attributes of non-members. */
  setAttributes({ id, name, clientUrls }: MemberAttributes): void {
    const member = this.#members.get(id);
    if (member !== undefined) this.#set({ ...member, name, clientUrls });
  }

  encode(): string {
    return toJson({ members: this.members, removed: Array.from(this.#removed), requests: this.#requests });
  }

  static decode(encoded: string): Membership {
    const state = fromJson(encoded) as {
      readonly members: readonly Member[];
      readonly removed: readonly bigint[];
      readonly requests: readonly string[];
    };
    const membership = new Membership();
    for (const member of state.members) membership.#set(member);
    membership.#removed = new Set(state.removed);
    membership.#requests = Array.from(state.requests);
    return membership;
  }

  #set(member: Member): void {
    this.#members.set(member.id, Object.freeze(member));
    this.#sorted = undefined;
  }

  /** The checks are in etcd's order. */
  #validate(change: MemberChange): ReplicationErrorCode | undefined {
    const id = change.kind === 'add' ? change.member.id : change.id;
    if (this.#removed.has(id)) return 'member-not-found';
    const present = this.#members.get(id);
    if (change.kind === 'add') {
      if (present !== undefined) return 'member-exists';
      if (this.#isUsed(change.member.peerUrls, id)) return 'peer-url-exists';
      const learners = this.members.filter((member) => member.isLearner).length;
      return change.member.isLearner && learners >= change.maxLearners ? 'too-many-learners' : undefined;
    }
    if (present === undefined) return 'member-not-found';
    if (change.kind === 'promote' && !present.isLearner) return 'member-not-learner';
    if (change.kind === 'update' && this.#isUsed(change.peerUrls, id)) return 'peer-url-exists';
    return undefined;
  }

  #isUsed(urls: readonly string[], except: bigint): boolean {
    return this.members.some(({ id, peerUrls }) => id !== except && peerUrls.some((url) => urls.includes(url)));
  }
}
