/** The result of one run. */
export interface Outcome {
  /** The measurements, one per line. */
  readonly notes: readonly string[];
  readonly failure: string | undefined;
}
