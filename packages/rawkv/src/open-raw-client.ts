import { ConfigError } from '@tikv-client/errors';
import type { RawClientOptions } from './options.js';
import { createRawClient } from './raw-client.js';
import type { RawClient, RawClientDeps } from './raw-client.js';

/** What `openRawClient` needs of a connection. `connect` of `@tikv-client/connection` creates one. */
export interface RawConnection {
  /** Calls `create` with the connection's components, and with its defaults merged into `options`. */
  attachRaw(
    options: RawClientOptions,
    create: (options: RawClientOptions, deps: RawClientDeps) => RawClient,
  ): RawClient;
}

/**
 * Opens the raw key-value API on a connection. The connection supplies the defaults of `timeoutMs`, `ttl` and
 * `maxKeyBytes`.
 *
 * @throws ConfigError for an invalid option
 * @throws ClosedError if the connection is closed
 */
export function openRawClient(connection: RawConnection, options: RawClientOptions = {}): RawClient {
  if (typeof (connection as Partial<RawConnection> | undefined)?.attachRaw !== 'function')
    throw new ConfigError('connection', 'must be the result of await connect() of @tikv-client/connection');
  return connection.attachRaw(options, createRawClient);
}
