import { backoffKinds } from '@tikv-client/backoff';
import { KeyLockedError } from '@tikv-client/errors';
import type { RedactMode, UndeterminedError, UndeterminedTransaction } from '@tikv-client/errors';
import { jsonReady } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { ReadComponents } from '../snapshot/components.js';

/** The final outcome of a transaction. */
export type TransactionOutcome =
  | {
      readonly kind: 'committed';
      /** The commit timestamp, or `undefined` if the transaction wrote nothing. */
      readonly commitTs: bigint | undefined;
    }
  | { readonly kind: 'rolledBack' };

/** Identifies a transaction. */
export interface TransactionId {
  /** The primary key, whose record decides the outcome. */
  readonly primary: Uint8Array;
  readonly startTs: bigint;
}

/** A backoff budget without a limit. Only the deadline of the call stops the retries. */
const noBudget = { maxSleepMs: 0, weighted: false };
/**
 * Maximum pause before the status is checked again when the primary lock is not live, as after resolving an async commit.
 */
const maxRecheckPauseMs = 20;

/**
 * Determines a transaction's outcome from its primary key. While the primary lock is live it waits, at most until the
 * lock expires, which rolls the transaction back.
 */
export async function getOutcome(
  components: ReadComponents,
  { primary, startTs }: TransactionId,
  limits: CallLimits,
): Promise<TransactionOutcome> {
  const context = { ...limits, backoffer: lazyBackoffer(components, noBudget, limits) };
  for (;;) {
    const status = await components.resolver.getTxnStatus(primary, startTs, 0n, context);
    if (status.kind === 'committed') return jsonReady({ kind: 'committed', commitTs: status.commitTs });
    if (status.kind === 'rolledBack') return { kind: 'rolledBack' };
    // The secondary locks decide the outcome, and resolving the primary lock checks them.
    if (status.kind === 'asyncCommit') await components.resolver.resolveForWrite([status.primaryLock], 0n, context);
    const ttlMs = status.kind === 'alive' ? status.ttlMs : 0n;
    const reason = new KeyLockedError(
      { key: primary, primary, lockTs: startTs, ttlMs },
      { redact: components.settings.redactKeys },
    );
    // Wait at most until the lock expires.
    const maxWaitMs = status.kind === 'alive' ? components.timestamps.waitMs(startTs, ttlMs) : maxRecheckPauseMs;
    await components.resolver.pause(context.backoffer().backoffWithMax(backoffKinds.txnLock, maxWaitMs, reason));
  }
}

/** Lets the receiver of the error find the outcome. Logs show the start timestamp, and the key unless it is redacted. */
export function nameTransaction(
  error: UndeterminedError,
  transaction: UndeterminedTransaction,
  redact: RedactMode,
): void {
  Object.defineProperties(transaction, { outcome: { enumerable: false }, primary: { enumerable: redact === 'off' } });
  Object.assign(error, { transaction: jsonReady(transaction) });
}
