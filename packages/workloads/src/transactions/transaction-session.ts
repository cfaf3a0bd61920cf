import type { RecordedTransaction, TransactionRecorder, TransactionStep } from '@tikv-client/checkers';
import { codeOf, undeterminedCode } from '../target/failure.js';
import type { TransactionBody, TransactionMode, TxnTarget } from '../target/txn-target.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** How a session works. */
export interface SessionStyle {
  readonly mode: TransactionMode;
  /** `caller` begins and commits by itself, `client` leaves both, and repetition, to `runTransaction`. */
  readonly ends: 'caller' | 'client';
  /** A pessimistic transaction reads what it is going to write under locks. */
  readonly locks: boolean;
  /** It is rolled back at its end, all for nothing. @default false */
  readonly rollsBack?: boolean;
}

interface Attempt {
  readonly recorded: RecordedTransaction;
  txn: TransactionBody | undefined;
  steps: readonly TransactionStep[];
}

interface Parts {
  /** Begins the ids of its transactions: no other session has it. */
  readonly name: string;
  readonly recorder: TransactionRecorder;
  /** Told when the client runs a transaction again. */
  readonly onRepeat?: (() => void) | undefined;
}

/** Runs planned transactions one after the other and writes down what each did, saw, and was told to have come to. */
export class TransactionSession {
  readonly #parts: Parts;
  #attempts = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Rejects with the transaction's failure, once it is written down. */
  async run(target: TxnTarget, planned: PlannedTransaction, style: SessionStyle): Promise<void> {
    const { mode, ends, locks, rollsBack = false } = style;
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
        const txn = await target.begin(mode);
        await work(one, txn);
        if (!rollsBack) await txn.commit();
      } else {
        await target.runTransaction(mode, (txn) => {
          // Another attempt means that the one before has failed for certain.
          last?.recorded.fail({ startTs: last.txn?.startTs });
          if (last !== undefined) this.#parts.onRepeat?.();
          return work(attempt(), txn);
        });
      }
    } catch (error) {
      if (last !== undefined) await failed(last, error);
      throw error;
    }
    if (last === undefined) throw new Error('a transaction was run without its work');
    if (rollsBack) last.recorded.fail({ startTs: last.txn?.startTs });
    else committed(last);
  }

  /** Reads all of the workloads in one snapshot. Resolves to its timestamp. */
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
    // Whatever becomes of the rollback: what was never committed cannot become so.
    await txn?.rollback().catch(() => undefined);
    recorded.fail({ startTs });
    return;
  }
  const outcome = await txn?.outcome?.().catch(() => undefined);
  if (outcome === undefined) recorded.info({ startTs });
  else if (outcome.committed) recorded.ok({ steps, startTs, commitTs: outcome.commitTs ?? txn?.commitTs });
  else recorded.fail({ startTs });
}
