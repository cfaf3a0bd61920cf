import { DeadlineExceededError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { BatchContext } from '@tikv-client/region-request';
import { waitWithin } from '@tikv-client/runtime';
import { pessimisticRollbackRequest } from '../request/pessimistic-rollback.js';
import { resolveLockRequest } from '../request/resolve-lock.js';
import { keyErrorOf } from '../request/key-error.js';
import type { LockComponents } from './components.js';
import type { ResolveContext } from './resolve-context.js';
import type { FinalStatus } from './txn-status.js';
import { commitTsOf } from './txn-status.js';
import { maxTs } from './status-query.js';

type Region = BatchContext['region'];

/** Limits per request, which keep each store command short. */
const resolveKeys = 256;
const resolveBytes = 64 * 1024;

/** Regions that were cleaned up for a transaction during one call. */
export type CleanRegions = Map<bigint, Set<Region>>;

/**
 * Removes the locks of transactions whose outcome is known. Concurrent calls for the same clean-up share one request.
 */
export class LockCleaner {
  readonly #components: LockComponents;
  readonly #inFlight = new Map<string, Promise<Region>>();

  constructor(components: LockComponents) {
    this.#components = components;
  }

  /** Commits or rolls back these keys of a transaction. */
  async resolveKeys(
    startTs: bigint,
    status: FinalStatus,
    keys: readonly Uint8Array[],
    context: ResolveContext,
  ): Promise<void> {
    const { requester } = this.#components;
    const nothing = new Uint8Array(0);
    await requester.sendShards({
      count: keys.length,
      key: (index) => keys[index] ?? nothing,
      bytes: (index) => keys[index]?.length ?? 0,
      maxItems: resolveKeys,
      maxBytes: resolveBytes,
      deadline: context.deadline,
      signal: context.signal,
      send: async (indexes, batch) =>
        requester.sendToRegion(
          commands.KvResolveLock,
          resolveLockRequest(
            startTs,
            commitTsOf(status),
            indexes.map((index) => keys[index] ?? nothing),
          ),
          { ...batch, operation: 'lock resolution' },
          (response) => this.#check(response.error),
        ),
    });
  }

  /** Commits or rolls back all locks of a transaction in the region of `key`. */
  async resolveRegion(
    startTs: bigint,
    status: FinalStatus,
    key: Uint8Array,
    clean: CleanRegions,
    context: ResolveContext,
  ): Promise<void> {
    await this.#region(startTs, key, clean, 'resolve', context, async () =>
      this.#components.requester.send(
        commands.KvResolveLock,
        () => resolveLockRequest(startTs, commitTsOf(status), []),
        { ...context, key, operation: 'lock resolution in a region' },
        (response, region) => {
          this.#check(response.error);
          return region;
        },
      ),
    );
  }

  /** Rolls one pessimistic lock back. */
  async rollbackPessimistic(lock: kvrpcpb.LockInfo, context: ResolveContext): Promise<void> {
    await this.#once(`key ${lock.lockVersion} ${Buffer.from(lock.key).toString('latin1')}`, context, async () =>
      this.#sendPessimisticRollback(lock, [lock.key], context),
    );
  }

  /**
   * Rolls back the lock. If the stores support it, a second request without keys then rolls back the other pessimistic
   * locks of its transaction in its region that are not newer than it. That request crashes TiKV before 7.6.
   */
  async rollbackPessimisticRegion(lock: kvrpcpb.LockInfo, clean: CleanRegions, context: ResolveContext): Promise<void> {
    await this.rollbackPessimistic(lock, context);
    const { deadline, signal } = context;
    if (!(await this.#components.features.has('regionRollback', { deadline, signal }))) return;
    await this.#region(lock.lockVersion, lock.key, clean, 'rollback', context, async () =>
      this.#sendPessimisticRollback(lock, [], context),
    );
  }

  async #sendPessimisticRollback(lock: kvrpcpb.LockInfo, keys: Uint8Array[], context: ResolveContext): Promise<Region> {
    return this.#components.requester.send(
      commands.KVPessimisticRollback,
      // Keep any lock that the transaction took after the one that was checked.
      () =>
        pessimisticRollbackRequest(lock.lockVersion, lock.lockForUpdateTs === 0n ? maxTs : lock.lockForUpdateTs, keys),
      { ...context, key: lock.key, operation: 'rollback of a pessimistic lock' },
      (response, region) => {
        this.#check(response.errors[0]);
        return region;
      },
    );
  }

  /**
   * Runs `work` for the region of `key`, unless `clean` shows that this call has already cleaned that region for the
   * transaction. If another call is doing the same work, it waits for that call instead.
   */
  async #region(
    startTs: bigint,
    key: Uint8Array,
    clean: CleanRegions,
    what: string,
    context: ResolveContext,
    work: () => Promise<Region>,
  ): Promise<void> {
    let regions = clean.get(startTs);
    if (regions === undefined) clean.set(startTs, (regions = new Set()));
    const there = this.#components.requester.cache.tryLocate(key);
    if (there !== undefined && regions.has(there)) return;
    const name = there && `${what} ${startTs} ${there.id} ${there.epoch.version}`;
    regions.add(await (name === undefined ? work() : this.#once(name, context, work)));
  }

  /**
   * Runs `work` unless another call is already doing so. In that case it waits, within its own deadline, and takes over
   * if that call fails, for example because its deadline was shorter.
   */
  async #once(name: string, context: ResolveContext, work: () => Promise<Region>): Promise<Region> {
    const { clock, retryCause } = this.#components;
    const late = (): Error => new DeadlineExceededError({ what: 'lock clean-up', attempts: retryCause?.attempts });
    for (let other = this.#inFlight.get(name); other !== undefined; other = this.#inFlight.get(name)) {
      const done = other.catch(() => undefined);
      const region = await waitWithin(done, clock, context, late);
      if (region !== undefined) return region;
    }
    const running = work().finally(() => {
      if (this.#inFlight.get(name) === running) this.#inFlight.delete(name);
    });
    this.#inFlight.set(name, running);
    return running;
  }

  #check(error: kvrpcpb.KeyError | undefined): void {
    if (error !== undefined) throw keyErrorOf(error, this.#components.settings.redactKeys);
  }
}
