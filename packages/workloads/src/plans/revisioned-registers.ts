import type { HistoryRecorder, RecordedAttempt, Value } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';
import { checkRawHistory } from './check-raw-history.js';
import { checkRevisions } from './check-revisions.js';
import type { Change, RevisionedCall, RevisionedResponse } from './check-revisions.js';
import type { RegisterCall } from './register-call.js';

/** Sends a call to the store, once. `expected`: what a compare-and-swap replaces; null: nothing. */
export type PerformRegisterCall = (call: RegisterCall, expected: Value) => Promise<RevisionedResponse>;

export interface RevisionedRegistersOptions {
  /** Milliseconds on a monotonic scale. */
  readonly time: () => number;
  readonly recorder: HistoryRecorder;
  /** Whether a failure says that the call has not been carried out. @default never */
  readonly isRefusal?: ((error: unknown) => boolean) | undefined;
}

/** What many clients do to registers of a store that numbers its changes, as etcd does, and whether its answers fit together. */
export class RevisionedRegisters {
  readonly #options: RevisionedRegistersOptions;
  readonly #calls: RevisionedCall[] = [];
  readonly #unanswered = new Map<string, RecordedAttempt>();

  constructor(options: RevisionedRegistersOptions) {
    this.#options = options;
  }

  get calls(): readonly RevisionedCall[] {
    return this.#calls;
  }

  /** One client: what it expects in a compare-and-swap is what it has seen last. */
  session(name: string): (call: RegisterCall, perform: PerformRegisterCall) => Promise<RevisionedCall> {
    const { time, recorder, isRefusal = () => false } = this.#options;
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
        if (isRefusal(error)) attempt.fail();
        else if (kind === 'put' || kind === 'compareAndSwap') this.#unanswered.set(value, attempt);
        throw error;
      }
    };
  }

  /** `truth`: all changes of the registers, once nothing is under way any more. */
  judge(truth: readonly Change[]): Invariant[] {
    const final = new Map(truth.map(({ key, value }) => [key, value]));
    const written = new Set(truth.map(({ value }) => value));
    // What is known not to have taken place need not be tried everywhere.
    for (const [value, attempt] of this.#unanswered) if (!written.has(value)) attempt.fail();
    return [
      ...checkRawHistory(this.#options.recorder, (key) => final.get(key) ?? null),
      checkRevisions(truth, this.#calls),
    ];
  }
}
