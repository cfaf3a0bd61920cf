// @module-tag slow
import { authMethods, kvMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport, StatusError } from '@tikv-client/transport';
import type { Channel, ChannelTls } from '@tikv-client/transport';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { makeCertificates, revocationOf } from '../certificates.js';
import type { Certificates } from '../certificates.js';
import { Command, endpointOf } from './command.js';

let folder: string;
let certificates: Certificates;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  certificates = await makeCertificates();
  await write(certificates);
});
afterEach(() => rm(folder, { recursive: true }));

const path = (name: string): string => join(folder, name);

async function write({ ca, server }: Certificates): Promise<void> {
  await writeFile(path('ca.pem'), ca);
  await writeFile(path('cert.pem'), server.cert);
  await writeFile(path('key.pem'), server.key);
}

/** Starts a member that requires client certificates. Resolves with its address. */
function serve(...flags: string[]): Promise<string> {
  return endpointOf(run(...flags));
}

function run(...flags: string[]): Command {
  const server = new Command(
    runServer,
    `--data-dir=${path('data')}`,
    '--listen-client-urls=https://127.0.0.1:0',
    '--advertise-client-urls=https://127.0.0.1:0',
    '--listen-peer-urls=http://127.0.0.1:0',
    `--cert-file=${path('cert.pem')}`,
    `--key-file=${path('key.pem')}`,
    `--trusted-ca-file=${path('ca.pem')}`,
    '--bcrypt-cost=4',
    ...flags,
  );
  onTestFinished(async () => {
    server.stop();
    await server.exitCode;
  });
  return server;
}

function connect(endpoint: string, tls: ChannelTls): Channel {
  const channel = createGrpcTransport().open(endpoint, { tls });
  onTestFinished(() => channel.close());
  return channel;
}

type Method<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];

function call<Request, Response>(
  channel: Channel,
  method: Method<Request, Response>,
  request: Parameters<Method<Request, Response>['request']['fromPartial']>[0],
): Promise<Response> {
  const deadline = systemClock.monotonic() + 10_000;
  return callMethod(channel, method, method.request.fromPartial(request), { deadline });
}

test('a client certificate authenticates the user that it names', { tags: 'quick' }, async () => {
  const endpoint = await serve('--client-cert-auth');
  const { ca, client, server } = certificates;
  const named = connect(endpoint, { ca, ...client });
  for (const name of ['root', 'a client']) {
    await call(named, authMethods.UserAdd, { name, options: { noPassword: true } });
    await call(named, authMethods.UserGrantRole, { user: name, role: 'root' });
  }
  await call(named, authMethods.AuthEnable, {});
  await call(named, kvMethods.Put, { key: Buffer.from('a') });
  const stranger = connect(endpoint, { ca, ...server });
  await expect(call(stranger, kvMethods.Put, { key: Buffer.from('a') })).rejects.toThrow('permission denied');
});

test('certificates, CAs and revocation lists are reread for each connection', async () => {
  await writeFile(path('revoked.crl'), await revocationOf(certificates.server.cert, certificates));
  const endpoint = await serve(`--client-crl-file=${path('revoked.crl')}`);
  const put = (tls: ChannelTls) => call(connect(endpoint, tls), kvMethods.Put, { key: Buffer.from('a') });
  const { ca, client, server } = certificates;
  await put({ ca, ...client });
  await expect(put({ ca, ...server })).rejects.toThrow(StatusError);
  await writeFile(path('revoked.crl'), await revocationOf(client.cert, certificates));
  await put({ ca, ...server });
  await expect(put({ ca, ...client })).rejects.toThrow(StatusError);

  const renewed = await makeCertificates();
  await write(renewed);
  await expect(put({ ca, ...server })).rejects.toThrow(StatusError);
  await put({ ca: renewed.ca, ...renewed.client });
  // If the revocation list is missing, all clients are rejected.
  await rm(path('revoked.crl'));
  await expect(put({ ca: renewed.ca, ...renewed.client })).rejects.toThrow(StatusError);
});

test('a rejected certificate is logged with its cause, using the message of etcd', async () => {
  const server = run();
  const endpoint = await endpointOf(server);
  const { client } = await makeCertificates();
  const stranger = connect(endpoint, { ca: certificates.ca, ...client });
  await expect(call(stranger, kvMethods.Put, { key: Buffer.from('a') })).rejects.toThrow(StatusError);
  expect(JSON.parse(await server.line('rejected connection on client endpoint'))).toMatchObject({
    'remote-addr': expect.stringMatching(/^127\.0\.0\.1:\d+$/),
    error: expect.stringMatching(/x509: certificate signed by unknown authority.*subject "CN=a client"/),
  });
});

