import type { Member } from '@tikv-client/replication';
import type { Clock, Timer } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { ServerStream, ServerStreamHandlers } from '@tikv-client/transport';
import { timingSafeEqual } from 'node:crypto';
import { batchCost } from '../read/recent-batches.js';
import type { Timing } from '../sequencer/timing.js';
import type { TikvStore } from '../store/tikv-store.js';
import type { Update } from '../store/update.js';
import { FollowerSession } from './follower-session.js';
import type { FollowerSessionDeps } from './follower-session.js';
import { decodeFrame, decodeHello, encodeFrame, encodeMembers, encodeUpdate, frameKinds } from './messages.js';
import type { Frame } from './messages.js';

export interface FollowersDeps extends FollowerSessionDeps {
  readonly store: Pick<TikvStore, 'position' | 'tables'>;
  readonly clock: Clock;
  readonly timing: Timing;
  readonly self: Member;
  /** The secret in the store's owner row. A follower must present it to connect. */
  readonly secret: Uint8Array;
  readonly onMembers: (members: readonly Member[]) => void;
}

/**
 * The changes of a batch that takes more bytes of memory than this are not sent. Followers with watchers read those
 * changes from TiKV.
 */
const maxSentBatchCost = 4 * 1024 * 1024;

/**
 * A healthy follower sends a message between any two liveness checks. It counts as silent after this many checks
 * without a message.
 */
const maxSilentChecks = 3;

/** The front ends that follow one sequencer. They and the sequencer are the members of the cluster. */
export class Followers {
  readonly #deps: FollowersDeps;
  readonly #sessions = new Set<FollowerSession>();
  /**
   * Members that have no stream, and when each is dropped from the member list. They stay listed for a while, so that
   * clients that sync their endpoints do not forget them during a short disconnection.
   */
  readonly #absent = new Map<bigint, { readonly member: Member; readonly until: number }>();
  #timer: Timer;

  /** `known` are the members that the former sequencer had. */
  constructor(deps: FollowersDeps, known: readonly Member[]) {
    this.#deps = deps;
    for (const member of known) if (member.id !== deps.self.id) this.#markAbsent(member);
    this.#timer = this.#scheduleTick();
    this.#membersChanged();
  }

