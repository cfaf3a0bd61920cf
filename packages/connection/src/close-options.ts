import { InvalidArgumentError, checkOptions } from '@tikv-client/errors';

/** Options of `client.close`. */
export interface CloseOptions {
  /**
   * Maximum time to wait for calls in flight, open transactions and their background work, in milliseconds. New calls
   * are still served meanwhile, so stop accepting requests first.
   * @default 0
   */
  readonly drainMs?: number | undefined;
}

/**
 * Reads `drainMs`. `close` is often an event handler and receives a signal name, an error or an event, so other values and
 * properties are ignored. A misspelling of `drainMs` is rejected, because ignoring it would end calls without draining.
 */
export function toDrainMs(options: unknown): number {
  if (typeof options !== 'object' || options === null) return 0;
  const drainOptions = Object.entries(options).filter(([name]) => /^drain/i.test(name));
  checkOptions(Object.fromEntries(drainOptions), ['drainMs']);
  const drainMs = 'drainMs' in options ? (options.drainMs ?? 0) : 0;
  if (typeof drainMs !== 'number' || !(drainMs >= 0)) {
    throw InvalidArgumentError.of('drainMs', 'a number of at least 0', drainMs);
  }
  return drainMs;
}
