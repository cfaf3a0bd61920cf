import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { defineWorkflow, eachOf, runTogether, runWorkflow } from '@tikv-client/workflow';
import { describe, expect, it } from 'vitest';
import { connected, connectionHandlers, releaseConnection } from './connection-states.js';
import type { ConnectionContext } from './connection-states.js';
import { standardWorkflow } from './standard-workflow.js';

async function closedPort(): Promise<number> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  await once(listener.close(), 'close');
  return port;
}

function healthyServer(version = '10.11.0-MariaDB'): ScriptedServer {
  return new ScriptedServer((statement) => {
    if (statement === 'SELECT 1 AS answer') return { columns: ['answer'], rows: [{ answer: 1 }] };
    if (statement.includes('VERSION')) return { columns: ['version'], rows: [{ version }] };
    return statement.startsWith('broken') ? failure(1064) : undefined;
  });
}

describe('the standard workflow', () => {
  it('connects, and reports the state that failed', async () => {
    const server = healthyServer();
    const run = await runWorkflow(standardWorkflow, { target: server });
    expect(run).toMatchObject({ outcome: 'completed', context: { serverVersion: '10.11.0-MariaDB' } });
    expect(server.log).toEqual(['1: SELECT 1 AS answer', '1: SELECT VERSION() AS version', '1: close']);

    const refused = await runWorkflow(standardWorkflow, {
      target: `mysql://root@127.0.0.1:${await closedPort()}/shop`,
    });
    expect(refused).toMatchObject({ outcome: 'failed', state: 'connecting', error: { errno: 2003 } });
    const nonsense = await runWorkflow(standardWorkflow, { target: 'shop' });
    expect(nonsense).toMatchObject({ state: 'parsing_config', error: { name: 'ServerAddressError' } });
    const mute = await runWorkflow(standardWorkflow, { target: new ScriptedServer() });
    expect(mute).toMatchObject({ state: 'testing_connection', outcome: 'failed' });
  });

  it('provides the first states of a custom workflow', async () => {
    interface Shop extends ConnectionContext {
      readonly table: string;
    }
    const shop = defineWorkflow({
      initial: 'initial',
      states: {
        ...connectionHandlers('creating_table'),
        creating_table: {
          async execute({ context }: { context: Shop }) {
            await connected(context).query(`CREATE TABLE ${context.table} (id INT)`);
            return 'completed' as const;
          },
        },
      },
      release: releaseConnection,
    });
    const server = healthyServer();
    expect((await runWorkflow(shop, { target: server, table: 'orders' })).outcome).toBe('completed');
    expect(server.log.at(-2)).toBe('1: CREATE TABLE orders (id INT)');
  });
});

describe('several workflows', () => {
  it('fail independently', async () => {
    const { outcome, runs, statuses } = await runTogether(
      eachOf(standardWorkflow, { good: { target: healthyServer() }, bad: { target: new ScriptedServer() } }),
    );
    expect([outcome, runs.good.outcome, runs.bad.outcome]).toEqual(['failed', 'completed', 'failed']);
    expect(statuses.map(({ member, state }) => [member, state])).toEqual([
      ['good', 'completed'],
      ['bad', 'failed'],
    ]);
  });
});
