import type { Session, SqlValue } from '@tikv-client/sql-session';
import type { TestContext } from '../../suite/test.js';

/**
 * An anomaly of Adya's hierarchy, with a two-session schedule that provokes it. Accounts 1 and 2 start with balances 10
 * and 20.
 */
interface Anomaly {
  readonly name: 'G0' | 'G1a' | 'G1b' | 'G1c' | 'G2-item';
  /** Runs the schedule and returns the balances that it read. */
  readonly execute: (t: TestContext, A: Session, B: Session) => Promise<SqlValue[]>;
  /** The balances that are read if the anomaly occurs. `prevented` has those for the other case. */
  readonly happens: readonly SqlValue[];
  readonly prevented: readonly SqlValue[];
}

const write = (id: number, balance: number): string => `UPDATE accounts SET balance = ${balance} WHERE id = ${id}`;

/** Returns an account's balance, or the row count as text if there is not exactly one row. */
async function balance(session: Session, id: number): Promise<SqlValue> {
  const { rows } = await session.query(`SELECT balance FROM accounts WHERE id = ${id}`);
  return rows.length === 1 ? (rows[0]?.balance ?? null) : `${rows.length} rows`;
}

async function begin(...sessions: readonly Session[]): Promise<void> {
  for (const session of sessions) await session.query('BEGIN');
}

async function commit(...sessions: readonly Session[]): Promise<void> {
  for (const session of sessions) await session.query('COMMIT');
}

export const anomalies: readonly Anomaly[] = [
  {
    // Dirty write: the final state mixes the writes of two transactions.
    name: 'G0',
    execute: async (t, A, B) => {
      await begin(A, B);
      await A.query(write(1, 11));
      const overwriting = B.start(write(1, 12));
      await t.expect.blocked(overwriting, 'a write over an uncommitted one');
      await A.query(write(2, 21));
      await commit(A);
      await overwriting.result();
      await B.query(write(2, 22));
      await commit(B);
      return [await balance(A, 1), await balance(A, 2)];
    },
    happens: [12, 21],
    prevented: [12, 22],
  },
  {
    // Aborted read: a transaction saw a value that was rolled back.
    name: 'G1a',
    execute: async (_, A, B) => {
      await begin(A, B);
      await A.query(write(1, 101));
      const seen = await balance(B, 1);
      await A.query('ROLLBACK');
      await commit(B);
      return [seen];
    },
    happens: [101],
    prevented: [10],
  },
  {
    // Intermediate read: a transaction saw a value that its writer later replaced.
    name: 'G1b',
    execute: async (_, A, B) => {
      await begin(A, B);
      await A.query(write(1, 101));
      const seen = await balance(B, 1);
      await A.query(write(1, 11));
      await commit(A, B);
      return [seen, await balance(B, 1)];
    },
    happens: [101, 11],
    prevented: [10, 11],
  },
  {
    // Circular information flow: each transaction saw the other's write.
    name: 'G1c',
    execute: async (_, A, B) => {
      await begin(A, B);
      await A.query(write(1, 11));
      await B.query(write(2, 22));
      const seen = [await balance(A, 2), await balance(B, 1)];
      await commit(A, B);
      return seen;
    },
    happens: [22, 11],
    prevented: [20, 10],
  },
  {
    // Write skew: each transaction read the row that the other then wrote, and both committed.
    name: 'G2-item',
    execute: async (_, A, B) => {
      await begin(A, B);
      const seen: SqlValue[] = [];
      for (const session of [A, B]) for (const id of [1, 2]) seen.push(await balance(session, id));
      await A.query(write(1, 11));
      await B.query(write(2, 21));
      await commit(A, B);
      return [...seen, await balance(A, 1), await balance(A, 2)];
    },
    happens: [10, 20, 10, 20, 11, 21],
    // Only SERIALIZABLE prevents this, by aborting one of the transactions.
    prevented: [],
  },
];
