import { MessageType } from '@tikv-client/raft';
import type { Handlers, ServerCall, StreamHandler } from '@tikv-client/transport';
import { decodeMessages, encodeMessages, peerPaths } from '../src/peers/peer-protocol.js';

/** A member of an earlier version, as others see it: it says nothing of proposals that are for one term. */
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

/** A member with a bug: it appends or sends on what others propose, whichever term that is for. */
export function asIfForAnyTerm(handlers: Handlers): Handlers {
  return withMessages(handlers, (handler) => (stream, call) => {
    const inner = handler(stream, call);
    return {
      ...inner,
      onMessage: (batch) =>
        inner.onMessage(
          encodeMessages(
            decodeMessages(batch).map((one) => (one.type === MessageType.MsgProp ? { ...one, logTerm: 0n } : one)),
          ),
        ),
    };
  });
}

function withMessages(handlers: Handlers, change: (handler: StreamHandler) => StreamHandler): Handlers {
  const handler = handlers.stream![peerPaths.messages]!;
  return { ...handlers, stream: { ...handlers.stream, [peerPaths.messages]: change(handler) } };
}
