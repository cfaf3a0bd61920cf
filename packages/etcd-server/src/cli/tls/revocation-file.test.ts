import { Name, X509CertificateGenerator, X509CrlGenerator, X509CrlReason } from '@peculiar/x509';
import { subtle, X509Certificate } from 'node:crypto';
import type { webcrypto } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RevocationFile } from './revocation-file.js';

interface Issued {
  readonly name: string;
  readonly keys: webcrypto.CryptoKeyPair;
  readonly certificate: X509Certificate;
}

const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

async function issue(name: string, serialNumber: string, issuer?: Issued): Promise<Issued> {
  const keys = await subtle.generateKey(signingAlgorithm, false, ['sign', 'verify']);
  const { rawData } = await X509CertificateGenerator.create({
    serialNumber,
    subject: name,
    issuer: issuer?.name ?? name,
    publicKey: keys.publicKey,
    signingKey: (issuer?.keys ?? keys).privateKey,
    signingAlgorithm,
  });
  return { name, keys, certificate: new X509Certificate(Buffer.from(rawData)) };
}

/** Returns a revocation list in DER on which `issuer` has revoked one serial number. */
async function listOf(issuer: Issued, serialNumber: string): Promise<Buffer> {
  const { rawData } = await X509CrlGenerator.create({
    issuer: issuer.name,
    nextUpdate: new Date(8_640_000_000_000),
    entries: [{ serialNumber, reason: X509CrlReason.keyCompromise }],
    signingAlgorithm,
    signingKey: issuer.keys.privateKey,
  });
  return Buffer.from(rawData);
}

function element(tag: number, ...content: readonly Buffer[]): Buffer {
  const body = Buffer.concat(content);
  const length = body.length < 0x80 ? [body.length] : [0x83, body.length >> 16, body.length >> 8, body.length];
  return Buffer.concat([Buffer.from([tag, ...length]), body]);
}

const time = element(0x17, Buffer.from('260101000000Z'));

function entryOf(serialNumber: string): Buffer {
  return element(0x30, element(0x02, Buffer.from(serialNumber, 'hex')), time);
}

/** An unsigned list of version 1 with any fields after `thisUpdate`. The generator cannot write large or unusual lists. */
function rawList(issuer: Issued, ...fields: readonly Buffer[]): Buffer {
  const algorithm = element(0x30, element(0x06, Buffer.from('2a8648ce3d040302', 'hex')));
  const name = Buffer.from(new Name(issuer.name).toArrayBuffer());
  return element(0x30, element(0x30, algorithm, name, time, ...fields), algorithm, element(0x03, Buffer.alloc(2)));
}

function pemOf(list: Buffer): Buffer {
  return Buffer.from(`-----BEGIN X509 CRL-----\r\n${list.toString('base64')}\r\n-----END X509 CRL-----\r\n`);
}

async function checkFile(chain: readonly Issued[], ...parts: readonly Buffer[]): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'revocation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'revoked.crl');
  await writeFile(path, Buffer.concat(parts));
  await new RevocationFile(path).check(chain.map(({ certificate }) => certificate));
}

async function check(chain: readonly Issued[], issuer: Issued, serialNumber: string): Promise<void> {
  await checkFile(chain, await listOf(issuer, serialNumber));
}

// Each CA counts its own serial numbers. Those of `openssl ca` commonly start at 1000.
const root = await issue('CN=root', '01');
const issuing = await issue('CN=issuing', '1000', root);
const leaf = await issue('CN=leaf', '1001', issuing);

test('a revoked leaf or intermediate is rejected', async () => {
  await expect(check([leaf, issuing, root], issuing, '1001')).rejects.toThrow('serial 1001 revoked');
  await expect(check([leaf, issuing, root], root, '1000')).rejects.toThrow('serial 1000 revoked');
});

test('revoking a serial number on the list of a CA does not revoke that CA, even if it has the same number', async () => {
  await expect(check([leaf, issuing, root], issuing, '1000')).resolves.toBeUndefined();
  await expect(check([leaf, issuing, root], root, '01')).resolves.toBeUndefined();
});

test('a revoked link certificate, whose subject is its issuer, is rejected', async () => {
  const link = await issue('CN=root', '02', root);
  await expect(check([await issue('CN=leaf', '03', link), link, root], root, '02')).rejects.toThrow('02 revoked');
});

test("a client's serial number is looked up in every list if its issuer has no list, as in etcd", async () => {
  await expect(check([leaf, issuing, root], root, '1001')).rejects.toThrow('serial 1001 revoked');
});

test('a list without nextUpdate is enforced, as in etcd', async () => {
  await expect(checkFile([leaf], rawList(issuing))).resolves.toBeUndefined();
  await expect(checkFile([leaf], rawList(issuing, element(0x30, entryOf('1001'))))).rejects.toThrow('1001 revoked');
});

