import {
  BasicConstraintsExtension,
  cryptoProvider,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
  X509CrlGenerator,
  X509CrlReason,
} from '@peculiar/x509';
import type { JsonGeneralNames, X509Certificate } from '@peculiar/x509';
import { generateKeyPairSync, webcrypto } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const curve = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const here: JsonGeneralNames = [{ type: 'ip', value: '127.0.0.1' }];

interface Authority {
  readonly certificate: X509Certificate;
  readonly keys: webcrypto.CryptoKeyPair;
}

/**
 * Writes certificates for scenarios, each as NAME.crt and NAME.key:
 *
 * - `ca`, which has signed `server`, `root`, `ann`, `nameless`, `elsewhere` (for another address) and `revoked`
 * - `other-ca`, which has signed `stranger`
 *
 * It also writes `revoked.crl`, a revocation list that contains `revoked`.
 *
 * @param serverHosts Host names for which `server` is valid, besides 127.0.0.1.
 */
export async function writeCertificates(
  folder: string,
  serverName = 'a server',
  serverHosts: readonly string[] = [],
): Promise<void> {
  cryptoProvider.set(webcrypto);
  const ca = await authority(folder, 'ca');
  const other = await authority(folder, 'other-ca');
  await signed(folder, 'server', ca, `CN=${serverName}`, [
    ...here,
    ...serverHosts.map((value) => ({ type: 'dns' as const, value })),
  ]);
  await signed(folder, 'root', ca, 'CN=root', here);
  await signed(folder, 'ann', ca, 'CN=ann', [{ type: 'dns', value: 'ann.example' }]);
  await signed(folder, 'nameless', ca, 'O=nobody', here);
  await signed(folder, 'elsewhere', ca, 'CN=root', [{ type: 'ip', value: '10.9.8.7' }]);
  await signed(folder, 'stranger', other, 'CN=root', here);
  const { serialNumber } = await signed(folder, 'revoked', ca, 'CN=root', here);
  const list = await X509CrlGenerator.create({
    issuer: ca.certificate.subject,
    nextUpdate: new Date(Date.now() + 86_400_000),
    entries: [{ serialNumber: unsigned(serialNumber), reason: X509CrlReason.keyCompromise }],
    signingAlgorithm: curve,
    signingKey: ca.keys.privateKey,
  });
  writeFileSync(join(folder, 'revoked.crl'), Buffer.from(list.rawData));
}

/**
 * Prefixes a zero byte if the high bit is set, which DER would read as a sign. Go cannot parse a revocation list that
 * has an unnecessary leading zero.
 */
function unsigned(serialNumber: string): string {
  return /^[89a-f]/i.test(serialNumber) ? `00${serialNumber}` : serialNumber;
}

/** Writes key pairs for signing tokens: `ec`, `other` (also EC), `rsa` and `ed`, as NAME.key and NAME.pub. */
export function writeTokenKeys(folder: string): void {
  const pairs = {
    ec: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
    other: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
    rsa: generateKeyPairSync('rsa', { modulusLength: 2048 }),
    ed: generateKeyPairSync('ed25519'),
  };
  for (const [name, { privateKey, publicKey }] of Object.entries(pairs)) {
    writeFileSync(join(folder, `${name}.key`), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    writeFileSync(join(folder, `${name}.pub`), publicKey.export({ type: 'spki', format: 'pem' }));
  }
}

async function authority(folder: string, name: string): Promise<Authority> {
  const keys = await makeKeys();
  const certificate = await X509CertificateGenerator.createSelfSigned({
    name: `CN=${name}`,
    keys,
    signingAlgorithm: curve,
    extensions: [
      new BasicConstraintsExtension(true, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
    ],
  });
  await write(folder, name, certificate, keys);
  return { certificate, keys };
}

async function signed(
  folder: string,
  name: string,
  { certificate: issuer, keys: signer }: Authority,
  subject: string,
  names: JsonGeneralNames,
): Promise<X509Certificate> {
  const keys = await makeKeys();
  const certificate = await X509CertificateGenerator.create({
    subject,
    issuer: issuer.subject,
    publicKey: keys.publicKey,
    signingKey: signer.privateKey,
    signingAlgorithm: curve,
    extensions: [
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth]),
      new SubjectAlternativeNameExtension(names),
    ],
  });
  await write(folder, name, certificate, keys);
  return certificate;
}

async function makeKeys(): Promise<webcrypto.CryptoKeyPair> {
  return (await webcrypto.subtle.generateKey(curve, true, ['sign', 'verify'])) as webcrypto.CryptoKeyPair;
}

async function write(
  folder: string,
  name: string,
  certificate: X509Certificate,
  keys: webcrypto.CryptoKeyPair,
): Promise<void> {
  const key = await webcrypto.subtle.exportKey('pkcs8', keys.privateKey);
  writeFileSync(join(folder, `${name}.crt`), certificate.toString('pem'));
  writeFileSync(join(folder, `${name}.key`), PemConverter.encode(key, 'PRIVATE KEY'));
}
