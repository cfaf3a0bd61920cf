import { describe, expect, it } from 'vitest';
import { capabilityOf, productOf } from './capabilities.js';
import { readLockWaits } from './mysql/lock-views.js';
import { resolveServerAddress } from './server-address.js';
import { SqlError } from './sql-error.js';

describe('errors', () => {
  it.each([
    [1213, '40001', 'conflict'],
    [9007, 'HY000', 'conflict'],
    [1412, 'HY000', 'schema-changed'],
    [8028, 'HY000', 'schema-changed'],
    [1205, 'HY000', 'lock-timeout'],
    [3572, 'HY000', 'lock-timeout'],
    [4025, '23000', 'constraint'],
    [9999, '23000', 'constraint'],
    [9999, '42000', 'statement'],
    [9999, 'HY000', 'other'],
  ])('%i %s is %s', (errno, sqlState, name) => {
    expect(new SqlError({ errno, sqlState, serverMessage: '', statement: '' }).class).toBe(name);
  });

  it("classifies TiDB's generic error by its message", () => {
    const error = new SqlError({
      errno: 1105,
      sqlState: 'HY000',
      serverMessage: 'Information schema is changed',
      statement: '',
    });
    expect(error.class).toBe('schema-changed');
  });
});

describe('servers', () => {
  it.each([
    ['10.11.19-MariaDB-0+deb12u1', 'mariadb', 'skip-locked', true],
    ['10.5.4-MariaDB', 'mariadb', 'skip-locked', false],
    ['8.0.36', 'mysql', 'check-constraints', true],
    ['8.0.9', 'mysql', 'check-constraints', false],
    ['8.0.11-TiDB-v6.1.7', 'tidb', 'savepoints', false],
    ['8.0.11-TiDB-v8.5.1', 'tidb', 'savepoints', true],
    ['8.0.11-TiDB-None', 'tidb', 'savepoints', true],
    ['8.0.11-TiDB-v8.5.1', 'tidb', 'gap-locks', false],
    ['5.7.25-TiDB-v5.1.4', 'tidb', 'invisible-indexes', false],
    ['5.7.25-TiDB-v5.2.0', 'tidb', 'invisible-indexes', true],
    ['5.7.25-TiDB-v6.0.0', 'tidb', 'named-locks', false],
    ['5.7.25-TiDB-v6.1.0', 'tidb', 'named-locks', true],
    ['8.0.11-TiDB-v7.6.0', 'tidb', 'concurrent-imports', false],
    ['8.0.11-TiDB-v8.0.0', 'tidb', 'concurrent-imports', true],
  ] as const)('%s is %s; %s: %s', (version, product, capability, can) => {
    expect(productOf(version)).toBe(product);
    expect(capabilityOf({ version }, capability)).toBe(can);
  });

  it.each(['import-into', 'concurrent-imports', 'shared-locks'] as const)('only unistore lacks %s', (capability) => {
    const on = (store?: string): boolean => capabilityOf({ version: '8.0.11-TiDB-v8.5.1', store }, capability);
    expect([on('unistore'), on('tikv'), on(undefined)]).toEqual([false, true, true]);
  });

  it('parses an address', () => {
    expect(resolveServerAddress('tidb://me:p%40ss@[::1]/shop?tls=required')).toEqual({
      host: '::1',
      port: 4000,
      user: 'me',
      password: 'p@ss',
      database: 'shop',
      connectTimeoutMs: 10_000,
      tls: 'required',
    });
  });

  it.each([
    ['localhost:4000', 'address'],
    ['http://root@localhost', 'address'],
    ['mysql://root@localhost/?timeout=3', 'address'],
    ['mysql://root@localhost/?tls=maybe', 'tls'],
    [{ port: 70_000 }, 'port'],
    [{ user: '' }, 'user'],
  ])('rejects %j for its %s', (target, field) => {
    expect(() => resolveServerAddress(target)).toThrow(expect.objectContaining({ name: 'ServerAddressError', field }));
  });

  it('omits the password from the error for an invalid address', () => {
    expect(() => resolveServerAddress('msql://root:secret@localhost')).toThrow(/^(?!.*secret)/);
  });
});

describe('lock waits', () => {
  it('merges the blockers of a waiter, and adds waits for other kinds of lock', () => {
    const row = {
      waiter: 7,
      blocker: 5,
      type: 'RECORD',
      tbl: '`test`.`t`',
      idx: 'PRIMARY',
      lock_key: '1',
      statement: 'x',
    };
    const waits = readLockWaits(
      [row, { ...row, blocker: 6 }],
      [
        { waiter: 7, state: 'Waiting for table metadata lock', statement: 'x' },
        { waiter: 8, state: 'Waiting for backup lock', statement: 'COMMIT' },
        { waiter: 9, state: 'User lock', statement: null },
        { waiter: 10, state: 'Waiting for row lock', statement: 'x' },
      ],
    );
    expect(waits).toMatchObject([
      { waiter: 7, blockers: [5, 6], kind: 'row', table: 'test.t', key: '1' },
      { waiter: 8, kind: 'global' },
      { waiter: 9, kind: 'named' },
      { waiter: 10, kind: 'row' },
    ]);
  });
});
