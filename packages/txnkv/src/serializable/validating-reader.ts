import type { BackoffKind, Backoffer } from '@tikv-client/backoff';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { ResolveForReadOptions } from '../lock/resolve-context.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { BlockedScan } from '../snapshot/snapshot-reader.js';
import { SnapshotReader } from '../snapshot/snapshot-reader.js';
import { ContendingReader } from './contending-reader.js';

/** The pauses are short, because readers are waiting for the validating transaction's own locks. */
const validationWait: BackoffKind = Object.freeze({
  name: 'validationWait',
  baseMs: 2,
  capMs: 50,
  jitter: 'equal',
  reason: 'resolveLockTimeout',
  label: '',
});

/**
 * Reads at a transaction's commit timestamp, past its own locks.
 *
 * At a lock that it cannot bypass, it follows the rule of an optimistic prewrite: it gives up for a newer transaction,
 * and waits for an older one. Optimistic transactions therefore never wait in a cycle, and the newest contender commits.
 * The oldest could not be favoured, because TiKV treats a newer transaction's rollback record as a write conflict.
 */
export class ValidatingReader extends ContendingReader {
  readonly #components: ReadComponents;
  readonly #startTs: bigint;
  readonly #lockedError: (key: Uint8Array) => Error;
  /** Whether one of the transaction's scans has found a key. */
  readonly #wasScanned: (key: Uint8Array) => boolean;
  /** The end of all waits, which the first one sets. */
  #waitsUntil: number | undefined;

  constructor(
    components: ReadComponents,
    startTs: bigint,
    commitTs: bigint,
    lockedError: (key: Uint8Array) => Error,
    wasScanned: (key: Uint8Array) => boolean,
  ) {
    super(components, commitTs, { cache: false }, [startTs]);
    this.#components = components;
    this.#startTs = startTs;
    this.#lockedError = lockedError;
    this.#wasScanned = wasScanned;
  }

  /** Such a lock lasts only until its write is stored. The repeated scan then leaves an update to `readLocked`. */
  override passRangeLock(lock: kvrpcpb.LockInfo, scan: BlockedScan): Promise<void> {
    return this.#mayBeUpdate(lock, scan)
      ? this.waitFor(lock, Infinity, scan.backoffer())
      : super.passRangeLock(lock, scan);
  }

  /**
   * A key that exists below the lock of a put exists whether or not the put commits, so a keys-only scan need not wait.
   * The key is read again, because it may have been deleted since the start timestamp. No later lock matters: the scan
   * has raised `max_ts`.
   */
  override async readLocked(
    locks: readonly kvrpcpb.LockInfo[],
    scan: BlockedScan,
  ): Promise<(Uint8Array | undefined)[]> {
    const puts = locks.filter((lock) => this.#mayBeUpdate(lock, scan));
    if (puts.length === 0) return super.readLocked(locks, scan);
    const ignoringLocks = new SnapshotReader(this.#components, this.timestamp, { isolation: 'RC', cache: false });
    const below = await ignoringLocks.batchGet(
      puts.map(({ key }) => key),
      scan.limits,
    );
    const values = new Map(puts.map((lock, at) => [lock, below[at]]));
    const open = locks.filter((lock) => values.get(lock) === undefined);
    const resolved = open.length === 0 ? [] : await super.readLocked(open, scan);
    open.forEach((lock, at) => values.set(lock, resolved[at]));
    return locks.map((lock) => values.get(lock));
  }

  #mayBeUpdate({ key, lockType }: kvrpcpb.LockInfo, { keyOnly }: BlockedScan): boolean {
    return keyOnly && lockType === kvrpcpb.Op.Put && this.#wasScanned(key);
  }

  protected override async resolveOwner(
    locks: readonly kvrpcpb.LockInfo[],
    options: ResolveForReadOptions,
  ): Promise<number> {
    const [first] = locks;
    if (first === undefined || first.lockVersion < this.#startTs) return super.resolveOwner(locks, options);
    if ((await super.resolveOwner([first], options)) > 0) throw this.#lockedError(first.key);
    return 0;
  }

  protected override async waitFor({ key }: kvrpcpb.LockInfo, maxMs: number, backoffer: Backoffer): Promise<void> {
    const { clock, settings } = this.#components;
    const now = clock.monotonic();
    this.#waitsUntil ??= now + settings.validationWaitMs;
    if (now >= this.#waitsUntil) throw this.#lockedError(key);
    await backoffer.backoffWithMax(
      validationWait,
      Math.min(maxMs, Math.ceil(this.#waitsUntil - now)),
      this.#lockedError(key),
    );
  }

  /** A stored empty value is a key in a range, even if this client's point reads report it as absent. */
  protected override emptyValue(): Uint8Array {
    return new Uint8Array(0);
  }
}
