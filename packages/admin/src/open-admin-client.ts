import type { Connection } from '@tikv-client/connection';
import { assertOpen, partsOf } from '@tikv-client/connection/internal';
import type { ModeRequester } from '@tikv-client/connection/internal';
import { ConfigError } from '@tikv-client/errors';
import { openTxnClient } from '@tikv-client/txnkv';
import type { TxnClient } from '@tikv-client/txnkv';
import { AdminClient } from './admin/admin-client.js';

/**
 * Opens the administrative API on a connection. The client is kept until the connection closes.
 *
 * @param getTxn Returns the application's transactional client on this connection, so that `unsafeDestroyRange` waits for its
 * background commits. By default, a separate client is opened on first use.
 * @throws ClosedError if the connection is closed
 */
export function openAdminClient(
  connection: Connection,
  getTxn: () => TxnClient = () => openTxnClient(connection),
): AdminClient {
  const parts = partsOf(connection);
  assertOpen(parts);
  if (typeof getTxn !== 'function') throw new ConfigError('getTxn', 'must be a function, such as () => txnClient');
  const { pd, rpc, clock, logger, keyspace, rawMode, txnModes, modeParts, apiGuard } = parts;
  let opened: TxnClient | undefined;
  const txn = (): TxnClient => {
    const client = opened ?? getTxn();
    if (!txnModes.has(client)) throw new ConfigError('getTxn', 'must return a client of the same connection');
    opened = client;
    return client;
  };
  const admin = new AdminClient({
    pd,
    rpc,
    clock,
    logger,
    keyspace,
    apiGuard,
    txn,
    apiVersion: connection.apiVersion,
    keyspaceId: keyspace?.id,
    modeOf: (data) => (data === 'raw' ? rawMode : (txnModes.get(txn()) as ModeRequester)),
    modeParts: () => modeParts,
  });
  parts.admins.add(admin);
  return admin;
}
