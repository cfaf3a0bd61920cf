import { generate } from 'selfsigned';
import { beforeAll, expect, test } from 'vitest';
import { startTlsGate } from '../sql/tls-gate.js';
import { programInFolder } from './program.js';

const { call, write } = programInFolder();

const subjects = {
  address: { type: 7, ip: '127.0.0.1' },
  localhost: { type: 2, value: 'localhost' },
  other: { type: 2, value: 'db.test' },
} as const;
type Subject = keyof typeof subjects;
const identities = new Map<string, { cert: string; key: string }>();

beforeAll(async () => {
  for (const [name, altName] of Object.entries(subjects)) {
    const { cert, private: key } = await generate([{ name: 'commonName', value: `subject ${name}` }], {
      keyType: 'ec',
      algorithm: 'sha256',
      extensions: [{ name: 'subjectAltName', altNames: [altName] }],
    });
    identities.set(name, { cert, key });
    write(`${name}.pem`, Buffer.from(`\ufeff${cert}`, 'utf16le'));
    write(`${name}.key`, key);
  }
});

test.each<[Subject, string, number]>([
  ['address', '--host 127.0.0.1 --ca @address.pem', 1],
  ['address', '--host 127.0.0.1 --tls required', 0],
  ['address', '--host 127.0.0.1 --ca @other.pem', 0],
  ['other', '--host 127.0.0.1 --tls required --ca @other.pem', 0],
  ['other', '--host localhost --ca @other.pem', 0],
  ['other', '--host 127.0.0.1 --ca @other.pem --tls-server-name db.test', 1],
  ['other', '--host 127.0.0.1 --tls insecure', 1],
  ['localhost', '--host localhost --ca @localhost.pem', 1],
  ['localhost', '--host 127.0.0.1 --ca @localhost.pem', 0],
])('a server with the certificate "%s", reached with %s, receives %i logins', async (subject, flags, logins) => {
  await using gate = await startTlsGate(identities.get(subject)!);
  const { lines } = await call(`run txn --port ${gate.port} --password Sesame-1 ${flags}`);
  expect([gate.logins(), lines]).toEqual([
    logins,
    [expect.stringMatching(logins === 1 ? /Access denied/ : /^TLS with .* failed/)],
  ]);
});

test('--cert and --key present a client certificate', async () => {
  await using gate = await startTlsGate({
    ...identities.get('address')!,
    ca: identities.get('other')!.cert,
    requestCert: true,
  });
  const words = `isolation --port ${gate.port} --ca @address.pem`;
  await call(words);
  expect(gate.logins()).toBe(0);
  await call(`${words} --cert @other.pem --key @other.key`);
  expect(gate.logins()).toBe(1);
});

test.each([
  ['--cert @other.pem', '--cert needs the private key too'],
  ['--tls insecure --ca @other.pem', '--ca has no effect with tls=insecure'],
  ['--ca @empty.pem', 'is not a PEM file'],
])('%s is rejected before connecting', async (flags, message) => {
  write('empty.pem', '');
  expect(await call(`run txn --port CLOSED ${flags}`)).toEqual({ code: 2, lines: [expect.stringContaining(message)] });
});

test('a denied login points out whitespace at the end of the password file', async () => {
  await using gate = await startTlsGate(identities.get('address')!);
  write('password', 'Sesame-1 \r\n');
  const { lines } = await call(`run txn --port ${gate.port} --tls insecure --password-file @password`);
  expect(lines).toEqual([expect.stringContaining('the password starts or ends with whitespace')]);
});
