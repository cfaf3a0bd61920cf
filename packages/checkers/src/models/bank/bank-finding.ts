/** The kind of invariant violation that `checkBank` found. */
export type BankFindingKind =
  | 'money not conserved'
  | 'acknowledged transfer missing'
  | 'failed transfer present'
  | 'transfer present twice'
  | 'unknown transfer'
  | 'record differs'
  | 'balance differs from transfers'
  | 'outcome differs from truth'
  | 'record differs from truth'
  | 'read differs from its timestamp';

/** An invariant violation that `checkBank` found. */
export interface BankFinding {
  /** The invariant that was violated. */
  readonly kind: BankFindingKind;
  /** The id of the transaction, or the account. Undefined if the finding concerns the whole final state. */
  readonly subject: string | undefined;
  /** A description in one sentence. */
  readonly text: string;
}

/** Collects invariant violations. It keeps the first `max` findings and counts all of them. */
export class Findings {
  readonly kept: BankFinding[] = [];
  total = 0;
  readonly #max: number;
  readonly #counts = new Map<BankFindingKind, number>();

  constructor(max: number) {
    this.#max = max;
  }

  add(kind: BankFindingKind, subject: string | undefined, text: string): void {
    this.total += 1;
    this.#counts.set(kind, (this.#counts.get(kind) ?? 0) + 1);
    if (this.kept.length < this.#max) this.kept.push({ kind, subject, text });
  }

  counts(): Partial<Record<BankFindingKind, number>> {
    return Object.fromEntries(this.#counts);
  }
}
