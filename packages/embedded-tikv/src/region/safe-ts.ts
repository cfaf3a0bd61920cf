interface Claim {
  readonly ts: bigint;
  /** The log index that a replica must have applied before `ts` is a safe timestamp for its data. */
  readonly index: number;
}

const maxClaims = 16;

/**
 * One replica's safe timestamp: every transaction that commits at or below it is already applied here. The leader
 * announces a timestamp together with its applied index (a claim), and a lagging replica adopts the timestamp once it
 * has applied that index.
 */
export class SafeTs {
  #value = 0n;
  #claims: Claim[] = [];
  /** Claims below this index predate a change of the region's range, and are ignored. */
  #from = 0;

  /** 0 if there is no safe timestamp yet. */
  get value(): bigint {
    return this.#value;
  }

  /** Records a leader's claim. `applied` is this replica's applied index. */
  learn(ts: bigint, index: number, applied: number): void {
    if (ts <= this.#value || index < this.#from) return;
    if (index <= applied) {
      this.#value = ts;
      this.#claims = this.#claims.filter((claim) => claim.ts > ts);
      return;
    }
    // A replica that is far behind keeps the oldest claims, whose indexes it will apply first, and the newest claim.
    if (this.#claims.length >= maxClaims) this.#claims.pop();
    this.#claims.push({ ts, index });
  }

  applied(index: number): void {
    if (this.#claims.length === 0) return;
    const kept: Claim[] = [];
    for (const claim of this.#claims) {
      if (claim.index > index) kept.push(claim);
      else if (claim.ts > this.#value) this.#value = claim.ts;
    }
    this.#claims = kept;
  }

  /** Resets the safe timestamp, because the region gained keys at this index that earlier claims do not cover. */
  restart(index: number): void {
    this.#from = index;
    this.#value = 0n;
    this.#claims = this.#claims.filter((claim) => claim.index >= index);
  }

  clear(): void {
    this.#value = 0n;
    this.#claims = [];
  }
}
