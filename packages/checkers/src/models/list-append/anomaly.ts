/**
 * An anomaly that snapshot isolation or serializability forbids, or that makes a history of appends inconsistent in
 * itself. The names follow Adya, "Weak Consistency" (1999), and Kingsbury and Alvaro, "Elle" (VLDB 2020).
 *
 * - `internal`: a transaction misses its own appends, reads them before making them, or reads one list in two ways.
 * - `G1a`: a read of a failed transaction's append.
 * - `G1b`: a read of another transaction's intermediate state.
 * - `dirty update`: a committed append follows a failed transaction's append.
 * - `garbage read`: a read of an element that was never appended.
 * - `duplicate element`: a read contains one append twice.
 * - `incompatible orders`: two reads of one list, of which neither is a prefix of the other.
 * - `lost update`: two transactions read the same state of a list, and both appended to it.
 * - `timestamp order`: a snapshot shows a later commit, or a commit timestamp is not after its start timestamp.
 * - `G0`: a cycle of write-write dependencies.
 * - `G1c`: a cycle of write-write and write-read dependencies.
 * - `G-single`: a cycle with exactly one anti-dependency (read skew, or a lost update over several keys).
 * - `G-nonadjacent`: a cycle with several anti-dependencies, no two of them adjacent (a long fork).
 * - `G2`: a cycle with two adjacent anti-dependencies (write skew). Snapshot isolation allows it.
 *
 * `G-nonadjacent` and `G2` are searched for only if the history has no simpler cycle.
 */
export type AnomalyKind =
  | 'internal'
  | 'G1a'
  | 'G1b'
  | 'dirty update'
  | 'garbage read'
  | 'duplicate element'
  | 'incompatible orders'
  | 'lost update'
  | 'timestamp order'
  | 'G0'
  | 'G1c'
  | 'G-single'
  | 'G-nonadjacent'
  | 'G2';

/** An edge of a cycle: the reason why `from` must precede `to`. */
export interface Dependency {
  /** The id of the earlier transaction. */
  readonly from: string;
  /** The id of the later transaction. */
  readonly to: string;
  /** The kind: write-write, write-read, read-write (an anti-dependency), or `from` committed before `to` began. */
  readonly kind: 'ww' | 'wr' | 'rw' | 'time';
  /** A description of the evidence. */
  readonly text: string;
}

/** An isolation anomaly found in a history. */
export interface Anomaly {
  /** The kind of anomaly. */
  readonly kind: AnomalyKind;
  /** A description in one sentence. A cycle adds one line for each dependency. */
  readonly text: string;
  /** The ids of the transactions involved. */
  readonly transactions: readonly string[];
  /** The list on which it occurred, if it concerns one list. */
  readonly key?: string | undefined;
  /** The shortest cycle that was found through these transactions. */
  readonly cycle?: readonly Dependency[] | undefined;
}

/** Keeps the first anomalies of each kind, and counts all. */
export class Anomalies {
  readonly kept: Anomaly[] = [];
  total = 0;
  readonly #max: number;
  readonly #counts = new Map<AnomalyKind, number>();

  constructor(max: number) {
    this.#max = max;
  }

  add(anomaly: Anomaly): void {
    const count = (this.#counts.get(anomaly.kind) ?? 0) + 1;
    this.#counts.set(anomaly.kind, count);
    this.total += 1;
    if (count <= this.#max) this.kept.push(anomaly);
  }

  counts(): Partial<Record<AnomalyKind, number>> {
    return Object.fromEntries(this.#counts);
  }
}
