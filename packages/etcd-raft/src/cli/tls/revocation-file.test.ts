import { X509CertificateGenerator, X509CrlGenerator, X509CrlReason } from '@peculiar/x509';
import { subtle, X509Certificate } from 'node:crypto';
import type { webcrypto } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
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

/** Checks `chain` against a list on which `issuer` has revoked one serial number. */
async function check(chain: readonly Issued[], issuer: Issued, serialNumber: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'revocation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const { rawData } = await X509CrlGenerator.create({
    issuer: issuer.name,
    nextUpdate: new Date(8_640_000_000_000),
    entries: [{ serialNumber, reason: X509CrlReason.keyCompromise }],
    signingAlgorithm,
    signingKey: issuer.keys.privateKey,
  });
  const path = join(folder, 'revoked.crl');
  await writeFile(path, new Uint8Array(rawData));
  await new RevocationFile(path).check(chain.map(({ certificate }) => certificate));
}

// Each CA counts its own serial numbers. Those of `openssl ca` commonly start at 1000.
const root = await issue('CN=root', '01');
const issuing = await issue('CN=issuing', '1000', root);
const leaf = await issue('CN=leaf', '1001', issuing);

test('a revoked leaf or intermediate is rejected', async () => {
  await expect(check([leaf, issuing, root], issuing, '1001')).rejects.toThrow('serial 1001 revoked');
  await expect(check([leaf, issuing, root], root, '1000')).rejects.toThrow('serial 1000 revoked');
});

test('a CA is not revoked by a certificate that it issued with the same serial number', async () => {
  await expect(check([leaf, issuing, root], issuing, '1000')).resolves.toBeUndefined();
  await expect(check([leaf, issuing, root], root, '01')).resolves.toBeUndefined();
});

test('a revoked link certificate, whose subject is its issuer, is rejected', async () => {
  const link = await issue('CN=root', '02', root);
  await expect(check([await issue('CN=leaf', '03', link), link, root], root, '02')).rejects.toThrow('02 revoked');
});
