import type { Clock } from '@tikv-client/runtime';
import { wrapChannel } from '@tikv-client/simulator';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Status, UnaryDone } from '@tikv-client/transport';
import type { Outcome } from '../story/story.js';
import type { AppRequest, Protocol } from './system.js';

/** Called before a request is sent. */
export type OnRequest = (request: AppRequest) => RequestObserver;

export interface RequestObserver {
  /** The time for which the request stays in its paused process. */
  readonly delayMs: number;
  /** Called before the response is delivered. After `drop`, the observer must break the connection. */
  onResponse(outcome: Outcome): 'deliver' | 'drop';
  /** Called if the server fails a unary call. */
  onRejection?(message: string): void;
}

const connectionReset: Status = { code: StatusCode.UNAVAILABLE, message: 'connection reset' };
const withoutResponse = new Set<number>([StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED, StatusCode.CANCELLED]);

/** Reports the application's requests on a channel. Below the client, it sees every API and every client of a process. */
export function tapChannel(channel: Channel, clock: Clock, protocol: Protocol, onRequest: OnRequest): Channel {
  return wrapChannel(channel, {
    unary(path, message, options, done) {
      const [request] = protocol.requests(path, message);
      if (request === undefined) return channel.unary(path, message, options, done);
      const observer = onRequest(request);
      const onDone: UnaryDone = (failure, response) => {
        if (failure !== undefined && !withoutResponse.has(failure.code)) observer.onRejection?.(failure.message);
        if (!response || observer.onResponse(request.outcome(response)) === 'deliver') return done(failure, response);
        // Wait until the connection has broken, so that a retry does not go down with it.
        clock.nextTurn(() => done(connectionReset, undefined));
      };
      const { delayMs } = observer;
      if (delayMs === 0) return channel.unary(path, message, options, onDone);
      // gRPC sends a relative timeout, so the server cannot tell that the request is late.
      const late = { ...options, deadline: options.deadline + delayMs };
      const copy = Uint8Array.from(message);
      const sent = clock.sleep(delayMs).then(() => channel.unary(path, copy, late, onDone));
      return () => void sent.then((cancel) => cancel());
    },

    stream(path, options, handlers) {
      const pending: { readonly request: AppRequest; readonly observer: RequestObserver }[] = [];
      let isBroken = false;
      let heldUntil = 0;
      const stream = channel.stream(path, options, {
        onMessage(message) {
          for (const { id, body } of pending.length === 0 ? [] : protocol.responses(path, message)) {
            const at = pending.findIndex(({ request }) => request.id === id);
            const [sent] = at === -1 ? [] : pending.splice(at, 1);
            if (sent?.observer.onResponse(sent.request.outcome(body)) === 'drop') isBroken = true;
          }
          return isBroken ? undefined : handlers.onMessage(message);
        },
        onEnd: (status) => handlers.onEnd(status),
        onDrain: () => handlers.onDrain?.(),
      });
      return {
        send(message) {
          for (const request of protocol.requests(path, message)) {
            const observer = onRequest(request);
            pending.push({ request, observer });
            heldUntil = Math.max(heldUntil, clock.monotonic() + observer.delayMs);
          }
          if (heldUntil <= clock.monotonic()) return stream.send(message);
          const copy = Uint8Array.from(message);
          clock.setTimer(heldUntil - clock.monotonic(), () => void stream.send(copy));
          return true;
        },
        end: () => stream.end(),
        cancel: (reason) => stream.cancel(reason),
      };
    },
  });
}
