import { ClosedError } from '@tikv-client/errors';
import { EndableIterator, followSignals } from '@tikv-client/runtime';
import { KeyValue } from '../kv/key-value.js';
import { isRejection, openMirror } from '../mirror/follower.js';
import type { MirrorDeps } from '../mirror/follower.js';
import type { Mirror } from '../mirror/mirror.js';
import { checkLeased } from './claim.js';
import type { ObserveLeaderOptions } from './lock.js';

type Leader = KeyValue | undefined;

/**
 * Yields the leader of the election whose keys begin with `prefix`, and yields again whenever the leader or its value
 * has changed.
 */
export function observeLeader(
  deps: MirrorDeps,
  prefix: Uint8Array,
  options: ObserveLeaderOptions,
): AsyncIterableIterator<Leader> {
  const ended = new AbortController();
  return new EndableIterator(leaders(deps, prefix, options, ended.signal), () => ended.abort());
}

async function* leaders(
  deps: MirrorDeps,
  prefix: Uint8Array,
  { timeoutMs, signal: callerSignal, onConnectionChange }: ObserveLeaderOptions,
  ended: AbortSignal,
): AsyncGenerator<Leader, void, undefined> {
  const { signal, release } = followSignals(callerSignal, ended);
  let candidates: Mirror<KeyValue> | undefined;
  try {
    candidates = await openMirror(deps, prefix, (kv) => kv, { timeoutMs, signal });
    let wake = (): void => {};
    candidates.onChange(() => wake());
    candidates.onStatusChange(() => wake());
    let connected = true;
    candidates.onStatusChange((isCurrent, error) => {
      const isEnding = signal.aborted || error instanceof ClosedError || isRejection(error);
      if (isEnding || isCurrent === connected) return;
      connected = isCurrent;
      onConnectionChange?.(connected, error as Error | undefined);
    });
    let last: { readonly leader: Leader } | undefined;
    for (;;) {
      signal.throwIfAborted();
      deps.caller.closing.throwIfAborted();
      if (isRejection(candidates.error)) throw candidates.error;
      const leader = oldest(candidates.values());
      if (leader !== undefined) checkLeased(leader, prefix);
      if (last !== undefined && last.leader === leader) {
        await new Promise<void>((resolve) => (wake = resolve));
      } else {
        last = { leader };
        // A copy, because the caller owns the bytes.
        yield leader === undefined ? undefined : new KeyValue(leader);
      }
    }
  } catch (error) {
    if (!ended.aborted) throw error;
  } finally {
    candidates?.close();
    release();
  }
}

function oldest(candidates: Iterable<KeyValue>): Leader {
  let found: Leader;
  for (const kv of candidates) if (found === undefined || kv.createRevision < found.createRevision) found = kv;
  return found;
}
