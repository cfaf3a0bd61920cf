import { SimulatedClock } from '@tikv-client/runtime';
import { generateKeyPairSync } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { authTokens } from './auth-token.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  const pairs = {
    ec: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
    other: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
    rsa: generateKeyPairSync('rsa', { modulusLength: 2048 }),
    short: generateKeyPairSync('rsa', { modulusLength: 1024 }),
    ed: generateKeyPairSync('ed25519'),
  };
  for (const [name, { privateKey, publicKey }] of Object.entries(pairs)) {
    await write(`${name}.key`, privateKey, 'pkcs8');
    await write(`${name}.pub`, publicKey, 'spki');
  }
});
afterAll(() => rm(folder, { recursive: true }));

async function write(name: string, key: KeyObject, type: 'pkcs8' | 'spki'): Promise<void> {
  await writeFile(join(folder, name), key.export({ type: type as 'pkcs8', format: 'pem' }));
}

const ann = { user: 'ann', authRevision: 7, passwordId: 'p' };
const tokens = (options: string, clock = new SimulatedClock()) => authTokens(options.replaceAll('KEYS', folder), clock);

describe('signed tokens', () => {
  test.each([
    ['HS256', 'ec'],
    ['RS512', 'rsa'],
    ['PS256', 'rsa'],
    ['ES256', 'ec'],
    ['EdDSA', 'ed'],
  ])('signed with %s verify only with an intact signature and the matching method', async (method, key) => {
    const mine = await tokens(`jwt,sign-method=${method},priv-key=KEYS/${key}.key`);
    const token = await mine!.sign(ann);
    expect(await mine!.verify(token)).toEqual(ann);
    expect(await mine!.verify(`${token.slice(0, -6)}AAAAAA`)).toBeUndefined();
    const others = await tokens(`jwt,sign-method=HS384,priv-key=KEYS/${key}.key`);
    expect(await others!.verify(token)).toBeUndefined();
  });

  test('expire after their TTL, even if they are cached', async () => {
    const clock = new SimulatedClock();
    const mine = await tokens('jwt,sign-method=HS256,priv-key=KEYS/ec.key,ttl=10s', clock);
    const token = await mine!.sign(ann);
    await clock.advance(8_000);
    expect(await mine!.verify(token)).toEqual(ann);
    await clock.advance(2_000);
    expect(await mine!.verify(token)).toBeUndefined();
  });

  test('can be verified, but not signed, with only a public key', async () => {
    const [signer, reader] = [
      await tokens('jwt,sign-method=ES256,priv-key=KEYS/ec.key'),
      await tokens('jwt,sign-method=ES256,pub-key=KEYS/ec.pub'),
    ];
    expect(await reader!.verify(await signer!.sign(ann))).toEqual(ann);
    await expect(reader!.sign(ann)).rejects.toThrow('auth: token signing attempted with verify-only key');
  });
});

test('"simple" selects unsigned tokens, and an empty type issues none', async () => {
  expect(await tokens('simple')).toBeUndefined();
  const none = await tokens('');
  await expect(none!.sign(ann)).rejects.toThrow('authentication failed, invalid user ID or password');
  expect(await none!.verify('anything')).toBeUndefined();
});

test.each([
  ['paper', 'auth: invalid auth options: "paper" is neither "simple" nor "jwt"'],
  ['simple,odd', 'auth: invalid auth options: "odd" is not NAME=VALUE'],
  ['jwt', 'auth: invalid auth options: sign-method is missing'],
  ['jwt,sign-method=none,priv-key=KEYS/ec.key', 'auth: invalid auth options: sign-method "none" is unknown'],
  ['jwt,sign-method=ES256,priv-key=KEYS/no', 'auth: invalid auth options: priv-key KEYS/no cannot be read (ENOENT)'],
  ['jwt,sign-method=ES256,priv-key=KEYS/ec.key,ttl=soon', 'auth: invalid auth options: ttl "soon" is not a duration'],
  [
    'jwt,sign-method=ES256,priv-key=KEYS/ec.pub',
    'priv-key KEYS/ec.pub contains a PEM "PUBLIC KEY", but no readable private key',
  ],
  [
    'jwt,sign-method=ES384,priv-key=KEYS/ec.key',
    'needs a key on the curve P-384, but priv-key KEYS/ec.key is on P-256',
  ],
  ['jwt,sign-method=ES384,pub-key=KEYS/ec.pub', 'needs a key on the curve P-384, but pub-key KEYS/ec.pub is on P-256'],
  ['jwt,sign-method=RS256,priv-key=KEYS/short.key', 'priv-key KEYS/short.key does not work with sign-method RS256'],
  ['jwt,sign-method=RS256,pub-key=KEYS/short.pub', 'pub-key KEYS/short.pub does not work with sign-method RS256'],
  ['jwt,sign-method=ES256', 'auth: missing key data'],
  ['jwt,sign-method=ES256,priv-key=KEYS/ec.key,pub-key=KEYS/other.pub', "auth: public and private keys don't match"],
  ['jwt,sign-method=RS256,priv-key=KEYS/ec.key', 'key is not a valid RSA private key'],
])('%s is rejected', async (options, message) => {
  await expect(tokens(options)).rejects.toThrow(message.replaceAll('KEYS', folder));
});
