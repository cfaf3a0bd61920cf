import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { anonymous } from '../store/auth/auth-table.js';
import { Refusal } from '../store/etcd-errors.js';
import { unbounded } from './call-context.js';
import type { CallContext } from './call-context.js';
import { memoryBudget, memoryNeeded } from './memory-budget.js';
import type { ByMemory } from './memory-budget.js';
import { command } from './served-member.js';
import type { ServedMember } from './served-member.js';

/** The log line of each limit. */
const causes = {
  quota: {
    message: 'raising NOSPACE: the data has reached the space quota',
    remedy: 'delete keys, compact and defragment, or raise --quota-backend-bytes; then disarm the alarm',
  },
  heap: {
    message: 'raising NOSPACE: the data has reached its share of the JavaScript heap',
    remedy: 'delete keys and compact, or raise --max-old-space-size in NODE_OPTIONS; then disarm the alarm',
  },
  process: {
    message: 'raising NOSPACE: the data has reached its share of the memory limit',
    remedy: 'delete keys and compact, raise the memory limit, or use --engine=rocksdb; then disarm the alarm',
  },
} as const;

/** A limit that the store has reached. */
interface Shortage {
  readonly cause: keyof typeof causes;
  readonly neededBytes: number;
  readonly budgetBytes: number;
}

/**
 * Enforces the space quota (`--quota-backend-bytes`) and the memory budget. Members may have different limits, so each
 * checks its own and proposes the NOSPACE alarm. Applying an entry depends only on that alarm.
 */
export class Quota {
  readonly #member: ServedMember;
  readonly #budget: ByMemory;
  #isChecking = false;
  #pendingAlarms = 0;

  constructor(member: ServedMember) {
    this.#member = member;
    this.#budget = memoryBudget(member.options);
    member.store.throttleWhen?.(() => this.#memoryShortage(0) !== undefined);
    const shortage = this.#memoryShortage(0);
    if (shortage !== undefined)
      this.#warn('the data exceeds the memory budget, so writes will raise NOSPACE', shortage);
  }

  /**
   * Checks a write that needs `cost` more bytes, before it is proposed.
   * @returns `undefined` if the write fits, and otherwise a promise to await.
   * @throws Refusal `no-space`, after raising the NOSPACE alarm, which makes all members reject writes that need space
   */
  admit(cost: number, call: CallContext): Promise<void> | undefined {
    const shortage = cost > 0 ? this.#shortage(this.#member.store.bytes, cost) : undefined;
    return shortage === undefined ? undefined : this.#rejectIfFull(shortage, cost, call);
  }

  async #rejectIfFull(found: Shortage, cost: number, call: CallContext): Promise<void> {
    const { store } = this.#member;
    // Memory may be about to be freed by entries that this member has not applied, and space by a running compaction.
    if (found.cause !== 'quota') await this.#member.catchUp(call);
    if (!this.#hasAlarm()) await store.compacted();
    const shortage = this.#shortage(store.bytes, cost);
    if (shortage === undefined) return;
    // A compaction keeps the tombstones of its own revision. Only a write can make the later revision that frees them.
    const { revision, compactRevision } = store.state.keys;
    if (shortage.cause !== 'quota' && compactRevision === revision && !this.#hasAlarm()) return;
    await this.#raise(shortage, call);
    throw new Refusal('no-space');
  }

  /**
   * Checks the limits after a put or a lease grant has been applied. `admit` is not enough: the write may have come
   * through a member with larger limits, or many writes may have passed that check at once.
   */
  grew(): void {
    if (this.#isChecking || this.#unreported() === undefined) return;
    this.#isChecking = true;
    void this.#raiseIfFull().finally(() => (this.#isChecking = false));
  }

  #shortage(storedBytes: number, cost: number): Shortage | undefined {
    const { options } = this.#member;
    if (options.quotaBytes >= 0 && storedBytes + cost >= options.quotaBytes) {
      return { cause: 'quota', neededBytes: storedBytes + cost, budgetBytes: options.quotaBytes };
    }
    return this.#memoryShortage(cost);
  }

  #memoryShortage(cost: number): Shortage | undefined {
    const { memory } = this.#member.store;
    if (memory === undefined) return undefined;
    const needed = memoryNeeded(memory);
    const cause = needed.heap + cost >= this.#budget.heap ? 'heap' : 'process';
    const [neededBytes, budgetBytes] = [needed[cause] + cost, this.#budget[cause]];
    return neededBytes < budgetBytes ? undefined : { cause, neededBytes, budgetBytes };
  }

  /**
   * Returns the shortage for which no alarm is active. It uses `bytesInUse` instead of the allocated size. Replaying the
   * Raft log raises the allocated size to its historical peak, which would raise the alarm again.
   */
  #unreported(): Shortage | undefined {
    return this.#hasAlarm() ? undefined : this.#shortage(this.#member.store.bytesInUse, 0);
  }

  #hasAlarm(): boolean {
    return this.#member.store.state.alarms.has(rpc.AlarmType.NOSPACE);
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
    const shortage = this.#unreported();
    if (shortage !== undefined) await this.#raise(shortage, call);
  }

  #warn(message: string, { cause, neededBytes, budgetBytes }: Shortage): void {
    const { remedy } = causes[cause];
    this.#member.logger.warn(message, { 'needed-bytes': neededBytes, 'budget-bytes': budgetBytes, remedy });
  }

  /** Proposes the alarm. A failure is ignored, because the client gets the same error either way. */
  async #raise(shortage: Shortage, call: CallContext): Promise<void> {
    if (this.#pendingAlarms === 0 && !this.#hasAlarm()) this.#warn(causes[shortage.cause].message, shortage);
    const alarm = {
      action: rpc.AlarmRequest_AlarmAction.ACTIVATE,
      memberID: this.#member.backend.status.memberId,
      alarm: rpc.AlarmType.NOSPACE,
    };
    this.#pendingAlarms += 1;
    await this.#member.propose(command('alarm', alarm), call, anonymous).catch(() => undefined);
    this.#pendingAlarms -= 1;
  }
}
