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
const strongCurves = new Set(['prime256v1', 'secp384r1', 'secp521r1']);

const tags = { integer: 0x02, version: 0xa0, extensions: 0xa3 } as const;

/**
 * Reads a certificate for `findChain`. Returns undefined if it is malformed, has a weak key, or has a restriction that
 * `findChain` does not enforce. Only OpenSSL can accept such a certificate.
 */
export function readFacts(certificate: X509Certificate): CertificateFacts | undefined {
  try {
    return hasStrongKey(certificate) ? parse(certificate) : undefined;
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

function hasStrongKey({ publicKey }: X509Certificate): boolean {
  const type = publicKey.asymmetricKeyType;
  // The certificate may be untrusted, so Node converts no parameters that are not needed.
  if (type !== 'rsa' && type !== 'ec') return type === 'ed25519';
  const { modulusLength = 0, namedCurve = '' } = publicKey.asymmetricKeyDetails ?? {};
  // The upper bound is Go's. It limits the cost of checking a signature.
  return type === 'rsa' ? modulusLength >= 2048 && modulusLength <= 8192 : strongCurves.has(namedCurve);
}

function hex({ content }: DerElement): string {
  return content.toString('hex');
}
