import { X509Crl } from '@peculiar/x509';
import type { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { elementBounds, tags } from '@tikv-client/http2/internal';
import { messageOf } from '@tikv-client/runtime/internal';
import { parseRevocationList, readIssuerAndSerial } from './revocation-list.js';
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
      try {
        this.#lists = splitLists(bytes).map(parseRevocationList);
      } catch (cause) {
        throw new Error(`cannot parse the CRL file ${this.#path}: ${messageOf(cause)}`, { cause });
      }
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
    const { issuer, serial } = readIssuerAndSerial(certificate.raw);
    const usesEveryList = isLeaf && !this.#lists.some(({ serials }) => serials.has(issuer));
    const isListed = this.#lists.some(({ serials, bindsEveryIssuer }) =>
      usesEveryList || bindsEveryIssuer
        ? [...serials.values()].some((ofIssuer) => ofIssuer.has(serial))
        : serials.get(issuer)?.has(serial),
    );
    // A root cannot be revoked.
    return isListed && (isLeaf || !certificate.verify(certificate.publicKey));
  }
}

/** A PEM block that can hold a CRL in a format that is not supported. */
const otherContainer = /-----BEGIN (?!(?:X509 )?CRL-)[^\n-]*(?:CRL|PKCS ?#?7|CMS)/;
/** The start of a list in base64 or hex. */
const bareList = /^(?:MI[A-Za-z\d+/]{58}|308[1-3][\dA-Fa-f]{100})/m;

/** Splits a file into its CRLs. Throws if a CRL is incomplete, because skipping it would admit revoked certificates. */
function splitLists(bytes: Buffer): Buffer[] {
  const lists: Buffer[] = [];
  let rest = bytes;
  // A text file can also start with the sequence tag, which is the digit 0. The next bytes tell the two apart.
  while (rest[0] === tags.sequence && rest.length > 2 && (rest[1]! > 0x80 || rest[2] === tags.sequence)) {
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
  if (otherContainer.test(text) || bareList.test(text.replaceAll(/-----BEGIN [^]+?-----END /g, ''))) {
    throw new Error('a certificate revocation list is in an unsupported format: convert it to PEM or DER');
  }
  // The decoder stops at padding.
  if (blocks.some(([, base64]) => /=[^=\s]|=\s+[^=\s]/.test(base64!))) {
    throw new Error('a certificate revocation list is damaged');
  }
  return [...lists, ...blocks.map(([, base64]) => Buffer.from(base64!, 'base64'))];
}
