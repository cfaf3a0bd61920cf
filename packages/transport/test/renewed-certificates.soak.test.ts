import { systemClock } from '@tikv-client/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Logger } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport, StatusCode } from '../src/index.js';
import type { ChannelTls, GrpcImplementation, Server, RejectedConnection, ServerTls, Status } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

const path = '/a.Service/Echo';

/** A server that is started again with other certificates, and a client whose certificates are files that change. */
class Renewal {
  files: ChannelTls;
  readonly warnings: string[] = [];
  #server: Server | undefined;
  #address = '127.0.0.1:0';
  readonly #implementation: GrpcImplementation;

  constructor(implementation: GrpcImplementation, { ca, client }: Certificates) {
    this.#implementation = implementation;
    this.files = { ca, ...client };
  }

  async serve({ ca, server }: Certificates): Promise<void> {
    const before = this.#server;
    await before?.close({ keepAddress: true });
    const listener = createGrpcListener({ implementation: this.#implementation });
    const handlers = { unary: { [path]: (request: Uint8Array) => request } };
    this.#server = await listener.listen(handlers, { address: this.#address, tls: { ...server, clientCa: ca } });
    this.#address = this.#server.address;
    await before?.close();
  }

  /** Returns a function that makes a call on one shared channel, and resolves to `undefined` on success. */
  client(): () => Promise<Status | undefined> {
    const read = (): ChannelTls => this.files;
    const tls: ChannelTls = {
      get ca() {
        return read().ca;
      },
      get cert() {
        return read().cert;
      },
      get key() {
        return read().key;
      },
    };
    const warn = (message: string): void => void this.warnings.push(message);
    const silent = (): void => {};
    const logger = { debug: silent, info: silent, warn, error: silent };
    const transport = createGrpcTransport({ implementation: this.#implementation, logger });
    const channel = transport.open(this.#address, { tls });
    onTestFinished(async () => {
      channel.close();
      await this.#server?.close();
    });
    return async () =>
      new Promise((resolve) => {
        const deadline = systemClock.monotonic() + 10_000;
        channel.unary(path, new Uint8Array([1]), { deadline }, (status) => resolve(status));
      });
  }
}

describe.each<GrpcImplementation>(['http2', 'grpc-js'])('certificates are renewed while a %s client runs', (kind) => {
  test('an expired certificate is reported, the first call after renewal succeeds, and existing connections stay open', async () => {
    const [old, renewed] = [await makeCertificates(new Date(systemClock.now() - 1000)), await makeCertificates()];
    const on = new Renewal(kind, old);
    await on.serve(old);
    const call = on.client();
    expect((await call())?.message).toMatch(/certificate has expired/);
    await on.serve(renewed);
    expect((await call())?.message).toMatch(/certificate/);
    on.files = { ca: renewed.ca, ...renewed.client };
    expect(await call()).toBeUndefined();
    // These certificates would not be trusted, so success shows that changed files cause no reconnection.
    on.files = { ca: old.ca, ...old.client };
    expect(await call()).toBeUndefined();
  });

  test('a half-written file is ignored', async () => {
    const certificates = await makeCertificates();
    const on = new Renewal(kind, certificates);
    await on.serve(certificates);
    const call = on.client();
    on.files = { ...on.files, cert: '-----BEGIN CERTIFICATE-----\nMII' };
    expect(await call()).toBeUndefined();
    expect(on.warnings).toEqual(['cannot reload the certificates; keeping the previous ones']);
  });
});

describe.each<GrpcImplementation>(['http2', 'grpc-js'])('the TLS options of a %s server', (implementation) => {
  const serve = async (tls: ServerTls, logger?: Logger): Promise<string> => {
    const handlers = {
      unary: { [path]: (request: Uint8Array) => request },
      http: () => ({ status: 200, body: 'page' }),
    };
    const server = await createGrpcListener({ implementation, logger }).listen(handlers, {
      address: '127.0.0.1:0',
      tls,
    });
    onTestFinished(() => server.close());
    return server.address;
  };
  /** A call over a new connection. */
  const call = async (address: string, tls?: ChannelTls): Promise<Status | undefined> => {
    const channel = createGrpcTransport({ implementation }).open(address, { tls });
    const outcome = await new Promise<Status | undefined>((resolve) => {
      const deadline = systemClock.monotonic() + 10_000;
      channel.unary(path, new Uint8Array([1]), { deadline }, (status) => resolve(status));
    });
    channel.close();
    return outcome;
  };

  test('renewed certificates and CAs apply to the next connection', async () => {
    const [old, renewed] = [await makeCertificates(), await makeCertificates()];
    let files = old;
    const address = await serve({
      get cert() {
        return files.server.cert;
      },
      get key() {
        return files.server.key;
      },
      get clientCa() {
        return files.ca;
      },
    });
    const [before, after] = [old, renewed].map(({ ca, client }): ChannelTls => ({ ca, ...client }));
    expect(await call(address, before)).toBeUndefined();
    files = renewed;
    expect(await call(address, before)).toBeDefined();
    expect(await call(address, after)).toBeUndefined();
    files = { ...old, server: { cert: '-----BEGIN CERTIFICATE-----\nMII', key: old.server.key } };
    expect(await call(address, after)).toBeUndefined();
  });

  test('checkClient gets the client and its CA, and a rejection is reported with its reason', async () => {
    const { ca, server, client } = await makeCertificates();
    const seen: unknown[] = [];
    const warnings: unknown[] = [];
    const silent = (): void => {};
    const warn = (message: string, fields?: object): void => void warnings.push([message, fields]);
    const checkClient: ServerTls['checkClient'] = async (chain, from) => {
      seen.push([chain.map(({ subject }) => subject), from]);
      if (seen.length > 1) throw new Error('one of them is enough');
    };
    const logger = { debug: silent, info: silent, warn, error: silent };
    const address = await serve({ ...server, clientCa: ca, checkClient }, logger);
    expect(await call(address, { ca, ...client })).toBeUndefined();
    expect(seen).toEqual([[['CN=a client', 'CN=test authority'], '127.0.0.1']]);
    expect(await call(address, { ca, ...client })).toMatchObject({ code: StatusCode.UNAVAILABLE });
    const error = expect.objectContaining({ message: 'one of them is enough' });
    expect(warnings[0]).toEqual(['rejected a TLS connection', { peer: '127.0.0.1', error }]);
    const rejected: RejectedConnection[] = [];
    const told = await serve({ ...server, clientCa: ca, checkClient, onRejected: (one) => rejected.push(one) }, logger);
    await call(told, { ca, ...client, serverName: 'localhost' });
    expect(rejected[0]).toEqual({ peer: expect.stringMatching(/^127\.0\.0\.1:\d+$/), hostName: 'localhost', error });
    expect(warnings).toHaveLength(1);
  });

  test('TLS versions and ciphers can be restricted', async () => {
    const { ca, server } = await makeCertificates();
    const modern = await serve({ ...server, minVersion: 'TLSv1.3' });
    expect(await call(modern, { ca, maxVersion: 'TLSv1.2' })).toMatchObject({ code: StatusCode.UNAVAILABLE });
    expect(await call(modern, { ca })).toBeUndefined();
    const [one, other] = ['ECDHE-ECDSA-AES128-GCM-SHA256', 'ECDHE-ECDSA-AES256-GCM-SHA384'];
    const picky = await serve({ ...server, ciphers: one, maxVersion: 'TLSv1.2' });
    expect(await call(picky, { ca, ciphers: other })).toMatchObject({ code: StatusCode.UNAVAILABLE });
    expect(await call(picky, { ca, ciphers: one })).toBeUndefined();
  });

  test('alsoPlain serves plain text on the same port', async () => {
    const { ca, server, client } = await makeCertificates();
    const both = await serve({ ...server, clientCa: ca, alsoPlain: true });
    expect([await call(both), await call(both, { ca, ...client })]).toEqual([undefined, undefined]);
    expect(await call(both, { ca })).toBeDefined();
    expect(await (await fetch(`http://${both}/`)).text()).toBe('page');
    const secure = await serve(server);
    expect(await call(secure)).toBeDefined();
  });

  test('a channel can reject a server with checkServer, or skip verification', async () => {
    const { ca, server } = await makeCertificates();
    const address = await serve(server);
    const checkServer: ChannelTls['checkServer'] = ({ subject }) => new Error(`not ${subject}`);
    expect((await call(address, { ca, checkServer }))?.message).toContain('not CN=localhost');
    expect(await call(address, {})).toBeDefined();
    expect(await call(address, { rejectUnauthorized: false })).toBeUndefined();
  });
});
