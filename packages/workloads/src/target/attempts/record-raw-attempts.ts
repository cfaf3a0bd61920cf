import { keyOf, valueOf } from '@tikv-client/checkers';
import type { HistoryRecorder, RecordedAttempt, RegisterOutput, Value } from '@tikv-client/checkers';
import { KnownKeys } from './known-keys.js';
import { regionErrorKindOf } from './raw-messages.js';
import type { AttemptCall, AttemptInterceptor, RawRequestMessage, RawResponseMessage } from './raw-messages.js';

/** Completes the history entries of one attempt. */
interface Recording {
  complete(response: RawResponseMessage): void;
  markFailed(): void;
}

/**
 * Region errors that a store returns before it proposes anything, so the attempt certainly had no effect. Any other
 * error leaves a write's outcome unknown, because a proposal may have been in flight.
 */
const rejections: ReadonlySet<string> = new Set([
  'notLeader',
  'keyNotInRegion',
  'epochNotMatch',
  'serverIsBusy',
  'storeNotMatch',
  'raftEntryTooLarge',
  'regionNotInitialized',
  'diskFull',
  'RecoveryInProgress',
  'FlashbackInProgress',
  'FlashbackNotPrepared',
  'bucketVersionNotMatch',
  'isWitness',
  'mismatchPeerId',
  'proposalInMergingMode',
  'maxTimestampNotSynced',
  'dataIsNotReady',
  'readIndexNotReady',
]);

/** Options of {@link recordRawAttempts}. */
export interface RecordRawAttemptsOptions {
  /**
   * Reports whether the network will deliver this attempt's request twice. The second delivery is recorded as a
   * separate attempt with unknown outcome, because the client never sees its response. Default: never.
   */
  readonly isDuplicated?: ((call: AttemptCall) => boolean) | undefined;
}

/**
 * Creates an interceptor that records every attempt of a raw command as one history entry per key.
 *
 * An attempt without a response has an unknown outcome. An attempt that the store rejected before proposing it, or that
 * was never sent (`sent: false` in its error), has failed. A scan is recorded as a read of each returned key, and as a
 * read of nothing for each known key that it skipped.
 */
export function recordRawAttempts(
  recorder: HistoryRecorder,
  options: RecordRawAttemptsOptions = {},
): AttemptInterceptor {
  const known = new KnownKeys();
  return {
    name: 'history',
    async intercept(call, next) {
      const recording = begin(recorder, known, call);
      if (recording === undefined) return next(call);
      if (options.isDuplicated?.(call) === true) begin(recorder, known, call);
      let response: RawResponseMessage;
      try {
        response = (await next(call)) as RawResponseMessage;
      } catch (error) {
        if (isUnsent(error)) recording.markFailed();
        throw error;
      }
      if (response.regionError !== undefined) {
        if (rejections.has(regionErrorKindOf(response.regionError))) recording.markFailed();
      } else if (response.error === undefined || response.error === '') {
        recording.complete(response);
      }
      return response;
    },
  };
}

function isUnsent(error: unknown): boolean {
  return typeof error === 'object' && error !== null && 'sent' in error && error.sent === false;
}

