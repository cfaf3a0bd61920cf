import { commandKind, encodeResult } from '@tikv-client/etcd-server/internal';
import type { NextTurn } from '@tikv-client/etcd-server/internal';
import type { Member, PeerHandler } from '@tikv-client/replication';
import type { Clock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { ServerStream } from '@tikv-client/transport';
import type { Route } from '../sequencer/route.js';
import { encodeFrame, frameKinds } from './messages.js';
import type { Frame } from './messages.js';
import { encodeError } from './wire-errors.js';

export interface FollowerSessionDeps {
  readonly sequencer: Route;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly nextTurn: NextTurn;
  /** Serves a lease request, such as a renewal, that the follower forwards. */
  readonly onLeaseRequest: PeerHandler;
}

/** The bytes that may be queued for a follower that does not read, in addition to one large response. */
const maxBacklogBytes = 64 * 1024 * 1024;

/** The sequencer's end of the stream to one other front end. */
export class FollowerSession {
  readonly member: Member;
  /**
   * The number of liveness checks since the follower's last message. `undefined` if its liveness is not checked: it has
   * sent no `alive` frame (older releases send none), or the session is finishing.
   */
  silentChecks: number | undefined;
  readonly #deps: FollowerSessionDeps;
  readonly #stream: ServerStream;
  /** The bytes that were queued since the stream became full, or `undefined` while it is not. */
  #backlog: number | undefined;
  /** The number of commands that the sequencer has neither responded to nor rerouted. */
  #openCommands = 0;
  #isFinishing = false;
  #isClosed = false;

  constructor(deps: FollowerSessionDeps, member: Member, stream: ServerStream) {
    this.#deps = deps;
    this.member = member;
    this.#stream = stream;
  }

  get isFull(): boolean {
    return this.#backlog !== undefined;
  }

  send(message: Uint8Array): void {
    if (this.#isClosed) return;
    if (this.#backlog !== undefined && (this.#backlog += message.length) > maxBacklogBytes) {
      this.abort(StatusCode.RESOURCE_EXHAUSTED, 'this front end reads too slowly');
    } else if (!this.#stream.send(message)) {
      this.#backlog ??= 0;
    }
  }

  /** Ends the stream with an error status, without waiting for the pending responses. */
  abort(code: StatusCode, message: string): void {
    if (this.#isClosed) return;
    this.closed();
    this.#stream.end({ code, message });
  }

  drained(): void {
    this.#backlog = undefined;
  }

  closed(): void {
    this.#isClosed = true;
  }

  /**
   * Ends the stream once every submitted command has been responded to or rerouted. The status OK tells the follower
   * that commands without a response were not applied, so it can send them to the next sequencer.
   */
  finish(): void {
    this.#isFinishing = true;
    this.silentChecks = undefined;
    if (this.#openCommands > 0 || this.#isClosed) return;
    this.closed();
    this.#stream.end();
  }

  receive({ kind, id, timeoutMs, payload }: Frame): void {
    if (kind === frameKinds.alive || this.silentChecks !== undefined) this.silentChecks = 0;
    if (this.#isFinishing || this.#isClosed) return;
    const { onLeaseRequest, sequencer } = this.#deps;
    if (kind === frameKinds.propose) {
      this.#propose(id, timeoutMs, payload);
    } else if (kind === frameKinds.confirm) {
      // If the sequencer stops first, no response is sent: the follower fails the request when the stream ends.
      sequencer.confirm().then(
        () => this.#respond(id),
        () => undefined,
      );
    } else if (kind === frameKinds.leaseRequest) {
      void this.#respondLater(id, async () => onLeaseRequest(payload, this.member.id));
    }
  }

  #propose(id: number, timeoutMs: number, data: Uint8Array): void {
    const { clock, nextTurn, sequencer } = this.#deps;
    const settled = (): void => {
      this.#openCommands -= 1;
      if (this.#isFinishing) this.finish();
    };
    const reject = (error: Error): void => {
      this.#fail(id, error);
      settled();
    };
    const isClosed = (): boolean => this.#isClosed;
    this.#openCommands += 1;
    sequencer.submit({
      data,
      deadline: clock.monotonic() + timeoutMs,
      get isAbandoned() {
        return isClosed();
      },
      started: () => undefined,
      resolve: (result) => {
        if (result instanceof Error) return reject(result);
        void this.#respondLater(id, async () => encodeResult(commandKind(data), result, nextTurn)).then(settled);
      },
      reject,
      reroute: settled,
    });
  }

  async #respondLater(id: number, compute: () => Promise<Uint8Array>): Promise<void> {
    try {
      this.#respond(id, await compute());
    } catch (error) {
      this.#fail(id, error as Error);
    }
  }

  #respond(id: number, payload?: Uint8Array): void {
    this.send(encodeFrame(frameKinds.response, payload, id));
  }

  #fail(id: number, error: Error): void {
    this.send(encodeFrame(frameKinds.error, encodeError(error), id));
  }
}
