import { MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import type { Handlers, ServerCall, StreamHandler } from '@tikv-client/transport';
import { decodeMessages, encodeMessages, peerPaths } from '../src/peers/peer-protocol.js';

/** A member of an earlier version, which does not announce term-bound proposals. */
export function asEarlierVersion(handlers: Handlers): Handlers {
  return withMessages(handlers, (handler) => (stream, call) => {
    const silent = new Proxy(call, {
      get(target, name) {
        if (name === 'sendMetadata') return () => call.sendMetadata([]);
        const value: unknown = Reflect.get(target, name, target);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
    return handler(stream, silent as ServerCall);
  });
}

/** A member with a bug: it appends or forwards proposals regardless of the term that they are bound to. */
export function asIfForAnyTerm(handlers: Handlers): Handlers {
  return mapMessages(handlers, (one) => (one.type === MessageType.MsgProp ? { ...one, logTerm: 0n } : one));
}

/** A member whose peers set the flag with which earlier versions opted in to delayed appends. */
export function withDelayedAppendsOptIn(handlers: Handlers): Handlers {
  const context = Uint8Array.of(1);
  return mapMessages(handlers, (one) => (one.type === MessageType.MsgAppResp ? { ...one, context } : one));
}

function mapMessages(handlers: Handlers, change: (message: Message) => Message): Handlers {
  return withMessages(handlers, (handler) => (stream, call) => {
    const inner = handler(stream, call);
    return { ...inner, onMessage: (batch) => inner.onMessage(encodeMessages(decodeMessages(batch).map(change))) };
  });
}

function withMessages(handlers: Handlers, change: (handler: StreamHandler) => StreamHandler): Handlers {
  const handler = handlers.stream![peerPaths.messages]!;
  return { ...handlers, stream: { ...handlers.stream, [peerPaths.messages]: change(handler) } };
}
