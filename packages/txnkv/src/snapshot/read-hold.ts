/** Marks a timestamp as in use, until it is released or becomes unreachable. */
export interface ReadHold {
  /** Ends the hold. Further calls have no effect. */
  release(): void;
}
