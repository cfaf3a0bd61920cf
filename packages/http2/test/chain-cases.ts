import { extensions, issue } from './issue-certificate.js';
import type { CertificateSpec, Issued } from './issue-certificate.js';

/** A peer that presents `chain` to a side whose CA file is `trusted`. `admits` is the verdict of Go's crypto/x509. */
export interface ChainCase {
  readonly title: string;
  readonly trusted: readonly Issued[];
  readonly chain: readonly Issued[];
  readonly admits: 'both' | 'server' | 'client' | 'neither';
}

export const hostName = 'node.example.test';

type Spec = Partial<CertificateSpec>;
const { ca, extendedKeyUsage, host, keyUsage, malformed, notCa, permittedDomain, unknownCritical } = extensions;
const authority = (name: string, spec: Spec = {}) =>
  issue(name, { extensions: [ca(), keyUsage('keyCertSign')], ...spec });
const leafOf = (issuer: Issued, spec: Spec = {}) =>
  issue('leaf', { issuer, ...spec, extensions: [host(hostName), ...(spec.extensions ?? [])] });

const expired = { validDays: [-2, -1] } as const;
const noIds = { hasKeyIds: false } as const;

const root = authority('root');
const issuing = authority('issuing', { issuer: root });
const leaf = leafOf(issuing);
const otherRoot = authority('other root');
const expiredRoot = authority('root', { keys: root.keys, ...expired });
const expiredIssuing = authority('issuing', { issuer: root, keys: issuing.keys, ...expired });
const crossSigned = authority('issuing', { issuer: otherRoot, keys: issuing.keys });
const rootCrossSigned = authority('root', { issuer: otherRoot, keys: root.keys });
const expiredOtherRoot = authority('other root', { keys: otherRoot.keys, ...expired });
const rotated = authority('root');
const otherCrossSigned = authority('other root', { issuer: root, keys: otherRoot.keys });
const rotatedByRoot = authority('root', { issuer: root, keys: rotated.keys });
const rootByRotated = authority('root', { issuer: rotated, keys: root.keys });
const [oldCa, newCa, forgedCa] = [authority('ca', noIds), authority('ca', noIds), authority('ca', noIds)];
const selfSigned = issue('leaf', { extensions: [host(hostName), notCa] });

const row = (title: string, admits: ChainCase['admits'], trusted: Issued[], ...chain: Issued[]): ChainCase => ({
  title,
  admits,
  trusted,
  chain,
});
/** A leaf below an intermediate that has these extensions. */
const below = (...given: Buffer[]): [Issued, Issued] => {
  const intermediate = authority('intermediate', { issuer: root, extensions: given });
  return [leafOf(intermediate), intermediate];
};
const anchored = (title: string, admits: ChainCase['admits'], ...given: Buffer[]): ChainCase[] => {
  const [own, intermediate] = below(...given);
  return [
    row(`a presented intermediate ${title}`, admits, [root], own, intermediate),
    row(`a trusted intermediate ${title}`, admits, [intermediate], own),
  ];
};
const lastCa = authority('last', { issuer: root, extensions: [ca(0)] });
const tooDeep = authority('too deep', { issuer: lastCa });
const leafWith = (title: string, admits: ChainCase['admits'], ...given: Buffer[]): ChainCase =>
  row(`a leaf ${title}`, admits, [root], leafOf(root, { extensions: given }));

