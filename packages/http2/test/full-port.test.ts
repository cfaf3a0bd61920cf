import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';

test('a port at its connection limit rejects new connections, and logs that once', async () => {
  const lines: string[] = [];
  const note = (line: string): void => void lines.push(line);
  const logger = { debug: note, info: note, warn: note, error: note };
  const http = () => ({ status: 200, body: 'here' });
  const server = await createHttp2Listener({ logger }).listen({ http }, { address: '127.0.0.1:0', maxConnections: 2 });
  onTestFinished(() => server.close());
  const ask = (socket: Socket) => socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n');
  const open = (): Socket => {
    const socket = connect(Number(server.address.split(':')[1]), '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    return socket;
  };
  const served = [open(), open()];
  const answer = async (socket: Socket): Promise<string> => {
    ask(socket);
    return String((await once(socket, 'data'))[0]);
  };
  for (const socket of served) expect(await answer(socket)).toContain('here');
  for (let others = 0; others < 3; others++) await once(open().resume(), 'close');
  for (const socket of served) expect(await answer(socket)).toContain('here');
  expect(lines).toEqual([expect.stringContaining('connection limit')]);
});
