/**
 * The reason why a simulation failed.
 *
 * - `setup`, `process`, `check`: that code threw the error's `cause`, or did not await a call.
 * - `unfinished`: some code was still running at `limitMs`, or kept sending requests after its signal aborted.
 * - `nondeterministic`: two runs with the same seed and faults differed.
 * - `untested`: the processes sent no request, or no fault struck.
 */
export type SimulationErrorKind = 'setup' | 'process' | 'check' | 'unfinished' | 'nondeterministic' | 'untested';

/** The error of a failed simulation. Its message has the failed assertion, the faults and each process's requests. */
export class SimulationError extends Error {
  static {
    this.prototype.name = 'SimulationError';
  }
  /** The reason for the failure. */
  readonly kind: SimulationErrorKind;
  /** The value of the option `replay` that repeats the failed run, if one run is at fault. */
  readonly replay: string | undefined;

  constructor(kind: SimulationErrorKind, message: string, options: { replay?: string; cause?: unknown } = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.kind = kind;
    this.replay = options.replay;
  }
}
