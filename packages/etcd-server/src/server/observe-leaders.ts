import { mvccpb } from '@tikv-client/etcd-proto';
import type { v3electionpb as election } from '@tikv-client/etcd-proto';
import type { Change } from '../store/mvcc/key-value-store.js';
import { keyRange } from '../store/mvcc/key-range.js';
import type { KeyRange } from '../store/mvcc/key-range.js';
import type { WatchHub } from '../store/watch/watch-hub.js';
import type { Claims } from './claim.js';
import { claimPrefix, prefixRange } from './claim.js';
import type { MessageStream } from './gate.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';

export interface ObserveDeps {
  readonly member: ServedMember;
  readonly hub: WatchHub;
}

/**
 * Streams an election's leaders and the values that they proclaim, until the call is cancelled or history is compacted.
 */
export async function observeLeaders(
  name: Uint8Array,
  claims: Claims,
  deps: ObserveDeps,
  stream: MessageStream<election.LeaderResponse>,
  original: CallContext,
): Promise<void> {
  const call = await claims.lasting(original);
  const { key, rangeEnd } = prefixRange(claimPrefix(name));
  while (!call.signal.aborted) {
    const { header, kvs } = await claims.owner(name, call);
    const revision = Number(header?.revision ?? 0n);
    const [owner] = kvs;
    if (owner === undefined) {
      // There is no leader. Wait for any candidate's key under the name, then read again to find the oldest key.
      if (!(await follow(deps, stream, keyRange(key, rangeEnd), revision, call, ({ deleted }) => !deleted))) return;
      continue;
    }
    stream.send({ header, kv: owner });
    const isGone = await follow(
      deps,
      stream,
      keyRange(owner.key, new Uint8Array(0)),
      revision + 1,
      call,
      (change, at) => {
        if (change.deleted) return true;
        stream.send({ header: deps.member.header(BigInt(at)), kv: mvccpb.KeyValue.decode(change.record) });
        return false;
      },
    );
    if (!isGone) return;
  }
}

/** Watches a range until `isLast` accepts a change. Resolves with false if the call is cancelled or the watch fails. */
function follow(
  { hub, member }: ObserveDeps,
  stream: Pick<MessageStream<never>, 'isFull'>,
  range: KeyRange,
  startRevision: number,
  { signal }: CallContext,
  isLast: (change: Change, revision: number) => boolean,
): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (result: boolean): void => {
      signal.removeEventListener('abort', abort);
      hub.cancel(watcher);
      resolve(result);
    };
    const abort = (): void => end(false);
    const watcher = hub.watch(
      { range, startRevision, withoutPuts: false, withoutDeletes: false },
      {
        get isBlocked() {
          return stream.isFull;
        },
        sendEvents: (_watcher, changes, revision) => {
          if (changes.some((change) => isLast(change, revision))) end(true);
        },
        sendCompacted: () => end(false),
        sendFailure: () => end(false),
        caughtUp: () => undefined,
      },
      member.store.state.keys.revision,
    );
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort);
  });
}
