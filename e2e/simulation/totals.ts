import type { SeedResult } from '@tikv-client/simulator';

const counters = [
  'answered',
  'failed',
  'attempts',
  'openAttempts',
  'duplicatedRequests',
  'simulatedMs',
  'committed',
  'rolledBack',
  'undetermined',
  'tookPlace',
  'snapshots',
  'reads',
  'dependencies',
  'locksLeft',
  'twoPhase',
  'asyncCommit',
  'onePhase',
  'flushes',
  'staleReads',
  'changes',
  'rotFound',
  'feedChanges',
  'feedStarts',
  'feedPauses',
  'feedsBehindGc',
  'takeovers',
  'deposals',
  'oldReads',
  'replayedEvents',
  'compactedReads',
  'longOutages',
  'dumps',
  'resumedDumps',
  'rawRestores',
  'restoresToSource',
  'restoresToStandby',
  'resumedRestores',
  'watchesAfterDumps',
  'scans',
  'readsBehindGc',
  'gcRounds',
  'foreignGcRounds',
  'holdsAcrossRestarts',
  'promisedReads',
  'copiesChecked',
  'resumedConsumers',
  'recopies',
  'positionsRejected',
] as const;

export type Counter = (typeof counters)[number];

/** The counters and fault counts, summed over several seeds. */
export class Totals {
  readonly #counts = new Map<Counter, number>();
  readonly #faults = new Map<string, number>();
  #seeds = 0;
  #operations = 0;
  #leastOperations = Infinity;
  #leastFaults = Infinity;

  count(counter: Counter, by = 1): void {
    this.#counts.set(counter, (this.#counts.get(counter) ?? 0) + by);
  }

  countFault(kind: string): void {
    this.#faults.set(kind, (this.#faults.get(kind) ?? 0) + 1);
  }

  countSeed({ operations, faults }: SeedResult): void {
    this.#seeds += 1;
    this.#operations += operations;
    this.#leastOperations = Math.min(this.#leastOperations, operations);
    this.#leastFaults = Math.min(this.#leastFaults, faults);
  }

  get seeds(): number {
    return this.#seeds;
  }

  get leastOperations(): number {
    return this.#leastOperations;
  }

  get leastFaults(): number {
    return this.#leastFaults;
  }

  get(counter: Counter): number {
    return this.#counts.get(counter) ?? 0;
  }

  faultsOf(kind: string): number {
    return this.#faults.get(kind) ?? 0;
  }

  /** Describes what the checkers have examined. */
  #judged(): string {
    const [attempts, committed] = [this.get('attempts'), this.get('committed')];
    if (this.get('dumps') > 0) return this.#procedures();
    if (this.faultsOf('restore-dump') > 0) {
      return `${this.get('oldReads')} reads at old revisions, ${this.get('compactedReads')} behind a restore`;
    }
    if (this.get('takeovers') > 0) {
      return (
        `${this.get('changes')} changes reported identically by every front end and watch, ${this.get('oldReads')} reads at old revisions, ` +
        `${this.get('replayedEvents')} events with prev_kv, ${this.get('compactedReads')} reads and watches behind a compaction; ` +
        `${this.get('takeovers')} takeovers, ${this.get('deposals')} sequencers deposed, ${this.get('undetermined')} commits undetermined ` +
        `(${this.get('tookPlace')} of them found committed, ${this.get('rolledBack')} rolled back), ${this.get('longOutages')} outages longer than a lease; ` +
        `prewrites: ${this.get('onePhase')} 1PC, ${this.get('twoPhase')} 2PC`
      );
    }
    if (this.get('changes') > 0) {
      return `${this.get('changes')} changes reported identically by every member and watch, ${this.get('rotFound')} members lost to data corruption`;
    }
    if (committed === 0 && this.get('feedChanges') > 0) return 'writes to the watched keys';
    if (attempts > 0) return `${attempts} attempts on keys, ${this.get('openAttempts')} left open`;
    return (
      `${committed} transactions committed, ${this.get('rolledBack')} rolled back, ${this.get('undetermined')} undetermined (${this.get('tookPlace')} of ` +
      `them committed), ${this.get('snapshots')} bank totals checked, ${this.get('reads')} reads checked against their timestamps, ` +
      `${this.get('dependencies')} dependencies, ${this.get('locksLeft')} locks left to clean up; prewrites: ${this.get('onePhase')} 1PC, ` +
      `${this.get('asyncCommit')} async commit, ${this.get('twoPhase')} 2PC; ${this.get('flushes')} flushes of ` +
      `pipelined transactions; ${this.get('staleReads')} stale snapshots`
    );
  }

  #procedures(): string {
    const n = (counter: Counter): number => this.get(counter);
    return [
      `${n('dumps')} dumps (${n('resumedDumps')} resumed, ${n('watchesAfterDumps')} followed by a watch), ` +
        `${n('restoresToSource')} restores to the same cluster and ${n('restoresToStandby')} to another ` +
        `(${n('resumedRestores')} of both after a failure), ${n('rawRestores')} raw restores`,
      `${n('scans')} scans and ${n('snapshots')} long snapshots complete, ${n('readsBehindGc')} commands failed behind garbage collection`,
      `${n('gcRounds')} collections and ${n('foreignGcRounds')} foreign ones, ${n('promisedReads')} reads of protected history, ` +
        `${n('holdsAcrossRestarts')} collectors restarted within their hold`,
      `${n('copiesChecked')} copies checked, ${n('resumedConsumers')} consumers resumed, ${n('recopies')} copied again, ` +
        `${n('positionsRejected')} foreign positions rejected; ${n('committed')} transactions committed`,
    ].join('\n');
  }

  #feeds(): string[] {
    if (this.get('feedStarts') === 0) return [];
    return [
      `${this.get('feedChanges')} changes delivered by ${this.get('feedStarts')} feeds, ${this.get('feedPauses')} times with a ` +
        `full buffer; ${this.get('feedsBehindGc')} feeds failed behind garbage collection`,
    ];
  }

  /** Returns a summary of a few lines. */
  toString(): string {
    const faults = [...this.#faults].toSorted(([a], [b]) => a.localeCompare(b));
    const sum = faults.reduce((total, [, count]) => total + count, 0);
    return [
      `${this.#seeds} seeds, ${this.#operations} operations (min ${this.#leastOperations}; ${this.get('answered')} succeeded, ` +
        `${this.get('failed')} failed within their deadline), ${(this.get('simulatedMs') / 1000).toFixed(0)} s simulated`,
      `${this.#judged()}, ${this.get('duplicatedRequests')} requests duplicated`,
      ...this.#feeds(),
      `${sum} faults (min ${this.#leastFaults}): ${faults.map(([kind, count]) => `${kind} ${count}`).join(', ')}`,
    ].join('\n');
  }
}