function begin(recorder: HistoryRecorder, known: KnownKeys, call: AttemptCall): Recording | undefined {
  const request = call.request as RawRequestMessage;
  const process = `store ${call.target.storeId}`;
  const text = (key: Uint8Array | undefined): string => familyPrefix(request.cf) + keyOf(key ?? new Uint8Array(0));
  const write = (op: 'put' | 'delete', keys: ReadonlyArray<readonly [string, Value]>): Recording => {
    const attempts = keys.map(([key, value]) => {
      known.add(key);
      return recorder.invoke(process, op, key, op === 'put' ? { value } : {});
    });
    return recordingOf(attempts, () => ({}));
  };
  switch (call.command.name) {
    case 'RawGet':
      return recordingOf([recorder.invoke(process, 'get', text(request.key))], (response) => ({
        value: found(response),
      }));
    case 'RawBatchGet': {
      const keys = (request.keys ?? []).map(text);
      const attempts = keys.map((key) => recorder.invoke(process, 'get', key));
      return recordingOf(attempts, (response, at, values) => ({
        value: values(response.pairs, text).get(keys[at] ?? '') ?? null,
      }));
    }
    case 'RawPut':
      return write('put', [[text(request.key), valueOf(request.value ?? new Uint8Array(0))]]);
    case 'RawBatchPut':
      return write(
        'put',
        (request.pairs ?? []).map(({ key, value }) => [text(key), valueOf(value)]),
      );
    case 'RawDelete':
      return write('delete', [[text(request.key), null]]);
    case 'RawBatchDelete':
      return write(
        'delete',
        (request.keys ?? []).map((key) => [text(key), null]),
      );
    case 'RawDeleteRange':
      return write(
        'delete',
        known.between(text(request.startKey), text(request.endKey)).map((key) => [key, null]),
      );
    case 'RawCompareAndSwap':
      return swap(recorder, known, process, text(request.key), request);
    case 'RawScan':
      return request.keyOnly === true ? undefined : scan(recorder, known, process, request, text);
    default:
      return undefined;
  }
}

function swap(
  recorder: HistoryRecorder,
  known: KnownKeys,
  process: string,
  key: string,
  request: RawRequestMessage,
): Recording {
  known.add(key);
  const expected = request.previousNotExist === true ? null : valueOf(request.previousValue ?? new Uint8Array(0));
  const value = request.delete === true ? null : valueOf(request.value ?? new Uint8Array(0));
  const attempt = recorder.invoke(process, 'compareAndSwap', key, { expected, value });
  return recordingOf([attempt], (response) => ({
    swapped: response.succeed === true,
    value: response.previousNotExist === true ? null : valueOf(response.previousValue ?? new Uint8Array(0)),
  }));
}

function scan(
  recorder: HistoryRecorder,
  known: KnownKeys,
  process: string,
  request: RawRequestMessage,
  text: (key: Uint8Array | undefined) => string,
): Recording {
  const mark = recorder.mark();
  return {
    markFailed: () => undefined,
    complete(response) {
      const pairs = response.kvs ?? [];
      const values = valuesOf(pairs, text);
      const last = pairs.at(-1);
      if (last === undefined) return;
      const from = text(request.startKey);
      const passed =
        request.reverse === true ? known.between(text(last.key), from) : known.between(from, text(last.key));
      for (const key of new Set([...passed, ...values.keys()])) {
        recorder.invoke(process, 'get', key, {}, mark).ok({ value: values.get(key) ?? null });
      }
    },
  };
}

type OutputOf = (response: RawResponseMessage, at: number, values: typeof valuesOf) => RegisterOutput;

function recordingOf(attempts: readonly RecordedAttempt[], outputOf: OutputOf): Recording {
  return {
    markFailed: () => attempts.forEach((attempt) => attempt.fail()),
    complete(response) {
      // Index a response's pairs once, not once per key.
      let values: Map<string, string> | undefined;
      const once: typeof valuesOf = (pairs, text) => (values ??= valuesOf(pairs, text));
      attempts.forEach((attempt, at) => attempt.ok(outputOf(response, at, once)));
    },
  };
}

function valuesOf(
  pairs: RawResponseMessage['pairs'],
  text: (key: Uint8Array | undefined) => string,
): Map<string, string> {
  return new Map((pairs ?? []).map(({ key, value }) => [text(key), valueOf(value)]));
}

function found(response: RawResponseMessage): Value {
  return response.notFound === true ? null : valueOf(response.value ?? new Uint8Array(0));
}

/** The prefix that keeps column families apart in the history. The default family is named `''` or `default`. */
function familyPrefix(cf: string | undefined): string {
  return cf === undefined || cf === '' || cf === 'default' ? '' : `${cf}:`;
}
