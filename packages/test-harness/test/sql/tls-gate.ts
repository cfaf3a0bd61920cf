import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';
import type { TlsOptions } from 'node:tls';

export interface TlsGate extends AsyncDisposable {
  readonly port: number;
  /** How many clients sent their login after the TLS handshake. */
  readonly logins: () => number;
}

function packet(sequence: number, body: string): Buffer {
  return Buffer.concat([Buffer.from([body.length, 0, 0, sequence]), Buffer.from(body, 'latin1')]);
}

/** Protocol 10 with every capability in the lower half, which includes TLS. */
const greeting = packet(
  0,
  `\x0a8.0.0\0\x01\0\0\0saltsalt\0\xdf\xff\x2d\x02\0\x08\0\x15${'\0'.repeat(10)}saltsaltsalt\0mysql_native_password\0`,
);
const accessDenied = packet(3, '\xff\x15\x04#28000Access denied');
const tlsRequestBytes = 36;

/** A MySQL server that only upgrades to TLS, counts the login and denies it with error 1045. */
export async function startTlsGate(options: TlsOptions): Promise<TlsGate> {
  let logins = 0;
  const sockets = new Set<Socket>();
  const secure = createTlsServer(options, (socket) => {
    socket
      .on('error', () => undefined)
      .once('data', () => {
        logins++;
        socket.end(accessDenied);
      });
  });
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined).write(greeting);
    const upgrade = (): void => {
      if (socket.read(tlsRequestBytes) === null) return;
      socket.off('readable', upgrade);
      secure.emit(
        'connection',
        Duplex.from({ readable: socket, writable: socket }).on('error', () => undefined),
      );
    };
    socket.on('readable', upgrade);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    logins: () => logins,
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), 'close');
    },
  };
}
