import type { RecordedTransaction, TransactionRecorder, TransactionStep } from '@tikv-client/checkers';
import { codeOf, undeterminedCode } from '../target/failure.js';
import type { TransactionBody, TransactionMode, TxnTarget } from '../target/txn-target.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** The way in which a session runs a transaction. */
export interface SessionStyle {
  /** The transaction's concurrency control. */
  readonly mode: TransactionMode;
  /** The party that commits. `caller` uses `begin` and `commit`. `client` uses `runTransaction`, which also retries. */
  readonly ends: 'caller' | 'client';
  /** Whether a pessimistic transaction locks the keys that it reads before writing. */
  readonly locks: boolean;
  /** Whether to roll the transaction back instead of committing it. Default false. */
  readonly rollsBack?: boolean;
}

interface Attempt {
  readonly recorded: RecordedTransaction;
  txn: TransactionBody | undefined;
  steps: readonly TransactionStep[];
}

/** Options of a {@link TransactionSession}. */
interface Parts {
  /** The session's unique name, which prefixes the ids of its transactions. */
  readonly name: string;
  /** The recorder of the history. */
  readonly recorder: TransactionRecorder;
  /** Called when the client retries a transaction. */
  readonly onRepeat?: (() => void) | undefined;
}

/**
 * One client of a transactional workload. It runs planned transactions in sequence and records their steps and
 * outcomes.
 */
export class TransactionSession {
  readonly #parts: Parts;
  #attempts = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Runs one transaction. If it fails, records the failure and then rejects with it. */
  async run(target: TxnTarget, planned: PlannedTransaction, style: SessionStyle): Promise<void> {
    const { ends, locks, rollsBack = false } = style;
    const { isolation } = planned;
    const mode = isolation === undefined ? style.mode : 'optimistic';
    let last: Attempt | undefined;
    const attempt = (): Attempt => (last = this.#begin(planned, mode));
    const work = async (one: Attempt, txn: TransactionBody): Promise<void> => {
      one.txn = txn;
      one.steps = await planned.perform(txn, one.recorded.id, locks && mode === 'pessimistic');
      if (rollsBack) await txn.rollback();
    };
    try {
      if (ends === 'caller') {
        const one = attempt();
        const txn = await target.begin(mode, isolation);
        await work(one, txn);
        if (!rollsBack) await txn.commit();
      } else {
        await target.runTransaction(
          mode,
          (txn) => {
            // A retry implies that the previous attempt definitely failed.
            last?.recorded.fail({ startTs: last.txn?.startTs });
            if (last !== undefined) this.#parts.onRepeat?.();
            return work(attempt(), txn);
          },
          isolation,
        );
      }
    } catch (error) {
      if (last !== undefined) await failed(last, error);
      throw error;
    }
    if (last === undefined) throw new Error('runTransaction returned without calling its callback');
    if (rollsBack) last.recorded.fail({ startTs: last.txn?.startTs });
    else committed(last);
  }

  /** Reads all keys of the workloads in one snapshot, and resolves to the snapshot's timestamp. */
  async observe(
    target: TxnTarget,
    workloads: readonly TransactionWorkload[],
    { byScan, timestamp }: { readonly byScan: boolean; readonly timestamp?: bigint | undefined },
  ): Promise<bigint> {
    const { name, recorder } = this.#parts;
    const recorded = recorder.begin(name, [], { id: this.#nextId() });
    try {
      const snapshot = await target.snapshot(timestamp);
      const steps: TransactionStep[] = [];
      for (const workload of workloads) steps.push(...(await workload.observe(snapshot, byScan)));
      recorded.ok({ steps, startTs: snapshot.timestamp });
      return snapshot.timestamp;
    } catch (error) {
      recorded.fail();
      throw error;
    }
  }

  #begin(planned: PlannedTransaction, mode: TransactionMode): Attempt {
    const { name, recorder } = this.#parts;
    const id = this.#nextId();
    return { recorded: recorder.begin(name, planned.writes(id), { id, mode }), txn: undefined, steps: [] };
  }

  #nextId(): string {
    return `${this.#parts.name}.${this.#attempts++}`;
  }
}

function committed({ recorded, txn, steps }: Attempt): void {
  recorded.ok({ steps, startTs: txn?.startTs, commitTs: txn?.commitTs });
}

async function failed({ recorded, txn, steps }: Attempt, error: unknown): Promise<void> {
  const startTs = txn?.startTs;
  if (codeOf(error) !== undeterminedCode) {
    // The rollback's result does not matter, because this transaction can no longer commit.
    await txn?.rollback().catch(() => undefined);
    recorded.fail({ startTs });
    return;
  }
  const outcome = await txn?.outcome?.().catch(() => undefined);
  if (outcome === undefined) recorded.info({ startTs });
  else if (outcome.committed) recorded.ok({ steps, startTs, commitTs: outcome.commitTs ?? txn?.commitTs });
  else recorded.fail({ startTs });
}
