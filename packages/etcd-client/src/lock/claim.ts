import type { Bytes } from '../arguments/bytes.js';
import { EtcdError } from '../call/etcd-error.js';
import { compare } from '../kv/compare.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import { exactText } from '../kv/exact-text.js';
import type { KeyValue } from '../kv/key-value.js';
import { operation } from '../kv/txn.js';
import type { Watches } from '../watch/watches.js';

export interface ClaimDeps {
  readonly keys: EtcdKeys;
  readonly watches: Watches;
}

/**
 * A client's key in the queue for a lock or election. The queue is ordered by create revision, and the oldest claim is
 * the holder.
 */
export interface Claim {
  readonly key: Uint8Array;
  /** The revision at which the key was created. It increases from each holder to the next. */
  readonly createRevision: bigint;
}

/**
 * Joins the queue with a key attached to `lease`. The keys and their order match etcd's own recipes (etcd:
 * `client/v3/concurrency`), so both kinds of client can share a queue.
 */
export async function joinQueue(
  { keys }: ClaimDeps,
  key: Uint8Array,
  value: Bytes,
  lease: bigint,
  signal: AbortSignal,
): Promise<Claim> {
  const txn = {
    compare: [compare.absent(key)],
    success: [operation.put(key, value, { lease })],
    failure: [operation.range(key)],
  } as const;
  // A retry finds the key that the first attempt wrote, so the transaction is idempotent.
  const response = await keys.txn(txn, untilAborted(signal), true);
  if (response.succeeded) return { key, createRevision: response.revision };
  return { key, createRevision: response.results[0].kvs[0]?.createRevision ?? response.revision };
}

/**
 * The number of preceding claims that are checked for a missing lease. They are read with their values, because newer
 * versions of etcd omit the lease from keys-only reads.
 */
const checkedPredecessors = 16;

/**
 * Resolves when this claim is first in the queue, and calls `onWait` whenever it has to wait. Rejects with an
 * `EtcdError` of kind `lockLost` if the claim is gone, or of kind `keyWithoutLease` if a key without a lease precedes
 * it.
 */
export async function waitForTurn(
  deps: ClaimDeps,
  prefix: Uint8Array,
  { key, createRevision }: Claim,
  signal: AbortSignal,
  onWait: () => void,
): Promise<void> {
  const { keys } = deps;
  const limits = untilAborted(signal);
  const before = { limit: checkedPredecessors, sortBy: 'createRevision', descending: true, ...limits } as const;
  for (;;) {
    const { kvs, revision } = await keys.range({ prefix }, { ...before, maxCreateRevision: createRevision - 1n });
    const [last] = kvs;
    if (last === undefined) break;
    for (const kv of kvs) checkLeased(kv, prefix);
    onWait();
    // Watch only the immediate predecessor, so that a deletion does not wake every waiter.
    await waitForDeletion(deps, last.key, revision, signal);
  }
  const own = await keys.range(key, limits);
  if (own.kvs[0]?.createRevision !== createRevision) throw claimLost();
}

/**
 * Joins an empty queue and takes `etcd3Key`, if given, in one transaction. Returns `undefined` if the queue is not
 * empty or `etcd3Key` exists.
 */
export async function joinEmptyQueue(
  { keys }: ClaimDeps,
  prefix: Uint8Array,
  key: Uint8Array,
  etcd3Key: Uint8Array | undefined,
  lease: bigint,
  signal: AbortSignal,
): Promise<Claim | undefined> {
  const extra = etcd3Key === undefined ? [] : [etcd3Key];
  const txn = {
    compare: [compare.createRevision({ prefix }, '=', 0n), ...extra.map((one) => compare.absent(one))],
    success: [key, ...extra].map((one) => operation.put(one, '', { lease })),
    failure: [
      operation.range({ prefix }, { limit: 1, sortBy: 'createRevision' }),
      ...extra.map((one) => operation.range(one)),
    ],
  };
  const response = await keys.txn(txn, untilAborted(signal), true);
  if (response.succeeded) return { key, createRevision: response.revision };
  const [holder, etcd3Holder] = response.results.map(({ kvs }) => kvs[0]);
  // An earlier attempt, whose response was lost, may have succeeded.
  if (holder?.lease === lease) return { key, createRevision: holder.createRevision };
  if (holder !== undefined) checkLeased(holder, prefix);
  if (etcd3Holder !== undefined) checkEtcd3Leased(etcd3Holder);
  return undefined;
}