test('a serial number with its highest bit set is found', async () => {
  const list = rawList(issuing, time, element(0x30, entryOf('0083')));
  await expect(checkFile([await issue('CN=leaf', '83', issuing)], list)).rejects.toThrow('83 revoked');
});

test.each([
  ['a certificate', root.certificate.raw],
  ['an entry that is not a sequence', rawList(issuing, time, element(0x30, time, entryOf('77')))],
  ['an entry inside another', rawList(issuing, time, element(0x30, element(0x30, entryOf('77'))))],
  ['a truncated entry', rawList(issuing, time, element(0x30, entryOf('77').subarray(0, -1)))],
  ['entries after an unknown field', rawList(issuing, time, element(0x04), element(0x30, entryOf('77')))],
])('a file with %s admits no client', async (_name, list) => {
  await expect(checkFile([leaf], list)).rejects.toThrow('damaged');
});

test('an empty file admits no client', async () => {
  await expect(checkFile([leaf])).rejects.toThrow(Error);
});

describe.each([
  ['PEM', pemOf],
  ['DER', (list: Buffer) => list],
])('a file with several lists in %s', (_format, encode) => {
  const chain = [leaf, issuing, root];
  const list = async (issuer: Issued, serialNumber: string) => encode(await listOf(issuer, serialNumber));

  test('revokes what any of them lists', async () => {
    const first = [await list(root, '77'), await list(issuing, '78')];
    await expect(checkFile(chain, ...first)).resolves.toBeUndefined();
    await expect(checkFile(chain, ...first, await list(issuing, '1001'))).rejects.toThrow('serial 1001 revoked');
    await expect(checkFile(chain, ...first, await list(root, '1000'))).rejects.toThrow('serial 1000 revoked');
  });

  test('may have thousands of entries', async () => {
    const others = Array.from({ length: 5000 }, (_, at) => entryOf((0x2000 + at).toString(16)));
    const large = (last: string) => encode(rawList(issuing, time, element(0x30, ...others, entryOf(last))));
    await expect(checkFile(chain, await list(root, '77'), large('78'))).resolves.toBeUndefined();
    await expect(checkFile(chain, await list(root, '77'), large('1001'))).rejects.toThrow('serial 1001 revoked');
  });

  test('keeps the serial numbers of different issuers apart', async () => {
    await expect(checkFile(chain, await list(root, '1001'), await list(issuing, '1000'))).resolves.toBeUndefined();
  });

  test('admits no client if one of them is cut off', async () => {
    const cut = (await list(issuing, '78')).subarray(0, -40);
    await expect(checkFile(chain, await list(root, '77'), cut)).rejects.toThrow('incomplete');
  });
});

test('comments and certificates around PEM lists are skipped, but a DER list after them is an error', async () => {
  const before = [Buffer.from(`0: the root\n${root.certificate.toString()}`), pemOf(await listOf(root, '77'))];
  const revoking = await listOf(issuing, '1001');
  await expect(checkFile([leaf], ...before)).resolves.toBeUndefined();
  await expect(checkFile([leaf], ...before, pemOf(revoking))).rejects.toThrow('serial 1001 revoked');
  await expect(checkFile([leaf], ...before, revoking)).rejects.toThrow('follows other data');
});

test.each<[string, (list: Buffer) => string]>([
  ['PKCS #7', (list) => `-----BEGIN PKCS7-----\n${list.toString('base64')}\n-----END PKCS7-----\n`],
  ['bare base64', (list) => list.toString('base64')],
  ['hex', (list) => list.toString('hex')],
])('a list in %s beside another is not skipped', async (_format, encode) => {
  const parts = [pemOf(await listOf(root, '77')), Buffer.from(encode(await listOf(issuing, '1001')))];
  await expect(checkFile([leaf], ...parts)).rejects.toThrow('unsupported format');
});

test('a list after the padding of another in one PEM block admits no client', async () => {
  const [padded] = ['77', '7777'].flatMap((serial) => {
    const base64 = rawList(root, element(0x30, entryOf(serial))).toString('base64');
    return base64.endsWith('=') ? base64 : [];
  });
  const block = `-----BEGIN X509 CRL-----\n${padded}\n${(await listOf(issuing, '1001')).toString('base64')}\n-----END X509 CRL-----`;
  await expect(checkFile([leaf], Buffer.from(block))).rejects.toThrow('damaged');
});

test('a second list inside one PEM block admits no client', async () => {
  const both = Buffer.concat([await listOf(root, '77'), await listOf(issuing, '1001')]);
  await expect(checkFile([leaf], pemOf(both))).rejects.toThrow('damaged');
});

test('the error for a certificate in place of a list names the file', async () => {
  await expect(checkFile([leaf], Buffer.from(root.certificate.toString()))).rejects.toThrow(
    /^cannot parse the CRL file .*revoked\.crl: /,
  );
});
