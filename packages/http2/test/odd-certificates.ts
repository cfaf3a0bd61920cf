// Generators of unusual and malformed parts of certificates. The structure follows the seed. Keys and signatures do not.
import fc from 'fast-check';
import { attribute, der, extension, sequence } from './issue-certificate.js';
import type { CertificateSpec } from './issue-certificate.js';

const bytes = (maxLength: number) => fc.uint8Array({ maxLength }).map((array) => Buffer.from(array));
const ascii = fc.stringMatching(/^[a-z*.,=+" \\\n\0]{0,12}$/).map((text) => Buffer.from(text));
const fromHex = (...texts: string[]) => fc.constantFrom(...texts).map((text) => Buffer.from(text, 'hex'));
const commonNameId = '550403';

/** Attribute values that OpenSSL parses: strings of every type, a bit string, a sequence and unknown types. */
const value = fc.oneof(
  fc.tuple(fc.constantFrom(0x0c, 0x12, 0x13, 0x14, 0x16), ascii),
  fc.tuple(
    fc.constant(0x0c),
    fc.string({ unit: 'grapheme', maxLength: 5 }).map((text) => Buffer.from(text)),
  ),
  fc.tuple(fc.constant(0x14), bytes(6)),
  fc.tuple(fc.constant(0x1e), fromHex('', '00e90041', '4e2d')),
  fc.tuple(fc.constant(0x1c), fromHex('', '000000410001f600')),
  fc.tuple(fc.constant(0x03), fromHex('00', '0001', '0780')),
  fc.tuple(fc.constant(0x30), fromHex('', '0500', '0c0141')),
  fc.tuple(fc.constantFrom(0x07, 0x09, 0x0d), bytes(4)),
);

/** The common name, organization, unique identifier, e-mail address and an unknown type. */
const attributeId = fc.constantFrom(commonNameId, commonNameId, '55040a', '55042d', '2a864886f70d010901', '2a0304');
const relativeName = fc.array(
  fc.tuple(attributeId, value).map(([id, [tag, content]]) => attribute(id, tag, content)),
  { minLength: 1, maxLength: 2 },
);
const oddName = fc
  .array(relativeName, { maxLength: 3 })
  .map((sets) => sequence(...sets.map((set) => der(0x31, ...set))));

const generalName = fc.oneof(
  fc.tuple(fc.constantFrom(0x81, 0x82, 0x86), fc.oneof(ascii, bytes(8))).map(([tag, content]) => der(tag, content)),
  bytes(20).map((address) => der(0x87, address)),
  oddName.map((name) => der(0xa4, name)),
  fromHex('2a0304', `2a${'ff'.repeat(200)}01`).map((id) => der(0x88, id)),
  // Other names that Node prints: an XMPP address, an SRV name and a user principal name.
  fc
    .tuple(fromHex('2b06010505070805', '2b06010505070807', '2b060104018237140203', '2a0304'), value)
    .map(([id, [tag, content]]) => der(0xa0, der(6, id), der(0xa0, der(tag, content)))),
  fc.constantFrom(der(0xa3), der(0xa5, der(0xa1, der(0x0c, '41')))),
);

const extensionId = fc.constantFrom(
  '551d0f',
  '551d11',
  '551d1e',
  '551d1f',
  '551d20',
  '551d25',
  '2b06010505070101',
  '2a0304',
);
const oddExtension = fc.oneof(
  fc.array(generalName, { maxLength: 4 }).map((names) => extension('551d11', sequence(...names))),
  generalName.map((name) => extension('2b06010505070101', sequence(sequence(der(6, '2b06010505073001'), name)))),
  generalName.map((name) => extension('551d1e', sequence(der(0xa1, sequence(name))))),
  fc
    .tuple(extensionId, fc.oneof(bytes(8), oddName), fc.boolean())
    .map(([id, content, isCritical]) => extension(id, content, isCritical)),
);

/** An unknown type, the point at infinity, a point off the curve, and truncated keys of RSA, RSA-PSS, DSA and Ed25519. */
const oddKey = fc
  .tuple(
    fromHex(
      '06032a0304',
      '06072a8648ce3d020106082a8648ce3d030107',
      '06092a864886f70d0101010500',
      '06092a864886f70d01010a3000',
      '06072a8648ce380401',
      '06032b6570',
    ),
    fromHex('', '00', `04${'01'.repeat(64)}`, '3006020100020100', '30060201ff0201ff', '020101'),
  )
  .map(([algorithm, key]) => sequence(sequence(algorithm), der(3, '00', key)));

const oddTime = fc
  .tuple(fc.constantFrom(0x17, 0x18), fc.constantFrom('', 'x', '991332250000Z', '99991231235959Z', '2001010000+0100'))
  .map(([tag, text]) => der(tag, Buffer.from(text)));

const fields = { version: 0, issuer: 3, validity: 4, key: 6 } as const;
const rarely = <Value>(arbitrary: fc.Arbitrary<Value>) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: 3 }, { arbitrary, weight: 1 });

/** The odd parts of one certificate, for `issue`. One with an odd key cannot sign, so `hasOwnKey` rules those out. */
export function oddSpec(hasOwnKey: boolean): fc.Arbitrary<CertificateSpec> {
  const replacement = fc.oneof(
    fc.tuple(fc.constant(fields.version), fromHex('', 'a003020100', 'a003020109')),
    fc.tuple(fc.constant(fields.issuer), oddName),
    fc.tuple(
      fc.constant(fields.validity),
      fc.tuple(oddTime, oddTime).map((times) => sequence(...times)),
    ),
    ...(hasOwnKey ? [] : [fc.tuple(fc.constant(fields.key), oddKey)]),
  );
  const serial = fromHex('01', '00', 'ff', '0080', '7f'.repeat(40));
  return fc
    .record({ subject: oddName, serial, extra: rarely(oddExtension), replaced: rarely(replacement) })
    .map(({ extra, replaced, ...spec }) => ({
      ...spec,
      extensions: extra === undefined ? [] : [extra],
      edit: (all) => {
        if (replaced !== undefined) all[replaced[0]] = replaced[1];
      },
    }));
}

export { nodeDefects } from '../src/tls/node-defects.js';
