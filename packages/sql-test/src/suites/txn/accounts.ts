import type { Session } from '@tikv-client/sql-session';

/** Creates `accounts (id, balance)` with one account for each balance, numbered from 1. */
export async function makeAccounts(session: Session, balances: readonly number[]): Promise<void> {
  await session.query('CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL)');
  await session.query(
    `INSERT INTO accounts VALUES ${balances.map((balance, at) => `(${at + 1}, ${balance})`).join(', ')}`,
  );
}

export type IsolationLevel = 'READ UNCOMMITTED' | 'READ COMMITTED' | 'REPEATABLE READ' | 'SERIALIZABLE';

export async function setIsolation(level: IsolationLevel, ...sessions: readonly Session[]): Promise<void> {
  for (const session of sessions) await session.query(`SET SESSION TRANSACTION ISOLATION LEVEL ${level}`);
}
