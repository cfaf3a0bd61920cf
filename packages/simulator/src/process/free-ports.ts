import { createSocket } from 'node:dgram';
import type { Socket } from 'node:dgram';
import { createServer } from 'node:net';
import type { Server } from 'node:net';
import { systemRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';

/** The range stays below the ephemeral ports, which begin at 32768 on Linux and at 49152 on other systems. */
const firstPort = 10_000;
const portsEnd = 32_768;
const maxTries = 1000;

/**
 * Reserves TCP ports on this machine for servers that run, and may restart, in child processes. Even while no server
 * listens on them, they are not assigned to outgoing connections or to other callers of this function. The reservation
 * lasts until this process or worker thread exits.
 */
export async function freePorts(
  count: number,
  { random = systemRandom }: { readonly random?: Random | undefined } = {},
): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) ports.push((await reservePort(random)).port);
  return ports;
}

/** A port that no other caller of `reservePort` or `freePorts` receives until it is released. */
export interface ReservedPort {
  /** The port number. */
  readonly port: number;
  /** Ends the reservation. */
  release(): void;
}

/** Reserves one port as `freePorts` does, for an owner that releases it before the process exits. */
export async function reservePort(random: Random = systemRandom): Promise<ReservedPort> {
  for (let tries = 0; tries < maxTries; tries += 1) {
    const port = firstPort + random.below(portsEnd - firstPort);
    const reservation = await reserve(port);
    if (reservation === undefined) continue;
    const release = (): void => void reservation.close();
    if (await isFree(port)) return { port, release };
    release();
  }
  throw new Error(`no free port from ${firstPort} to ${portsEnd - 1}`);
}

/**
 * Marks a port as reserved by binding the UDP port of the same number. That does not block a TCP server, and the
 * operating system releases the UDP port when the process exits.
 */
function reserve(port: number): Promise<Socket | undefined> {
  const socket = createSocket('udp4');
  return new Promise((resolve, reject) => {
    socket.once('error', (error) => {
      socket.close();
      if (isUnavailable(error)) resolve(undefined);
      else reject(error);
    });
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => {
      socket.unref();
      resolve(socket);
    });
  });
}

/** Whether a TCP server can listen on the port on all interfaces. */
function isFree(port: number): Promise<boolean> {
  const server: Server = createServer();
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      if (isUnavailable(error)) resolve(false);
      else reject(error);
    });
    server.listen({ port, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** EACCES occurs on Windows, which has excluded port ranges. */
function isUnavailable({ code }: NodeJS.ErrnoException): boolean {
  return code === 'EADDRINUSE' || code === 'EACCES';
}
