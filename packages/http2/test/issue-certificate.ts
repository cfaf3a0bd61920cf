import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import type { KeyPairKeyObjectResult } from 'node:crypto';
import { systemClock, systemRandom } from '@tikv-client/runtime';

export interface Issued {
  readonly name: string;
  /** The subject in DER. */
  readonly subject: Buffer;
  readonly keys: KeyPairKeyObjectResult;
  readonly cert: string;
  readonly key: string;
}

export interface CertificateSpec {
  /** @default self-signed */
  readonly issuer?: Issued;
  readonly extensions: readonly Buffer[];
  /** @default a new P-256 key */
  readonly keys?: KeyPairKeyObjectResult;
  /** Days from now. @default [-1, 1] */
  readonly validDays?: readonly [from: number, to: number];
  /** Whether it has subject and authority key identifiers. @default true */
  readonly hasKeyIds?: boolean;
  readonly hash?: 'sha1' | 'sha256';
  /** The subject in DER. @default the name as the common name */
  readonly subject?: Buffer;
  /** The content of the serial number. @default random */
  readonly serial?: Buffer;
  /** Changes the fields of the certificate before it is signed. */
  readonly edit?: (fields: Buffer[]) => void;
}

/** Encodes a DER element. Strings are hex. */
export function der(tag: number, ...parts: readonly (Buffer | string)[]): Buffer {
  const content = Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'hex') : part)));
  const { length } = content;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

export const sequence = (...parts: readonly (Buffer | string)[]): Buffer => der(0x30, ...parts);
export const extension = (id: string, value: Buffer, isCritical = false): Buffer =>
  sequence(der(6, id), isCritical ? '0101ff' : '', der(4, value));
export const attribute = (id: string, tag: number, value: Buffer): Buffer => sequence(der(6, id), der(tag, value));
export const nameOf = (text: string, tag = 0x0c): Buffer =>
  sequence(der(0x31, attribute('550403', tag, Buffer.from(text))));
const usageIds = { server: '2b06010505070301', client: '2b06010505070302', any: '551d2500' };
const keyUsageBits = { digitalSignature: '0780', keyEncipherment: '0520', keyCertSign: '0204' };

export const extensions = {
  ca: (pathLength?: number) =>
    extension('551d13', sequence('0101ff', pathLength === undefined ? '' : der(2, Buffer.of(pathLength))), true),
  notCa: extension('551d13', sequence(), true),
  keyUsage: (usage: keyof typeof keyUsageBits) => extension('551d0f', der(3, keyUsageBits[usage]), true),
  extendedKeyUsage: (usage: keyof typeof usageIds) => extension('551d25', sequence(der(6, usageIds[usage]))),
  host: (name: string) => extension('551d11', sequence(der(0x82, Buffer.from(name)))),
  address: (hex: string) => extension('551d11', sequence(der(0x87, hex))),
  permittedDomain: (name: string) => extension('551d1e', sequence(der(0xa0, sequence(der(0x82, Buffer.from(name)))))),
  excludedDomain: (name: string) => extension('551d1e', sequence(der(0xa1, sequence(der(0x82, Buffer.from(name)))))),
  malformed: (id: string) => extension(id, der(5)),
  unknownCritical: extension('2a0304', der(5), true),
};

/** An `edit` that makes the key P-256's point at infinity. */
export function withKeyAtInfinity(fields: Buffer[]): void {
  fields[6] = sequence(sequence(der(6, '2a8648ce3d0201'), der(6, '2a8648ce3d030107')), der(3, '0000'));
}

/** Builds an X.509 certificate, including kinds that certificate libraries refuse to issue. */
export function issue(name: string, spec: CertificateSpec): Issued {
  const { keys = generateKeyPairSync('ec', { namedCurve: 'P-256' }), validDays = [-1, 1], hash = 'sha256' } = spec;
  const { subject = nameOf(name), serial = Buffer.of(1, ...systemRandom.bytes(4)) } = spec;
  const issuer = spec.issuer ?? { subject, keys };
  const publicKeyOf = ({ publicKey }: typeof keys) => publicKey.export({ type: 'spki', format: 'der' });
  const idOf = (pair: typeof keys) => createHash('sha1').update(publicKeyOf(pair)).digest();
  const timeOf = (days: number) => {
    const digits = new Date(systemClock.now() + days * 86_400_000).toISOString().replaceAll(/\D/g, '');
    return der(0x17, Buffer.from(`${digits.slice(2, 14)}Z`));
  };
  const keyIds = [extension('551d0e', der(4, idOf(keys))), extension('551d23', sequence(der(0x80, idOf(issuer.keys))))];
  const algorithm = sequence(der(6, hash === 'sha1' ? '2a8648ce3d0401' : '2a8648ce3d040302'));
  const fields = [
    der(0xa0, '020102'),
    der(2, serial),
    algorithm,
    issuer.subject,
    sequence(...validDays.map(timeOf)),
    subject,
    publicKeyOf(keys),
    der(0xa3, sequence(...spec.extensions, ...(spec.hasKeyIds === false ? [] : keyIds))),
  ];
  spec.edit?.(fields);
  const body = sequence(...fields);
  const raw = sequence(body, algorithm, der(3, '00', sign(hash, body, issuer.keys.privateKey)));
  const lines = raw.toString('base64').match(/.{1,64}/g)!;
  const cert = ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n');
  return { name, subject, keys, cert, key: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() };
}
