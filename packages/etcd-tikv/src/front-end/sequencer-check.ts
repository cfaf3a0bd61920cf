import type { Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import type { Owner } from '../format/head.js';
import { challenge } from '../peers/challenge.js';
import type { ChallengeDeps } from '../peers/challenge.js';
import { legacyChallenge } from '../peers/legacy-challenge.js';
import { openPeerChannel } from '../peers/sequencer-link.js';
import type { Ownership } from '../read/ownership.js';
import type { TikvStore } from '../store/tikv-store.js';

/** The resources of a `SequencerCheck`. */
export interface SequencerCheckDeps extends ChallengeDeps {
  readonly transport: Transport;
  readonly logger: Logger;
  readonly store: Pick<TikvStore, 'position'>;
}

/** The result of a check. `idle` means that a sequencer of 0.3 or 0.4 has committed nothing to this store for too long. */
type Finding = 'found' | 'missed' | 'idle' | 'undecided';

const evidence = {
  missed: 'it does not find a row that this front end has just written',
  idle: 'it is running, and commits nothing here',
};

/**
 * Decides whether a front end may follow the sequencer in its store's owner row. In a copy of a store, that row names
 * the sequencer of the original, and has its secret.
 */
export class SequencerCheck {
  readonly #deps: SequencerCheckDeps;
  /** The head's batch number when a sequencer of 0.3 or 0.4 first responded, and the time. */
  #first: { readonly batch: number; readonly at: number } | undefined;
  /** The head's batch number when a sequencer last failed the check. The next check waits until the head has moved. */
  #rejectedBatch: number | undefined;

  constructor(deps: SequencerCheckDeps) {
    this.#deps = deps;
  }

  /**
   * Returns whether the owner has just proved that it serves this store. Logs the reason if it cannot.
   * @throws TiKV's error if this front end cannot write the challenge
   */
  async passes({ head: { batch }, owner }: Ownership): Promise<boolean> {
    const { logger, signal } = this.#deps;
    if (batch === this.#rejectedBatch) return false;
    const fields = { sequencer: owner.memberId.toString(16), url: owner.peerUrl };
    try {
      const finding = (await this.#check(owner)) ?? (await this.#checkLegacy(owner, batch));
      if (finding === 'missed' || finding === 'idle') {
        this.#rejectedBatch = batch;
        const message = 'not following the sequencer, because this store seems to be a copy of its store';
        logger.warn(message, { ...fields, evidence: evidence[finding] });
      }
      return finding === 'found';
    } catch (error) {
      if (!(error instanceof StatusError) || signal.aborted) throw error;
      logger.warn('cannot reach the sequencer', { ...fields, error: error.status.message });
      return false;
    }
  }

  /** Returns `undefined` if the peer runs a release without the challenge RPC. */
  async #check({ peerUrl, secret }: Owner): Promise<Finding | undefined> {
    const channel = openPeerChannel(this.#deps.transport, peerUrl);
    try {
      return (await challenge(this.#deps, channel, secret)) ? 'found' : 'missed';
    } catch (error) {
      if (error instanceof StatusError && error.status.code === StatusCode.UNIMPLEMENTED) return undefined;
      throw error;
    } finally {
      channel.close();
    }
  }

  /**
   * The legacy challenge shows in the peer's member list for a moment. A front end that has not served the store yet
   * therefore waits until the head moves, which it does not in a copy at rest.
   */
  async #checkLegacy(owner: Owner, batch: number): Promise<Finding> {
    const { clock, store, timing } = this.#deps;
    this.#first ??= { batch, at: clock.monotonic() };
    if (store.position.batch === 0 && batch === this.#first.batch) {
      return clock.monotonic() - this.#first.at < 2 * timing.heartbeatMs ? 'undecided' : 'idle';
    }
    return (await legacyChallenge(this.#deps, owner)) ? 'found' : 'missed';
  }
}
