import type { Socket } from 'node:net';
import { createConnection } from 'mysql2/promise';
import type { Connection, SslOptions } from 'mysql2/promise';
import { connectToHost, shareSignal } from '@tikv-client/runtime';
import type { ConnectOptions } from '../connection.js';
import type { ServerAddress } from '../server-address.js';
import { toSqlError } from './errors.js';
import { exactValues, toValue } from './values.js';

interface Dialled {
  readonly driver: Connection;
  readonly socket: Socket;
}

const loopback = /^(localhost|127(\.\d+){3}|::1)$/i;

/** Connects and logs in. With TLS, the certificate is verified before the login is sent. Throws SqlError. */
export async function dial(address: ServerAddress, { database, signal }: ConnectOptions): Promise<Dialled> {
  signal?.throwIfAborted();
  // Create the socket here, because mysql2 cannot drop a socket whose peer is unresponsive.
  const socket = connectToHost({ host: address.host, port: address.port, noDelay: true, keepAlive: true });
  const serverName = address.serverName ?? address.host;
  // mysql2 passes no name to TLS for an IP address. Node then reads this field, and without it would verify "localhost".
  if (address.tls !== undefined) socket.once('connect', () => Object.assign(socket, { _host: serverName }));
  const onAbort = (): void => void socket.destroy(new Error('aborted'));
  if (signal !== undefined) shareSignal(signal).addEventListener('abort', onAbort, { once: true });
  try {
    const driver = await createConnection({
      ...exactValues,
      stream: () => socket,
      host: serverName,
      port: address.port,
      user: address.user,
      password: address.password,
      // Across a network, anyone on the path could substitute a key and read the password.
      allowPublicKeyRetrieval: loopback.test(address.host),
      database: database ?? address.database ?? '',
      connectTimeout: address.connectTimeoutMs,
      charset: 'utf8mb4',
      typeCast: toValue,
      // mysql2 would capture a stack trace for every statement. A SqlError has its own.
      trace: false,
      // Do not count rows that matched but did not change, and leave spaces before parentheses to the server's SQL
      // mode.
      flags: ['-FOUND_ROWS', '-IGNORE_SPACE'],
      ...(address.tls === undefined ? {} : { ssl: tlsOptions(address) }),
    });
    return { driver, socket };
  } catch (error) {
    socket.destroy();
    signal?.throwIfAborted();
    throw toSqlError(error, '', 'connecting');
  } finally {
    signal?.removeEventListener('abort', onAbort);
  }
}

function tlsOptions({ tls, ca, cert, key }: ServerAddress): SslOptions {
  const verifies = tls === 'required';
  return {
    rejectUnauthorized: verifies,
    verifyIdentity: verifies,
    ...(ca !== undefined && { ca }),
    ...(cert !== undefined && key !== undefined && { cert, key }),
  };
}