test('a certificate without an allowed name is logged with its subject and the allowed names', async () => {
  const server = run('--client-cert-allowed-hostname=a.example,b.example');
  const channel = connect(await endpointOf(server), { ca: certificates.ca, ...certificates.client });
  await expect(call(channel, kvMethods.Put, { key: Buffer.from('a') })).rejects.toThrow(StatusError);
  expect(JSON.parse(await server.line('rejected connection on client endpoint'))).toMatchObject({
    error:
      'client certificate authentication failed: subject "CN=a client" has none of the allowed host names (a.example, b.example)',
  });
});

test('a member warns at startup about a certificate that others will reject', async () => {
  const { cert, private: key } = await generate([{ name: 'commonName', value: 'old' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    notBeforeDate: new Date(0),
    notAfterDate: new Date(86_400_000),
    extensions: [{ name: 'extKeyUsage', clientAuth: true }],
  });
  await write({ ...certificates, server: { cert: `${cert}\n${cert}`, key } });
  const server = run();
  await endpointOf(server);
  expect(server.lines.filter((line) => line.includes('may be rejected'))).toEqual([
    expect.stringContaining('it expired on Jan  2 00:00:00 1970'),
    expect.stringContaining('lacks serverAuth'),
    expect.stringContaining('in its chain: it expired'),
    expect.stringContaining('in its chain: its extended key usage lacks serverAuth'),
  ]);
});

test('with --peer-auto-tls, members connect over TLS and reject plain text', async () => {
  const { clients, ports } = await serveTwo(['https', 'https'], '--peer-auto-tls');
  await call(clients, kvMethods.Put, { key: Buffer.from('a') });
  await expect(fetch(`http://127.0.0.1:${ports[0]}/version`)).rejects.toThrow('fetch failed');
});

test('members stay connected while they switch to TLS one by one (etcd-io/website#977)', async () => {
  const { clients } = await serveTwo(
    ['http', 'https'],
    `--peer-cert-file=${path('cert.pem')}`,
    `--peer-key-file=${path('key.pem')}`,
    `--peer-trusted-ca-file=${path('ca.pem')}`,
  );
  await call(clients, kvMethods.Put, { key: Buffer.from('a') });
});

/** Starts two members with these peer URL schemes. */
async function serveTwo(schemes: readonly ['http' | 'https', 'https'], ...flags: string[]) {
  const ports = await freePorts(2);
  const urls = schemes.map((scheme, index) => `${scheme}://127.0.0.1:${ports[index]}`);
  const cluster = urls.map((url, index) => `${index}=${url}`).join();
  const members = urls.map((url, index) =>
    serve(
      `--name=${index}`,
      `--data-dir=${path(String(index))}`,
      `--listen-peer-urls=${url}`,
      `--initial-advertise-peer-urls=${url}`,
      `--initial-cluster=${cluster}`,
      ...flags,
    ),
  );
  const [first] = await Promise.all(members);
  const { ca, client } = certificates;
  return { ports, clients: connect(first!, { ca, ...client }) };
}

test('`snapshot save` presents a certificate and authenticates', async () => {
  const endpoint = await serve();
  const { ca, client } = certificates;
  await writeFile(path('client.pem'), client.cert);
  await writeFile(path('client-key.pem'), client.key);
  const channel = connect(endpoint, { ca, ...client });
  await call(channel, authMethods.UserAdd, { name: 'root', password: 'secret' });
  await call(channel, authMethods.UserGrantRole, { user: 'root', role: 'root' });
  await call(channel, authMethods.AuthEnable, {});
  const save = async (...flags: string[]): Promise<[number, string]> => {
    const command = new Command(
      runSnapshot,
      'snapshot',
      'save',
      path('snapshot.db'),
      `--endpoints=https://${endpoint}`,
      `--cacert=${path('ca.pem')}`,
      `--cert=${path('client.pem')}`,
      `--key=${path('client-key.pem')}`,
      ...flags,
    );
    return [await command.exitCode, command.out + command.lines.join()];
  };
  expect(await save()).toEqual([1, 'Error: etcdserver: user name is empty']);
  const saved = [0, `Snapshot saved at ${path('snapshot.db')}\n`];
  expect(await save('--user=root:secret')).toEqual(saved);
  // Certificate flags select TLS for an endpoint without a scheme, but do not override `http://`.
  expect(await save('--user=root:secret', `--endpoints=${endpoint}`)).toEqual(saved);
  expect(await save(`--endpoints=http://${endpoint}`)).toEqual([1, expect.stringContaining('not plain text')]);
});
