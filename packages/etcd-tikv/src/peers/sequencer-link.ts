import { commandKind, decodeResult, Refusal } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import type { Member } from '@tikv-client/replication';
import { addressOfUrl } from '@tikv-client/replication/internal';
import { CallMap } from '@tikv-client/runtime';
import type { Clock, Timer } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, ClientStream, Transport } from '@tikv-client/transport';
import type { Owner } from '../format/head.js';
import { maxWaiting, tooManyRequests } from '../sequencer/proposal-queue.js';
import type { Proposal } from '../sequencer/proposal-queue.js';
import type { Route } from '../sequencer/route.js';
import { SharedRounds } from '../sequencer/shared-rounds.js';
import type { Timing } from '../sequencer/timing.js';
import type { Update } from '../store/update.js';
import {
  decodeFrame,
  decodeMembers,
  decodeUpdate,
  encodeFrame,
  encodeHello,
  followPath,
  frameKinds,
  maxMessageBytes,
} from './messages.js';
import type { Frame } from './messages.js';
import { decodeError } from './wire-errors.js';

export interface SequencerLinkDeps {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timing: Timing;
  readonly self: Member;
  /** Moves the local view of the store to the update's state. Returns false if the view is already newer. */
  readonly adopt: (update: Update) => boolean;
  readonly onMembers: (members: readonly Member[]) => void;
  /** Called with the first update. From then on the link takes calls. */
  readonly onOpen: (link: SequencerLink) => void;
}

interface Request {
  readonly bytes: number;
  readonly respond: (payload: Uint8Array) => void;
  readonly fail: (error: Error) => void;
  /** Called instead of `fail` if the sequencer has stopped without starting the request. */
  readonly reroute?: (() => void) | undefined;
}

/** A front end's stream to the sequencer. It is not reopened after it ends. */
export class SequencerLink implements Route {
  readonly sequencerId: bigint;
  readonly ended: Promise<void>;
  /** Why the link ended, unless the sequencer or this front end stopped in an orderly way. */
  problem: string | undefined;
  isFailing = false;
  readonly #deps: SequencerLinkDeps;
  readonly #channel: Channel;
  readonly #stream: ClientStream;
  readonly #requests = new CallMap<number, Request>();
  readonly #confirmations = new SharedRounds(async () => void (await this.#call(frameKinds.confirm)));
  #state: 'connecting' | 'open' | 'ended' = 'connecting';
  #onEnded!: () => void;
  #isLeaving = false;
  #nextId = 0;
  #pendingBytes = 0;
  /**
   * The number of liveness checks since the sequencer's last message. Counting checks instead of elapsed time ignores
   * periods in which this process was paused.
   */
  #silentChecks = 0;
  #timer: Timer;

