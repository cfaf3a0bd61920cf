import { connect } from 'node:net';
import type { OnReadOpts, Socket } from 'node:net';
import type { Clock, Timer } from '@tikv-client/runtime';

/** The delay before the next address is tried in parallel (RFC 8305, section 5). */
const staggerMs = 250;

/** A TCP address with an optional local address, or the path of a Unix socket. */
export type Place =
  | { readonly host: string; readonly port: number; readonly localAddress: string | undefined }
  | { readonly path: string };

/**
 * Connects to whichever of a host's addresses accepts first, with staggered attempts (Happy Eyeballs). Calls `done`
 * once, unless the returned cancel function is called first. `onread` is passed to `net.connect`.
 */
export function connectFirst(
  places: readonly Place[],
  onread: OnReadOpts | undefined,
  clock: Clock,
  done: (error: Error | undefined, socket: Socket | undefined) => void,
): () => void {
  const sockets = new Set<Socket>();
  let next = 0;
  let timer: Timer | undefined;
  let isOver = false;
  const giveUp = () => {
    isOver = true;
    timer?.cancel();
    for (const socket of sockets) socket.destroy();
  };
  const tryNext = () => {
    timer?.cancel();
    const place = places[next++];
    if (place === undefined || isOver) return;
    const socket = connect({ ...place, noDelay: true, onread });
    sockets.add(socket);
    // This stays attached, because the socket's owner may not be listening yet. It learns of later errors through
    // 'close'.
    socket.on('error', (error) => {
      if (!sockets.delete(socket) || isOver) return;
      if (next < places.length) tryNext();
      else if (sockets.size === 0) {
        giveUp();
        done(error, undefined);
      }
    });
    socket.once('connect', () => {
      if (isOver) return;
      sockets.delete(socket);
      giveUp();
      done(undefined, socket);
    });
    if (next < places.length) timer = clock.setTimer(staggerMs, tryNext);
  };
  tryNext();
  return giveUp;
}
