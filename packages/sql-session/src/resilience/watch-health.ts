import type { Clock, Logger } from '@tikv-client/runtime';
import { systemClock } from '@tikv-client/runtime';
import type { SqlConnection, SqlServer } from '../sql/connection.js';
import { SqlError } from '../sql/sql-error.js';

export interface WatchHealthOptions {
  /** Time between two questions. Default 1,000. */
  readonly everyMs?: number | undefined;
  /** How long an answer may take before the server counts as down. Default 5,000. */
  readonly timeoutMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly logger?: Logger | undefined;
}

/** How a server was while somebody looked. */
export interface Health {
  readonly checks: number;
  /** Times in which it did not answer, since the beginning. */
  readonly outages: readonly { readonly atMs: number; readonly ms: number }[];
  /** The longest time that an answer took. */
  readonly slowestMs: number;
}

/** Asks a server again and again whether it is there, over a connection of its own, until `stop` is called. */
export function watchHealth(server: SqlServer, options: WatchHealthOptions = {}): { stop(): Promise<Health> } {
  const { everyMs = 1_000, timeoutMs = 5_000, clock = systemClock, logger } = options;
  const over = new AbortController();
  const begin = clock.monotonic();
  const outages: { atMs: number; ms: number }[] = [];
  let [checks, slowestMs] = [0, 0];
  let down: number | undefined;
  let connection: SqlConnection | undefined;
  const ask = async (from: number, isSecond: boolean): Promise<void> => {
    try {
      connection ??= await server.connect({ name: 'health', signal: over.signal });
      await connection.query('SELECT 1', { timeoutMs, signal: over.signal });
    } catch (error) {
      if (over.signal.aborted) return;
      // A refusal is an answer, too.
      const isDown = !(error instanceof SqlError) || error.class === 'connection' || error.class === 'interrupted';
      if (isDown) {
        connection?.drop();
        connection = undefined;
        // A connection may break while the server is well: a new one tells.
        if (!isSecond) return ask(from, true);
        if (down === undefined) logger?.warn('the server does not answer', { error: String(error) });
        down ??= from;
        return;
      }
    }
    const now = clock.monotonic();
    slowestMs = Math.max(slowestMs, now - from);
    if (down === undefined) return;
    outages.push({ atMs: down - begin, ms: now - down });
    logger?.info('the server answers again', { afterMs: Math.round(now - down) });
    down = undefined;
  };
  const watching = (async () => {
    while (!over.signal.aborted) {
      checks += 1;
      await ask(clock.monotonic(), false);
      await clock.sleep(everyMs, over.signal).catch(() => undefined);
    }
  })();
  return {
    async stop() {
      over.abort(new Error('nobody looks any more'));
      await watching;
      await connection?.close();
      if (down !== undefined) outages.push({ atMs: down - begin, ms: clock.monotonic() - down });
      return { checks, outages, slowestMs };
    },
  };
}
