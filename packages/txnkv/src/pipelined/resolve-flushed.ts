import { backoffBudgets } from '@tikv-client/backoff';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { afterRegion } from '../arguments/key-bounds.js';
import { keyErrorOf } from '../request/key-error.js';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { RequestComponents } from '../request/components.js';
import { resolveLockRequest } from '../request/resolve-lock.js';

/** Resolving a whole region can be slow. */
const attemptTimeoutMs = 30_000;
/** Regions resolved in parallel (as in client-go). */
const concurrency = 8;

/**
 * Commits all locks of a transaction in a range, or rolls them back if `commitTs` is 0n. After a failure it waits for
 * the requests in flight, and then throws the first error.
 */
export async function resolveFlushed(
  components: RequestComponents,
  startTs: bigint,
  commitTs: bigint,
  range: KeyBounds,
  limits: CallLimits,
): Promise<void> {
  const { requester, settings } = components;
  const { pipelinedCommitRange, pipelinedRollbackRange } = backoffBudgets;
  const budget = commitTs === 0n ? pipelinedRollbackRange : pipelinedCommitRange;
  /** Resolves the region that now contains the key, and returns the key at which to continue. */
  const resolveAt = async (key: Uint8Array): Promise<Uint8Array | undefined> =>
    requester.send(
      commands.KvResolveLock,
      () => resolveLockRequest(startTs, commitTs, []),
      {
        ...limits,
        key,
        ahead: true,
        attemptTimeoutMs,
        operation: 'resolution of flushed locks',
        backoffer: lazyBackoffer(components, budget, limits),
      },
      ({ error }, region) => {
        if (error !== undefined) throw keyErrorOf(error, settings.redactKeys);
        return afterRegion(range.end, region);
      },
    );
  /** Resolves a cached region's range, which may have split into several regions. */
  const resolveUpTo = async (start: Uint8Array, end: Uint8Array | undefined): Promise<void> => {
    let at: Uint8Array | undefined = start;
    while (at !== undefined && (end === undefined || Buffer.compare(at, end) < 0)) at = await resolveAt(at);
  };

  const running = new Set<Promise<void>>();
  let failure: { readonly error: unknown } | undefined;
  const fail = (error: unknown): undefined => void (failure ??= { error });
  let cursor: Uint8Array | undefined = range.start;
  while (cursor !== undefined && failure === undefined) {
    const start: Uint8Array = cursor;
    const known = requester.cache.tryLocate(start);
    cursor = known === undefined ? await resolveAt(start).catch(fail) : afterRegion(range.end, known);
    if (known === undefined) continue;
    const pass: Promise<void> = resolveUpTo(start, cursor)
      .catch(fail)
      .finally(() => running.delete(pass));
    running.add(pass);
    if (running.size >= concurrency) await Promise.race(running);
  }
  await Promise.all(running);
  if (failure !== undefined) throw failure.error;
}
