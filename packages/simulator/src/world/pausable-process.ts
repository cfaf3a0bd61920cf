import type { Clock } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type {
  Channel,
  Handlers,
  Listener,
  ServerStreamHandlers,
  StreamHandler,
  Transport,
} from '@tikv-client/transport';
import type { Machine } from './machines.js';
import { wrapChannel } from './wrap-channel.js';

/**
 * The events that are held while a process is paused. They then run in order, each in a separate event-loop iteration.
 */
class HeldEvents {
  readonly #clock: Clock;
  readonly #held: (() => void)[] = [];
  #holds = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  run(event: () => void): void {
    if (this.#holds === 0 && this.#held.length === 0) event();
    else this.#held.push(event);
  }

  /** Resolves when an event that arrived now would run. */
  turn(): Promise<void> {
    return new Promise((resolve) => this.run(resolve));
  }

  async holdFor(ms: number): Promise<void> {
    this.#holds += 1;
    await this.#clock.sleep(ms);
    this.#holds -= 1;
    this.#drain();
  }

  #drain(): void {
    if (this.#holds > 0 || this.#held.length === 0) return;
    this.#held.shift()!();
    this.#clock.nextTurn(() => this.#drain());
  }
}

/**
 * The clock and network of a process that can be paused, as by SIGSTOP. Its connections stay open and its clock keeps
 * running, but no timer fires and no gRPC message is received. HTTP handlers are not paused.
 */
export class PausableProcess {
  /** The clock to give to the process. */
  readonly clock: Clock;
  /** The network to give to the process. */
  readonly network: Transport & Listener;
  readonly #timers: HeldEvents;
  readonly #events: HeldEvents;

  constructor({ clock, network }: Pick<Machine, 'clock' | 'network'>) {
    const timers = (this.#timers = new HeldEvents(clock));
    this.#events = new HeldEvents(clock);
    this.clock = {
      now: () => clock.now(),
      monotonic: () => clock.monotonic(),
      nextTurn: (fn) => clock.nextTurn(() => this.#events.run(fn)),
      sleep: async (ms, signal) => {
        await clock.sleep(ms, signal);
        await timers.turn();
        signal?.throwIfAborted();
      },
      setTimer: (ms, fn) => {
        let isCanceled = false;
        const timer = clock.setTimer(ms, () => timers.run(() => isCanceled || fn()));
        const cancel = (): void => {
          isCanceled = true;
          timer.cancel();
        };
        return { cancel, unref: () => timer.unref() };
      },
    };
    this.network = {
      open: (address, options) => this.#channel(network.open(address, options)),
      listen: (handlers, options) => network.listen(this.#handlers(handlers), options),
    };
  }

  /** Pauses for `ms`. Overdue timers fire `timerLagMs` after the process has started to receive again. */
  pause(ms: number, timerLagMs: number): void {
    void this.#timers.holdFor(ms + timerLagMs);
    void this.#events.holdFor(ms);
  }

  /** Resolves when the process runs. */
  running(): Promise<void> {
    return this.#events.turn();
  }

  #channel(channel: Channel): Channel {
    const events = this.#events;
    return wrapChannel(channel, {
      unary: (path, request, options, done) =>
        channel.unary(path, request, options, (...result) => events.run(() => done(...result))),
      stream: (path, options, handlers) =>
        channel.stream(path, options, {
          onMessage: (message) => events.run(() => void handlers.onMessage(message)),
          onEnd: (status) => events.run(() => handlers.onEnd(status)),
          onDrain: () => events.run(() => handlers.onDrain?.()),
        }),
    });
  }

  #handlers({ unary = {}, stream = {}, http }: Handlers): Handlers {
    return {
      http,
      unary: Object.fromEntries(
        Object.entries(unary).map(([path, handler]) => [
          path,
          (request, call) => this.running().then(() => handler(request, call)),
        ]),
      ),
      stream: Object.fromEntries(Object.entries(stream).map(([path, handler]) => [path, this.#stream(handler)])),
    };
  }

  /** A handler that runs late cannot throw to the server, so its error ends the stream here. */
  #stream(handler: StreamHandler): StreamHandler {
    return (stream, call) => {
      let inner: ServerStreamHandlers | undefined;
      let hasFailed = false;
      const run = (event: () => unknown): void =>
        this.#events.run(() => {
          try {
            if (!hasFailed) event();
          } catch (error) {
            hasFailed = true;
            stream.end(
              error instanceof StatusError ? error.status : { code: StatusCode.UNKNOWN, message: String(error) },
            );
          }
        });
      run(() => (inner = handler(stream, call)));
      return {
        onMessage: (message) => run(() => inner?.onMessage(message)),
        onHalfClose: () => run(() => inner?.onHalfClose?.()),
        onDrain: () => run(() => inner?.onDrain?.()),
        onClose: () => this.#events.run(() => inner?.onClose?.()),
      };
    };
  }
}
