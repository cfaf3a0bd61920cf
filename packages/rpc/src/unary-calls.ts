import { BodyMissingError, StoreLimitError, TikvError } from '@tikv-client/errors';
import type { AnyCommand } from '@tikv-client/kvproto';
import type { DeadlineHandle } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, ChannelOptions, Status } from '@tikv-client/transport';
import type { ConnectionDeps, ConnectionPlace } from './connection-parts.js';
import { failureAt, textOf } from './connection-parts.js';
import type { Watched } from './pending-request.js';
import type { SendDone, SendOptions } from './store-rpc.js';

/** Bytes that a connection must transfer between two checks to count as making progress. */
const progressBytes = 16 * 1024;

/** Unary calls over one channel to a store. */
export class UnaryCalls {
  readonly #deps: ConnectionDeps;
  readonly #place: ConnectionPlace;
  readonly #channelOptions: ChannelOptions;
  /** Whether traffic on the channel counts as progress for its calls. */
  readonly #transfers: boolean;
  #channel: Channel | undefined;
  #closing: ((sent: boolean) => TikvError) | undefined;
  #inFlight = 0;

  constructor(deps: ConnectionDeps, place: ConnectionPlace, channelOptions: ChannelOptions, transfers: boolean) {
    this.#deps = deps;
    this.#place = place;
    this.#channelOptions = channelOptions;
    this.#transfers = transfers;
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  get channel(): Channel | undefined {
    return this.#channel;
  }

  /** Returns the channel, opening it if needed. Throws if the transport rejects the address or the options. */
  open(): Channel {
    this.#channel ??= this.#deps.transport.open(this.#place.address, this.#channelOptions);
    return this.#channel;
  }

  send(command: AnyCommand, request: object, options: SendOptions, done: SendDone<unknown>): void {
    const { settings, clock, wheel } = this.#deps;
    const reject = (error: TikvError): void => queueMicrotask(() => done(error, undefined));
    let bytes: Uint8Array;
    try {
      bytes = command.request.encode(request);
    } catch (cause) {
      const text = `${command.name} cannot be encoded: ${textOf(cause)}`;
      return reject(failureAt(this.#place, StatusCode.INVALID_ARGUMENT, text, false, cause));
    }
    if (this.#inFlight >= settings.maxPendingPerConnection) {
      return reject(new StoreLimitError(this.#place.address, settings.maxPendingPerConnection));
    }
    let channel: Channel;
    try {
      channel = this.open();
    } catch (cause) {
      return reject(notOpened(this.#place, cause));
    }
    this.#inFlight++;
    const { signal, silenceMs = Infinity, traffic } = options;
    if (traffic !== undefined) traffic.sent += bytes.length;
    const quietAt = Math.min(options.deadline, clock.monotonic() + silenceMs);
    const watch = this.#transfers && quietAt < options.deadline ? new Watch(this.#deps, channel, options) : undefined;
    const cancel = channel.unary(
      command.path,
      bytes,
      {
        deadline: watch === undefined ? quietAt : options.deadline,
        signal,
        metadata: this.#place.metadata,
        checkConnection: command.access === 'write',
      },
      (failure, response) => {
        this.#inFlight--;
        if (watch?.handle !== undefined) wheel.remove(watch.handle);
        if (traffic !== undefined) traffic.received += response?.length ?? 0;
        this.#finish(command, watch?.silent === true ? silence : failure, response, done);
      },
    );
    watch?.start(quietAt, cancel);
  }

  /** Fails the calls in flight with the error that `error` creates. */
  close(error: (sent: boolean) => TikvError): void {
    this.#closing = error;
    this.#channel?.close();
  }

  #finish(
    command: AnyCommand,
    failure: Status | undefined,
    response: Uint8Array | undefined,
    done: SendDone<unknown>,
  ): void {
    const place = this.#place;
    if (this.#closing !== undefined) return done(this.#closing(failure?.unsent !== true), undefined);
    if (failure !== undefined) {
      return done(failureAt(place, failure.code, failure.message, failure.unsent !== true), undefined);
    }
    if (response === undefined) return done(new BodyMissingError(command.name, place.address), undefined);
    let decoded: unknown;
    try {
      decoded = command.response.decode(response);
    } catch (cause) {
      const text = `malformed response to ${command.name}: ${textOf(cause)}`;
      return done(failureAt(place, StatusCode.INTERNAL, text, true, cause), undefined);
    }
    done(undefined, decoded);
  }
}

const silence: Status = { code: StatusCode.DEADLINE_EXCEEDED, message: 'the response stalled' };

/** Cancels a call once its connection has made no progress for `silenceMs`. */
class Watch implements Watched {
  handle: DeadlineHandle | undefined = undefined;
  silent = false;
  readonly #deps: ConnectionDeps;
  readonly #channel: Channel;
  readonly #deadline: number;
  readonly #silenceMs: number;
  #seen: number;
  #cancel: (() => void) | undefined = undefined;

  constructor(deps: ConnectionDeps, channel: Channel, { deadline, silenceMs = Infinity }: SendOptions) {
    this.#deps = deps;
    this.#channel = channel;
    this.#deadline = deadline;
    this.#silenceMs = silenceMs;
    this.#seen = channel.bytesReceived + channel.bytesSent;
  }

  start(quietAt: number, cancel: () => void): void {
    this.#cancel = cancel;
    this.handle = this.#deps.wheel.add(quietAt, this);
  }

  expire(): void {
    this.handle = undefined;
    const { clock, wheel } = this.#deps;
    const now = clock.monotonic();
    // The transport enforces the deadline.
    if (now >= this.#deadline) return;
    const moved = this.#channel.bytesReceived + this.#channel.bytesSent;
    // After a reconnect, the counters restart from 0.
    if (Math.abs(moved - this.#seen) >= progressBytes) {
      this.#seen = moved;
      this.handle = wheel.add(Math.min(this.#deadline, now + this.#silenceMs), this);
      return;
    }
    this.silent = true;
    this.#cancel?.();
  }
}

/** The error for a channel whose address or options the transport rejected. */
export function notOpened(place: ConnectionPlace, cause: unknown): TikvError {
  return cause instanceof TikvError ? cause : failureAt(place, StatusCode.UNAVAILABLE, textOf(cause), false, cause);
}
