/** The reason why a run failed. Its `cause` is what the user's code threw. */
export class RunFailure extends Error {
  readonly kind: 'setup' | 'process' | 'check' | 'unfinished';

  constructor(kind: RunFailure['kind'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}
