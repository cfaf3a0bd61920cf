import type { Clock, Logger } from '@tikv-client/runtime';
import { systemClock } from '@tikv-client/runtime';
import type { SqlConnection, SqlServer } from '../sql/connection.js';
import { SqlError } from '../sql/sql-error.js';

export interface WatchHealthOptions {
  /** The interval between probes, in milliseconds. Default 1,000. */
  readonly everyMs?: number | undefined;
  /** How long a probe may take before the server counts as down, in milliseconds. Default 5,000. */
  readonly timeoutMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly logger?: Logger | undefined;
}

/** A server's availability while it was watched. */
export interface Health {
  readonly checks: number;
  /** The periods in which it did not respond. `atMs` counts from the start of the watch. */
  readonly outages: readonly { readonly atMs: number; readonly ms: number }[];
  /** The highest latency of a probe. */
  readonly slowestMs: number;
}

/** Probes a server periodically on a dedicated connection until `stop` is called. */
export function watchHealth(server: SqlServer, options: WatchHealthOptions = {}): { stop(): Promise<Health> } {
  const { everyMs = 1_000, timeoutMs = 5_000, clock = systemClock, logger } = options;
  const over = new AbortController();
  const begin = clock.monotonic();
  const outages: { atMs: number; ms: number }[] = [];
  let [checks, slowestMs] = [0, 0];
  let down: number | undefined;
  let connection: SqlConnection | undefined;
  const probe = async (from: number, isSecond: boolean): Promise<void> => {
    try {
      connection ??= await server.connect({ name: 'health', signal: over.signal });
      await connection.query('SELECT 1', { timeoutMs, signal: over.signal });
    } catch (error) {
      if (over.signal.aborted) return;
      // An error response still shows that the server is up.
      const isDown = !(error instanceof SqlError) || error.class === 'connection' || error.class === 'interrupted';
      if (isDown) {
        connection?.drop();
        connection = undefined;
        // One connection can break while the server is healthy, so confirm with a new one.
        if (!isSecond) return probe(from, true);
        if (down === undefined) logger?.warn('the server is not responding', { error: String(error) });
        down ??= from;
        return;
      }
    }
    const now = clock.monotonic();
    slowestMs = Math.max(slowestMs, now - from);
    if (down === undefined) return;
    outages.push({ atMs: down - begin, ms: now - down });
    logger?.info('the server is responding again', { afterMs: Math.round(now - down) });
    down = undefined;
  };
  const watching = (async () => {
    while (!over.signal.aborted) {
      checks += 1;
      await probe(clock.monotonic(), false);
      await clock.sleep(everyMs, over.signal).catch(() => undefined);
    }
  })();
  return {
    async stop() {
      over.abort(new Error('the health check was stopped'));
      await watching;
      await connection?.close();
      if (down !== undefined) outages.push({ atMs: down - begin, ms: clock.monotonic() - down });
      return { checks, outages, slowestMs };
    },
  };
}
