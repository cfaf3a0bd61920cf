import { TransactionRecorder } from '@tikv-client/checkers';
import type { Transaction, TransactionStep } from '@tikv-client/checkers';
import type { Session } from '@tikv-client/sql-session';
import type { SqlOperation } from './sql-workload.js';

/** Makes operations of transactions and keeps their history. */
export class RecordedTransactions {
  readonly #recorder: TransactionRecorder;
  #count = 0;

  constructor(time: () => number) {
    this.#recorder = new TransactionRecorder({ time });
  }

  get history(): readonly Transaction[] {
    return this.#recorder.transactions();
  }

  /** `perform` resolves to what it did and saw; to undefined when it has left everything as it was. */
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
