import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { anonymous } from '../store/auth/auth-table.js';
import type { Change } from '../store/mvcc/key-value-store.js';
import { Refusal } from '../store/etcd-errors.js';
import { command, unbounded } from './served-member.js';
import type { CallContext, ServedMember } from './served-member.js';

/** Enforces the space quota (`--quota-backend-bytes`). */
export class Quota {
  readonly #member: ServedMember;
  #isRaising = false;

  constructor(member: ServedMember) {
    this.#member = member;
  }

  /** Returns whether `cost` more bytes would exceed the quota. */
  isExceededBy(cost: number): boolean {
    const { store, options } = this.#member;
    return cost > 0 && options.quotaBytes >= 0 && store.bytes + cost >= options.quotaBytes;
  }

  /**
   * Raises the NOSPACE alarm, which makes all members reject writes that need space, and rejects this call.
   * @throws Refusal `no-space`, always
   */
  async rejectWrite(call: CallContext): Promise<never> {
    await this.#raise(call);
    throw new Refusal('no-space');
  }

  /**
   * Checks the quota after a write has been applied. The check before proposing is not enough: the write may have come
   * through a member with a larger quota, or many writes may have passed that check at once.
   */
  changed(changes: readonly Change[]): void {
    if (!this.#isFull() || this.#isRaising || changes.every(({ deleted }) => deleted)) return;
    this.#isRaising = true;
    void this.#raiseIfFull().finally(() => (this.#isRaising = false));
  }

  /**
   * Uses `bytesInUse` instead of the allocated size. Replaying the Raft log raises the allocated size to its historical
   * peak, which would raise the alarm again.
   */
  #isFull(): boolean {
    const { options, store } = this.#member;
    return (
      options.quotaBytes >= 0 &&
      store.bytesInUse >= options.quotaBytes &&
      !store.state.alarms.has(rpc.AlarmType.NOSPACE)
    );
  }

  async #raiseIfFull(): Promise<void> {
    const call = unbounded();
    try {
      // Later entries may free space, so apply them and let their compactions complete before checking again.
      await this.#member.catchUp(call);
      await this.#member.store.compacted();
    } catch {
      // The next write checks again.
      return;
    }
    if (this.#isFull()) await this.#raise(call);
  }

  /** Proposes the alarm. A failure is ignored, because the client gets the same error either way. */
  async #raise(call: CallContext): Promise<void> {
    const alarm = {
      action: rpc.AlarmRequest_AlarmAction.ACTIVATE,
      memberID: this.#member.backend.status.memberId,
      alarm: rpc.AlarmType.NOSPACE,
    };
    await this.#member.propose(command('alarm', alarm), call, anonymous).catch(() => undefined);
  }
}
