import { maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Clock, Timer } from '@tikv-client/runtime';
import type { Channel, Metadata, RpcOptions, UnaryDone } from '@tikv-client/http2';
import { judgeStatus } from './verdict.js';

export interface HedgingDeps {
  readonly clock: Clock;
  /** How long a call may go without a response before it is sent again. */
  readonly stallMs: number;
  /** Returns the metadata of a status request. */
  readonly metadata: () => Metadata;
}

interface Waiting {
  dueAt: number;
  readonly waitMs: number;
  /** Cleared when the wait ends, because V8 can keep a deleted entry of a `Set` alive until a full collection. */
  sendCopies: (() => void) | undefined;
}

/** Two requests in a row reach different members of a round robin, so one bad member cannot get both. */
const copiesAtOnce = 2;
const maxCopies = 4;
const probeRequests = 3;
const probeTimeoutMs = 500;
/** How long the result of a probe is reused. */
const probeValidMs = 1_000;

/**
 * Hedges idempotent calls on one connection, for proxies that pick a member for each call.
 *
 * A stalled call is sent again only if a probe shows that the connection leads to several members. Copies would only
 * add to the load of a single slow member.
 */
export class ProxyHedging {
  readonly #channel: Channel;
  readonly #deps: HedgingDeps;
  /** The calls whose response has not begun. */
  readonly #waiting = new Set<Waiting>();
  /** One timer for all calls, because a timer for each would cost CPU on every call. */
  #timer: Timer | undefined;
  #timerAt = Infinity;
  #probe: { readonly at: number; readonly result: Promise<boolean> } | undefined;

  constructor(channel: Channel, deps: HedgingDeps) {
    this.#channel = channel;
    this.#deps = deps;
  }

  /** Like `Channel.unary`. The call ends with its first request, or earlier with a member's response to a copy. */
  unary(path: string, request: Uint8Array, given: RpcOptions, done: UnaryDone): () => void {
    const channel = this.#channel;
    const { clock, stallMs } = this.#deps;
    if (stallMs === Infinity) return channel.unary(path, request, given, done);
    let isOver = false;
    /** The functions that cancel the request and its copies, once there are copies. */
    let cancels: (() => void)[] | undefined;
    const finish: UnaryDone = (failure, response) => {
      if (isOver) return;
      isOver = true;
      this.#endWait(call);
      cancels?.forEach((cancelOne) => cancelOne());
      done(failure, response);
    };
    const onMetadata: RpcOptions['onMetadata'] = (metadata) => {
      this.#endWait(call);
      given.onMetadata?.(metadata);
    };
    const sendCopies = (): void => {
      const onCopy: UnaryDone = (failure, response) => {
        const kind = failure && judgeStatus(failure, channel.address, false).kind;
        if (kind === undefined || kind === 'refuse') finish(failure, response);
      };
      cancels ??= [cancel];
      for (let copy = 0; copy < copiesAtOnce; copy++) cancels.push(channel.unary(path, request, given, onCopy));
      if (cancels.length > maxCopies) this.#endWait(call);
    };
    const now = clock.monotonic();
    const waitMs = Math.min(stallMs, (given.deadline - now) / 2);
    const call: Waiting = { dueAt: now + waitMs, waitMs, sendCopies };
    this.#waiting.add(call);
    this.#wakeAt(call.dueAt);
    const cancel = channel.unary(path, request, { ...given, onMetadata }, finish);
    return cancel;
  }

  close(): void {
    this.#timer?.cancel();
  }

  #endWait(call: Waiting): void {
    this.#waiting.delete(call);
    call.sendCopies = undefined;
  }

  #wakeAt(time: number): void {
    if (time >= this.#timerAt || this.#channel.state === 'closed') return;
    const { clock } = this.#deps;
    this.#timer?.cancel();
    this.#timerAt = time;
    this.#timer = clock.setTimer(Math.max(1, Math.ceil(time - clock.monotonic())), () => void this.#hedge());
    this.#timer.unref();
  }

  async #hedge(): Promise<void> {
    const now = this.#deps.clock.monotonic();
    const due = [...this.#waiting].filter(({ dueAt }) => dueAt <= now);
    for (const call of due) call.dueAt = now + call.waitMs;
    this.#timerAt = Infinity;
    for (const { dueAt } of this.#waiting) this.#wakeAt(dueAt);
    if (due.length === 0 || this.#channel.state !== 'ready') return;
    if (this.#probe === undefined || now - this.#probe.at >= probeValidMs)
      this.#probe = { at: now, result: reachesSeveralMembers(this.#channel, this.#deps) };
    if (!(await this.#probe.result)) return;
    for (const call of due) call.sendCopies?.();
  }
}

/** Whether simultaneous status requests have different outcomes: two member IDs, or a response and a silence. */
function reachesSeveralMembers(channel: Channel, { clock, metadata }: HedgingDeps): Promise<boolean> {
  const { path, request } = maintenanceMethods.Status;
  const outcomes = new Set<bigint | number>();
  let pending = probeRequests;
  return new Promise((resolve) => {
    // The requests are cancelled, because the transport would suspect the connection if they timed out.
    const end = (): void => cancels.forEach((cancel) => cancel());
    const timer = clock.setTimer(probeTimeoutMs, end);
    const cancels = Array.from({ length: probeRequests }, () =>
      channel.unary(path, request.encode({}), { deadline: Infinity, metadata: metadata() }, (failure, response) => {
        outcomes.add(failure?.code ?? memberOf(response as Uint8Array));
        pending -= 1;
        if (pending === 0) timer.cancel();
        if (pending === 0 || outcomes.size > 1) resolve(outcomes.size > 1);
      }),
    );
  });
}

function memberOf(status: Uint8Array): bigint {
  try {
    return maintenanceMethods.Status.response.decode(status).header?.memberId ?? 0n;
  } catch {
    return 0n;
  }
}
