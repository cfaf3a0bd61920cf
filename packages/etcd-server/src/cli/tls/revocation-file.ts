import { X509Certificate as ParsedCertificate, X509Crl } from '@peculiar/x509';
import type { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { elementBounds, parseRevocationList } from './revocation-list.js';
import type { RevocationList } from './revocation-list.js';

/** A file with one or more CRLs. It is read for each connection, so that it can be renewed. */
export class RevocationFile {
  readonly #path: string;
  #bytes: Buffer | undefined;
  #lists: readonly RevocationList[] = [];

  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Rejects if a certificate of the chain is revoked, or if a CRL cannot be read. The chain starts with the client's
   * certificate.
   */
  async check(certificates: readonly X509Certificate[]): Promise<void> {
    const bytes = await readFile(this.#path);
    if (this.#bytes?.equals(bytes) !== true) {
      this.#lists = splitLists(bytes).map(parseRevocationList);
      this.#bytes = bytes;
    }
    const found = certificates.find((one, at) => this.#isRevoked(one, at === 0));
    if (found !== undefined) throw new Error(`certificate serial ${found.serialNumber.toLowerCase()} revoked`);
  }

  /**
   * Serial numbers are unique only per issuer, so a certificate is looked up in its issuer's CRLs. If the issuer of the
   * client's own certificate has no CRL in the file, all CRLs apply to it, because etcd ignores the issuer.
   */
  #isRevoked(certificate: X509Certificate, isLeaf: boolean): boolean {
    const listing = this.#lists.filter(({ serials }) => serials.has(serial(certificate.serialNumber)));
    if (listing.length === 0) return false;
    const { issuer } = new ParsedCertificate(certificate.raw);
    const isFromIssuer = (list: RevocationList): boolean => list.issuer === issuer;
    if (isLeaf) return listing.some(isFromIssuer) || !this.#lists.some(isFromIssuer);
    return listing.some(isFromIssuer) && !certificate.verify(certificate.publicKey);
  }
}

const sequenceTag = 0x30;

/** Splits a file into its CRLs. Throws if a CRL is incomplete, because skipping it would admit revoked certificates. */
function splitLists(bytes: Buffer): Buffer[] {
  const lists: Buffer[] = [];
  let rest = bytes;
  // A text file can also start with the sequence tag, which is the digit 0. The next bytes tell the two apart.
  while (rest[0] === sequenceTag && rest.length > 2 && (rest[1]! > 0x80 || rest[2] === sequenceTag)) {
    const { end } = elementBounds(rest, 0);
    if (end > rest.length) throw new Error('a certificate revocation list is incomplete');
    lists.push(rest.subarray(0, end));
    rest = rest.subarray(end);
  }
  const text = rest.toString('latin1');
  const blocks = Array.from(text.matchAll(/-----BEGIN (?:X509 )?CRL-----([^-]+)-----END (?:X509 )?CRL-----/g));
  const boundaries = text.match(/(?:BEGIN|END) (?:X509 )?CRL/g) ?? [];
  if (boundaries.length !== 2 * blocks.length) throw new Error('a certificate revocation list is incomplete');
  // The library also reads hex and bare base64, and throws for anything else.
  if (blocks.length === 0 && lists.length === 0) return [Buffer.from(new X509Crl(bytes).rawData)];
  // Text between PEM blocks is ignored, so a list in DER must not hide there. Such a list always contains a zero byte,
  // at the start of its signature.
  if (rest.includes(0)) throw new Error('a certificate revocation list in DER follows other data');
  return [...lists, ...blocks.map(([, base64]) => Buffer.from(base64!, 'base64'))];
}

/** Parses a serial number. Serials are compared as numbers, because some encoders add a leading zero. */
function serial(hex: string): bigint {
  return BigInt(`0x${hex}`);
}
