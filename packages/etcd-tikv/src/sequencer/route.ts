import type { Proposal } from './proposal-queue.js';

/** A front end's route to the sequencer: the sequencer itself, or a stream to it. */
export interface Route {
  /** The sequencer's member ID. */
  readonly sequencerId: bigint;
  /** False once the route has ended. It then takes no more calls. */
  readonly isOpen: boolean;
  /** Whether the sequencer is failing to commit the writes that it receives. */
  readonly isFailing: boolean;
  /** Resolves when the route has ended. */
  readonly ended: Promise<void>;
  submit(proposal: Proposal): void;
  /**
   * Resolves when this front end's view of the store includes every write that was acknowledged before the call.
   * Rejects only if the route ends first.
   */
  confirm(): Promise<void>;
}
