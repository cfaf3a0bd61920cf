import type { Socket } from 'node:net';

const names = new WeakMap<Socket, string>();

/** Records the common name of a client whose certificate has been verified. */
export function setClientName(socket: Socket, name: string): void {
  names.set(socket, name);
}

/** Returns the `ServerCall.clientName` of a connection. */
export function clientNameOf(socket: Socket): string | undefined {
  return names.get(socket);
}
