import { holdSchemaChange } from '@tikv-client/sql-session';
import type { SchemaState, Session } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { Test, TestContext } from '../../suite/test.js';

interface HeldChange {
  readonly title: string;
  readonly clause: string;
  /** A state that the change must pass through. The others differ between releases of TiDB. */
  readonly state: SchemaState;
  readonly isPartitioned?: boolean;
  /** Whether the change is cancelled in that state. */
  readonly isCancelled?: boolean;
}

const below = (name: string, limit: string): string => `PARTITION ${name} VALUES LESS THAN (${limit})`;
const partitions = ` PARTITION BY RANGE (id) (${below('p0', '0')}, ${below('p1', '4')}, ${below('p2', 'MAXVALUE')})`;
const state = 'write only';
const isPartitioned = true;

const changes: Readonly<Record<string, HeldChange>> = {
  D23: { title: 'ADD COLUMN', clause: 'ADD COLUMN extra INT NOT NULL DEFAULT 7', state },
  D24: { title: 'DROP COLUMN', clause: 'DROP COLUMN note', state },
  D25: { title: 'MODIFY COLUMN', clause: 'MODIFY COLUMN amount DECIMAL(10, 0)', state },
  D26: { title: 'ADD UNIQUE INDEX', clause: 'ADD UNIQUE INDEX by_both (amount, id)', state },
  D27: { title: 'DROP INDEX', clause: 'DROP INDEX by_note', state },
  D28: {
    title: 'a cancelled ADD INDEX',
    clause: 'ADD INDEX by_both (amount, id)',
    state: 'write reorganization',
    isCancelled: true,
  },
  D29: {
    title: 'REORGANIZE PARTITION',
    clause: `REORGANIZE PARTITION p1, p2 INTO (${below('p1', '2')}, ${below('p2', 'MAXVALUE')})`,
    state,
    isPartitioned,
  },
  D30: { title: 'PARTITION BY', clause: 'PARTITION BY HASH (id) PARTITIONS 2', state },
  D31: { title: 'DROP PARTITION', clause: 'DROP PARTITION p0', state: 'delete only', isPartitioned },
};

/** Writes to the table `stock`, and compares it with what the writes must have left. */
class Stock {
  readonly #t: TestContext;
  readonly #amounts = new Map([1, 2, 3, 4].map((id) => [id, 0]));
  #writes = 0;

  constructor(t: TestContext) {
    this.#t = t;
  }

  /** Deletes the oldest row, inserts one, and updates one of the others. */
  async write(session: Session): Promise<void> {
    const [oldest, amount] = [++this.#writes, 10 * this.#writes];
    await session.query(`DELETE FROM stock WHERE id = ${oldest}`);
    await session.query(`INSERT INTO stock (id, amount) VALUES (${oldest + 4}, ${amount})`);
    await session.query(`UPDATE stock SET amount = ${amount + 1} WHERE id = ${oldest + 2}`);
    this.#amounts.delete(oldest);
    this.#amounts.set(oldest + 4, amount).set(oldest + 2, amount + 1);
  }

  async check(session: Session, when: string): Promise<void> {
    for (const hint of ['USE INDEX ()', 'FORCE INDEX (by_amount)']) {
      const result = await session.query(`SELECT id, CAST(amount AS SIGNED) FROM stock ${hint} ORDER BY id`);
      this.#t.expect.rows(result, [...this.#amounts], `the rows with ${hint}, ${when}`);
    }
  }
}

async function run(t: TestContext, held: HeldChange): Promise<void> {
  const { current, previous, altering } = await t.sessions('current', 'previous', 'altering');
  await current.query(
    `CREATE TABLE stock (id INT PRIMARY KEY, amount INT, note INT, KEY by_amount (amount), KEY by_note (note))${held.isPartitioned === true ? partitions : ''}`,
  );
  await current.query('INSERT INTO stock (id, amount) VALUES (1, 0), (2, 0), (3, 0), (4, 0)');
  const stock = new Stock(t);
  const states: SchemaState[] = [];
  const options = { previous: [previous], clock: t.clock, signal: t.signal };
  await using change = await holdSchemaChange(t.server, altering, `ALTER TABLE stock ${held.clause}`, options);
  for (; change.state !== undefined; await change.hold(options)) {
    t.restartTimeout();
    await stock.write(current);
    await stock.write(previous);
    await previous.query('COMMIT');
    await stock.check(current, `in step ${states.length + 1} (${change.state})`);
    if (held.isCancelled === true && change.state === held.state && !states.includes(held.state))
      t.expect.equal(await change.cancel(), true, 'whether the change could be cancelled');
    states.push(change.state);
  }
  await previous.query('COMMIT');
  if (held.isCancelled === true) await t.expect.rejects(change.finish(), 8214, 'the cancelled change');
  else await change.finish();
  t.note(`steps: ${states.join(', ')}`);
  t.expect.holds(states.includes(held.state), `the change passes through "${held.state}"`);
  await stock.check(current, 'after the change');
  await current.query('ADMIN CHECK TABLE stock');
}

/** Tests that stop each common schema change in every step, and write from the current and the previous schema. */
export const heldStates: readonly Test[] = Object.entries(changes).map(([id, held]) =>
  defineTest({
    id,
    suite: 'ddl',
    title: `no write is lost in any state of ${held.title}`,
    tags: ['concurrent', 'nondeterministic'],
    needs: ['schema-states'],
    run: (t) => run(t, held),
  }),
);
