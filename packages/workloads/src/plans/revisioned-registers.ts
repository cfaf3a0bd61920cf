import type { HistoryRecorder, RecordedAttempt, Value } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';
import { checkRawHistory } from './check-raw-history.js';
import { checkRevisions } from './check-revisions.js';
import type { Change, RevisionedCall, RevisionedResponse } from './check-revisions.js';
import type { RegisterCall } from './register-call.js';

/**
 * A function that sends a call to the store, without retries. `expected` is a compare-and-swap's expected value, or
 * null for absent.
 */
export type PerformRegisterCall = (call: RegisterCall, expected: Value) => Promise<RevisionedResponse>;

/** Options of {@link RevisionedRegisters}. */
export interface RevisionedRegistersOptions {
  /** Returns the current time in milliseconds on a monotonic clock. */
  readonly time: () => number;
  /** The recorder of the history for the linearizability check. */
  readonly recorder: HistoryRecorder;
  /** Decides whether an error proves that the call had no effect. Default: no error does. */
  readonly isRejection?: ((error: unknown) => boolean) | undefined;
  /** @deprecated Use `isRejection`. */
  readonly isRefusal?: ((error: unknown) => boolean) | undefined;
}

/**
 * A register workload for a store that numbers its changes, as etcd does. It records concurrent calls and checks them.
 */
export class RevisionedRegisters {
  readonly #options: RevisionedRegistersOptions;
  readonly #calls: RevisionedCall[] = [];
  readonly #undetermined = new Map<string, RecordedAttempt>();

  constructor(options: RevisionedRegistersOptions) {
    this.#options = options;
  }

  /** Every call so far, in starting order. */
  get calls(): readonly RevisionedCall[] {
    return this.#calls;
  }

  /** Returns the call function of one client. Its compare-and-swap expects the value that the client saw last. */
  session(name: string): (call: RegisterCall, perform: PerformRegisterCall) => Promise<RevisionedCall> {
    const { time, recorder, isRefusal = () => false, isRejection = isRefusal } = this.#options;
    const seen = new Map<string, Value>();
    return async (call, perform) => {
      const { kind, key, value } = call;
      const expected = kind === 'compareAndSwap' ? (seen.get(key) ?? null) : null;
      const made: RevisionedCall = { ...call, expected, began: time(), ended: Infinity, answer: undefined };
      this.#calls.push(made);
      const written = kind === 'put' ? { value } : kind === 'compareAndSwap' ? { value, expected } : {};
      const attempt = recorder.invoke(name, kind, key, written);
      try {
        const answer = await perform(call, expected);
        made.answer = answer;
        made.ended = time();
        const { found = null, changed = true } = answer;
        attempt.ok(kind === 'get' ? { value: found } : kind === 'compareAndSwap' ? { swapped: changed } : {});
        seen.set(key, kind === 'get' || !changed ? found : kind === 'delete' ? null : value);
        return made;
      } catch (error) {
        if (isRejection(error)) attempt.fail();
        else if (kind === 'put' || kind === 'compareAndSwap') this.#undetermined.set(value, attempt);
        throw error;
      }
    };
  }

  /** Checks the history. `truth` lists every change of the registers, read when no call is in flight. */
  check(truth: readonly Change[]): Invariant[] {
    const final = new Map(truth.map(({ key, value }) => [key, value]));
    const written = new Set(truth.map(({ value }) => value));
    // Marking writes that are known not to have happened shrinks the linearizability search.
    for (const [value, attempt] of this.#undetermined) if (!written.has(value)) attempt.fail();
    return [
      ...checkRawHistory(this.#options.recorder, (key) => final.get(key) ?? null),
      checkRevisions(truth, this.#calls),
    ];
  }

  /** @deprecated Use `check`. */
  judge(truth: readonly Change[]): Invariant[] {
    return this.check(truth);
  }
}
