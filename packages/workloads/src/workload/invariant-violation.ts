/**
 * The error for a response that is wrong regardless of the history, such as a scan that is out of order.
 *
 * Its `name` is `BrokenPromise`, because result files count errors under that name.
 */
export class InvariantViolation extends Error {
  override readonly name = 'BrokenPromise';
}
