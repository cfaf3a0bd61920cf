import { defineTest } from '../../suite/test.js';
import { setIsolation } from './accounts.js';

const suite = 'txn';
const tags = ['snapshot'];

const makeDocument = 'CREATE TABLE documents (id INT PRIMARY KEY, body VARCHAR(20), version INT NOT NULL)';

/** Builds an UPDATE that applies only if the row still has this version. */
function rewrite(body: string, version: number): string {
  return `UPDATE documents SET body = '${body}', version = ${version + 1} WHERE id = 1 AND version = ${version}`;
}

export const versionChains = [
  defineTest({
    id: 'T21',
    suite,
    title: 'the first of two updates of the same version wins, and the second changes nothing',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await A.query(makeDocument);
      await A.query("INSERT INTO documents VALUES (1, 'old', 1)");
      await A.query('BEGIN');
      await B.query('BEGIN');
      t.expect.affected(await A.query(rewrite('by A', 1)), 1, 'the first update');
      const second = B.start(rewrite('by B', 1));
      await t.expect.blocked(second, 'the second update');
      await A.query('COMMIT');
      t.expect.affected(await second.result(), 0, 'the second update');
      await B.query('COMMIT');
      t.expect.rows(await A.query('SELECT body, version FROM documents'), [['by A', 2]], 'the document');
    },
  }),
  defineTest({
    id: 'T22',
    suite,
    title: 'a count over a range is stable within a transaction while others insert and commit',
    tags: [...tags, 'phantom'],
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      const count = 'SELECT COUNT(*) FROM documents WHERE version BETWEEN 1 AND 10';
      await reader.query(makeDocument);
      await reader.query(
        "INSERT INTO documents VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', 3), (4, 'd', 4), (5, 'e', 5)",
      );
      await setIsolation('REPEATABLE READ', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(count), 5, 'the first count');
      await writer.query('BEGIN');
      await writer.query("INSERT INTO documents VALUES (6, 'f', 6)");
      await writer.query('COMMIT');
      t.expect.value(await reader.query(count), 5, 'the count after an insert by another session');
      await reader.query('COMMIT');
      t.expect.value(await reader.query(count), 6, 'the count in a new transaction');
    },
  }),
  defineTest({
    id: 'T23',
    suite,
    title: 'an old snapshot is stable while new versions are written, and an update of a stale version does nothing',
    tags,
    run: async (t) => {
      const { reader, writer, late } = await t.sessions('reader', 'writer', 'late');
      const read = 'SELECT body, version FROM documents WHERE id = 1';
      await reader.query(makeDocument);
      await reader.query("INSERT INTO documents VALUES (1, 'first', 1)");
      await setIsolation('REPEATABLE READ', reader);
      await reader.query('BEGIN');
      t.expect.rows(await reader.query(read), [['first', 1]], 'the snapshot');
      t.expect.affected(await writer.query(rewrite('second', 1)), 1, 'version 2');
      t.expect.affected(await writer.query(rewrite('third', 2)), 1, 'version 3');
      t.expect.affected(await late.query(rewrite('stale', 1)), 0, 'an update of version 1');
      t.expect.rows(await reader.query(read), [['first', 1]], 'the snapshot after two versions');
      await reader.query('COMMIT');
      t.expect.rows(await reader.query(read), [['third', 3]], 'a new transaction');
    },
  }),
];
