import type { BackoffKind, Backoffer } from '@tikv-client/backoff';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ResolveForReadOptions } from '../lock/resolve-context.js';
import type { ReadComponents } from '../snapshot/components.js';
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
  /** The end of all waits, which the first one sets. */
  #waitsUntil: number | undefined;

  constructor(components: ReadComponents, startTs: bigint, commitTs: bigint, lockedError: (key: Uint8Array) => Error) {
    super(components, commitTs, { cache: false }, [startTs]);
    this.#components = components;
    this.#startTs = startTs;
    this.#lockedError = lockedError;
  }

  protected override async resolveOwner(
    locks: readonly kvrpcpb.LockInfo[],
    given: ResolveForReadOptions,
  ): Promise<number> {
    const options = { ...given, waitsForPrimary: false };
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
