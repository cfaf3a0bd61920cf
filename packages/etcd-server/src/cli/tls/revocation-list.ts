import { DerReader, tags } from '@tikv-client/http2/internal';
import { readNameKey } from './distinguished-name.js';

/** One certificate revocation list (CRL). */
export interface RevocationList {
  /** The revoked serial numbers, by the `readNameKey` of their issuer. The list's own issuer is always present. */
  readonly serials: ReadonlyMap<string, ReadonlySet<bigint>>;
  /** Whether a part that cannot be interpreted could assign the serial numbers to other issuers. */
  readonly bindsEveryIssuer: boolean;
}

const timeTags = [tags.utcTime, tags.generalizedTime];
const contextTags = { version: 0xa0, extensions: 0xa0, directoryName: 0xa4 };

const certificateIssuer = '551d1d';
/**
 * The other extensions of RFC 5280, sections 5.2 and 5.3. None of them changes which certificate an entry names. In
 * order: authority key identifier, issuer alternative name, CRL number, delta CRL indicator, issuing distribution point,
 * freshest CRL, authority information access, reason code and invalidity date.
 */
const harmless = new Set('551d23 551d12 551d14 551d1b 551d1c 551d2e 2b06010505070101 551d15 551d18'.split(' '));

interface Extension {
  readonly id: string;
  readonly isCritical: boolean;
  readonly value: Buffer;
}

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
  let issuers = [readNameKey(fields)];
  fields.take(...timeTags); // thisUpdate
  if (fields.isAt(...timeTags)) fields.take(...timeTags); // nextUpdate

  const serials = new Map([[issuers[0]!, new Set<bigint>()]]);
  let bindsEveryIssuer = false;
  const entries = fields.isAt(tags.sequence) ? fields.enter() : undefined;
  while (entries?.tag !== undefined) {
    const { serial, extensions } = readEntry(entries.enter());
    // In an indirect CRL, the issuer that an entry names also applies to the following entries (section 5.3.3).
    const named = extensions.filter(({ id }) => id === certificateIssuer);
    const names = named.flatMap(({ value }) => directoryNames(value));
    if (names.length > 0) issuers = names;
    else if (named.length > 0) bindsEveryIssuer = true;
    bindsEveryIssuer ||= extensions.some((one) => one.id !== certificateIssuer && isUnknown(one));
    for (const issuer of issuers) serials.set(issuer, (serials.get(issuer) ?? new Set<bigint>()).add(serial));
  }
  if (fields.isAt(contextTags.extensions)) {
    const extensions = readExtensions(fields.enter(contextTags.extensions));
    bindsEveryIssuer ||= extensions.some(isUnknown);
  }
  fields.end();
  return { serials, bindsEveryIssuer };
}

/** Reads the fields by which a CRL names a certificate. Throws if the certificate is not DER. */
export function readIssuerAndSerial(certificate: Buffer): { readonly issuer: string; readonly serial: bigint } {
  const fields = new DerReader(certificate).enter().enter();
  if (fields.isAt(contextTags.version)) fields.take(contextTags.version);
  const serial = readSerial(fields);
  fields.take(tags.sequence); // signature
  return { issuer: readNameKey(fields), serial };
}

/** Serial numbers are read as unsigned, because encoders disagree on a leading zero. */
function readSerial(reader: DerReader): bigint {
  return BigInt(`0x0${reader.content(tags.integer).toString('hex')}`);
}

function readEntry(entry: DerReader): { readonly serial: bigint; readonly extensions: readonly Extension[] } {
  const serial = readSerial(entry);
  entry.take(...timeTags); // revocationDate
  return { serial, extensions: entry.tag === undefined ? [] : readExtensions(entry) };
}

/** Reads a sequence of extensions, which must be the reader's last element. */
function readExtensions(reader: DerReader): Extension[] {
  const extensions: Extension[] = [];
  for (const list = reader.enter(); list.tag !== undefined;) {
    const parts = list.enter();
    const id = parts.content(tags.objectId).toString('hex');
    const isCritical = parts.isAt(tags.boolean) && parts.content(tags.boolean)[0] !== 0;
    extensions.push({ id, isCritical, value: parts.content(tags.octetString) });
    parts.end();
  }
  reader.end();
  return extensions;
}

function isUnknown({ id, isCritical }: Extension): boolean {
  return isCritical && !harmless.has(id);
}

/** Returns the keys of the distinguished names among `GeneralNames`. */
function directoryNames(generalNames: Buffer): string[] {
  const keys: string[] = [];
  for (const names = new DerReader(generalNames).enter(); names.tag !== undefined;) {
    if (names.isAt(contextTags.directoryName)) keys.push(readNameKey(names.enter(contextTags.directoryName)));
    else names.take(names.tag);
  }
  return keys;
}
