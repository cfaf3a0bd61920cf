import type { Member, PeerHandler } from '@tikv-client/replication';
import { waitWithin } from '@tikv-client/runtime';
import type { ServerStream, ServerStreamHandlers, Transport } from '@tikv-client/transport';
import type { Head, Owner } from '../format/head.js';
import { EtcdStoreError } from '../format/store-error.js';
import { respondToChallenge } from '../peers/challenge.js';
import { complain } from '../peers/complaints.js';
import { Followers, notSequencer } from '../peers/followers.js';
import { MajorityCheck } from '../peers/majority-check.js';
import { decodeChallenge } from '../peers/messages.js';
import { SequencerLink } from '../peers/sequencer-link.js';
import { readOwnership } from '../read/ownership.js';
import type { LeaseTime } from '../sequencer/lease-time.js';
import { Sequencer } from '../sequencer/sequencer.js';
import type { SequencerDeps } from '../sequencer/sequencer.js';
import { release, takeOver } from '../sequencer/takeover.js';
import type { OpeningDeps } from '../sequencer/takeover.js';
import { Candidacy } from './candidacy.js';
import { SameStoreCheck } from './same-store.js';
import { SequencerCheck } from './sequencer-check.js';

export interface ElectionDeps extends Omit<SequencerDeps, 'onStop' | 'publish'>, OpeningDeps {
  readonly transport: Transport;
  readonly leaseTime: LeaseTime;
}

/** Receives the events of an election. */
export interface ElectionListener {
  /**
   * Called with the route to the sequencer (the local sequencer, or a stream to a remote one) when it opens, and with
   * `undefined` when it closes.
   */
  routeChanged(route: Sequencer | SequencerLink | undefined): void;
  /** Called once if the store can no longer be served. */
  failed(error: EtcdStoreError): void;
  readonly onLeaseRequest: PeerHandler;
}

/**
 * Keeps a front end connected to the sequencer. It makes this front end the sequencer if the store's head (its metadata
 * row) stops changing, or if the sequencer names this front end as its successor (`heir`). The election only decides
 * which front end does the work: TiKV's conflict detection keeps the store safe whatever the result.
 */
export class Election {
  /** The members, as the latest sequencer listed them. */
  members: readonly Member[] = [];
  readonly #deps: ElectionDeps;
  readonly #listener: ElectionListener;
  readonly #closing = new AbortController();
  readonly #candidacy: Candidacy;
  readonly #sameStore: SameStoreCheck;
  readonly #sequencerCheck: SequencerCheck;
  #sequencer: Sequencer | undefined;
  #majority: MajorityCheck | undefined;
  #followers: Followers | undefined;
  #link: SequencerLink | undefined;
  /** The highest batch number seen in the head, and the monotonic time from which a stall is measured. */
  #seen = { batch: -1, at: 0 };
  /** Settles when the latest takeover has ended, and has been undone if the front end is leaving. */
  #takeover: Promise<void> | undefined;
  /** The epoch whose sequencer cannot be reached, and when to report that through TiKV next. */
  #cutOff: { readonly epoch: bigint; complainAt: number } | undefined;
  #isLeaving = false;

  constructor(deps: ElectionDeps, listener: ElectionListener) {
    this.#deps = deps;
    this.#listener = listener;
    this.#candidacy = new Candidacy(deps.timing);
    this.#sameStore = new SameStoreCheck(deps);
    this.#sequencerCheck = new SequencerCheck({ ...deps, signal: this.#closing.signal });
  }

  start(self: Member): void {
    this.members = [self];
    void this.#run(self);
  }

