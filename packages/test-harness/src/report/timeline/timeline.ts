/** What kind of thing happened, for its colour. */
export type TimelineKind =
  /** A call, or a statement, that was answered. */
  | 'call'
  /** One that took until others had gone on. */
  | 'wait'
  /** One that was refused, or never answered. */
  | 'error'
  /** Something that holds for a while: a step, a leader, a process that runs. */
  | 'state'
  /** Something that was made to go wrong. */
  | 'fault'
  /** A judge objects. */
  | 'verdict'
  | 'note';

export interface TimelineEvent {
  /** Place in the section's lanes. */
  readonly lane: number;
  /** Since the section began. */
  readonly atMs: number;
  /** Absent for what has no length. */
  readonly untilMs?: number | undefined;
  readonly kind: TimelineKind;
  readonly text: string;
  /** What came of it. */
  readonly detail?: string | undefined;
}

/** One test, or one run of a simulation. */
export interface TimelineSection {
  readonly title: string;
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** Why, and what a judge says: shown in full. */
  readonly explanation?: string | undefined;
  /** Where and how the test failed. It is shown first. */
  readonly failure?:
    | {
        readonly message: string;
        /** `FILE:LINE`. */
        readonly place?: string | undefined;
        /** The text of that line. */
        readonly source?: string | undefined;
        /** The failed statement, with its session. */
        readonly statement?: string | undefined;
        readonly expected?: string | undefined;
        readonly actual?: string | undefined;
      }
    | undefined;
  /** Problems that do not affect the outcome. */
  readonly warnings?: readonly string[] | undefined;
  /** Sessions, clients, stores, members: a row each. */
  readonly lanes: readonly string[];
  /** In the order in which they began. */
  readonly events: readonly TimelineEvent[];
  /** Place of the event to open at. Default: the first verdict, or the first event. */
  readonly opensAt?: number | undefined;
}

/** What happened, lane by lane: a run of tests, or of a simulation. */
export interface Timeline {
  readonly title: string;
  readonly verdict: string;
  readonly ok: boolean;
  /** Seed, versions, the command that runs it again. */
  readonly facts: ReadonlyArray<readonly [name: string, value: string]>;
  readonly sections: readonly TimelineSection[];
}
