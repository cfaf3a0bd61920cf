import type { X509Certificate } from 'node:crypto';
import { readExtensions } from './certificate-facts.js';
import { readElements, readSequence } from './der.js';
import { labelsOf } from './host-names.js';

const nameConstraints = '551d1e';
const tags = { permitted: 0xa0, excluded: 0xa1, dnsName: 0x82 } as const;

/**
 * Whether a CA's name constraints let it issue a certificate for a DNS name. A wildcard must be permitted for every
 * host that it matches, and excluded for none. Constraints that cannot be read permit nothing.
 */
export function permitsName(ca: X509Certificate, name: string): boolean {
  try {
    const extension = readExtensions(ca).find(({ id }) => id === nameConstraints);
    if (extension === undefined) return true;
    const domainsOf = (kind: number): string[] =>
      readSequence(extension.value)
        .filter(({ tag }) => tag === kind)
        .flatMap(({ content }) => readElements(content).map((subtree) => readElements(subtree.content)[0]!))
        .filter(({ tag }) => tag === tags.dnsName)
        .map(({ content }) => content.toString('latin1'));
    const permitted = domainsOf(tags.permitted);
    if (permitted.length > 0 && !permitted.some((domain) => isWithin(name, domain, false))) return false;
    return !domainsOf(tags.excluded).some((domain) => isWithin(name, domain, true));
  } catch {
    return false;
  }
}

/** A domain contains itself and its subdomains. With a leading dot, it contains only its subdomains. */
function isWithin(name: string, domain: string, expandsWildcard: boolean): boolean {
  if (domain === '') return true;
  const [labels, suffix] = [labelsOf(name), labelsOf(domain.replace(/^\./, ''))];
  const extra = labels.length - suffix.length;
  if (extra < (domain.startsWith('.') ? 1 : 0)) return false;
  return labels.slice(extra).every((label, at) => label === suffix[at] || (expandsWildcard && label === '*'));
}
