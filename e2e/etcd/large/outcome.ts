/** What became of one run. */
export interface Outcome {
  /** What was measured, a line each. */
  readonly notes: readonly string[];
  readonly failure: string | undefined;
}