  constructor(deps: SequencerLinkDeps, { memberId, peerUrl, secret }: Owner) {
    this.#deps = deps;
    this.sequencerId = memberId;
    this.ended = new Promise((resolve) => (this.#onEnded = resolve));
    this.#timer = this.#scheduleCheck();
    this.#channel = openPeerChannel(deps.transport, peerUrl);
    this.#stream = this.#channel.stream(
      followPath,
      { deadline: Infinity },
      {
        onMessage: (bytes) => this.#receive(bytes),
        onEnd: ({ code, message }) => this.#end(code === StatusCode.OK ? undefined : message, code === StatusCode.OK),
      },
    );
    this.#stream.send(encodeFrame(frameKinds.hello, encodeHello({ member: deps.self, secret })));
    this.#sendAlive();
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  /** How long the sequencer has sent nothing, in milliseconds. */
  get silentMs(): number {
    return this.#silentChecks * this.#deps.timing.probeMs;
  }

  submit(proposal: Proposal): void {
    const { data } = proposal;
    if (this.#isFull) return proposal.reject(tooManyRequests());
    proposal.started();
    const timeoutMs = Math.max(0, Math.floor(proposal.deadline - this.#deps.clock.monotonic()));
    this.#send(frameKinds.propose, data, timeoutMs, {
      bytes: data.length,
      respond: (payload) => proposal.resolve(decodeResult(commandKind(data), payload)),
      fail: (error) => (error instanceof Refusal ? proposal.resolve(error) : proposal.reject(error)),
      reroute: () => proposal.reroute(),
    });
  }

  confirm(): Promise<void> {
    return this.#confirmations.next();
  }

  /** Forwards a lease request, such as a renewal, to the sequencer, which tracks the leases' TTLs. */
  callLeaseKeeper(request: Uint8Array): Promise<Uint8Array> {
    return this.#isFull ? Promise.reject(tooManyRequests()) : this.#call(frameKinds.leaseRequest, request);
  }

  /** Asks the sequencer to remove this front end from the member list and to end the stream. */
  leave(): void {
    this.#isLeaving = true;
    this.#stream.end();
  }

  close(): void {
    this.#end(undefined, false);
  }

  get #isFull(): boolean {
    return this.#requests.size >= maxWaiting.commands || this.#pendingBytes >= maxWaiting.bytes;
  }

  #call(kind: number, payload?: Uint8Array): Promise<Uint8Array> {
    return new Promise((respond, fail) => {
      if (this.isOpen) this.#send(kind, payload, 0, { bytes: 0, respond, fail });
      else fail(connectionLost());
    });
  }

  #send(kind: number, payload: Uint8Array | undefined, timeoutMs: number, request: Request): void {
    this.#nextId = (this.#nextId + 1) >>> 0;
    this.#requests.set(this.#nextId, request);
    this.#pendingBytes += request.bytes;
    this.#stream.send(encodeFrame(kind, payload, this.#nextId, timeoutMs));
  }

  #sendAlive(): void {
    if (!this.#isLeaving) this.#stream.send(encodeFrame(frameKinds.alive));
  }

  #receive(bytes: Uint8Array): void {
    if (this.#state === 'ended') return;
    this.#silentChecks = 0;
    try {
      this.#handle(decodeFrame(bytes));
    } catch (error) {
      this.#end(`the sequencer sent an unusable message: ${String(error)}`, false);
    }
  }

  #handle({ kind, id, payload }: Frame): void {
    if (kind === frameKinds.members) {
      this.#deps.onMembers(decodeMembers(payload));
    } else if (kind === frameKinds.ping) {
      this.isFailing = payload[0] === 1;
    } else if (kind === frameKinds.update) {
      if (!this.#deps.adopt(decodeUpdate(payload))) return this.#end('the sequencer has been replaced', false);
      if (this.#state !== 'connecting') return;
      this.#state = 'open';
      this.#deps.onOpen(this);
    } else if (kind === frameKinds.response || kind === frameKinds.error) {
      const request = this.#requests.get(id);
      if (request === undefined) return;
      if (kind === frameKinds.response) request.respond(payload);
      else request.fail(decodeError(payload));
      this.#requests.delete(id);
      this.#pendingBytes -= request.bytes;
    }
  }

  #scheduleCheck(): Timer {
    const { clock, timing } = this.#deps;
    return clock.setTimer(timing.probeMs, () => {
      this.#silentChecks += 1;
      if (this.silentMs > timing.stallMs) return this.#end('the sequencer does not respond', false);
      this.#timer = this.#scheduleCheck();
      this.#sendAlive();
    });
  }

  /** `isComplete` means that the sequencer has responded to every command that it started. */
  #end(problem: string | undefined, isComplete: boolean): void {
    if (this.#state === 'ended') return;
    this.#state = 'ended';
    this.problem = problem;
    this.#timer.cancel();
    this.#channel.close();
    for (const { fail, reroute } of this.#requests.values()) {
      if (isComplete && reroute !== undefined) reroute();
      else fail(connectionLost());
    }
    this.#requests.clear();
    this.#onEnded();
  }
}

/** Opens a channel to another front end's peer port. */
export function openPeerChannel(transport: Transport, peerUrl: string): Channel {
  const { address, isSecure } = addressOfUrl(peerUrl);
  return transport.open(address, { maxReceiveBytes: maxMessageBytes, tls: isSecure ? {} : undefined });
}

function connectionLost(): ReplicationError {
  return new ReplicationError('timeout-leader-lost', 'the connection to the sequencer was lost');
}
