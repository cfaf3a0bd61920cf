import type { X509Certificate } from 'node:crypto';
import { readElements, readSequence } from './der.js';
import type { DerElement } from './der.js';

/** The parts of a certificate that path validation needs. Object identifiers and names are DER in hex. */
export interface CertificateFacts {
  readonly certificate: X509Certificate;
  readonly subject: string;
  readonly issuer: string;
  readonly hasStrongSignature: boolean;
  /** How many CAs may follow this one in a chain. */
  readonly maxPathLength: number;
  /** Undefined if the certificate does not restrict its usage. */
  readonly extendedKeyUsages: readonly string[] | undefined;
}

const basicConstraints = '551d13';
const extendedKeyUsage = '551d25';
/**
 * The extensions that may be marked critical. The three literals are key usage, subject alternative name and
 * certificate policies.
 */
const supportedExtensions = new Set([basicConstraints, extendedKeyUsage, '551d0f', '551d11', '551d20']);
/**
 * Name constraints, policy mappings, policy constraints and inhibit anyPolicy restrict a chain even if not critical.
 */
const constraintExtensions = new Set(['551d1e', '551d21', '551d24', '551d36']);

/**
 * The expected DER tag of an extension's value, by object identifier. In order: key usage, subject alternative name,
 * subject key identifier, authority key identifier, CRL distribution points and certificate policies.
 */
const valueTags = new Map([
  ['551d0f', 0x03],
  ['551d11', 0x30],
  ['551d0e', 0x04],
  ['551d23', 0x30],
  ['551d1f', 0x30],
  ['551d20', 0x30],
]);

/** RSA and ECDSA with SHA-256, SHA-384 or SHA-512, and Ed25519. */
const strongSignature = /^(?:2a864886f70d01010[bcd]|2a8648ce3d04030[234]|2b6570)$/;
const keyTypes = { rsa: '2a864886f70d010101', ec: '2a8648ce3d0201', ed25519: '2b6570' } as const;
/** P-256, P-384 and P-521. */
const strongCurves = new Set(['2a8648ce3d030107', '2b81040022', '2b81040023']);

const tags = { integer: 0x02, version: 0xa0, extensions: 0xa3 } as const;

/**
 * Reads a certificate for `findChain`. Returns undefined if it is malformed, has a weak key, or has a restriction that
 * `findChain` does not enforce. Only OpenSSL can accept such a certificate.
 */
export function readFacts(certificate: X509Certificate): CertificateFacts | undefined {
  try {
    // `publicKey` throws for a key that OpenSSL cannot load.
    return hasStrongKey(certificate) && certificate.publicKey.type === 'public' ? parse(certificate) : undefined;
  } catch {
    return undefined;
  }
}

/** A certificate's extensions. Throws if the certificate is not DER. */
export function readExtensions(certificate: X509Certificate): { id: string; isCritical: boolean; value: Buffer }[] {
  const [body] = readSequence(certificate.raw);
  const list = readElements(body!.content).find(({ tag }) => tag === tags.extensions);
  return (list === undefined ? [] : readSequence(list.content)).map(({ content }) => {
    const parts = readElements(content);
    const isCritical = parts.length === 3 && hex(parts[1]!) !== '00';
    return { id: hex(parts[0]!), isCritical, value: parts.at(-1)!.content };
  });
}

function parse(certificate: X509Certificate): CertificateFacts | undefined {
  const [body, algorithm] = readSequence(certificate.raw);
  const [, , issuer, , subject] = readElements(body!.content).filter(({ tag }) => tag !== tags.version);
  const extensions = new Map<string, Buffer>();
  for (const { id, isCritical, value } of readExtensions(certificate)) {
    if (extensions.has(id) || constraintExtensions.has(id)) return undefined;
    if (isCritical && !supportedExtensions.has(id)) return undefined;
    if (valueTags.has(id) && readElements(value)[0]?.tag !== valueTags.get(id)) return undefined;
    extensions.set(id, value);
  }
  // Node reports malformed alternative names as absent, which would let the common name count instead.
  if (extensions.has('551d11') && typeof certificate.subjectAltName !== 'string') return undefined;
  const sequenceOf = (id: string): DerElement[] | undefined => {
    const value = extensions.get(id);
    return value === undefined ? undefined : readSequence(value);
  };
  const pathLength = sequenceOf(basicConstraints)?.find(({ tag }) => tag === tags.integer)?.content;
  return {
    certificate,
    subject: hex(subject!),
    issuer: hex(issuer!),
    hasStrongSignature: strongSignature.test(hex(readElements(algorithm!.content)[0]!)),
    maxPathLength: pathLength?.readIntBE(0, pathLength.length) ?? Infinity,
    extendedKeyUsages: sequenceOf(extendedKeyUsage)?.map(hex),
  };
}

/** Reads the key from the DER, because Node 24 aborts in `asymmetricKeyDetails` on the point at infinity. */
function hasStrongKey({ raw }: X509Certificate): boolean {
  const [body] = readSequence(raw);
  const keyInfo = readElements(body!.content).filter(({ tag }) => tag !== tags.version)[5];
  const [algorithm, bits] = readElements(keyInfo!.content);
  const [type, curve = ''] = readElements(algorithm!.content).map(hex);
  const key = bits!.content.subarray(1);
  // The point at infinity is a single byte.
  if (type === keyTypes.ec) return strongCurves.has(curve) && key.length > 1;
  if (type !== keyTypes.rsa) return type === keyTypes.ed25519;
  const modulusBits = BigInt(`0x${hex(readSequence(key)[0]!)}`).toString(2).length;
  // The upper bound is Go's. It limits the cost of checking a signature.
  return modulusBits >= 2048 && modulusBits <= 8192;
}

function hex({ content }: DerElement): string {
  return content.toString('hex');
}
