/** What is wrong whatever the history says. */
export class InvariantViolation extends Error {
  override readonly name = 'BrokenPromise';
}
