import type { Session } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { TestContext } from '../../suite/test.js';

const keys = 60;

/** The schema changes that run, in this order, while other sessions write. */
const changes = [
  'ADD INDEX by_amount (amount)',
  "ADD COLUMN note VARCHAR(10) NOT NULL DEFAULT 'x'",
  'ADD UNIQUE INDEX by_both (amount, id)',
  'DROP INDEX by_amount',
  'MODIFY COLUMN amount BIGINT NOT NULL',
  'DROP COLUMN note',
] as const;

/**
 * Generates one writer's statements, on its own keys. They are generated up front, so that a recording can replay them.
 */
function writesOf(t: TestContext, writer: number, count: number): string[] {
  return Array.from({ length: count }, () => {
    const id = writer * keys + t.random.below(keys);
    const amount = t.random.below(1000);
    if (t.random.below(4) === 0) return `DELETE FROM stock WHERE id = ${id}`;
    return `INSERT INTO stock (id, amount) VALUES (${id}, ${amount}) ON DUPLICATE KEY UPDATE amount = ${amount}`;
  });
}

/** Computes the expected amount of each key after these writes. */
function modelOf(writes: readonly string[]): Map<number, number> {
  const model = new Map<number, number>();
  for (const write of writes) {
    const [, id, amount] = /(?:id = |VALUES \()(\d+)(?:, (\d+))?/.exec(write) ?? [];
    if (amount === undefined) model.delete(Number(id));
    else model.set(Number(id), Number(amount));
  }
  return model;
}

async function checkIndexes(t: TestContext, session: Session): Promise<void> {
  if (t.server.product === 'tidb') {
    await session.query('ADMIN CHECK TABLE stock');
    return;
  }
  const by = async (index: string): Promise<unknown> =>
    (await session.query(`SELECT COUNT(amount), SUM(amount) FROM stock FORCE INDEX (${index}) WHERE amount >= 0`)).rows;
  t.expect.equal(await by('by_both'), await by('PRIMARY'), 'rows read through the new index and the primary key');
}

export const ddlUnderLoad = [
  defineTest({
    id: 'D22',
    suite: 'ddl',
    title: 'a table is altered six times while three sessions write, and loses nothing',
    tags: ['concurrent', 'load', 'nondeterministic'],
    run: async (t) => {
      const { A, B, C, altering } = await t.sessions('A', 'B', 'C', 'altering');
      await A.query('CREATE TABLE stock (id INT PRIMARY KEY, amount INT NOT NULL)');
      const writers = [A, B, C].map((session, at) => ({ session, writes: writesOf(t, at, t.rows(300, 100)) }));
      const work = writers.map(async ({ session, writes }) => {
        for (const write of writes) await session.query(write);
      });
      for (const change of changes) await altering.query(`ALTER TABLE stock ${change}`);
      await Promise.all(work);
      const expected = writers.flatMap(({ writes }) => [...modelOf(writes)]).toSorted(([a], [b]) => a - b);
      t.expect.rows(await A.query('SELECT id, amount FROM stock ORDER BY id'), expected, 'the final rows');
      await checkIndexes(t, A);
    },
  }),
];
