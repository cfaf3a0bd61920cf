import { valueOf } from '@tikv-client/checkers';
import type { HistoryMark, HistoryRecorder, RecordedAttempt, RegisterOp, Value } from '@tikv-client/checkers';
import type { RawTarget } from '../target/raw-target.js';
import { bytesOf, textOf } from '../target/text.js';
import { InvariantViolation } from '../workload/invariant-violation.js';
import type { RawCall } from '../plans/raw-call.js';

export interface RawSessionParts {
  readonly name: string;
  /** All keys there are, in order: what a scan may return. */
  readonly keys: readonly string[];
  readonly recorder: HistoryRecorder;
  /**
   * `attempts`: an interceptor records every request that writes or reads one key, and the session adds what calls return. `calls`: there is
   * no interceptor, and each call is one attempt. Then it must not be repeated by its client without the session's knowledge.
   */
  readonly records: 'attempts' | 'calls';
  /** Stands before the keys in the history. @default '' */
  readonly prefix?: string | undefined;
}

/** Calls on a few raw keys, one after the other, and what they prove. */
export class RawSession {
  readonly #parts: RawSessionParts;
  /** What the session believes a key to hold: what it expects in its next compare-and-swap. */
  readonly #seen = new Map<string, Value>();

  constructor(parts: RawSessionParts) {
    this.#parts = parts;
  }

  /** Resolves to the outcome in words. Rejects with the call's failure, or with `InvariantViolation` for an answer that cannot be. */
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
        // What the call says, beside what its attempts heard: values could have got to the wrong keys in between.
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

  /** Scans are reads of all keys they cover, each somewhere between the beginning and the end of the call. */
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
        throw new InvariantViolation(`${where} gave ${JSON.stringify(key)} after ${JSON.stringify(previous)}`);
      }
      found.set(key, textOf(pair.value));
      previous = key;
    }
    if (pairs.length > limit) throw new InvariantViolation(`scan gave ${pairs.length} pairs, the limit was ${limit}`);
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

/** A value as histories have it. */
function textValue(value: Value): Value {
  return value === null ? null : valueOf(bytesOf(value));
}
