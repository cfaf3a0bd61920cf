import { silentLogger, systemClock } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { GivenFlags } from '../parse-flags.js';
import { secureNetworking } from './secure-networking.js';
import { securePorts } from './secure-ports.js';

const address = '127.0.0.1:0';
const given: Record<string | symbol, string> = {
  'listen-peer-urls': `https://${address}`,
  'peer-auto-tls': 'true',
  'self-signed-cert-validity': '1',
};
const values = new Proxy(given, { get: (_given, name) => given[name] ?? '' }) as GivenFlags['values'];

test.each([
  ['peer', 'a peer closed its connection during the TLS handshake', '\x16\x03\x01'],
  ['peer', 'rejected connection on peer endpoint', 'GET / HTTP/1.1\r\n\r\n'],
  ['client', 'rejected connection on client endpoint', '\x16\x03\x01'],
] as const)('the %s port logs "%s" after %j', async (side, line, sent) => {
  const lines: string[] = [];
  const log = (message: string): void => void lines.push(message);
  const plain = { listener: createGrpcListener(), transport: createGrpcTransport() };
  const deps = { clock: systemClock, logger: { ...silentLogger, info: log, warn: log } };
  const { listener } = await secureNetworking(plain, securePorts('peer-', values, [])!, side, undefined, deps);
  const server = await listener.listen({}, { address });
  onTestFinished(() => server.close());
  const socket = connect(Number(server.address.split(':')[1]), '127.0.0.1').on('error', () => undefined);
  socket.resume().end(sent);
  await expect.poll(() => lines).toEqual([line]);
});
