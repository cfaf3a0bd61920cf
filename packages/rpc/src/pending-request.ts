import { AsyncResource } from 'node:async_hooks';
import type { TikvError } from '@tikv-client/errors';
import type { AnyCommand } from '@tikv-client/kvproto';
import type { DeadlineHandle } from '@tikv-client/runtime';
import type { Identified } from './pending-table.js';
import type { MessageBytes, SendDone, SendOptions } from './store-rpc.js';

/** An entry of the timer wheel that tracks all of a client's request deadlines. */
export interface Watched {
  /** Called when its timer expires. */
  expire(): void;
}

/** The owner of a pending request, which is notified when the request times out or is cancelled. */
export interface RequestHolder {
  expire(request: PendingRequest): void;
  abandon(request: PendingRequest): void;
}

/** `expired` means that it was dequeued after its deadline, and is about to be failed. */
export type RequestState = 'queued' | 'expired' | 'inFlight' | 'done';

/**
 * One request on a BatchCommands stream. The same object is stored in the table of pending requests, the outgoing
 * batch, the timer wheel and the list of requests that share its abort signal, so that a request costs one object and
 * no closure. It also carries its caller's async context, which the shared stream does not have.
 */
export class PendingRequest extends AsyncResource implements Identified, Watched {
  id = 0;
  state: RequestState = 'queued';
  /** `undefined` while it is not in the deadline wheel. */
  wheelHandle: DeadlineHandle | undefined = undefined;
  readonly command: AnyCommand;
  /** Released once it has been encoded, because the response may take long. */
  request: object;
  /** The absolute deadline, which applies even while data is being transferred. */
  readonly deadline: number;
  /** The inactivity timeout. */
  readonly silenceMs: number;
  /** Bytes that its connection had transferred at the last check, or -1 before the first. */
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
  handleEvent(): void {
    this.holder.abandon(this);
  }

  /** Calls the caller back. Call it once, after removing the request from its holder, the wheel and its signal. */
  complete(error: TikvError | undefined, response: unknown): void {
    this.state = 'done';
    this.runInAsyncScope(this.done, undefined, error, response);
  }
}
