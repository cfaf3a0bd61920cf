import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { pausingClock as clock } from '../../runtime/test/pausing-clock.js';
import { createGrpcListener, createGrpcTransport } from '../src/index.js';
import type { GrpcImplementation } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';
import { describeCompliance } from './compliance.js';
import type { Fixture } from './compliance.js';

let certificates: Certificates;
beforeAll(async () => {
  certificates = await makeCertificates();
});

function http(secure: boolean): Fixture['http'] {
  return (address, method, url, body) =>
    new Promise((resolve, reject) => {
      const [host = '', port = ''] = address.split(':');
      const place = host === 'unix' ? { socketPath: port } : { host, port };
      const options = { ...place, method, path: url, agent: false as const };
      const request = secure
        ? httpsRequest({ ...options, ca: certificates.ca, ...certificates.client })
        : httpRequest(options);
      request.on('error', reject);
      request.on('response', (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('end', () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString() }));
      });
      request.end(body);
    });
}

const folder = mkdtempSync(join(tmpdir(), 'sockets-'));
afterAll(() => rmSync(folder, { recursive: true }));
let sockets = 0;

/** Every combination of client and server implementations must interoperate. */
const ends: readonly (readonly [client: GrpcImplementation, server: GrpcImplementation])[] = [
  ['grpc-js', 'grpc-js'],
  ['http2', 'http2'],
  ['http2', 'grpc-js'],
  ['grpc-js', 'http2'],
];

for (const [client, server] of ends) {
  const shared = {
    clock,
    transport: createGrpcTransport({ clock, implementation: client }),
    listener: createGrpcListener({ clock, implementation: server }),
    address: '127.0.0.1:0',
    drive: <T>(promise: Promise<T>) => promise,
  };
  const name = `${client} to ${server}`;
  describeCompliance({ ...shared, name, tls: () => ({}), channelTls: () => ({}), http: http(false) });
  describeCompliance({
    ...shared,
    name: `${name} over TLS`,
    tls: () => ({ tls: { ...certificates.server } }),
    channelTls: () => ({ tls: { ca: certificates.ca } }),
    http: http(true),
  });
  // grpc-js has its own address syntax for Unix sockets.
  if (client === 'http2') {
    describeCompliance({
      ...shared,
      name: `${name} through a file`,
      get address() {
        return `unix:${join(folder, String(sockets++))}`;
      },
      tls: () => ({ tls: { ...certificates.server } }),
      channelTls: () => ({ tls: { ca: certificates.ca } }),
      http: http(true),
    });
  }
  if (client !== server) continue;
  describeCompliance({
    ...shared,
    name: `${name} over mutual TLS`,
    tls: () => ({ tls: { ...certificates.server, clientCa: certificates.ca } }),
    channelTls: () => ({ tls: { ca: certificates.ca, ...certificates.client } }),
    http: http(true),
  });
}
