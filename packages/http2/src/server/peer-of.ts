import type { Socket } from 'node:net';
import { formatAddress } from '../protocol/address.js';

/** The `host:port` of a connection's client. */
export function peerOf({ remoteAddress = 'unknown', remotePort = 0 }: Socket): string {
  return formatAddress(remoteAddress, remotePort);
}
