import { addressOf } from '@tikv-client/http2/building-blocks';
import type { Endpoints } from '@tikv-client/http2/building-blocks';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { Members } from './members.js';

interface SyncDeps {
  readonly members: Members;
  readonly endpoints: Endpoints;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly closing: AbortSignal;
}

/** Adds the voters' client URLs to the configured endpoints, now and after each interval, until the client is closed. */
export function syncEndpoints({ members, endpoints, clock, logger, closing }: SyncDeps, intervalMs: number): void {
  let timer: Timer | undefined;
  const sync = async (): Promise<void> => {
    try {
      const urls = (await members.list()).flatMap(({ isLearner, clientUrls }) => (isLearner ? [] : clientUrls));
      // A Unix socket is reachable only on the member's own machine.
      endpoints.learnMembers(urls.flatMap((url) => (url.startsWith('unix') ? [] : (addressOf(url) ?? []))));
    } catch (error) {
      if (!closing.aborted) logger.warn('cannot sync the endpoints', { why: String(error) });
    }
    if (!closing.aborted) syncAfter(intervalMs);
  };
  const syncAfter = (ms: number): void => {
    timer = clock.setTimer(ms, () => void sync());
    timer.unref();
  };
  closing.addEventListener('abort', () => timer?.cancel(), { once: true });
  syncAfter(0);
}