/**
 * Takes the key with which the npm package `etcd3` locks, once this claim is first in the queue. `etcd3` does not use
 * the queue, so its clients may take the key first.
 */
export async function takeEtcd3Key(
  deps: ClaimDeps,
  etcd3Key: Uint8Array,
  { key, createRevision }: Claim,
  lease: bigint,
  signal: AbortSignal,
  onWait: (reason: string) => void,
): Promise<void> {
  const txn = {
    compare: [compare.createRevision(key, '=', createRevision), compare.absent(etcd3Key)],
    success: [operation.put(etcd3Key, '', { lease })],
    failure: [operation.range(key), operation.range(etcd3Key)],
  } as const;
  for (;;) {
    const response = await deps.keys.txn(txn, untilAborted(signal), true);
    if (response.succeeded) return;
    const [own, holder] = response.results.map(({ kvs }) => kvs[0]);
    if (own?.createRevision !== createRevision || holder === undefined) throw claimLost();
    // An earlier attempt, whose response was lost, may have succeeded.
    if (holder.lease === lease) return;
    checkEtcd3Leased(holder);
    onWait(`an etcd3 client holds the key ${holder.keyText}`);
    await waitForDeletion(deps, etcd3Key, response.revision, signal);
  }
}

/** Resolves when the key has been deleted after `revision`, or may have been. */
async function waitForDeletion(
  { watches }: ClaimDeps,
  key: Uint8Array,
  revision: bigint,
  signal: AbortSignal,
): Promise<void> {
  const watch = await watches.open(key, { from: revision + 1n, only: 'delete', ...untilAborted(signal) });
  try {
    await watch.next();
  } catch (error) {
    // The revision was compacted during the wait. The next read finds the current predecessor.
    if (!(error instanceof EtcdError) || error.kind !== 'compacted') throw error;
  } finally {
    watch.close();
  }
}

function claimLost(): EtcdError {
  return new EtcdError({
    kind: 'lockLost',
    message: 'the lock or election key no longer exists: its lease expired or was revoked, or the key was deleted',
  });
}

function checkEtcd3Leased({ keyText, lease }: KeyValue): void {
  if (lease !== 0n) return;
  throw new EtcdError({
    kind: 'keyWithoutLease',
    message: `the key ${keyText} has no lease, so it would block the lock forever. Delete the key, or choose a name that is not a key of other data`,
  });
}

/**
 * Throws if a key in the queue has no lease. Every real claim has a lease, including the claims of etcd's recipes.
 * Skipping the key would be unsafe: etcd's recipes wait behind it until it is deleted, so they and this client would
 * disagree about the holder. The key may also be the holder's, overwritten by hand.
 */
export function checkLeased({ keyText, lease }: KeyValue, prefix: Uint8Array): void {
  if (lease !== 0n) return;
  const line = exactText(prefix);
  throw new EtcdError({
    kind: 'keyWithoutLease',
    message: `the key ${keyText} has no lease, so it would block the lock or election forever. Delete the key, or choose a name whose prefix holds no other data (this name owns all keys that begin with ${line})`,
  });
}

/**
 * Returns call options without a timeout, so that a waiter keeps waiting through outages. Only the signal stops it:
 * when the lease is lost, the caller aborts, or the caller's timeout expires.
 */
function untilAborted(signal: AbortSignal): { readonly signal: AbortSignal; readonly timeoutMs: number } {
  return { signal, timeoutMs: Infinity };
}
