import { Connection } from '../../connection/connection.js';
import { Stream } from '../../connection/stream.js';
import type { HeaderBlock } from '../../hpack/header-block.js';
import { RequestReading } from './request-reading.js';
import type { Methods } from './request-reading.js';

const maxBytes = 256 * 1024;
const ignore = (): void => undefined;

class HeadOnly extends Stream {
  head: HeaderBlock | undefined;

  onHeaders(block: HeaderBlock): void {
    this.head ??= block;
  }

  onData(): void {}

  onReset(): void {}
}

/**
 * Returns a function that takes the input of a connection, and reports whether its first request has turned out not to
 * be gRPC. Nothing is sent: HTTP clients send their request without waiting for the server's SETTINGS.
 */
export function detectPlainHttp(methods: Methods): (chunk: Buffer) => boolean {
  let first: HeadOnly | undefined;
  const limits = { windowBytes: maxBytes, keptBytes: 0, maxHeaderListBytes: maxBytes, maxConcurrentStreams: 1 };
  const accept = (): Stream => (first === undefined ? (first = new HeadOnly()) : new HeadOnly());
  const connection = new Connection(
    { ...limits, isServer: true, now: 0 },
    { accept, onOutput: ignore, onSettings: ignore, onGoaway: ignore, onError: ignore, onStreamOver: ignore },
  );
  return (chunk) => {
    if (first?.head === undefined) connection.receive(chunk, 0);
    return first?.head !== undefined && RequestReading.of(first.head, methods).httpStatus !== undefined;
  };
}
