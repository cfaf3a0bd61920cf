/**
 * Marks a timestamp as in use, so that the client's MVCC garbage collector does not pass it. The hold lasts until it is
 * released or this object becomes unreachable.
 */
export interface ReadHold {
  /** Ends the hold. Further calls have no effect. */
  release(): void;
}
