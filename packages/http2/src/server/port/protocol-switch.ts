import type { Socket } from 'node:net';
import type { Clock } from '@tikv-client/runtime';

export type Protocol = 'h2' | 'http1' | 'tls' | 'unknown';

/** The first bytes of the HTTP/2 connection preface. No HTTP/1.1 method begins with them. */
const preface = Buffer.from('PRI');
/** The type of a TLS handshake record. */
const handshake = 0x16;

/** Detects the protocol from a connection's first bytes. Returns `undefined` if more bytes are needed. */
export function protocolOf(bytes: Uint8Array): Protocol | undefined {
  if (bytes[0] === handshake) return 'tls';
  const length = Math.min(bytes.byteLength, preface.byteLength);
  for (let i = 0; i < length; i++) {
    if (bytes[i] === preface[i]) continue;
    // An HTTP method consists of capital letters.
    return startsLikeMethod(bytes) ? 'http1' : 'unknown';
  }
  return length === preface.byteLength ? 'h2' : undefined;
}

function startsLikeMethod(bytes: Uint8Array): boolean {
  for (let i = 0; i < Math.min(bytes.byteLength, 3); i++) {
    const byte = bytes[i] ?? 0;
    if (byte < 0x41 || byte > 0x5a) return false;
  }
  return true;
}

/**
 * Reads a socket's first bytes, pushes them back, pauses the socket, and calls `done` with its protocol. `done` is not
 * called if the socket closes first.
 *
 * All of this happens inside the 'data' event. The next reader must be installed before a FIN that follows the bytes is
 * processed, or the FIN is lost.
 */
export function detectProtocol(
  socket: Socket,
  clock: Clock,
  timeoutMs: number,
  done: (protocol: Protocol) => void,
): void {
  let seen: Buffer = Buffer.alloc(0);
  const timer = clock.setTimer(timeoutMs, () => socket.destroy());
  const stop = () => {
    timer.cancel();
    socket.removeListener('data', onData);
    socket.removeListener('close', stop);
    socket.removeListener('end', onEnd);
  };
  const onEnd = () => {
    stop();
    socket.destroy();
  };
  const onData = (chunk: Buffer) => {
    seen = seen.byteLength === 0 ? chunk : Buffer.concat([seen, chunk]);
    const protocol = protocolOf(seen);
    if (protocol === undefined) return;
    stop();
    socket.pause();
    socket.unshift(seen);
    done(protocol);
  };
  socket.on('data', onData);
  socket.once('close', stop);
  socket.once('end', onEnd);
}
