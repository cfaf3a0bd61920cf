import { ConfigError } from '@tikv-client/errors';
import { createTxnClient } from './txn-client.js';
import type { TxnClient } from './txn-client.js';
import type { TxnClientDeps } from './txn-client-deps.js';
import type { TxnClientOptions } from './txn-client-options.js';

/** What `openTxnClient` needs of a connection. `connect` of `@tikv-client/connection` creates one. */
export interface TxnConnection {
  /** Calls `create` with the connection's components, and with its defaults merged into `options`. */
  attachTxn(
    options: TxnClientOptions,
    create: (options: TxnClientOptions, deps: TxnClientDeps) => TxnClient,
  ): TxnClient;
}

/**
 * Opens the transactional API on a connection. The connection supplies the defaults of `timeoutMs`, `redactKeys` and
 * `backoffWeight`. Open one client and share it: each has a region cache, which is kept until the connection closes.
 * Closing the connection closes the client.
 *
 * @throws ConfigError for an invalid option, or under API v1 with TTL
 * @throws ClosedError if the connection is closed
 */
export function openTxnClient(connection: TxnConnection, options: TxnClientOptions = {}): TxnClient {
  if (typeof (connection as Partial<TxnConnection> | undefined)?.attachTxn !== 'function')
    throw new ConfigError('connection', 'must be the result of await connect() of @tikv-client/connection');
  return connection.attachTxn(options, createTxnClient);
}
