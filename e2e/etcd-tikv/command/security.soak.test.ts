import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeCertificates } from '../../../packages/etcd-raft/test/certificates.js';
import { connect, freeUrls, runCommand, startFrontEnd, startTikv } from './start-command.js';

const { ca, client, server } = await makeCertificates();

function fileWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-tikv-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file'), text);
  return join(folder, 'file');
}

test('clients, front ends and TiKV all use mutual TLS', async () => {
  const tikv = await startTikv({ tls: { ...server, clientCa: ca } });
  const [caFile, cert, key] = [ca, server.cert, server.key].map(fileWith) as [string, string, string];
  const flags = [
    `--pd=tikv://${tikv.pdEndpoints.join()}?${new URLSearchParams({ ca: caFile, cert, key }).toString()}`,
    ...['', 'peer-'].flatMap((side) => [
      `--${side}cert-file=${cert}`,
      `--${side}key-file=${key}`,
      `--${side}trusted-ca-file=${caFile}`,
    ]),
  ];
  const first = await startFrontEnd('https', ...flags);
  const second = await startFrontEnd('https', ...flags);
  const tls = { ca, ...client };
  await connect(second.url, { tls }).put('a', '1');
  const etcd = connect(first.url, { tls });
  expect((await etcd.get('a'))?.text).toBe('1');
  expect(await etcd.members.list()).toHaveLength(2);

  const withoutCertificate = connect(first.url, { tls: { ca } });
  const read = withoutCertificate.get('a').catch(() => 'rejected');
  expect(await first.command.line('rejected connection on client')).toContain("didn't provide a certificate");
  withoutCertificate.close();
  expect(await read).toBe('rejected');

  runCommand(
    ...(await freeUrls('https')).flags,
    ...flags,
    '--peer-cert-file=',
    '--peer-key-file=',
    '--peer-auto-tls',
    '--election-timeout=50000',
  );
  expect(await first.command.line('rejected connection on peer')).toContain("didn't provide a certificate");
});

test('--auto-tls and --peer-auto-tls work without a data directory', async () => {
  const flags = [`--pd=${(await startTikv()).pdEndpoints.join()}`, '--auto-tls', '--peer-auto-tls'];
  await startFrontEnd('https', ...flags);
  const etcd = connect((await startFrontEnd('https', ...flags)).url, { tls: { rejectUnauthorized: false } });
  await etcd.put('a', '1');
  expect(await etcd.members.list()).toHaveLength(2);
});

test('a JWT from one front end is valid at another', async () => {
  const tokens = `--auth-token=jwt,sign-method=ES256,priv-key=${fileWith(server.key)}`;
  const flags = [`--pd=${(await startTikv()).pdEndpoints.join()}`, tokens, '--bcrypt-cost=4'];
  const first = await startFrontEnd('http', ...flags);
  const second = await startFrontEnd('http', ...flags);
  const { auth } = connect(first.url);
  await auth.addUser('root', 'secret');
  await auth.grantRole('root', 'root');
  await auth.enable();
  const post = (url: string, body: object, headers = {}): Promise<Response> =>
    fetch(url, { method: 'POST', body: JSON.stringify(body), headers });
  const login = await post(`${first.url}/v3/auth/authenticate`, { name: 'root', password: 'secret' });
  const { token } = (await login.json()) as { readonly token: string };
  expect(JSON.parse(Buffer.from(token.split('.')[0]!, 'base64url').toString())).toMatchObject({ alg: 'ES256' });
  const put = async (headers: object): Promise<unknown> =>
    (await post(`${second.url}/v3/kv/put`, { key: btoa('a') }, headers)).json();
  expect(await put({ authorization: token })).toMatchObject({ header: { revision: '2' } });
  expect(await put({})).toMatchObject({ message: 'etcdserver: user name is empty' });
});

test('the error for an untrusted PD certificate names the ca parameter of --pd', async () => {
  const tikv = await startTikv({ tls: server });
  const command = runCommand(
    ...(await freeUrls()).flags,
    `--pd=tikv://${tikv.pdEndpoints.join()}?tls=true&startTimeoutMs=600000`,
  );
  expect(await command.line('is not trusted')).toContain('the parameter ca of --pd');
});

test.each(['', 'peer-'])('an invalid --%scert-file is reported with its flag', async (side) => {
  const flags = [`--${side}cert-file=${fileWith('not PEM')}`, `--${side}key-file=${fileWith(server.key)}`];
  const command = runCommand(...(await freeUrls('https')).flags, '--auto-tls', '--peer-auto-tls', ...flags);
  expect(await command.exitCode).toBe(1);
  expect(await command.line('failed to start')).toContain(`"--${side}cert-file: must be PEM text`);
});
