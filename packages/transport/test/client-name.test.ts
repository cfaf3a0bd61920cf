import { request } from 'node:https';
import { systemClock } from '@tikv-client/runtime';
import { beforeAll, describe, expect, test } from 'vitest';
import { createGrpcListener, createGrpcTransport } from '../src/index.js';
import type { ChannelTls, GrpcImplementation, Handlers, ServerTls } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

const path = '/a.Service/WhoAmI';
const text = (name: string | undefined): Buffer => Buffer.from(`I am ${name}`);
const handlers: Handlers = {
  unary: { [path]: (_, { clientName }) => text(clientName) },
  http: ({ clientName }) => ({ status: 200, body: text(clientName) }),
};

let certificates: Certificates;
beforeAll(async () => {
  certificates = await makeCertificates();
});

describe.each<GrpcImplementation>(['http2', 'grpc-js'])(
  'the clientName that a %s server passes to its handlers',
  (implementation) => {
    const answers = async (server: ServerTls, client: ChannelTls): Promise<string[]> => {
      const listener = createGrpcListener({ implementation });
      const port = await listener.listen(handlers, { address: '127.0.0.1:0', tls: server });
      const channel = createGrpcTransport({ implementation }).open(port.address, { tls: client });
      const overGrpc = await new Promise<string>((resolve) => {
        const options = { deadline: systemClock.monotonic() + 10_000 };
        channel.unary(path, new Uint8Array(), options, (failure, answer) => {
          resolve(failure?.message ?? Buffer.from(answer!).toString());
        });
      });
      const overHttp = await new Promise<string>((resolve, reject) => {
        const { ca, cert, key } = client as Record<string, string>;
        const sent = request(`https://${port.address}/`, { agent: false, ca, cert, key }, (response) => {
          response.once('data', (body: Buffer) => resolve(body.toString()));
        });
        sent.once('error', reject).end();
      });
      channel.close();
      await port.close();
      return [overGrpc, overHttp];
    };

    test('is the name in a certificate that the port has requested and verified', async () => {
      const { ca, server, client } = certificates;
      const names = await answers({ ...server, clientCa: ca }, { ca, ...client });
      expect(names).toEqual(['I am a client', 'I am a client']);
    });

    test('is undefined if the port requests no certificate', async () => {
      const { ca, server, client } = certificates;
      expect(await answers(server, { ca, ...client })).toEqual(['I am undefined', 'I am undefined']);
    });
  },
);
