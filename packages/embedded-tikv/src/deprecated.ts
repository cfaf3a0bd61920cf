import type { SeededBugs } from './cluster/create-member.js';
import type { PeerSeededBugs } from './region/peer-options.js';
import type { TxnSeededBugs } from './store/txn/txn-seeded-bugs.js';

/** @deprecated Use `SeededBugs`. */
export type StoreMutations = SeededBugs;

/** @deprecated Use `PeerSeededBugs`. */
export type PeerMutations = PeerSeededBugs;

/** @deprecated Use `TxnSeededBugs`. */
export type TxnMutations = TxnSeededBugs;
