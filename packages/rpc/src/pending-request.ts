import { AsyncResource } from 'node:async_hooks';
import type { TikvError } from '@tikv-client/errors';
import type { AnyCommand } from '@tikv-client/kvproto';
import type { DeadlineHandle } from '@tikv-client/runtime';
import type { Abortable } from './abort-groups.js';
import type { Identified } from './pending-table.js';
import type { MessageBytes, SendDone, SendOptions } from './store-rpc.js';

/** What the deadline wheel of a client watches. */
export interface Watched {
  /** Its time has come. */
  expire(): void;
}

/** Whoever holds a request while it waits, and is told when it must not wait any longer. */
export interface RequestHolder {
  expire(request: PendingRequest): void;
  abandon(request: PendingRequest): void;
}

/** `expired`: taken out of the queue too late, about to be told. */
export type RequestState = 'queued' | 'expired' | 'inFlight' | 'done';

/**
 * One request on its way through a BatchCommands stream. It is the entry of the pending table, the element of the frame,
 * the owner in the deadline wheel and the member of its signal's group, so that a request costs one object and no closure.
 * It also carries its caller's async context, which the shared stream does not have.
 */
export class PendingRequest extends AsyncResource implements Identified, Abortable, Watched {
  id = 0;
  state: RequestState = 'queued';
  /** Undefined: not watched. */
  wheelHandle: DeadlineHandle | undefined = undefined;
  readonly command: AnyCommand;
  /** Let go of once its frame is encoded: an answer may take long. */
  request: object;
  /** Its end, whatever moves. */
  readonly deadline: number;
  /** How long it waits while nothing moves. */
  readonly silenceMs: number;
  /** Bytes that its connection had moved when the request was looked at last; -1: not yet. */
  bytesSeen = -1;
  readonly signal: AbortSignal | undefined;
  readonly traffic: MessageBytes | undefined;
  readonly done: SendDone<unknown>;
  readonly holder: RequestHolder;

  constructor(
    holder: RequestHolder,
    command: AnyCommand,
    request: object,
    { deadline, silenceMs = Infinity, signal, traffic }: SendOptions,
    done: SendDone<unknown>,
  ) {
    super('StoreRequest');
    this.holder = holder;
    this.command = command;
    this.request = request;
    this.deadline = deadline;
    this.silenceMs = silenceMs;
    this.signal = signal;
    this.traffic = traffic;
    this.done = done;
  }

  expire(): void {
    this.holder.expire(this);
  }

  /** The caller's signal was aborted. */
  abandon(): void {
    this.holder.abandon(this);
  }

  /** Tells the caller. To be called once, after holder, wheel and signal have let go of the request. */
  complete(error: TikvError | undefined, response: unknown): void {
    this.state = 'done';
    this.runInAsyncScope(this.done, undefined, error, response);
  }
}
