import fc from 'fast-check';
import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  attribute,
  der,
  extension,
  extensions,
  issue,
  nameOf,
  sequence,
  withKeyAtInfinity,
} from '../../../../http2/test/issue-certificate.js';
import type { Issued } from '../../../../http2/test/issue-certificate.js';
import { oddSpec } from '../../../../http2/test/odd-certificates.js';
import { isAllowed, notAllowedError, requireOrigin } from './client-rules.js';
import { RevocationFile } from './revocation-file.js';

const runs = {
  seed: Number(process.env['CERTIFICATE_SEED'] ?? 20261227),
  numRuns: Number(process.env['CERTIFICATE_RUNS'] ?? 200),
};
const folder = await mkdtemp(join(tmpdir(), 'generated-lists-'));
afterAll(() => rm(folder, { recursive: true }));

const time = der(0x17, Buffer.from('260101000000Z'));
const algorithm = sequence(der(6, '2a8648ce3d040302'));
const entryOf = (serial: Buffer, ...own: Buffer[]) =>
  sequence(der(2, serial), time, own.length > 0 ? sequence(...own) : '');
const issuedBy = (name: Buffer) => extension('551d1d', sequence(der(0x86, '61'), der(0xa4, name)), true);

function listOf(issuer: Buffer, entries: readonly Buffer[], ...own: Buffer[]): Buffer {
  const rest = [entries.length > 0 ? sequence(...entries) : '', own.length > 0 ? der(0xa0, sequence(...own)) : ''];
  return sequence(sequence('020101', algorithm, issuer, time, ...rest), algorithm, der(3, '0000'));
}

/** Resolves to the reason for which the lists reject a chain, if they do. */
async function rejectionOf(chain: readonly Issued[], ...lists: readonly Buffer[]): Promise<string | undefined> {
  const path = join(folder, 'revoked.crl');
  await writeFile(path, Buffer.concat(lists));
  const check = new RevocationFile(path).check(chain.map(({ cert }) => new X509Certificate(cert)));
  return check.then(() => undefined, String);
}

const root = issue('Root CA', { extensions: [extensions.ca()], serial: Buffer.of(1) });
const middle = issue('Große Issuing CA', { issuer: root, extensions: [extensions.ca()], serial: Buffer.of(2) });
const leaf = issue('leaf', { issuer: middle, extensions: [], serial: Buffer.of(3) });
const chain = [leaf, middle, root];

/** Spellings of a common name that RFC 5280 treats as equal. */
function spellings(name: string): fc.Arbitrary<Buffer> {
  const variants = (letter: string): string[] =>
    letter === ' '
      ? [' ', '   ', '\t', '\u00a0']
      : [letter.toLowerCase(), letter.toUpperCase(), `${letter}\u00ad`, letter === 'C' ? '\uff23' : letter];
  const letters = fc.tuple(...Array.from(name, (letter) => fc.constantFrom(...variants(letter))));
  return fc.tuple(letters, fc.constantFrom('', ' '), fc.boolean()).map(([parts, margin, isBmp]) => {
    const text = margin + parts.join('') + margin;
    return isBmp ? sequence(der(0x31, attribute('550403', 0x1e, Buffer.from(text, 'utf16le').swap16()))) : nameOf(text);
  });
}

test('generated lists revoke exactly the certificates that they name, in any spelling and through any signer', async () => {
  const authority = fc
    .constantFrom(root.name, middle.name, 'CRL signer', 'RootCA')
    .chain((name) => fc.record({ name: fc.constant(name), der: spellings(name) }));
  const entry = fc.record({ serial: fc.integer({ min: 1, max: 5 }), issuer: fc.option(authority, { freq: 2 }) });
  const list = fc.record({ signer: authority, entries: fc.array(entry, { maxLength: 4 }) });
  const property = fc.asyncProperty(fc.array(list, { maxLength: 3 }), async (lists) => {
    const named = lists.flatMap(({ signer, entries }) =>
      entries.map(({ serial }, at) => {
        const issuer = entries.slice(0, at + 1).findLast((one) => one.issuer !== null)?.issuer ?? signer;
        return `${issuer.name} ${serial}`;
      }),
    );
    const encoded = lists.map(({ signer, entries }) =>
      listOf(
        signer.der,
        entries.map(({ serial, issuer }) => entryOf(Buffer.of(serial), ...(issuer ? [issuedBy(issuer.der)] : []))),
      ),
    );
    // The leaf's issuer gets a list, or else every list would apply to the leaf.
    const rejection = await rejectionOf(chain, listOf(middle.subject, []), ...encoded);
    const revoked = named.includes(`${middle.name} 3`) ? '03' : named.includes(`${root.name} 2`) && '02';
    expect(rejection).toBe(revoked ? `Error: certificate serial ${revoked} revoked` : undefined);
  });
  await fc.assert(property, runs);
});

