/** The kind of a timeline event, which determines its colour. */
export type TimelineKind =
  /** A call or statement that completed. */
  | 'call'
  /** A call that was blocked while others completed. */
  | 'wait'
  /** A call that failed or never completed. */
  | 'error'
  /** A state that lasts for a while, such as a test step, a leadership or a running process. */
  | 'state'
  /** An injected fault. */
  | 'fault'
  /** A failed check. */
  | 'verdict'
  | 'note';

/** An event in one lane of a timeline. A lane is a horizontal row for one actor, such as a session or a store. */
export interface TimelineEvent {
  /** The index of its lane in the section's `lanes`. */
  readonly lane: number;
  /** The start, in milliseconds since the section started. */
  readonly atMs: number;
  /** The end, on the same scale. Absent for an instantaneous event. */
  readonly untilMs?: number | undefined;
  /** The kind of event. */
  readonly kind: TimelineKind;
  /** The label, such as the statement. */
  readonly text: string;
  /** The event's result. */
  readonly detail?: string | undefined;
}

/** The timeline of one test or one simulation run. */
export interface TimelineSection {
  /** The name in the list of sections. */
  readonly title: string;
  /** The outcome, by which the page colours and filters sections. */
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** Preformatted text about the outcome, such as a checker's findings. */
  readonly explanation?: string | undefined;
  /** Where and how the test failed. It is shown first. */
  readonly failure?:
    | {
        /** The failure's message. */
        readonly message: string;
        /** The location, as `FILE:LINE`. */
        readonly place?: string | undefined;
        /** The text of that line. */
        readonly source?: string | undefined;
        /** The failed statement, with its session. */
        readonly statement?: string | undefined;
        /** The expected value. */
        readonly expected?: string | undefined;
        /** The actual value. */
        readonly actual?: string | undefined;
      }
    | undefined;
  /** Tables that show two servers side by side. The last row of each is highlighted. */
  readonly tables?:
    | readonly {
        /** The heading. */
        readonly caption: string;
        /** The names of the columns. */
        readonly head: readonly string[];
        /** The cells, row by row. */
        readonly rows: readonly (readonly string[])[];
        /** Preformatted text below the table. */
        readonly footer?: string | undefined;
      }[]
    | undefined;
  /** Problems that do not affect the outcome. */
  readonly warnings?: readonly string[] | undefined;
  /** The names of the lanes, such as sessions, clients, stores or members. */
  readonly lanes: readonly string[];
  /** The events, ordered by start time. */
  readonly events: readonly TimelineEvent[];
  /** The index of the initially selected event. @default the first failed check, or the first event */
  readonly opensAt?: number | undefined;
}

/** The input of `renderTimeline`: the events of a test run or simulation, in lanes. */
export interface Timeline {
  /** The page's title. */
  readonly title: string;
  /** The page's heading. */
  readonly verdict: string;
  /** Whether the heading is shown as a success. */
  readonly ok: boolean;
  /** Labelled values for the header, such as the seed and the command that repeats the run. */
  readonly facts: ReadonlyArray<readonly [name: string, value: string]>;
  /** One section for each test or run. */
  readonly sections: readonly TimelineSection[];
}
