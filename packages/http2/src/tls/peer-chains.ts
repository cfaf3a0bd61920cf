import type { X509Certificate } from 'node:crypto';
import { isCurrent } from './find-chain.js';
import { LeakAllowance } from './leak-allowance.js';

type Certificates = readonly X509Certificate[];

/** One handshake's view of a peer. */
export interface Peer {
  readonly leaf: X509Certificate;
  /** Identifies the trust anchors and the peer's role. */
  readonly scope: string;
  /** The time in milliseconds since 1970. */
  readonly now: number;
  /** Returns the intermediates that the peer sent, and leaks their memory. */
  readonly takeSent: () => Certificates;
  /** Returns a valid chain from the leaf to an anchor, as `findChain` does. */
  readonly findChain: (intermediates: Certificates) => Certificates | undefined;
  /** Returns the trust anchors. It is called before `takeSent`, or not at all. */
  readonly anchors: () => Certificates;
}

interface Remembered {
  readonly issuers: Certificates;
  /** Set if only OpenSSL can verify the chain: the time when one of the issuers expires. */
  readonly until: number | undefined;
  isStale: boolean;
}

const maxRemembered = 1_024;

/**
 * Finds the chains of peers, and reads their intermediates as rarely as possible, because Node leaks every intermediate
 * that it exposes. A trusted chain is read once and remembered. All other reads draw on an allowance.
 */
export class PeerChains {
  readonly #remembered = new Map<string, Remembered>();
  readonly #forRejected = new LeakAllowance();
  readonly #forRevocation = new LeakAllowance();

  /**
   * Returns the certificate of a trusted peer, followed by issuers that include a whole valid chain. If only OpenSSL
   * can verify the chain, these are all possible issuers, because a decoy could hide a revoked or constrained CA.
   */
  ofTrusted(peer: Peer): Certificates {
    const direct = peer.findChain([]);
    if (direct !== undefined) return direct;
    const known = this.#recall(peer, leafKey(peer)) ?? this.#recall(peer, issuerKey(peer));
    if (known !== undefined && !(known.isStale && this.#forRejected.isLeft(peer.now))) return known.chain;
    const anchors = peer.anchors();
    const sent = peer.takeSent();
    if (known !== undefined) this.#forRejected.charge(sent);
    const found = this.#findAndRemember(peer, sent);
    if (found !== undefined) return found;
    const issuers = possibleIssuers(peer.leaf, [...sent, ...anchors]);
    const ends = issuers.filter((one) => isCurrent(one, peer.now)).map(({ validTo }) => Date.parse(validTo));
    this.#remember(leafKey(peer), { issuers, until: Math.min(...ends), isStale: false });
    return [peer.leaf, ...issuers];
  }

  /** Searches for a chain of a peer that OpenSSL has rejected. Without allowance, new intermediates are not tried. */
  search(peer: Peer): Certificates | undefined {
    if (!isCurrent(peer.leaf, peer.now)) return undefined;
    const entry = this.#remembered.get(leafKey(peer));
    const known = peer.findChain(entry?.issuers ?? []);
    if ((known !== undefined && entry?.isStale !== true) || !this.#forRejected.isLeft(peer.now)) return known;
    const sent = peer.takeSent();
    const found = this.#findAndRemember(peer, sent);
    if (found === undefined || known !== undefined) this.#forRejected.charge(sent);
    return found;
  }

  /** Returns the intermediates that a trusted peer sent when they were last read, or none if they never could be. */
  sentBy(peer: Peer): Certificates {
    let entry = this.#remembered.get(sentKey(peer));
    const allowance = entry === undefined ? this.#forRevocation : this.#forRejected;
    if (entry?.isStale !== false && allowance.isLeft(peer.now)) {
      entry = { issuers: peer.takeSent(), until: undefined, isStale: false };
      allowance.charge(entry.issuers);
    }
    if (entry !== undefined && entry.issuers.length > 0) this.#remember(sentKey(peer), entry);
    else this.#remembered.delete(sentKey(peer));
    return entry?.issuers ?? [];
  }

  /** Makes the peer's next connection read its chain again, because a rejected intermediate may get replaced. */
  markStale(peer: Pick<Peer, 'leaf' | 'scope'>): void {
    for (const key of [leafKey(peer), issuerKey(peer), sentKey(peer)]) {
      const entry = this.#remembered.get(key);
      if (entry !== undefined) entry.isStale = true;
    }
  }

  #recall(peer: Peer, key: string): { readonly chain: Certificates; readonly isStale: boolean } | undefined {
    const entry = this.#remembered.get(key);
    if (entry === undefined || peer.now > (entry.until ?? Infinity)) return undefined;
    this.#remember(key, entry);
    const chain = entry.until === undefined ? peer.findChain(entry.issuers) : [peer.leaf, ...entry.issuers];
    return chain && { chain, isStale: entry.isStale };
  }

  #findAndRemember(peer: Peer, sent: Certificates): Certificates | undefined {
    const chain = peer.findChain(sent);
    if (chain === undefined) return undefined;
    for (const key of [leafKey(peer), issuerKey(peer)]) {
      this.#remember(key, { issuers: chain.slice(1), until: undefined, isStale: false });
    }
    return chain;
  }

  #remember(key: string, entry: Remembered): void {
    this.#remembered.delete(key);
    this.#remembered.set(key, entry);
    if (this.#remembered.size > maxRemembered) this.#remembered.delete(this.#remembered.keys().next().value!);
  }
}

/** Only the owner of a certificate can change this entry, because the handshake proves possession of its key. */
function leafKey({ scope, leaf }: Pick<Peer, 'leaf' | 'scope'>): string {
  return `${scope} leaf ${leaf.fingerprint256}`;
}

function sentKey(peer: Pick<Peer, 'leaf' | 'scope'>): string {
  return `${leafKey(peer)} sent`;
}

/** Certificates of one CA share this entry. It holds only chains that are verified again for each of them. */
function issuerKey({ scope, leaf }: Pick<Peer, 'leaf' | 'scope'>): string {
  return `${scope} issuer ${leaf.issuer}`;
}

/** The candidates that could be above `leaf` in a chain, by their names and key identifiers. */
function possibleIssuers(leaf: X509Certificate, candidates: Certificates): X509Certificate[] {
  const found = new Map([[leaf.fingerprint256, leaf]]);
  for (const one of found.values()) {
    for (const candidate of candidates) if (one.checkIssued(candidate)) found.set(candidate.fingerprint256, candidate);
  }
  return [...found.values()].slice(1);
}
