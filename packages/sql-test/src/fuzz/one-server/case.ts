import type { FuzzFeature } from './features.js';

/** What every generated case has. */
export interface Case {
  readonly title: string;
  readonly features: readonly FuzzFeature[];
  /** Whether queries sort their rows, so that a saved schedule can expect one order. */
  readonly isSorted: boolean;
}
