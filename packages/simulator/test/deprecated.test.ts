import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { SeededRandom } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { createTcpProxy, drawLatency, mostClockDrift, runSeeds } from '../src/index.js';
import type { Troublemaker } from '../src/index.js';

test('the former names of values and totals still work', async () => {
  expect([mostClockDrift, drawLatency({ kind: 'constant', ms: 3 }, new SeededRandom(1))]).toEqual([0.05, 3]);
  const swarm = await runSeeds(
    { from: 2, count: 2 },
    { name: 'count', run: (world) => Promise.resolve(world.countOperations(world.seed)) },
  );
  expect(swarm).toMatchObject({ leastOperations: 2, leastFaults: 0 });
});

test('loseAnswers breaks a connection instead of delivering the response', async () => {
  const server = createServer((socket) => socket.on('error', () => undefined).pipe(socket)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  await using proxy = await createTcpProxy({ target: `127.0.0.1:${(server.address() as AddressInfo).port}` });
  const socket = connect(Number(proxy.address.split(':')[1]), '127.0.0.1').on('error', () => undefined);
  socket.write('first');
  await once(socket, 'data');
  const faults: Troublemaker = proxy;
  faults.loseAnswers();
  socket.write('second');
  await new Promise((resolve) => socket.resume().on('close', resolve));
  expect(socket.bytesRead).toBe('first'.length);
});
