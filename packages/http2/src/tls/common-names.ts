import { X509Certificate } from 'node:crypto';
import type { PeerCertificate } from 'node:tls';
import { readElements, readSequence } from './der.js';
import type { DerElement } from './der.js';

const commonNameId = '550403';
const versionTag = 0xa0;
const tags = { utf8: 0x0c, universal: 0x1c, bmp: 0x1e } as const;
/** NumericString, PrintableString, TeletexString and IA5String, which OpenSSL reads as Latin-1. */
const byteStringTags = new Set([0x12, 0x13, 0x14, 0x16]);

/**
 * Returns the common name (CN) of a certificate's subject, or `''` if it has none. Of several, the last one is used, as
 * in Go. Throws a `RangeError` if an `X509Certificate` is not DER.
 *
 * Prefer an `X509Certificate` for a peer's certificate. Node 24 can abort while it creates a `PeerCertificate`.
 */
export function commonName(certificate: PeerCertificate | X509Certificate): string {
  // Node omits a subject that it cannot convert.
  const names = certificate instanceof X509Certificate ? commonNames(certificate) : [certificate.subject?.CN ?? []];
  return names.flat().at(-1) ?? '';
}

/** Returns all common names of a subject. One that is not text is `''`. Throws if the certificate is not DER. */
export function commonNames({ raw }: X509Certificate): string[] {
  const [body] = readSequence(raw);
  const subject = readElements(body!.content).filter(({ tag }) => tag !== versionTag)[4];
  return readElements(subject!.content)
    .flatMap(({ content }) => readElements(content))
    .map(({ content }) => readElements(content))
    .flatMap(([id, value]) => (id!.content.toString('hex') === commonNameId ? textOf(value!) : []));
}

/** OpenSSL has checked the encoding, because it decodes every string of a name when it parses the certificate. */
function textOf({ tag, content }: DerElement): string {
  if (tag === tags.utf8) return content.toString('utf8');
  if (byteStringTags.has(tag)) return content.toString('latin1');
  if (tag !== tags.bmp && tag !== tags.universal) return '';
  const width = tag === tags.bmp ? 2 : 4;
  const letterAt = (at: number): string => String.fromCodePoint(content.readUIntBE(at * width, width));
  return Array.from({ length: content.length / width }, (_, at) => letterAt(at)).join('');
}
