import type { Connection } from '@tikv-client/connection';
import { assertOpen, partsOf } from '@tikv-client/connection/internal';
import { ConfigError } from '@tikv-client/errors';
import { resolveCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollectorOptions } from './gc/collector-options.js';
import type { GarbageCollector } from './gc/garbage-collector.js';
import { startCollector } from './gc/running-collector.js';

/**
 * Starts collecting old versions in the background, for a cluster without TiDB. Call it in every process. It resolves once
 * the transactions and snapshots of this connection are protected. The collector stops with its own `close` or the connection's.
 *
 * @throws ConfigError under API v1 with TTL, which keeps no old versions
 */
export async function startGarbageCollector(
  connection: Connection,
  options: GarbageCollectorOptions = {},
): Promise<GarbageCollector> {
  const parts = partsOf(connection);
  const settings = resolveCollectorOptions(options);
  if (connection.apiVersion === 'v1ttl')
    throw new ConfigError('apiVersion', "is 'v1ttl', which keeps no old versions to collect");
  const { pd, modeParts, openReads, clock, logger, collectors } = parts;
  const deadline = clock.monotonic() + parts.options.timeoutMs;
  return startCollector(
    { pd, modeParts, openReads, clock, logger, running: collectors, assertOpen: () => assertOpen(parts) },
    settings,
    { deadline },
  );
}
