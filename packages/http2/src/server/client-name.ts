import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { PeerCertificate } from 'node:tls';

/** Returns the `ServerCall.clientName` of a connection. */
export function clientNameOf(socket: Socket): string | undefined {
  return socket instanceof TLSSocket && socket.authorized ? commonName(socket.getPeerCertificate()) : undefined;
}

/**
 * Returns the common name (CN) of a certificate's subject, or `''` if it has none. Of several, the last one is used, as
 * in Go.
 */
export function commonName({ subject }: PeerCertificate): string {
  const name = subject.CN as string | readonly string[] | undefined;
  return (typeof name === 'string' ? name : name?.at(-1)) ?? '';
}
