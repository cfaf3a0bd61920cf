import { compareBytes, equalBytes } from '@tikv-client/codec';
import { InvalidArgumentError, KeyError, KeyExistsError, WriteConflictError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import type { ReadComponents } from '../snapshot/components.js';
import { timestampWaitedFor } from '../timestamp/timestamp-wait.js';
import type { Heartbeat } from '../lock/heartbeat.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { LockAttempt, LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import type { HeldTarget } from './inspect-held.js';
import { inspectHeld, learnt } from './inspect-held.js';
import { lockKeys } from './lock-keys.js';
import type { LockSettings } from './lock-options.js';
import { LockReleases } from './lock-releases.js';
import type { Held } from './statement-locks.js';
import { StatementLocks } from './statement-locks.js';

const nothing = new Uint8Array(0);
const unknown: LockFinding = Object.freeze({ exists: undefined, value: undefined });

/** Gets a timestamp above that of a conflict. */
type NewTimestamp = (after: bigint) => Promise<bigint>;

/** The pessimistic locks of one transaction. */
export class PessimisticLocks {
  readonly #components: ReadComponents;
  readonly #core: TransactionCore;
  readonly #heartbeat: Heartbeat;
  readonly #held = new Map<string, Held>();
  readonly #failed = new Set<string>();
  /** Keys that had to be absent, but exist. */
  readonly #existing = new Set<string>();
  /**
   * Keys for which a fair lock was requested. If such a lock is lost, a delayed copy of the request can take it again
   * despite a write conflict. The prewrite detects that by checking the locks' timestamps.
   */
  readonly #requestedFairly = new Set<string>();
  readonly #releases: LockReleases;
  /**
   * Set after a release has started. New locks then need a higher `for_update_ts`, or that release could remove them
   * too.
   */
  #needsNewTs = false;
  /** The locks of the open retryable statement, if there is one. */
  #statement: StatementLocks | undefined;

  constructor(components: ReadComponents, core: TransactionCore, heartbeat: Heartbeat) {
    this.#components = components;
    this.#core = core;
    this.#heartbeat = heartbeat;
    this.#releases = new LockReleases(components, core, (keys) =>
      this.#releaseLater(keys.filter((key) => !this.holds(key) && this.#statement?.spare.has(textOf(key)) !== true)),
    );
  }

  /** Number of locks that are held or may still be acquired. */
  get count(): number {
    return this.#held.size + this.#releases.awaited;
  }

  holds(key: Uint8Array): boolean {
    return this.#held.has(textOf(key));
  }

  /** Whether the last attempt to lock the key failed without revealing anything about its value. */
  lastLockFailed(key: Uint8Array): boolean {
    return this.#failed.size > 0 && this.#failed.has(textOf(key));
  }

  /** Throws if the transaction holds only a shared lock on the key. */
  assertUnshared(field: string, key: Uint8Array): void {
    if (this.#held.size === 0 || this.#held.get(textOf(key))?.shared !== true) return;
    throw new InvalidArgumentError(field, 'a key without a shared lock', 'a key that was locked with shared: true');
  }

  /** Whether locking an inserted key failed because it exists. The next write to it is then not an insert. */
  foundExisting(key: Uint8Array): boolean {
    return this.#existing.size > 0 && this.#existing.has(textOf(key));
  }

  /** Whether the key had a value when it was locked, or `undefined` if that is unknown or the key is not held. */
  existence(key: Uint8Array): boolean | undefined {
    return this.#held.get(textOf(key))?.exists;
  }

  /** Whether the held key is known to be absent in the store, as an insert requires. */
  knownAbsent(key: Uint8Array): boolean {
    return this.existence(key) === false;
  }

  /**
   * Locks the keys at their latest versions, retrying write conflicts at a new timestamp. On failure it releases the
   * locks that this call took, and keeps earlier ones.
   */
  async lock(targets: readonly LockTarget[], lockSettings: LockSettings, limits: CallLimits): Promise<LockFinding[]> {
    await this.#ready(targets, limits);
    if (!lockSettings.shared) for (const { key } of targets) this.assertUnshared('keys', key);
    const findings = await (lockSettings.shared
      ? this.#lockShared(targets, lockSettings, limits)
      : this.#lockNewest(targets, lockSettings, limits));
    if (lockSettings.returnValues || lockSettings.checkExistence) this.#noteSeen(targets);
    return findings;
  }

  /**
   * Marks the keys whose existence the caller requested and that exist, so that `insert` throws for them. Other keys
   * are not marked, although a fair lock reveals a key's existence after a write conflict. Otherwise a race would
   * decide whether `insert` or `commit` fails.
   */
  #noteSeen(targets: readonly LockTarget[]): void {
    for (const { key } of targets) {
      if (this.existence(key) === true) this.#core.buffer.setFlags(key, 'setLockedValueExists');
    }
  }

  async #lockNewest(
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
  ): Promise<LockFinding[]> {
    if (targets.length === 0) return [];
    const core = this.#core;
    let forUpdateTs = core.forUpdateTs > core.startTs ? core.forUpdateTs : core.startTs;
    if (this.#needsNewTs) {
      forUpdateTs = await this.#components.timestamps.fresh(limits);
      this.#needsNewTs = false;
    }
    const newTs = async (after: bigint): Promise<bigint> => {
      // The conflicting commit's timestamp may be ahead of PD's.
      const wait = { untilTs: after, timeoutMs: limits.deadline - this.#components.clock.monotonic() };
      return timestampWaitedFor(this.#components, wait, limits);
    };
    return this.#lockSorted(targets, lockSettings, limits, forUpdateTs, newTs);
  }

  /** Takes shared locks on the keys, except on those that the transaction holds exclusively. */
  async #lockShared(
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
  ): Promise<LockFinding[]> {
    const core = this.#core;
    for (const { key } of targets) {
      if (core.buffer.get(key)?.value === undefined) continue;
      throw new InvalidArgumentError(
        'keys',
        'keys that the transaction has not written, for shared locks',
        'a written key',
      );
    }
    const isOwn = ({ key }: LockTarget): boolean => this.#held.get(textOf(key))?.shared === false;
    const own = targets.filter(isOwn);
    const shared = targets.filter((target) => !isOwn(target));
    if (shared.length > 0) await this.#components.features.assertSupported('sharedLocks', 'options.shared', limits);
    if (shared.length > 0 && core.primary === undefined) {
      throw new InvalidArgumentError(
        'options.shared',
        'used only after the transaction has taken an exclusive lock',
        'a shared first lock',
      );
    }
    const ofOwn = await this.#lockNewest(own, { ...lockSettings, shared: false }, limits);
    const ofShared = await this.#share(shared, lockSettings, limits);
    return targets.map((target) => (isOwn(target) ? ofOwn.shift() : ofShared.shift()) ?? unknown);
  }

  /**
   * Takes shared locks, and then reads the keys with a separate request. The values in the lock response are
   * unreliable: if a request for shared locks arrives twice, as any retried request may, the store reports the keys as
   * absent.
   */
  async #share(targets: readonly LockTarget[], lockSettings: LockSettings, limits: CallLimits): Promise<LockFinding[]> {
    const taken = targets.filter(({ key }) => !this.holds(key));
    await this.#lockNewest(targets, { ...lockSettings, returnValues: false, checkExistence: false }, limits);
    if ((!lockSettings.returnValues && !lockSettings.checkExistence) || targets.length === 0) {
      return targets.map(({ key }) => this.#held.get(textOf(key)) ?? unknown);
    }
    const { forUpdateTs, primary = nothing } = this.#core;
    try {
      const reader = new SnapshotReader(this.#components, forUpdateTs, { cache: false });
      const values = await reader.batchGet(
        targets.map(({ key }) => key),
        limits,
      );
      return targets.map(({ key }, index) => {
        const value = values[index];
        const finding = { exists: value !== undefined, value };
        const lockedAt = this.#components.clock.monotonic();
        this.#hold({ key, primary, ...finding, valueKnown: true, shared: true, forUpdateTs, lockedAt });
        return finding;
      });
    } catch (error) {
      for (const { key } of taken) {
        this.#held.delete(textOf(key));
        this.#core.buffer.setFlags(key, 'deleteLocked');
      }
      this.#onLockFailure(taken, forUpdateTs, undefined, error);
      throw error;
    }
  }

  /** Locks the keys, or throws `WriteConflictError` if one has changed since the transaction began. */
  async lockUnchanged(
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
  ): Promise<LockFinding[]> {
    await this.#ready(targets, limits);
    return this.#lockSorted(targets, lockSettings, limits, this.#core.startTs, undefined);
  }

  /** Releases all locks. */
  async releaseAll(limits: CallLimits): Promise<void> {
    const held = [...this.#held.values(), ...(this.#statement?.spare.values() ?? [])];
    const keys = held.map(({ key }) => key).sort(compareBytes);
    await this.#releases.finish(keys, limits);
    this.#held.clear();
    this.#statement = undefined;
  }

  /** The `for_update_ts` that the prewrite must find on the key's lock, or `undefined` if any is acceptable. */
  fairTs(key: Uint8Array): bigint | undefined {
    const name = textOf(key);
    return this.#requestedFairly.has(name) ? this.#held.get(name)?.forUpdateTs : undefined;
  }

  get inStatement(): boolean {
    return this.#statement !== undefined;
  }

  /** Assigns subsequent locks to a statement that may be retried. */
  beginStatement(): void {
    this.#statement = new StatementLocks();
  }

  /** Starts another run of the statement. Its locks are kept until that run shows whether they are needed. */
  repeatStatement(): void {
    const statement = this.#statement;
    if (statement === undefined) return;
    const left = statement.repeat(this.#held);
    this.#forget(statement.spare.keys());
    // The next run may choose another primary key. Until then, the heartbeat keeps the old primary lock alive.
    if (statement.primary !== undefined) this.#core.primary = undefined;
    this.#releaseLater(left);
  }

  /** Ends the statement. With `keep`, the locks of its last run stay. All its other locks are released. */
  endStatement(keep: boolean): void {
    const statement = this.#statement;
    if (statement === undefined) return;
    this.#statement = undefined;
    const left = Array.from(statement.spare.values(), ({ key }) => key);
    if (!keep) {
      for (const name of statement.taken) {
        const held = this.#held.get(name);
        if (held !== undefined) left.push(held.key);
      }
      this.#forget(statement.taken);
      if (statement.primary !== undefined) this.#core.primary = undefined;
    }
    if (this.#core.primary === undefined) this.#heartbeat.stop();
    this.#releaseLater(left);
  }

  #forget(names: Iterable<string>): void {
    for (const name of names) {
      const held = this.#held.get(name);
      if (held === undefined) continue;
      this.#held.delete(name);
      this.#core.buffer.setFlags(held.key, 'deleteLocked');
    }
  }

  /** Reuses a lock of the statement's previous run. A lock that names another primary key must be taken again. */
  #takeOver(target: LockTarget, lockSettings: LockSettings): Held | undefined {
    const statement = this.#statement;
    const name = textOf(target.key);
    const spare = statement?.reuse(name, this.#components.clock.monotonic());
    if (statement === undefined || spare === undefined || spare.shared !== lockSettings.shared) return undefined;
    const core = this.#core;
    const isSame = equalBytes(core.primary ?? target.key, spare.primary);
    if (!isSame || !this.#suffices(spare, target, lockSettings)) return undefined;
    core.primary = spare.primary;
    statement.spare.delete(name);
    this.#hold(spare);
    return spare;
  }

  async #ready(targets: readonly LockTarget[], limits: CallLimits): Promise<void> {
    const { settings, startTsCheck, borrowed } = this.#components;
    if (this.#core.ageMs > settings.maxTxnAgeMs) {
      throw new InvalidArgumentError('transaction', `at most ${settings.maxTxnAgeMs} ms old to take locks`);
    }
    if (startTsCheck === undefined) borrowed?.assertUnused(this.#core.startTs);
    else await startTsCheck.assertUnused(targets, limits);
    await this.#releases.before(targets, limits);
  }

  /** Locks the keys in key order, and returns the results in the order of `targets`, which may repeat keys. */
  async #lockSorted(
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
    firstTs: bigint,
    newTs: NewTimestamp | undefined,
  ): Promise<LockFinding[]> {
    const findings = new Map<string, LockFinding>();
    const wanted = new Map<string, LockTarget>();
    const unread = new Map<string, HeldTarget>();
    for (const target of targets) {
      const name = textOf(target.key);
      const held = this.#held.get(name) ?? this.#takeOver(target, lockSettings);
      if (held === undefined) wanted.set(name, target);
      else if (this.#suffices(held, target, lockSettings)) findings.set(name, held);
      else unread.set(name, { ...target, held });
    }
    if (unread.size > 0) await this.#inspect(inKeyOrder(unread), lockSettings, limits, findings);
    const missing = inKeyOrder(wanted);
    let forUpdateTs = firstTs;
    // With `lockOnlyIfExists`, an absent key is not locked and so cannot be the primary key. Try one key at a time
    // until a primary key is locked.
    while (missing.length > 1 && lockSettings.lockOnlyIfExists && this.#core.primary === undefined) {
      forUpdateTs = await this.#acquire(missing.splice(0, 1), lockSettings, limits, forUpdateTs, newTs, findings);
    }
    if (missing.length > 0) await this.#acquire(missing, lockSettings, limits, forUpdateTs, newTs, findings);
    return targets.map(({ key }) => findings.get(textOf(key)) ?? unknown);
  }

  async #inspect(
    targets: readonly HeldTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
    findings: Map<string, LockFinding>,
  ): Promise<void> {
    try {
      for (const held of await inspectHeld(this.#components, this.#core, targets, lockSettings, limits)) {
        this.#hold(held);
        findings.set(textOf(held.key), held);
      }
    } catch (error) {
      if (error instanceof KeyExistsError) this.#existing.add(textOf(error.key));
      throw error;
    }
  }

  /** Whether the cached state of a held key is enough for the call. */
  #suffices(held: Held, target: LockTarget, lockSettings: LockSettings): boolean {
    if (target.mustBeAbsent && held.exists === true) {
      throw new KeyExistsError({ key: target.key }, { redact: this.#components.settings.redactKeys });
    }
    if (lockSettings.returnValues && !held.valueKnown) return false;
    return !(target.mustBeAbsent || lockSettings.checkExistence) || held.exists !== undefined;
  }

  async #acquire(
    targets: readonly LockTarget[],
    lockSettings: LockSettings,
    limits: CallLimits,
    firstTs: bigint,
    newTs: NewTimestamp | undefined,
    findings: Map<string, LockFinding>,
  ): Promise<bigint> {
    const core = this.#core;
    const chosen = core.primary === undefined ? targets[0]?.key : undefined;
    const primary = core.primary ?? chosen ?? nothing;
    core.primary = primary;
    const isSwitch = chosen !== undefined && (this.#statement?.spare.size ?? 0) > 0;
    // A store rewrites a lock's primary key only if the request has a higher `for_update_ts`.
    let forUpdateTs = isSwitch ? await this.#components.timestamps.fresh(limits) : firstTs;
    const isFirstLock = this.#held.size === 0 && !isSwitch && targets.length === 1;
    // A fair lock succeeds despite a conflict, so it cannot be used where the key must be unchanged.
    const isFair =
      this.#components.settings.fairLocking && newTs !== undefined && targets.length === 1 && !lockSettings.shared;
    if (isFair) for (const { key } of targets) this.#requestedFairly.add(textOf(key));
    let hasReachedStore = false;
    const onReachedStore = (): void => void (hasReachedStore = true);
    for (;;) {
      const attempt = { primary, forUpdateTs, isFirstLock, isFair, lockSettings, onReachedStore };
      try {
        const found = await lockKeys(this.#components, this.#core, targets, attempt, chosen !== undefined, limits);
        this.#note(targets, found, lockSettings, attempt, findings);
        if (chosen !== undefined) {
          if (this.holds(chosen)) {
            this.#heartbeat.beatFor(chosen);
            if (this.#statement !== undefined) this.#statement.primary = chosen;
          } else core.primary = undefined;
        }
        return forUpdateTs;
      } catch (error) {
        if (newTs !== undefined && error instanceof WriteConflictError) {
          try {
            forUpdateTs = await newTs(error.conflictCommitTs);
            continue;
          } catch (failure) {
            this.#onLockFailure(targets, forUpdateTs, chosen, failure);
            throw failure;
          }
        }
        this.#onLockFailure(targets, hasReachedStore ? forUpdateTs : undefined, chosen, error);
        throw error;
      }
    }
  }

  #note(
    targets: readonly LockTarget[],
    found: readonly LockFinding[],
    lockSettings: LockSettings,
    { primary, forUpdateTs }: LockAttempt,
    findings: Map<string, LockFinding>,
  ): void {
    const lockedAt = this.#components.clock.monotonic();
    for (const [index, target] of targets.entries()) {
      const { key } = target;
      const lockTs = found[index]?.conflictTs ?? forUpdateTs;
      if (lockTs > this.#core.forUpdateTs) this.#core.forUpdateTs = lockTs;
      const { exists, value, valueKnown } = learnt(target, found[index], lockSettings);
      findings.set(textOf(key), { exists, value });
      if (lockSettings.lockOnlyIfExists && exists === false) continue;
      this.#hold({
        key,
        primary,
        exists,
        value,
        valueKnown,
        shared: lockSettings.shared,
        forUpdateTs: lockTs,
        lockedAt,
      });
    }
  }

  #hold(held: Held): void {
    const { buffer } = this.#core;
    const { key, exists, shared } = held;
    const name = textOf(key);
    const before = this.#held.get(name);
    this.#held.set(name, held);
    this.#failed.delete(name);
    if (before === undefined) this.#statement?.taken.add(name);
    this.#statement?.spare.delete(name);
    const locked = shared ? 'setLockedShared' : 'setLocked';
    if (exists === false) buffer.setFlags(key, locked, 'setLockedValueNotExists');
    else buffer.setFlags(key, locked);
  }

  /**
   * Releases any locks that a failed call may have taken. `forUpdateTs` is `undefined` if no request reached a store.
   */
  #onLockFailure(
    targets: readonly LockTarget[],
    forUpdateTs: bigint | undefined,
    chosen: Uint8Array | undefined,
    error: unknown,
  ): void {
    if (chosen !== undefined && this.#core.primary === chosen) this.#core.primary = undefined;
    const keys = targets.flatMap(({ key }) => (this.holds(key) ? [] : [key]));
    // The request may still arrive after the commit. Unless the commit is above its `for_update_ts`, it would lock a
    // committed key again, and a store panics when it checks such a lock.
    if (forUpdateTs !== undefined && forUpdateTs > this.#core.forUpdateTs) this.#core.forUpdateTs = forUpdateTs;
    const certain = error instanceof WriteConflictError || error instanceof KeyExistsError;
    if (error instanceof KeyExistsError) this.#existing.add(textOf(error.key));
    else for (const key of keys) this.#failed.add(textOf(key));
    // A store locks all keys of a request or none, so a single key that it definitely rejected is not locked.
    if (forUpdateTs === undefined || keys.length === 0 || (certain && targets.length === 1)) return;
    this.#releaseLater(keys, forUpdateTs, !(error instanceof KeyError));
  }

  /** Releases, in the background, the locks taken at or before `forUpdateTs`. The next lock call waits for that. */
  #releaseLater(keys: readonly Uint8Array[], forUpdateTs = this.#core.forUpdateTs, outcomeUnknown = false): void {
    if (keys.length === 0) return;
    this.#needsNewTs = true;
    this.#releases.start(keys, forUpdateTs, outcomeUnknown);
  }
}

function inKeyOrder<Target extends LockTarget>(targets: ReadonlyMap<string, Target>): Target[] {
  return [...targets.values()].sort((a, b) => compareBytes(a.key, b.key));
}
