import { kvrpcpb } from '@tikv-client/kvproto';
import { holdersOf, keyErrors, lockInfoOf, pessimisticLock } from '@tikv-client/percolator';
import type { ActionResult, LockRecord, LockWait } from '@tikv-client/percolator';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byKey, byPanic, byRegion, inErrors } from '../rejection.js';
import type { Rejection, Reject, RejectionReporter } from '../rejection.js';
import type { RegionPeer } from '../../region/region-peer.js';
import type { ReleaseLatches } from '../../store/key-latches.js';
import type { Store } from '../../store/store.js';
import { keyText } from '../../store/txn/key-text.js';
import type { WaitOutcome } from '../../store/txn/wait/lock-waits.js';
import { applyAction, wakeWaiters } from './apply-action.js';
import { lockOpPanic, noKeysPanic } from './request-panics.js';
import { onlyAlmostFull } from './writes.js';
import { raiseMaxTs } from './raise-max-ts.js';
import { keysOutside, checkMode, checkSize, tryRead, viewOf } from './txn-request.js';

type Request = kvrpcpb.PessimisticLockRequest;
type Response = kvrpcpb.PessimisticLockResponse;

const { PessimisticLockKeyResultType, PessimisticLockWakeUpMode } = kvrpcpb;

export const kvPessimisticLock: CommandHandler<Request, Response> = (store, request, done, reject) => {
  const { context } = request;
  const keys = request.mutations.map((mutation) => mutation.key);
  const rejection =
    byPanic(lockOpPanic(store.options.release, request)) ??
    checkMode(store, context, { keys }, 'acquire_pessimistic_lock') ??
    checkSize(keys) ??
    checkBusy(store, context) ??
    byPanic(noKeysPanic(keys)) ??
    (reads(request) ? raiseMaxTs(store, 'KvPessimisticLock', request.forUpdateTs, context) : undefined);
  if (rejection === undefined) new LockAttempt(store, request, keys, done, reject).start();
  else reject(rejection);
};

/**
 * Reports a rejection in the response's `errors`. In force mode (`wake_up_mode` ForceLock), a wait that ends without
 * the lock also adds a failed entry to `results`.
 */
export const inLockResult: RejectionReporter<Request, Response> = (rejection, request) => {
  const hasWaited = rejection.by === 'key' && rejection.error.abort === '';
  const reported = inErrors(rejection, request);
  return hasWaited && isForce(request) ? { ...reported, results: [failedResult()] } : reported;
};

function failedResult(): kvrpcpb.PessimisticLockKeyResult {
  return kvrpcpb.PessimisticLockKeyResult.fromPartial({ type: PessimisticLockKeyResultType.LockResultFailed });
}

/** One lock request, from its first attempt to its response. Between attempts it waits for conflicting locks. */
class LockAttempt {
  readonly #store: Store;
  readonly #request: Request;
  readonly #keys: readonly Uint8Array[];
  readonly #done: (reply: Response) => void;
  readonly #reject: Reject;
  #deadline: number | undefined;

  constructor(
    store: Store,
    request: Request,
    keys: readonly Uint8Array[],
    done: (reply: Response) => void,
    reject: Reject,
  ) {
    this.#store = store;
    this.#request = request;
    this.#keys = keys;
    this.#done = done;
    this.#reject = reject;
  }

  start(): void {
    this.#store.latches.acquire(this.#keys.map(keyText), (release) => this.#run(release));
  }

