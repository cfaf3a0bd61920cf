import type { Clock, Logger } from '@tikv-client/runtime';
import { collectComplaints } from './complaints.js';
import type { Complaint, ComplaintDeps } from './complaints.js';
import type { Followers } from './followers.js';

/** The resources of a `MajorityCheck`. */
export interface MajorityCheckDeps extends ComplaintDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly followers: Pick<Followers, 'contacts'>;
  /**
   * Called once, with a front end that offers to take over, if more front ends are cut off from the sequencer than can
   * reach it. The sequencer counts as one that can.
   */
  readonly onOutnumbered: (heir: bigint) => void;
}

/**
 * Detects that most front ends cannot reach the sequencer. Each such front end writes a row to TiKV (a complaint). This
 * check compares their number with that of the connected front ends, including the sequencer.
 */
export class MajorityCheck {
  readonly #deps: MajorityCheckDeps;
  readonly #closing = new AbortController();
  #complaints: readonly Complaint[] = [];
  /** The timestamp since which the complaints have been a majority. */
  #outnumberedAt: bigint | undefined;

  constructor(deps: MajorityCheckDeps, epoch: bigint) {
    this.#deps = deps;
    void this.#run(epoch);
  }

  /**
   * Whether the sequencer may be about to be replaced by a majority that cannot reach it. Lease holders on that side
   * cannot renew until then.
   */
  get isInDoubt(): boolean {
    if (this.#outnumberedAt !== undefined) return this.#complaints.some(({ isCandidate }) => isCandidate);
    const { live, silent } = this.#deps.followers.contacts();
    const missing = new Set([...silent, ...this.#complaints.map(({ memberId }) => memberId)]);
    for (const id of live) missing.delete(id);
    return missing.size > 1 + live.length;
  }

  close(): void {
    this.#closing.abort();
  }

  async #run(epoch: bigint): Promise<void> {
    const { clock, logger, onOutnumbered, timing } = this.#deps;
    const { signal } = this.#closing;
    while (!signal.aborted) {
      try {
        await clock.sleep(timing.heartbeatMs, signal);
        const { complaints, readTs } = await collectComplaints(this.#deps, epoch);
        signal.throwIfAborted();
        const heir = this.#findHeir(complaints, readTs);
        if (heir !== undefined) return onOutnumbered(heir);
      } catch (error) {
        this.#complaints = [];
        this.#outnumberedAt = undefined;
        if (!signal.aborted) logger.warn('failed to look for front ends that are cut off', { error: String(error) });
      }
    }
  }

  /**
   * Returns the front end to hand over to, if any. The majority must have renewed its complaints since it was first
   * seen, because some front ends may have reconnected or stopped after they complained.
   */
  #findHeir(complaints: readonly Complaint[], readTs: bigint): bigint | undefined {
    this.#complaints = complaints;
    const since = this.#isMajority(complaints) ? (this.#outnumberedAt ?? readTs) : undefined;
    this.#outnumberedAt = since;
    const renewed = complaints.filter(({ writtenAt }) => since !== undefined && writtenAt > since);
    return this.#isMajority(renewed) ? renewed.find(({ isCandidate }) => isCandidate)?.memberId : undefined;
  }

  /**
   * A front end that complains counts as cut off even if it has a live stream, which may work in only one direction.
   */
  #isMajority(complaints: readonly Complaint[]): boolean {
    const { live } = this.#deps.followers.contacts();
    const side = live.filter((id) => !complaints.some(({ memberId }) => memberId === id));
    return complaints.length > 1 + side.length;
  }
}
