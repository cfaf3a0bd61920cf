import type { SqlValue } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import { makeAccounts, setIsolation } from './accounts.js';
import { anomalies } from './anomalies.js';

const suite = 'txn';
const tags = ['isolation'];
const read = 'SELECT balance FROM accounts WHERE id = 1';
const write = (balance: number): string => `UPDATE accounts SET balance = ${balance} WHERE id = 1`;

export const isolationLevels = [
  defineTest({
    id: 'T31',
    suite,
    title: 'READ UNCOMMITTED shows uncommitted writes, or the level is rejected',
    tags,
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      await makeAccounts(reader, [100]);
      if (!t.server.has('read-uncommitted')) {
        await t.expect.rejects(setIsolation('READ UNCOMMITTED', reader), 8048, 'the level');
        return;
      }
      await setIsolation('READ UNCOMMITTED', reader);
      await reader.query('BEGIN');
      await writer.query('BEGIN');
      await writer.query(write(666));
      t.expect.value(await reader.query(read), 666, 'a read before the commit');
      await writer.query('ROLLBACK');
      t.expect.value(await reader.query(read), 100, 'a read after the rollback');
    },
  }),
  defineTest({
    id: 'T32',
    suite,
    title: 'READ COMMITTED shows a value as soon as it is committed, not before',
    tags,
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      await makeAccounts(reader, [100]);
      await setIsolation('READ COMMITTED', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(read), 100, 'the first read');
      await writer.query('BEGIN');
      await writer.query(write(200));
      t.expect.value(await reader.query(read), 100, 'a read before the commit');
      await writer.query('COMMIT');
      t.expect.value(await reader.query(read), 200, 'a read after it, in the same transaction');
    },
  }),
  defineTest({
    id: 'T33',
    suite,
    title: 'REPEATABLE READ returns the same result throughout a transaction, except for its own writes',
    tags,
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      await makeAccounts(reader, [100, 100]);
      await setIsolation('REPEATABLE READ', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(read), 100, 'the first read');
      await writer.query(write(200));
      t.expect.value(await reader.query(read), 100, 'the second read');
      await reader.query('UPDATE accounts SET balance = 7 WHERE id = 2');
      t.expect.value(await reader.query('SELECT balance FROM accounts WHERE id = 2'), 7, 'its own write');
      await reader.query('COMMIT');
      t.expect.value(await reader.query(read), 200, 'a read in a new transaction');
    },
  }),
  defineTest({
    id: 'T34',
    suite,
    title: 'SERIALIZABLE makes a writer wait for the reader, or the level is rejected',
    tags,
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      await makeAccounts(reader, [100]);
      if (!t.server.has('serializable')) {
        await t.expect.rejects(setIsolation('SERIALIZABLE', reader), 8048, 'the level');
        return;
      }
      await setIsolation('SERIALIZABLE', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(read), 100, 'the first read');
      const waiting = writer.start(write(200));
      await t.expect.blocked(waiting, 'the writer');
      t.expect.value(await reader.query(read), 100, 'the second read');
      await reader.query('COMMIT');
      t.expect.affected(await waiting.result(), 1, 'the writer');
      t.expect.value(await reader.query(read), 200, 'a read in a new transaction');
    },
  }),
  defineTest({
    id: 'T35',
    suite,
    title: 'one change, two readers: READ COMMITTED sees it, REPEATABLE READ does not',
    tags,
    run: async (t) => {
      const { committed, repeatable, writer } = await t.sessions('committed', 'repeatable', 'writer');
      await makeAccounts(writer, [100]);
      await setIsolation('READ COMMITTED', committed);
      await setIsolation('REPEATABLE READ', repeatable);
      for (const reader of [committed, repeatable]) {
        await reader.query('BEGIN');
        t.expect.value(await reader.query(read), 100, `the first read of ${reader.name}`);
      }
      await writer.query(write(200));
      t.expect.value(await committed.query(read), 200, 'READ COMMITTED');
      t.expect.value(await repeatable.query(read), 100, 'REPEATABLE READ');
    },
  }),
  defineTest({
    id: 'T36',
    suite,
    title: 'REPEATABLE READ counts no phantoms in plain reads; a locking read counts the latest rows',
    tags: [...tags, 'phantom'],
    run: async (t) => {
      const { reader, writer } = await t.sessions('reader', 'writer');
      const count = 'SELECT COUNT(*) FROM accounts WHERE balance >= 100';
      await makeAccounts(reader, [100, 200, 50]);
      await setIsolation('REPEATABLE READ', reader);
      await reader.query('BEGIN');
      t.expect.value(await reader.query(count), 2, 'the first count');
      await writer.query('INSERT INTO accounts VALUES (4, 300)');
      t.expect.value(await reader.query(count), 2, 'the count after an insert by another session');
      t.expect.value(await reader.query(`${count} FOR UPDATE`), 3, 'the count of a locking read');
    },
  }),
  defineTest({
    id: 'T37',
    suite,
    title: 'write skew: both doctors leave unless they lock what they read',
    tags: [...tags, 'write-skew'],
    run: async (t) => {
      const { Ann, Bob } = await t.sessions('Ann', 'Bob');
      const onCall = 'SELECT COUNT(*) FROM doctors WHERE on_call = 1';
      const leave = (name: string): string => `UPDATE doctors SET on_call = 0 WHERE name = '${name}'`;
      await Ann.query('CREATE TABLE doctors (name VARCHAR(10) PRIMARY KEY, on_call INT NOT NULL)');
      await Ann.query("INSERT INTO doctors VALUES ('Ann', 1), ('Bob', 1)");
      await setIsolation('REPEATABLE READ', Ann, Bob);

      await t.step('with plain reads both leave', async () => {
        for (const doctor of [Ann, Bob]) {
          await doctor.query('BEGIN');
          t.expect.value(await doctor.query(onCall), 2, `doctors that ${doctor.name} counts`);
        }
        for (const doctor of [Ann, Bob]) {
          await doctor.query(leave(doctor.name));
          await doctor.query('COMMIT');
        }
        t.expect.value(await Ann.query(onCall), 0, 'doctors on call');
      });

      await t.step('with locking reads one stays', async () => {
        await Ann.query('UPDATE doctors SET on_call = 1');
        await Ann.query('BEGIN');
        await Bob.query('BEGIN');
        t.expect.value(await Ann.query(`${onCall} FOR UPDATE`), 2, 'doctors that Ann counts');
        const waiting = Bob.start(`${onCall} FOR UPDATE`);
        await t.expect.blocked(waiting, 'the count of Bob');
        await Ann.query(leave('Ann'));
        await Ann.query('COMMIT');
        t.expect.rows(await waiting.result(), [[1]], 'doctors that Bob counts');
        await Bob.query('ROLLBACK');
        t.expect.value(await Ann.query(onCall), 1, 'doctors on call');
      });
    },
  }),
  defineTest({
    id: 'T38',
    suite,
    title: 'each isolation level shows exactly the anomalies that it allows',
    tags,
    run: async (t) => {
      const { A, B } = await t.sessions('A', 'B');
      await makeAccounts(A, [10, 20]);
      const levels = [
        { level: 'READ UNCOMMITTED', allowed: ['G1a', 'G1b', 'G1c', 'G2-item'] },
        { level: 'READ COMMITTED', allowed: ['G2-item'] },
        { level: 'REPEATABLE READ', allowed: ['G2-item'] },
      ] as const;
      for (const { level, allowed } of levels) {
        if (level === 'READ UNCOMMITTED' && !t.server.has('read-uncommitted')) continue;
        await t.step(level, async () => {
          await setIsolation(level, A, B);
          for (const { name, execute, happens, prevented } of anomalies) {
            await A.query('UPDATE accounts SET balance = id * 10');
            const isAllowed = (allowed as readonly string[]).includes(name);
            const seen = await execute(t, A, B);
            t.expect.equal<readonly SqlValue[]>(
              seen,
              isAllowed ? happens : prevented,
              `${name} on ${level}: balances read`,
            );
          }
        });
      }
    },
  }),
];
