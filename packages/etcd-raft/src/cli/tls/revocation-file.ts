import { X509Certificate as ParsedCertificate, X509Crl } from '@peculiar/x509';
import type { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';

/** A list of revoked certificates that is read for each connection, so that it can be renewed. */
export class RevocationFile {
  readonly #path: string;
  #bytes: Buffer | undefined;
  #issuer = '';
  #revoked: ReadonlySet<bigint> = new Set();

  constructor(path: string) {
    this.#path = path;
  }

  /** Rejects if the client's certificate, which comes first, or an issuer is revoked, or the list cannot be read. */
  async check(certificates: readonly X509Certificate[]): Promise<void> {
    const bytes = await readFile(this.#path);
    if (this.#bytes?.equals(bytes) !== true) {
      const list = new X509Crl(bytes);
      this.#revoked = serialsIn(list);
      this.#issuer = list.issuer;
      this.#bytes = bytes;
    }
    const found = certificates.find(
      (one, at) => this.#revoked.has(serial(one.serialNumber)) && (at === 0 || this.#covers(one)),
    );
    if (found !== undefined) throw new Error(`certificate serial ${found.serialNumber.toLowerCase()} revoked`);
  }

  /** Serial numbers are unique only per issuer, so a CA can share its own with a certificate that it has revoked. */
  #covers(ca: X509Certificate): boolean {
    return new ParsedCertificate(ca.raw).issuer === this.#issuer && !ca.verify(ca.publicKey);
  }
}

function serialsIn({ entries, nextUpdate }: X509Crl): ReadonlySet<bigint> {
  // RFC 5280 demands one, and without it the entries would not be found.
  if (nextUpdate === undefined) throw new Error('the certificate revocation list has no nextUpdate time');
  return new Set(entries.map(({ serialNumber }) => serial(serialNumber)));
}

/** Some write a zero before it. */
function serial(hex: string): bigint {
  return BigInt(`0x${hex}`);
}
