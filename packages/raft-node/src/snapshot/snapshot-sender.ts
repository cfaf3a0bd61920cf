import { createMessage } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import type { Logger } from '@tikv-client/runtime';
import type { LentSnapshot, Snapshots } from './snapshots.js';

export interface SnapshotSenderDeps {
  readonly snapshots: Pick<Snapshots, 'hold' | 'letGo'>;
  readonly logger: Logger;
  /** One that the member will take. */
  readonly snapshotFor: (member: bigint) => Promise<LentSnapshot>;
  readonly send: (message: Message, snapshot: LentSnapshot) => Promise<void>;
  /** Tells raft what came of it. */
  readonly report: (member: bigint, status: 'finish' | 'failure') => void;
  /** The part of the log that a member has; undefined when this one leads no more. */
  readonly matchOf: (member: bigint) => bigint | undefined;
}

/** Heartbeats until the log is kept no longer for a member that installs a snapshot: ten minutes by default. */
const longestInstallTicks = 6_000;

/** Sends snapshots to members that the log cannot help any more, and keeps the log for them until they have installed theirs. */
export class SnapshotSender {
  readonly #deps: SnapshotSenderDeps;
  /** Members that have been sent a snapshot and have not said yet that they have it. */
  readonly #installing = new Map<bigint, { readonly index: bigint; ticks: number }>();

  constructor(deps: SnapshotSenderDeps) {
    this.#deps = deps;
  }

  /** Takes a `MsgSnap`. Never rejects. */
  async send(message: Message): Promise<void> {
    const { snapshots, logger, snapshotFor, send, report } = this.#deps;
    const { to } = message;
    const { data, metadata } = message.snapshot!;
    this.#installing.delete(to);
    // Raft goes on after the one that it has heard of, whichever is sent.
    snapshots.hold(to, metadata.index);
    try {
      const snapshot = await snapshotFor(to);
      const { index, term, confState } = snapshot.head;
      await send(createMessage({ ...message, snapshot: { data, metadata: { index, term, confState } } }), snapshot);
      this.#installing.set(to, { index, ticks: 0 });
      report(to, 'finish');
    } catch (error) {
      snapshots.letGo(to);
      logger.warn('could not send a snapshot', { peer: to.toString(16), reason: String(error) });
      report(to, 'failure');
    }
  }

  /** To be called with every heartbeat's time. */
  tick(): void {
    for (const [member, one] of this.#installing) {
      const match = this.#deps.matchOf(member);
      one.ticks += 1;
      if (match !== undefined && match < one.index && one.ticks < longestInstallTicks) continue;
      this.#installing.delete(member);
      this.#deps.snapshots.letGo(member);
    }
  }
}