  /** The caller must hold the latches. */
  #run(release: ReleaseLatches): void {
    readRegion(
      this.#store,
      this.#request.context,
      (peer) => this.#lock(peer, release),
      (rejection) => this.#finish(rejection, release),
    );
  }

  #lock(peer: RegionPeer, release: ReleaseLatches): void {
    const store = this.#store;
    const outside = keysOutside(peer, this.#keys);
    if (outside !== undefined) return this.#finish(outside, release);
    tryRead(
      () => pessimisticLock(viewOf(store, peer), this.#request, { resumed: this.#deadline !== undefined }),
      (result) => this.#waitOrApply(peer, result, release),
      (rejection) => this.#finish(rejection, release),
    );
  }

  #waitOrApply(peer: RegionPeer, result: ActionResult<Response>, release: ReleaseLatches): void {
    const store = this.#store;
    if (result.wait !== undefined && this.#request.waitTimeout >= 0n && !store.txn.waits.isFull) {
      // Start waiting before releasing the latches, so that the lock's release cannot be missed.
      this.#wait(result.wait);
      release();
      return;
    }
    applyAction(
      store,
      peer,
      result,
      onlyAlmostFull(this.#request.context?.diskFullOpt ?? kvrpcpb.DiskFullOpt.NotAllowedOnFull),
      (regionError) => {
        if (regionError !== undefined) return this.#finish(byRegion(regionError), release);
        for (const { key, lock, bundle } of result.acquired) store.txn.waits.acquired(key, bundle ?? lock);
        const handedOver = wakeWaiters(store, result.released);
        this.#done(result.reply);
        release(handedOver);
      },
      release,
    );
  }

  #wait({ key: view, lock }: LockWait): void {
    const { txn } = this.#store;
    const key = view.slice();
    const deadlock = this.#detect(key, lock);
    if (deadlock !== undefined) return this.#reject(deadlock);
    const { startVersion, waitTimeout, context } = this.#request;
    this.#deadline ??= txn.waits.deadlineOf(waitTimeout);
    let holder = lock;
    txn.waits.add(
      {
        startTs: startVersion,
        key,
        force: isForce(this.#request),
        shared: this.#request.mutations.some(({ op }) => op === kvrpcpb.Op.SharedPessimisticLock),
        deadline: this.#deadline,
        resourceGroupTag: context?.resourceGroupTag ?? new Uint8Array(),
        end: (outcome) => {
          this.#forget(key, holder);
          this.#woken(key, outcome);
        },
        holderChanged: (before, now) => {
          holder = now;
          if (!isForce(this.#request)) return false;
          this.#forget(key, before);
          const found = this.#detect(key, now);
          if (found !== undefined) this.#reject(found);
          return found !== undefined;
        },
      },
      lock,
    );
  }

  #woken(key: Uint8Array, outcome: WaitOutcome): void {
    if (outcome.kind === 'resumed') {
      if (!outcome.holding) return this.start();
      const text = keyText(key);
      return this.#run(() => this.#store.latches.releaseOne(text));
    }
    if (outcome.kind === 'timedOut') {
      const locked = { ...lockInfoOf(key, outcome.lock), durationToLastUpdateMs: BigInt(outcome.changedMsAgo) };
      return this.#reject(byKey(keyErrors.locked(locked)));
    }
    const conflict = keyErrors.conflict({
      startTs: this.#request.startVersion,
      conflictTs: outcome.by.startTs,
      conflictCommitTs: outcome.by.commitTs,
      key,
      primary: this.#request.primaryLock,
      reason: 'PessimisticRetry',
    });
    this.#reject(byKey(conflict));
  }

  /**
   * Returns a rejection if waiting would deadlock. Otherwise registers the request's wait-for edges with the detector.
   */
  #detect(key: Uint8Array, record: LockRecord): Rejection | undefined {
    const { isFirstLock, startVersion: waiter, context } = this.#request;
    if (isFirstLock) return undefined;
    const resourceGroupTag = context?.resourceGroupTag.slice() ?? new Uint8Array();
    for (const { startTs: holder } of holdersOf(record)) {
      // A transaction that waits for its own lock times out, and adds no wait-for edge.
      if (holder === waiter) continue;
      const found = this.#store.txn.detector?.detect({ waiter, holder, key, resourceGroupTag });
      if (found === undefined) continue;
      // The request will not wait, so remove the edges to the other holders.
      this.#forget(key, record);
      return byKey(keyErrors.deadlock(found));
    }
    return undefined;
  }

  #forget(key: Uint8Array, record: LockRecord): void {
    const { isFirstLock, startVersion } = this.#request;
    if (isFirstLock) return;
    for (const { startTs } of holdersOf(record)) this.#store.txn.detector?.forget(startVersion, startTs, key);
  }

  #finish(rejection: Rejection, release: ReleaseLatches): void {
    this.#reject(rejection);
    release();
  }
}

/** Whether the request reads data, in which case no later commit may fall below its timestamp. */
function reads(request: Request): boolean {
  if (request.returnValues || request.checkExistence) return true;
  return request.mutations.some((mutation) => mutation.assertion === kvrpcpb.Assertion.NotExist);
}

function isForce(request: Request): boolean {
  return request.wakeUpMode === PessimisticLockWakeUpMode.WakeUpModeForceLock;
}