export const chainCases: readonly ChainCase[] = [
  row('a trusted root', 'both', [root], leaf, issuing),
  row('a trusted intermediate alone', 'both', [issuing], leaf),
  row('a trusted intermediate, and the whole chain presented', 'both', [issuing], leaf, issuing, root),
  row('a trusted leaf', 'both', [leaf], leaf),
  row('a trusted self-signed leaf', 'both', [selfSigned], selfSigned),
  row('a chain out of order', 'both', [root], leaf, otherRoot, issuing),
  row('a missing intermediate', 'neither', [root], leaf),
  row('a foreign root, presented', 'neither', [otherRoot], leaf, issuing, root),
  row('an untrusted self-signed leaf', 'neither', [root], selfSigned),
  row(
    'a sibling of the trusted intermediate',
    'neither',
    [authority('sibling', { issuer: root })],
    leaf,
    issuing,
    root,
  ),
  row('a leaf of the root above the trusted intermediate', 'neither', [issuing], leafOf(root), root),
  row('a sibling of the trusted leaf', 'neither', [leaf], leafOf(issuing), issuing),
  row('a certificate that the trusted leaf signed', 'neither', [leaf], leafOf(leaf)),
  row('a certificate that a presented leaf signed', 'neither', [root], leafOf(leaf), leaf, issuing),

  row('an expired root before its renewal', 'both', [expiredRoot, root], leaf, issuing),
  row('an expired root after its renewal', 'both', [root, expiredRoot], leaf, issuing),
  row('an expired root above a trusted intermediate', 'both', [expiredRoot, issuing], leaf, issuing),
  row('an expired trusted intermediate whose renewal is presented', 'both', [expiredIssuing, root], leaf, issuing),
  row('an expired intermediate presented before its renewal', 'both', [root], leaf, expiredIssuing, issuing),
  row('an expired root alone', 'neither', [expiredRoot], leaf, issuing, root),
  row('an expired trusted intermediate', 'neither', [expiredIssuing], leaf, issuing),
  row('an expired presented intermediate', 'neither', [root], leaf, expiredIssuing),
  row('an expired leaf', 'neither', [issuing], leafOf(issuing, expired)),
  row('a leaf that is not valid yet', 'neither', [issuing], leafOf(issuing, { validDays: [1, 2] })),

  row('a cross-signed intermediate', 'both', [otherRoot], leaf, crossSigned, issuing),
  row('a root cross-signed by the trusted root', 'both', [otherRoot], leaf, issuing, rootCrossSigned),
  row('a self-signed root before its cross-signature', 'both', [otherRoot], leaf, issuing, root, rootCrossSigned),
  row('a cross-signature by an expired root', 'both', [expiredOtherRoot, root], leaf, issuing, rootCrossSigned),
  row('roots that cross-sign each other', 'both', [rootCrossSigned, otherCrossSigned, root, otherRoot], leaf, issuing),
  row('the second of two cross-signatures alone', 'both', [otherCrossSigned, rootCrossSigned], leaf, issuing),
  row('link certificates of a rotated CA', 'both', [rotatedByRoot, rootByRotated], leaf, issuing),
  row('a rotated CA with the same subject', 'both', [rotated, root], leaf, issuing),
  row('the first of two CAs without key identifiers', 'both', [oldCa, newCa], leafOf(oldCa, noIds)),
  row('the second of two CAs without key identifiers', 'both', [oldCa, newCa], leafOf(newCa, noIds)),
  row('an untrusted CA with a trusted subject', 'neither', [rotated], leaf, issuing, root),
  row('a forged CA without key identifiers', 'neither', [oldCa, newCa], leafOf(forgedCa, noIds), forgedCa),

  leafWith('for servers', 'server', extendedKeyUsage('server')),
  leafWith('for clients', 'client', extendedKeyUsage('client')),
  leafWith('for any usage', 'both', extendedKeyUsage('any')),
  leafWith('whose key usage is only keyEncipherment', 'both', keyUsage('keyEncipherment')),
  leafWith('with an unknown critical extension', 'neither', unknownCritical),
  leafWith('with a malformed key usage', 'neither', malformed('551d0f')),
  row(
    'a leaf with malformed names',
    'neither',
    [root],
    issue(hostName, { issuer: root, extensions: [malformed('551d11')] }),
  ),
  ...anchored('without basic constraints', 'neither', keyUsage('keyCertSign')),
  ...anchored('for servers', 'server', ca(), extendedKeyUsage('server')),
  ...anchored('for any usage', 'both', ca(), extendedKeyUsage('any')),
  ...anchored('that is not a CA', 'neither', notCa),
  ...anchored('that may not sign certificates', 'neither', ca(), keyUsage('digitalSignature')),
  ...anchored('with an unknown critical extension', 'neither', ca(), unknownCritical),
  ...anchored('constrained to the domain', 'both', ca(), permittedDomain('example.test')),
  ...anchored('constrained to another domain', 'neither', ca(), permittedDomain('other.test')),
  row('a chain within the path length', 'both', [lastCa], leafOf(lastCa)),
  row('a chain beyond the path length', 'neither', [root], leafOf(tooDeep), tooDeep, lastCa),
  row("a chain beyond the anchor's path length", 'neither', [lastCa], leafOf(tooDeep), tooDeep),
];
