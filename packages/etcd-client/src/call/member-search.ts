import { kvMethods } from '@tikv-client/etcd-proto';
import type { Clock, Random } from '@tikv-client/runtime';
import type { Channel, Metadata } from '@tikv-client/http2';
import { judgeStatus } from './verdict.js';

export interface SearchDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Opens another channel to the same address. */
  readonly open: () => Channel;
  /** Returns the metadata of a health check. */
  readonly metadata: () => Metadata;
  /** Returns how long a search waits before its first check. */
  readonly delayMs: () => number;
}

export interface SearchOwner {
  /** Returns the channel that new calls use. */
  current(): Channel;
  /** Whether a request on that channel is waiting for its response. */
  isWaiting(): boolean;
  /** Takes over a channel whose member has passed the check. */
  moveTo(channel: Channel): void;
  /** Returns the channel to another address, if there is one and the current channel has streams that could use it. */
  alternative(): Channel | undefined;
  /** Ends those streams, so that they reopen at another address. */
  evictStreams(): void;
}

/** The least time that the current member gets to pass a check. */
const graceMs = 250;
/** The least timeout of a check. */
const checkTimeoutMs = 1_000;
/** The interval between new connections doubles from `firstIntervalMs` to `maxIntervalMs`, less up to half as jitter. */
const firstIntervalMs = 500;
const maxIntervalMs = 8_000;
/** After this long without a new connection, the interval starts from the beginning. */
const resetAfterMs = 30_000;
/** A connection that receives this much during a check is busy, and the check is probably queued behind that data. */
const busyBytes = 4_096;

/** Returns the request of a health check. */
export function healthCheck(): { readonly path: string; readonly bytes: Uint8Array } {
  const { path, request } = kvMethods.Range;
  const key = new TextEncoder().encode('health');
  return { path, bytes: request.encode(request.fromPartial({ key, countOnly: true })) };
}

/**
 * Looks for a working member behind one address, by opening one trial connection at a time.
 *
 * The health check is a linearizable read, as in `etcdctl endpoint health`. A member passes only if it has a leader and
 * applies its log. A trial connection is used only if its member passes and the current member then fails once more.
 * Nothing moves, therefore, if the whole cluster is down or slow. If the trial fails too, streams move to another
 * address that passes.
 */
export class MemberSearch {
  readonly #deps: SearchDeps;
  readonly #owner: SearchOwner;
  #isRunning = false;
  /** Whether `start` was called since the current round began. */
  #isWanted = false;
  #isClosed = false;
  #trial: Channel | undefined;
  #trialAt = -Infinity;
  #intervalMs = 0;
  #nextRoundAt = -Infinity;
  #wake: (() => void) | undefined;

  constructor(deps: SearchDeps, owner: SearchOwner) {
    this.#deps = deps;
    this.#owner = owner;
  }

  /** Checks the current member. If it fails, the search continues for as long as calls fail or wait. */
  start(): void {
    this.#isWanted = true;
    if (!this.#isRunning) void this.#run();
  }

  close(): void {
    this.#isClosed = true;
    this.#trial?.close();
    this.#wake?.();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    this.#nextRoundAt = Math.max(this.#nextRoundAt, this.#deps.clock.monotonic() + this.#deps.delayMs());
    while (this.#isWanted && !this.#isClosed) {
      await this.#waitUntil(this.#nextRoundAt);
      this.#isWanted = false;
      // `open` can throw, for example if a certificate cannot be read. Calls then stay on the current connection.
      const isOver = await this.#round().catch(() => false);
      this.#trial?.close();
      this.#trial = undefined;
      if (!isOver && this.#owner.isWaiting()) this.#isWanted = true;
    }
    this.#isRunning = false;
  }

  /** Resolves with false if the current member has failed and no other was found. */
  async #round(): Promise<boolean> {
    const { clock, random, open } = this.#deps;
    const current = this.#owner.current();
    const startedAt = clock.monotonic();
    this.#nextRoundAt = startedAt + firstIntervalMs;
    // A channel without a connection opens a new one by itself.
    if (current.state !== 'ready') return true;
    // The jitter spreads the new connections of all clients that notice the same election.
    const trialAt = startedAt + graceMs + random.below(graceMs);
    if (await this.#passes(current, trialAt)) return true;
    await this.#waitUntil(trialAt);
    if (this.#isClosed) return true;
    const intervalMs = this.#nextInterval();
    this.#nextRoundAt = startedAt + Math.max(firstIntervalMs, intervalMs - random.below(intervalMs / 2));
    const trial = open();
    this.#trial = trial;
    const timeoutMs = Math.max(checkTimeoutMs, intervalMs);
    const result = await this.#compare(trial, timeoutMs);
    if (result === 'better') {
      this.#trial = undefined;
      this.#isWanted = false;
      this.#owner.moveTo(trial);
    }
    if (result !== 'failed') return true;
    const other = this.#owner.alternative();
    if (other !== undefined && (await this.#compare(other, timeoutMs)) === 'better') this.#owner.evictStreams();
    return false;
  }

  /** Checks another channel, and then the current one again: the cluster may have recovered, or be slow everywhere. */
  async #compare(other: Channel, timeoutMs: number): Promise<'failed' | 'equal' | 'better'> {
    const { clock } = this.#deps;
    const startedAt = clock.monotonic();
    if (!(await this.#check(other, timeoutMs))) return 'failed';
    const now = clock.monotonic();
    const hasPassed = await this.#passes(this.#owner.current(), now + graceMs + (now - startedAt));
    return hasPassed || this.#isClosed ? 'equal' : 'better';
  }

  #nextInterval(): number {
    const now = this.#deps.clock.monotonic();
    const isFirst = now - this.#trialAt > resetAfterMs;
    this.#trialAt = now;
    this.#intervalMs = isFirst ? firstIntervalMs : Math.min(maxIntervalMs, this.#intervalMs * 2);
    return this.#intervalMs;
  }

  /**
   * Whether the current member passes a check by the time `until`. The request gets a longer timeout, because the
   * transport suspects a silent connection as soon as a call on it times out.
   */
  async #passes(current: Channel, until: number): Promise<boolean> {
    const received = current.bytesReceived;
    let result: boolean | undefined;
    let isLate = false;
    void this.#check(current, until - this.#deps.clock.monotonic() + checkTimeoutMs).then((hasPassed) => {
      result = hasPassed;
      if (!isLate) this.#wake?.();
    });
    await this.#waitUntil(until);
    isLate = true;
    return result ?? current.bytesReceived - received >= busyBytes;
  }

  #check(channel: Channel, timeoutMs: number): Promise<boolean> {
    const { clock, metadata } = this.#deps;
    const { path, bytes } = healthCheck();
    return new Promise((resolve) => {
      channel.unary(path, bytes, { deadline: clock.monotonic() + timeoutMs, metadata: metadata() }, (failure) =>
        // A member checks permissions only after it has caught up with its leader, so a rejection is a pass.
        resolve(failure === undefined || judgeStatus(failure, channel.address, false).kind === 'refuse'),
      );
    });
  }

  /** Waits without keeping the process alive. `#wake` ends the wait early. */
  async #waitUntil(time: number): Promise<void> {
    const { clock } = this.#deps;
    const ms = time - clock.monotonic();
    if (ms <= 0 || this.#isClosed) return;
    await new Promise<void>((resolve) => {
      const timer = clock.setTimer(ms, resolve);
      timer.unref();
      this.#wake = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
