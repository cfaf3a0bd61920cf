import { once } from 'node:events';
import { connect } from 'node:net';
import { SeededRandom } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { startServer } from './started-server.js';

/** A server that closes its first three connections, as MariaDB does during startup. */
const late = (port: number): string =>
  `let asked = 0; require('node:net').createServer((one) => ++asked < 4 ? one.destroy() : one.end('hello')).listen(${port}, '127.0.0.1');`;

test('a server counts as started once it sends its greeting, also after it was killed', async () => {
  const [port = 0] = await freePorts(1);
  const command = `'${process.execPath}' -e "${late(port)}"`;
  await using server = await startServer(command, [`127.0.0.1:${port}`], { greets: true });
  const greeting = async (): Promise<string> => {
    const socket = connect(port, '127.0.0.1');
    const [data] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    return data.toString();
  };
  expect(await greeting()).toBe('hello');
  const heal = await server.faults.draw('kill-server', new SeededRandom(1), 'txn', []).perform();
  await heal();
  expect(await greeting()).toBe('hello');
});
