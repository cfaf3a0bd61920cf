import type { AddressInfo, Server } from 'node:net';
import { systemClock } from '@tikv-client/runtime';
import { openSessions, openSqlServer } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { createServer } from 'mysql2';
import { expect, onTestFinished, test } from 'vitest';
import { ImportJobs } from '../src/import-jobs.js';
import { ImportSession } from '../src/import-session.js';
import type { Done } from '../src/import-session.js';
import { serveConnection } from '../src/protocol.js';
import type { ProtocolConnection } from '../src/protocol.js';
import type { ResultSet } from '../src/select.js';
import { ServerError } from '../src/server-error.js';

const version = '5.7.25-TiDB-v6.5.0';

/**
 * A mock of two TiDB 6.5 nodes behind a round-robin load balancer. Connection ids have 64 bits, and the low 32 bits,
 * which the handshake carries, repeat between the nodes. Views without the CLUSTER_ prefix cover one node.
 */
class BalancedTidb {
  #connections = 0n;
  #holder = 0n;
  readonly #running = new Map<bigint, { readonly statement: string; readonly interrupt: () => void }>();

  nextId(): bigint {
    const count = this.#connections++;
    return ((4_000_000n + (count % 2n)) << 41n) | ((count / 2n) << 1n) | 1n;
  }

  async perform(id: bigint, statement: string): Promise<ResultSet | Done> {
    if (statement === 'SELECT VERSION()') return table('VERSION()', [[version]]);
    if (statement === 'SELECT tidb_version()') return table('build', [['Edition: Community\nStore: tikv']]);
    if (statement === 'SELECT CONNECTION_ID()') return table('id', [[id]]);
    const running = [...this.#running].map(([waiter, one]) => ({ waiter, ...one }));
    const isVisible = (other: bigint): boolean => statement.includes('cluster_') || other >> 41n === id >> 41n;
    if (statement.includes('data_lock_waits')) {
      const waits = running.filter(
        (one) => one.statement === 'UPDATE' && isVisible(one.waiter) && isVisible(this.#holder),
      );
      return table(
        'waiter blocker',
        waits.map(({ waiter }) => [waiter, this.#holder]),
      );
    }
    if (statement.includes('processlist'))
      return table(
        'id db time info',
        running.filter(({ waiter }) => isVisible(waiter)).map((one) => [one.waiter, 'shop', 60, one.statement]),
      );
    if (statement.includes('tidb_mdl_view')) {
      const jobs = running.filter((one) => one.statement.startsWith('ALTER TABLE held'));
      return table(
        'db_name table_name query session_id',
        jobs.map((one) => ['shop', 'held', one.statement, this.#holder]),
      );
    }
    if (statement === 'BEGIN') this.#holder = id;
    else if (statement.startsWith('KILL')) this.#running.get(BigInt(statement.split(' ')[2] ?? ''))?.interrupt();
    else
      await new Promise((_, reject) => {
        this.#running.set(id, {
          statement,
          interrupt: () => reject(new ServerError(1317, 'Query execution was interrupted')),
        });
      }).finally(() => this.#running.delete(id));
    return { affectedRows: 0 };
  }
}

function table(names: string, rows: readonly (readonly (bigint | number | string)[])[]): ResultSet {
  const columns = names
    .split(' ')
    .map((name, at) => ({ name, kind: typeof rows[0]?.[at] === 'string' ? 'text' : 'count' }) as const);
  return { columns, rows: rows.map((row) => row.map(String)) };
}

async function openBalancedTidb(): Promise<SqlServer> {
  const tidb = new BalancedTidb();
  const data = { version, schemas: new Map(), jobs: new ImportJobs(systemClock) };
  const listener = createServer((connection) => {
    const id = tidb.nextId();
    class Session extends ImportSession {
      override perform(statement: string): Promise<ResultSet | Done> {
        return tidb.perform(id, statement);
      }
    }
    const client = connection as unknown as ProtocolConnection;
    onTestFinished(() => void client.stream.destroy());
    serveConnection(client, Number(BigInt.asUintN(32, id)), version, (schema) => new Session(data, 0, schema));
  });
  const { _server: socket } = listener as unknown as { _server: Server };
  await new Promise<void>((resolve) => socket.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void socket.close());
  return openSqlServer(`tidb://root@127.0.0.1:${(socket.address() as AddressInfo).port}`);
}

test('the store is read when the server is opened', async () => {
  await using server = await openBalancedTidb();
  expect(server.store).toBe('tikv');
});

test('a wait across nodes is found, and KILL gets the whole 64-bit id', async () => {
  await using server = await openBalancedTidb();
  await using s = await openSessions(server, ['A', 'B', 'C']);
  expect(new Set([s.A.serverId, s.B.serverId, s.C.serverId]).size).toBe(3);
  await s.A.query('BEGIN');
  for (const session of [s.B, s.C]) {
    const update = session.start('UPDATE');
    expect(await update.waitsFor()).toMatchObject({ kind: 'row', blockers: [s.A.serverId] });
    await server.kill(session.serverId, 'query');
    await expect(update.result()).rejects.toMatchObject({ errno: 1317 });
  }
});

test('DDL is reported as waiting only if a transaction blocks its job, however long the DDL has run', async () => {
  await using server = await openBalancedTidb();
  await using s = await openSessions(server, ['A', 'B', 'C']);
  await s.A.query('BEGIN');
  s.C.start('ALTER TABLE large ADD INDEX (n)');
  const wait = await s.B.start('ALTER TABLE held ADD n INT').waitsFor();
  expect(wait).toMatchObject({ kind: 'metadata', blockers: [s.A.serverId] });
  expect(await server.lockWaits()).toEqual([wait]);
});
