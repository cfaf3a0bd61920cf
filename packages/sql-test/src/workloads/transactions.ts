import { TransactionRecorder } from '@tikv-client/checkers';
import type { Transaction, TransactionStep } from '@tikv-client/checkers';
import type { Session } from '@tikv-client/sql-session';
import type { SqlOperation } from './sql-workload.js';

/** Wraps transactions as operations and records their history. */
export class RecordedTransactions {
  readonly #recorder: TransactionRecorder;
  #count = 0;

  constructor(time: () => number) {
    this.#recorder = new TransactionRecorder({ time });
  }

  get history(): readonly Transaction[] {
    return this.#recorder.transactions();
  }

  /** Creates an operation. `perform` resolves to the transaction's steps, or to undefined if it changed nothing. */
  operation(
    process: string,
    perform: (session: Session, id: string) => Promise<readonly TransactionStep[] | undefined>,
  ): SqlOperation {
    const id = `t${this.#count++}`;
    const recorded = this.#recorder.begin(process, [], { id });
    let steps: readonly TransactionStep[] | undefined;
    return {
      transaction: true,
      async perform(session) {
        steps = undefined;
        steps = await perform(session, id);
      },
      ended(end) {
        if (end === 'failed' || steps === undefined) recorded.fail();
        else if (end === 'done') recorded.ok({ steps });
        else recorded.info({ steps });
      },
    };
  }
}
