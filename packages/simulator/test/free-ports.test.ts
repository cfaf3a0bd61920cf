import { once } from 'node:events';
import { createServer } from 'node:net';
import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { createTcpProxy, freePorts, reservePort } from '../src/index.js';

/** The lowest port that `freePorts` returns. */
const firstPort = 10_000;

test('callers with the same random numbers get different ports, all of which can be bound', async () => {
  const first = await freePorts(20, { random: new SeededRandom(7) });
  const second = await freePorts(20, { random: new SeededRandom(7) });
  const ports = [...first, ...second];
  expect(new Set(ports).size).toBe(40);
  for (const port of ports) {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    server.close();
  }
});

test('no port is in the ephemeral range', async () => {
  expect(Math.max(...(await freePorts(200)))).toBeLessThan(32_768);
});

test('a port that is in use is skipped', async () => {
  // Other tests hold reservations, so only a port that was just reserved is known to have none.
  const reserved = await reservePort();
  const taken = reserved.port;
  const server = createServer().listen(taken, '127.0.0.1');
  await once(server, 'listening');
  reserved.release();
  expect(await isGiven(taken)).toBe(false);
  server.close();
  await once(server, 'close');
  expect(await isGiven(taken)).toBe(true);
});

test("a proxy's port stays reserved until it is closed", async () => {
  const proxy = await createTcpProxy({ target: '127.0.0.1:1' });
  const port = Number(proxy.address.split(':')[1]);
  await proxy.setMode({ kind: 'refuse' });
  expect(await isGiven(port)).toBe(false);
  await proxy.close();
  expect(await isGiven(port)).toBe(true);
});

/** Whether `reservePort` returns this port when it is the first candidate. */
async function isGiven(port: number): Promise<boolean> {
  const draws = [port - firstPort];
  const others = new SeededRandom(port);
  const random: Random = {
    next: () => others.next(),
    bytes: (length) => others.bytes(length),
    below: (bound) => draws.pop() ?? others.below(bound),
  };
  const [given] = await freePorts(1, { random });
  expect(draws).toEqual([]);
  return given === port;
}