  isConnected(id: bigint): boolean {
    return [...this.#sessions].some(({ member }) => member.id === id);
  }

  /** Returns the IDs of the other members, by whether the sequencer has recently received a message from them. */
  contacts(): { readonly live: readonly bigint[]; readonly silent: readonly bigint[] } {
    const live = new Set<bigint>();
    const all = new Set(this.#absent.keys());
    for (const { member, silentChecks = 0 } of this.#sessions) {
      all.add(member.id);
      if (silentChecks < maxSilentChecks) live.add(member.id);
    }
    return { live: [...live], silent: [...all].filter((id) => !live.has(id)) };
  }

  /** Returns whether the sequencer is running, and is the one whose owner row has this secret. */
  accepts(presented: Uint8Array): boolean {
    const { secret, sequencer } = this.#deps;
    return presented.length === secret.length && timingSafeEqual(presented, secret) && sequencer.isOpen;
  }

  /** Serves a stream from another front end. */
  serve(stream: ServerStream): ServerStreamHandlers {
    let session: FollowerSession | undefined;
    let hasLeft = false;
    return {
      onMessage: (bytes) => {
        const frame = decodeFrame(bytes);
        if (session === undefined) session = this.#admit(frame, stream);
        else session.receive(frame);
      },
      onDrain: () => session?.drained(),
      onHalfClose: () => {
        hasLeft = true;
        if (session === undefined) stream.end();
        else session.finish();
      },
      onClose: () => {
        session?.closed();
        if (session !== undefined) this.#remove(session, hasLeft);
      },
    };
  }

  publish(update: Update): void {
    if (this.#sessions.size === 0) return;
    const isSmall = update.batch === undefined || batchCost(update.batch) <= maxSentBatchCost;
    let whole: Uint8Array | undefined;
    let brief: Uint8Array | undefined;
    for (const session of this.#sessions) {
      if (isSmall && !session.isFull) session.send((whole ??= updateFrame(update)));
      else session.send((brief ??= updateFrame({ ...update, batch: undefined })));
    }
  }

  /** Ends all streams. A sequencer that is shutting down first takes itself off the member list. */
  close(isLeaving: boolean): void {
    this.#timer.cancel();
    if (isLeaving) this.#membersChanged(false);
    const sessions = [...this.#sessions];
    this.#sessions.clear();
    for (const session of sessions) session.finish();
  }

  #admit({ kind, payload }: Frame, stream: ServerStream): FollowerSession {
    const { store } = this.#deps;
    const hello = kind === frameKinds.hello ? decodeHello(payload) : undefined;
    if (hello === undefined || !this.accepts(hello.secret)) throw notSequencer();
    const session = new FollowerSession(this.#deps, hello.member, stream);
    this.#sessions.add(session);
    this.#membersChanged();
    session.send(updateFrame({ position: store.position, tables: store.tables.rows }));
    return session;
  }

  #remove(session: FollowerSession, hasLeft: boolean): void {
    if (!this.#sessions.delete(session)) return;
    if (!hasLeft) this.#markAbsent(session.member);
    this.#membersChanged();
  }

  /**
   * Ends the streams of followers that have sent nothing for `stallMs`. A follower that still receives pings would
   * otherwise never notice that its own messages are lost.
   */
  #dropSilent(): void {
    const { probeMs, stallMs } = this.#deps.timing;
    for (const session of this.#sessions) {
      if (session.silentChecks === undefined || (session.silentChecks += 1) * probeMs <= stallMs) continue;
      session.abort(StatusCode.UNAVAILABLE, 'the sequencer receives nothing from this front end');
      this.#remove(session, false);
    }
  }

  #markAbsent(member: Member): void {
    this.#absent.set(member.id, { member, until: this.#deps.clock.monotonic() + this.#deps.timing.absentMs });
  }

  #membersChanged(withSelf = true): void {
    const { onMembers, self } = this.#deps;
    const present = [...(withSelf ? [self] : []), ...Array.from(this.#sessions, ({ member }) => member)];
    for (const { member } of this.#absent.values()) {
      // A restarted front end has a new ID and the same address.
      const isBack = present.some(({ id, peerUrls }) => id === member.id || peerUrls[0] === member.peerUrls[0]);
      if (isBack) this.#absent.delete(member.id);
    }
    const all = [...present, ...Array.from(this.#absent.values(), ({ member }) => member)];
    const members = [...new Map(all.map((member) => [member.id, member])).values()];
    members.sort((a, b) => (a.id < b.id ? -1 : 1));
    onMembers(members);
    this.#broadcast(encodeFrame(frameKinds.members, encodeMembers(members)));
  }

  #broadcast(message: Uint8Array): void {
    for (const session of this.#sessions) session.send(message);
  }

  #scheduleTick(): Timer {
    const { clock, sequencer, timing } = this.#deps;
    return clock.setTimer(timing.probeMs, () => {
      this.#timer = this.#scheduleTick();
      this.#dropSilent();
      this.#broadcast(encodeFrame(frameKinds.ping, Uint8Array.of(Number(sequencer.isFailing))));
      const { size } = this.#absent;
      for (const [id, { until }] of this.#absent) if (until <= clock.monotonic()) this.#absent.delete(id);
      if (this.#absent.size < size) this.#membersChanged();
    });
  }
}

/** The error for a stream to a front end that is not the sequencer which the caller has read from TiKV. */
export function notSequencer(): StatusError {
  return new StatusError(StatusCode.FAILED_PRECONDITION, 'the front end at this URL is not the sequencer of the store');
}

function updateFrame(update: Update): Uint8Array {
  return encodeFrame(frameKinds.update, encodeUpdate(update));
}
