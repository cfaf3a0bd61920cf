import { connect } from 'node:tls';
import type { SecureVersion } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createGrpcListener } from '../src/index.js';
import { makeCertificates } from './certificates.js';

test.each<SecureVersion>(['TLSv1.2', 'TLSv1.3'])(
  'a client that resumes a %s session is verified again',
  async (maxVersion) => {
    const expires = systemClock.now() + 5_000;
    const { ca, server, client } = await makeCertificates(undefined, new Date(expires));
    const chains: (readonly string[])[] = [];
    const port = await createGrpcListener().listen(
      { http: () => ({ status: 200, body: 'page' }) },
      {
        address: '127.0.0.1:0',
        tls: {
          ...server,
          clientCa: ca,
          checkClient: async (chain) => void chains.push(chain.map(({ subject }) => subject)),
        },
      },
    );
    onTestFinished(() => port.close());
    const [host, number] = port.address.split(':');
    let session: Buffer | undefined;
    /** Returns the first line of the response, if there is one. */
    const ask = async (): Promise<string | undefined> => {
      const options = { ca, ...client, session, maxVersion, ALPNProtocols: ['http/1.1'] };
      const socket = connect({ ...options, host, port: Number(number) });
      let answer = '';
      socket.on('session', (given: Buffer) => (session = given));
      socket.on('error', () => undefined);
      socket.on('data', (data) => (answer += String(data)));
      socket.write('GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n');
      await new Promise((resolve) => socket.on('close', resolve));
      return answer.split('\r\n', 1)[0];
    };
    expect([await ask(), await ask()]).toEqual(['HTTP/1.1 200 OK', 'HTTP/1.1 200 OK']);
    // checkClient gets the whole chain again, because any certificate in it may have been revoked meanwhile.
    expect(chains[1]).toEqual(['CN=a client', 'CN=test authority']);
    await vi.waitUntil(() => systemClock.now() > expires + 500, { timeout: 10_000 });
    expect(await ask()).toBe('');
  },
);