  /** Serves a stream on the peer port. */
  serve(stream: ServerStream): ServerStreamHandlers {
    if (this.#followers === undefined) throw notSequencer();
    return this.#followers.serve(stream);
  }

  /** Serves the challenge RPC on the peer port. */
  async serveChallenge(request: Uint8Array): Promise<Uint8Array> {
    const { secret, name } = decodeChallenge(request);
    if (this.#followers?.accepts(secret) !== true) throw notSequencer();
    return respondToChallenge(this.#deps, name);
  }

  /** Makes a connected follower the sequencer. Returns false if there is no such follower. */
  handOver(heir: bigint): boolean {
    if (this.#followers?.isConnected(heir) !== true) return false;
    void this.#sequencer?.handOver(heir);
    return true;
  }

  /**
   * Leaves the cluster, so that the other front ends need not wait for a timeout. Gives up and closes after `stallMs`.
   */
  async leave(): Promise<void> {
    const { clock, timing } = this.#deps;
    this.#isLeaving = true;
    this.#closing.abort();
    const link = this.#link?.isOpen === true ? this.#link : undefined;
    link?.leave();
    const left = Promise.all([this.#sequencer?.handOver(0n), link?.ended, this.#takeover]);
    const deadline = clock.monotonic() + timing.stallMs;
    await waitWithin(left, clock, { deadline }, () => new Error('late')).catch(() => undefined);
    this.close();
  }

  close(): void {
    this.#closing.abort();
    this.#sequencer?.stop();
    this.#link?.close();
  }

  async #run(self: Member): Promise<void> {
    const { clock, logger, timing } = this.#deps;
    const { signal } = this.#closing;
    while (!signal.aborted) {
      let pauseMs = timing.retryMs;
      try {
        pauseMs = await this.#step(self);
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof EtcdStoreError) return this.#listener.failed(error);
        logger.warn('failed to find or become the sequencer', { error: String(error) });
        // The sequencer may have been unable to reach TiKV too, so restart the stall timer.
        this.#seen.at = clock.monotonic();
      }
      await clock.sleep(pauseMs, signal).catch(() => undefined);
    }
  }

  /** Follows or leads for as long as that works. Returns the pause before the next poll of the store. */
  async #step(self: Member): Promise<number> {
    const { clock, store, timing } = this.#deps;
    const found = await readOwnership(this.#deps);
    await this.#sameStore.verify(store.position, found);
    this.#closing.signal.throwIfAborted();
    if (found === undefined) return this.#lead(self, undefined);
    const { head, owner } = found;
    this.#saw(head);
    const isBackingOff = this.members.length > 1 && this.#candidacy.isBackingOff(clock.monotonic());
    const isStalled = clock.monotonic() - this.#seen.at >= (isBackingOff ? 2 : 1) * timing.stallMs;
    const isOwn = owner.memberId === self.id;
    const isHandedOver = owner.peerUrl === '';
    if (owner.memberId === 0n || isStalled || (isOwn && (isHandedOver || !isBackingOff))) return this.#lead(self, head);
    if (isOwn || isHandedOver) return timing.retryMs;
    this.#complainIfDue(self, head.epoch);
    // The check binds the secret to this store, and no other process accepts a stream with that secret. So it does not
    // matter if the address has changed hands by the time the stream opens.
    const isProved = await this.#sequencerCheck.passes(found).catch((error: unknown) => {
      // The check uses TiKV only after the sequencer has responded, so this front end is not cut off from it.
      this.#cutOff = undefined;
      throw error;
    });
    if (!isProved) return timing.retryMs;
    this.#closing.signal.throwIfAborted();
    return this.#follow(self, owner, head.epoch);
  }

  /** Reports through TiKV that the sequencer has been out of reach for `stallMs`, and repeats that while it lasts. */
  #complainIfDue({ id: memberId }: Member, epoch: bigint): void {
    const { clock, logger, timing } = this.#deps;
    const now = clock.monotonic();
    if (this.#cutOff?.epoch !== epoch) this.#cutOff = { epoch, complainAt: now + timing.stallMs };
    const cutOff = this.#cutOff;
    if (now < cutOff.complainAt) return;
    cutOff.complainAt = Infinity;
    void complain(this.#deps, { memberId, epoch, isCandidate: !this.#candidacy.isBackingOff(now) })
      .catch((error: unknown) => {
        if (this.#closing.signal.aborted) return;
        logger.warn('failed to report that the sequencer cannot be reached', { error: String(error) });
      })
      .then(() => (cutOff.complainAt = now + timing.heartbeatMs));
  }

  async #lead(self: Member, seen: Head | undefined): Promise<number> {
    const { clock, leaseTime, logger, timing } = this.#deps;
    const taking = takeOver(this.#deps, seen, { memberId: self.id, peerUrl: self.peerUrls[0]! });
    this.#takeover = taking
      .then(async (taken) => {
        if (taken !== undefined && this.#isLeaving) await release(this.#deps, taken.position.epoch, 0n);
      })
      .catch(() => undefined);
    const term = await taking;
    this.#closing.signal.throwIfAborted();
    if (term === undefined) return 0;
    const sequencer: Sequencer = new Sequencer(
      {
        ...this.#deps,
        leaseTime: {
          confirmed: () => {
            if (this.#majority?.isInDoubt !== true) leaseTime.confirmed();
          },
        },
        publish: (update) => followers.publish(update),
        onStop: () => {
          followers.close(this.#isLeaving);
          this.#majority?.close();
          this.#sequencer = this.#followers = this.#majority = undefined;
          this.#listener.routeChanged(undefined);
        },
      },
      term,
    );
    const followers: Followers = new Followers(
      {
        ...this.#deps,
        self,
        sequencer,
        secret: term.owner.secret,
        onLeaseRequest: this.#listener.onLeaseRequest,
        onMembers: (members) => (this.members = members),
      },
      this.members,
    );
    this.#sequencer = sequencer;
    this.#followers = followers;
    const { epoch, revision } = term.position;
    const onOutnumbered = (heir: bigint): void => {
      logger.warn('handing over, because most front ends cannot reach this one', { heir: heir.toString(16) });
      this.#candidacy.outnumbered(clock.monotonic());
      void sequencer.handOver(heir);
    };
    this.#majority = new MajorityCheck({ ...this.#deps, followers, onOutnumbered }, epoch);
    logger.info('became the sequencer', { epoch: Number(epoch), revision });
    this.#listener.routeChanged(sequencer);
    await sequencer.ended;
    if (sequencer.isExhausted) this.#candidacy.failed(clock.monotonic());
    // A sequencer that could not work gives the others time to take over.
    return sequencer.hasFailed ? timing.heartbeatMs : 0;
  }

  async #follow(self: Member, owner: Owner, epoch: bigint): Promise<number> {
    const { clock, logger, store, timing } = this.#deps;
    const fields = { sequencer: owner.memberId.toString(16), url: owner.peerUrl };
    let openedAt: number | undefined;
    const link = new SequencerLink(
      {
        ...this.#deps,
        self,
        adopt: (update) => {
          this.#saw(update.position);
          return store.adopt(update);
        },
        onMembers: (members) => (this.members = members),
        onOpen: (opened) => {
          openedAt = clock.monotonic();
          logger.info('following the sequencer', fields);
          this.#listener.routeChanged(opened);
        },
      },
      owner,
    );
    this.#link = link;
    await link.ended;
    this.#link = undefined;
    if (link.problem !== undefined) logger.warn('cannot reach the sequencer', { ...fields, error: link.problem });
    if (openedAt === undefined) return timing.retryMs;
    const lastMessageAt = clock.monotonic() - link.silentMs;
    this.#candidacy.followed(lastMessageAt - openedAt);
    this.#cutOff = { epoch, complainAt: lastMessageAt + timing.stallMs };
    this.#listener.routeChanged(undefined);
    return 0;
  }

  #saw({ batch }: Head): void {
    if (batch > this.#seen.batch) this.#seen = { batch, at: this.#deps.clock.monotonic() };
  }
}