test('the attributes of one relative name match in any order, and relative names only in the same order', async () => {
  const [a, b] = ['a', 'b'].map((text) => attribute('550403', 0x0c, Buffer.from(text))) as [Buffer, Buffer];
  const isRevoked = async (subject: Buffer, listed: Buffer): Promise<boolean> => {
    const ca = issue('ca', { issuer: issue('top', { subject, extensions: [] }), extensions: [], serial: Buffer.of(2) });
    return (await rejectionOf([leaf, ca], listOf(listed, [entryOf(Buffer.of(2))]))) !== undefined;
  };
  expect(await isRevoked(sequence(der(0x31, a, b)), sequence(der(0x31, b, a)))).toBe(true);
  expect(await isRevoked(sequence(der(0x31, a), der(0x31, b)), sequence(der(0x31, b), der(0x31, a)))).toBe(false);
});

test.each<[string, (serial: Buffer) => Buffer]>([
  ['an unknown critical extension', (serial) => listOf(nameOf('x'), [entryOf(serial)], extensions.unknownCritical)],
  ['such an extension in an entry', (serial) => listOf(nameOf('x'), [entryOf(serial, extensions.unknownCritical)])],
  [
    'an issuer that is not a distinguished name',
    (serial) => listOf(nameOf('x'), [entryOf(serial, extension('551d1d', sequence(der(0x86, '61'))))]),
  ],
])('the serial numbers of a list with %s apply to every issuer', async (_title, listing) => {
  expect(await rejectionOf(chain, listing(Buffer.of(2)))).toMatch('serial 02 revoked');
  expect(await rejectionOf(chain, listing(Buffer.of(9)))).toBeUndefined();
});

test('a revoked intermediate whose key is the point at infinity is rejected', async () => {
  const odd = issue('odd', { issuer: root, extensions: [], serial: Buffer.of(2), edit: withKeyAtInfinity });
  expect(await rejectionOf([leaf, odd], listOf(root.subject, [entryOf(Buffer.of(2))]))).toBeDefined();
});

test('a list that is cut off, or has a changed byte outside the names and serial numbers, still rejects', async () => {
  const entry = entryOf(Buffer.of(2), issuedBy(root.subject));
  const list = listOf(nameOf('signer'), [entry], extension('551d1c', sequence(der(0x84, 'ff')), true));
  const [name, serial] = [list.indexOf(root.subject), list.indexOf(entry) + 4];
  const place = fc
    .nat(list.length - 1)
    .filter((at) => at !== serial && (at < name || at >= name + root.subject.length));
  const property = fc.asyncProperty(place, fc.nat(255), async (at, byte) => {
    expect(await rejectionOf(chain, list.subarray(0, at))).toBeDefined();
    expect(await rejectionOf(chain, Buffer.from(list).fill(byte, at, at + 1))).toBeDefined();
  });
  await fc.assert(property, runs);
});

test('the rules for clients can be applied to any generated certificate, and its own entry revokes it', async () => {
  const hostNames = { namesOf: async () => [], addressesOf: async () => [] };
  const property = fc.asyncProperty(oddSpec(false), oddSpec(false), async (ofIssuer, ofOwner) => {
    const issuer = issue('issuer', ofIssuer);
    const owner = issue('owner', { ...ofOwner, issuer, edit: () => {} });
    const certificate = parsed(owner.cert);
    fc.pre(certificate !== undefined);
    const rules = { names: ['no such name'], hosts: [], checksOrigin: true };
    expect(isAllowed(certificate, rules)).toBe(false);
    expect(isAllowed(certificate, { ...rules, names: [], hosts: ['.no.such', 'no.such.host', '192.0.2.1'] })).toBe(
      false,
    );
    expect(notAllowedError(certificate, rules).message).toMatch('authentication failed');
    const origin = await requireOrigin(certificate, '192.0.2.1', hostNames).then(() => 'lists no hosts', String);
    expect(origin).toMatch(/lists no hosts|x509: certificate is valid for|does not match any of DNSNames/);
    const list = listOf(issuer.subject, [entryOf(ofOwner.serial!)]);
    expect(await rejectionOf([leaf, owner], listOf(middle.subject, []), list)).toMatch('revoked');
  });
  await fc.assert(property, runs);
});

function parsed(pem: string): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}
