import { copyBytes } from '@tikv-client/codec';
import { StatusCode } from '@tikv-client/http2';
import type { Channel, RpcOptions, Status, UnaryDone } from '@tikv-client/http2';

/**
 * Uses a bidirectional stream like `channel.unary`. The request side stays open until the response arrives, because etcd's gRPC proxy
 * drops the responses of a half-closed stream.
 */
export function firstResponse(
  channel: Channel,
  path: string,
  request: Uint8Array,
  options: RpcOptions,
  done: UnaryDone,
): () => void {
  let response: Uint8Array | undefined;
  const call = channel.stream(path, options, {
    onMessage(bytes) {
      response ??= copyBytes(bytes);
      call.cancel('only one response is needed');
    },
    onEnd(status) {
      if (response !== undefined) done(undefined, response);
      else
        done(
          status.code === StatusCode.OK ? { code: StatusCode.UNAVAILABLE, message: 'no response' } : status,
          undefined,
        );
    },
  });
  call.send(request);
  return () => call.cancel();
}

/** The bytes of unread messages at which backpressure is applied. */
const bufferBytes = 2 * 2 ** 20;

/** Yields the messages of a server stream with backpressure, and passes its final status to `onEnd`, which may throw. */
export async function* serverStream(
  channel: Channel,
  path: string,
  request: Uint8Array,
  options: RpcOptions,
  onEnd: (status: Status) => void = () => {},
): AsyncGenerator<Uint8Array, void, undefined> {
  const arrived: Uint8Array[] = [];
  let arrivedBytes = 0;
  let wake = (): void => {};
  let resume = (): void => {};
  let end: Status | undefined;
  const call = channel.stream(path, options, {
    onMessage(bytes) {
      arrived.push(copyBytes(bytes));
      arrivedBytes += bytes.length;
      wake();
      return arrivedBytes < bufferBytes ? undefined : new Promise<void>((resolve) => (resume = resolve));
    },
    onEnd(status) {
      end = status;
      wake();
    },
  });
  try {
    call.send(request);
    call.end();
    for (;;) {
      const next = arrived.shift();
      arrivedBytes -= next?.length ?? 0;
      if (arrivedBytes < bufferBytes) resume();
      if (next !== undefined) yield next;
      else if (end === undefined) await new Promise<void>((resolve) => (wake = resolve));
      else return onEnd(end);
    }
  } finally {
    resume();
    call.cancel('the stream is no longer being read');
  }
}
