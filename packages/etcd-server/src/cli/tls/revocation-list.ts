import { Name } from '@peculiar/x509';

/** One certificate revocation list (CRL). */
export interface RevocationList {
  readonly issuer: string;
  readonly serials: ReadonlySet<bigint>;
}

const tags = { integer: 0x02, bitString: 0x03, utcTime: 0x17, generalizedTime: 0x18, sequence: 0x30, extensions: 0xa0 };
const timeTags = [tags.utcTime, tags.generalizedTime];

/**
 * Parses a CRL in DER (RFC 5280, section 5.1), and throws if it is damaged. The X.509 library's parser is not used,
 * because it blocks the event loop for about a millisecond per entry, and rejects CRLs with more than about a thousand
 * entries.
 */
export function parseRevocationList(der: Buffer): RevocationList {
  const whole = new DerReader(der);
  const signed = whole.enter();
  whole.end();
  const fields = signed.enter();
  signed.take(tags.sequence); // signatureAlgorithm
  signed.take(tags.bitString); // signatureValue
  signed.end();

  if (fields.isAt(tags.integer)) fields.take(tags.integer); // version
  fields.take(tags.sequence); // signature
  const issuer = new Name(fields.take(tags.sequence)).toString();
  fields.take(...timeTags); // thisUpdate
  if (fields.isAt(...timeTags)) fields.take(...timeTags); // nextUpdate
  const serials = new Set<bigint>();
  if (fields.isAt(tags.sequence)) {
    const entries = fields.enter();
    while (entries.isAt(tags.sequence)) serials.add(readEntry(entries.enter()));
    entries.end();
  }
  if (fields.isAt(tags.extensions)) fields.take(tags.extensions);
  fields.end();
  return { issuer, serials };
}

/** Returns the offset of the content of the DER element at `at`, and the offset after it, which may be out of range. */
export function elementBounds(bytes: Buffer, at: number): { readonly start: number; readonly end: number } {
  const first = bytes[at + 1] ?? 0;
  const start = at + 2 + Math.max(0, first - 0x80);
  let length = first < 0x80 ? first : 0;
  for (let next = at + 2; next < start; next++) length = length * 256 + (bytes[next] ?? 0);
  return { start, end: start + length };
}

/** Returns the serial number of an entry. */
function readEntry(entry: DerReader): bigint {
  const integer = entry.take(tags.integer);
  entry.take(...timeTags); // revocationDate
  if (entry.isAt(tags.sequence)) entry.take(tags.sequence); // crlEntryExtensions
  entry.end();
  return BigInt(`0x0${integer.toString('hex', elementBounds(integer, 0).start)}`);
}

/** Reads consecutive DER elements. */
class DerReader {
  readonly #bytes: Buffer;
  #at: number;

  constructor(bytes: Buffer, at = 0) {
    this.#bytes = bytes;
    this.#at = at;
  }

  isAt(...expected: readonly number[]): boolean {
    return expected.includes(this.#bytes[this.#at] ?? -1);
  }

  /** Returns the next element, with its header. It must have one of the expected tags. */
  take(...expected: readonly number[]): Buffer {
    const at = this.#at;
    const { end } = elementBounds(this.#bytes, at);
    if (!this.isAt(...expected) || end > this.#bytes.length) throw damaged();
    this.#at = end;
    return this.#bytes.subarray(at, end);
  }

  /** Returns a reader of the members of the next element, which must be a sequence. */
  enter(): DerReader {
    const sequence = this.take(tags.sequence);
    return new DerReader(sequence, elementBounds(sequence, 0).start);
  }

  /** Throws if elements remain, because they could be entries that would be missed. */
  end(): void {
    if (this.#at !== this.#bytes.length) throw damaged();
  }
}

function damaged(): Error {
  return new Error('a certificate revocation list is damaged');
}
