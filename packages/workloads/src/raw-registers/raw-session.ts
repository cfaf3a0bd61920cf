import { valueOf } from '@tikv-client/checkers';
import type { HistoryMark, HistoryRecorder, RecordedAttempt, RegisterOp, Value } from '@tikv-client/checkers';
import type { RawTarget } from '../target/raw-target.js';
import { bytesOf, textOf } from '../target/text.js';
import { InvariantViolation } from '../workload/invariant-violation.js';
import type { RawCall } from '../plans/raw-call.js';

/** Options of a {@link RawSession}. */
export interface RawSessionParts {
  /** The session's name in the history. */
  readonly name: string;
  /** Every key that a scan may return, sorted. */
  readonly keys: readonly string[];
  /** The recorder of the history. */
  readonly recorder: HistoryRecorder;
  /**
   * The level at which the history is recorded. With `attempts`, an interceptor records every request, and the session
   * adds the results of batch gets and scans. With `calls`, the session records each call as one attempt, so the client
   * must not retry on its own.
   */
  readonly records: 'attempts' | 'calls';
  /** The prefix of the keys in the history. Default: none. */
  readonly prefix?: string | undefined;
}

/** One client of a raw workload. It runs calls in sequence and records them for the linearizability check. */
export class RawSession {
  readonly #parts: RawSessionParts;
  /** The last value seen for each key, which the next compare-and-swap expects. */
  readonly #seen = new Map<string, Value>();

  constructor(parts: RawSessionParts) {
    this.#parts = parts;
  }

  /**
   * Runs a call and resolves to a description of its result. Rejects with the call's error, or with InvariantViolation
   * for an impossible response.
   */
  async perform(target: RawTarget, call: RawCall): Promise<string> {
    switch (call.kind) {
      case 'get': {
        const attempt = this.#begin('get', call.key);
        const value = textOf(await target.get(bytesOf(call.key))) ?? null;
        attempt?.ok({ value: textValue(value) });
        this.#seen.set(call.key, value);
        return String(value);
      }
      case 'put': {
        const attempt = this.#begin('put', call.key, call.value);
        await target.put(bytesOf(call.key), bytesOf(call.value));
        attempt?.ok();
        this.#seen.set(call.key, call.value);
        return 'ok';
      }
      case 'delete': {
        const attempt = this.#begin('delete', call.key);
        await target.delete(bytesOf(call.key));
        attempt?.ok();
        this.#seen.set(call.key, null);
        return 'ok';
      }
      case 'compareAndSwap': {
        const { key, value } = call;
        const expected = this.#seen.get(key) ?? null;
        const attempt = this.#begin('compareAndSwap', key, value, expected);
        const result = await target.compareAndSwap(
          bytesOf(key),
          expected === null ? undefined : bytesOf(expected),
          bytesOf(value),
        );
        const found = textOf(result.found) ?? null;
        attempt?.ok({ swapped: result.swapped, value: textValue(found) });
        this.#seen.set(key, result.swapped ? value : found);
        return `${expected} → ${result.swapped ? 'swapped' : String(found)}`;
      }
      case 'batchGet': {
        const mark = this.#parts.recorder.mark();
        const pairs = await target.batchGet(call.keys.map(bytesOf));
        const values = new Map(pairs.map(({ key, value }) => [textOf(key), textOf(value)]));
        // Record the call's result as well as its attempts, because the client could have assigned values to the wrong
        // keys.
        for (const key of call.keys) this.#read(key, values.get(key) ?? null, mark);
        return `${pairs.length} values`;
      }
      case 'batchPut': {
        const attempts = call.pairs.map(({ key, value }) => this.#begin('put', key, value));
        await target.batchPut(call.pairs.map(({ key, value }) => ({ key: bytesOf(key), value: bytesOf(value) })));
        for (const attempt of attempts) attempt?.ok();
        return 'ok';
      }
      case 'scan':
        return this.#scan(target, call);
    }
  }

  /** Runs a scan, and records it as a read of each key that it covers, at some point during the call. */
  async #scan(target: RawTarget, { start, end, limit, reverse }: RawCall & { readonly kind: 'scan' }): Promise<string> {
    const { keys, recorder } = this.#parts;
    const mark = recorder.mark();
    const pairs = await (reverse
      ? target.reverseScan(bytesOf(start), bytesOf(end), limit)
      : target.scan(bytesOf(start), bytesOf(end), limit));
    const found = new Map<string, string>();
    let previous: string | undefined;
    for (const pair of pairs) {
      const key = textOf(pair.key);
      const isInOrder = previous === undefined || (reverse ? key < previous : key > previous);
      if (!isInOrder || key < start || key >= end || !keys.includes(key)) {
        const where = `scan of [${JSON.stringify(start)}, ${JSON.stringify(end)})`;
        throw new InvariantViolation(`${where} returned ${JSON.stringify(key)} after ${JSON.stringify(previous)}`);
      }
      found.set(key, textOf(pair.value));
      previous = key;
    }
    if (pairs.length > limit)
      throw new InvariantViolation(`scan returned ${pairs.length} pairs, but the limit was ${limit}`);
    const last = pairs.length === limit ? previous : undefined;
    for (const key of keys) {
      if (key < start || key >= end) continue;
      const isCovered = last === undefined || (reverse ? key >= last : key <= last);
      if (isCovered) this.#read(key, found.get(key) ?? null, mark);
    }
    return `${pairs.length} pairs`;
  }

  #begin(op: RegisterOp, key: string, value?: string, expected?: Value): RecordedAttempt | undefined {
    const { recorder, name, records, prefix = '' } = this.#parts;
    if (records === 'attempts') return undefined;
    const input = {
      ...(value === undefined ? {} : { value: textValue(value) }),
      ...(expected === undefined ? {} : { expected: textValue(expected) }),
    };
    return recorder.invoke(name, op, `${prefix}${key}`, input);
  }

  #read(key: string, value: Value, mark: HistoryMark): void {
    const { recorder, name, prefix = '' } = this.#parts;
    recorder.invoke(name, 'get', `${prefix}${key}`, {}, mark).ok({ value: textValue(value) });
    this.#seen.set(key, value);
  }
}

/** Converts a value to its form in histories. */
function textValue(value: Value): Value {
  return value === null ? null : valueOf(bytesOf(value));
}
