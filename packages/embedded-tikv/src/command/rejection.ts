import { kvrpcpb } from '@tikv-client/kvproto';
import type { errorpb } from '@tikv-client/kvproto';

/** An error of the storage layer in TiKV's two forms: display text for `error` fields, debug text for `KeyError.abort`. */
export interface StorageError {
  readonly display: string;
  readonly debug: string;
}

/**
 * Why a request is not executed: a region error, a transactional key error, or a storage error for an invalid request.
 * A command's checks return a `Rejection`, or undefined if they pass. The command table (`table.ts`) decides which
 * response field carries the error.
 */
export type Rejection =
  | { readonly by: 'region'; readonly error: errorpb.Error }
  | { readonly by: 'key'; readonly error: kvrpcpb.KeyError }
  | { readonly by: 'storage'; readonly error: StorageError; readonly isPanic?: true };

export type Reject = (rejection: Rejection) => void;

export function byRegion(error: errorpb.Error): Rejection;
export function byRegion(error: errorpb.Error | undefined): Rejection | undefined;
export function byRegion(error: errorpb.Error | undefined): Rejection | undefined {
  return error === undefined ? undefined : { by: 'region', error };
}

export function byKey(error: kvrpcpb.KeyError): Rejection;
export function byKey(error: kvrpcpb.KeyError | undefined): Rejection | undefined;
export function byKey(error: kvrpcpb.KeyError | undefined): Rejection | undefined {
  return error === undefined ? undefined : { by: 'key', error };
}

export function byStorage(error: StorageError): Rejection {
  return { by: 'storage', error };
}

/** A storage error of TiKV's catch-all kind, `Other`. */
export function otherRejection(text: string): Rejection {
  return byStorage({ display: text, debug: `Error(Other("${text}"))` });
}

/**
 * Rejects a request that would crash a real store. The command table records it in `cluster.violations()` and returns a
 * non-retryable error.
 */
export function byPanic(cause: string): Rejection;
export function byPanic(cause: string | undefined): Rejection | undefined;
export function byPanic(cause: string | undefined): Rejection | undefined {
  return cause === undefined ? undefined : { by: 'storage', error: { display: cause, debug: cause }, isPanic: true };
}

type NonRegionRejection = Exclude<Rejection, { readonly by: 'region' }>;

function keyErrorOf(rejection: Rejection): kvrpcpb.KeyError {
  if (rejection.by === 'key') return rejection.error;
  const abort =
    rejection.by === 'storage'
      ? rejection.error.debug
      : `Error(Engine(Error(Request(message: "${rejection.error.message}"))))`;
  return kvrpcpb.KeyError.fromPartial({ abort });
}

/** The placeholder for a pair that could not be read. */
export function errorPair(rejection: Rejection): kvrpcpb.KvPair {
  return { error: keyErrorOf(rejection), key: new Uint8Array(), value: new Uint8Array(), commitTs: 0n };
}

/** Maps a rejection to the response fields that report it. */
export type RejectionReporter<Req, Res> = (rejection: Rejection, request: Req) => Partial<Res>;

interface RegionReply {
  readonly regionError: errorpb.Error | undefined;
}

function reporter<Res extends RegionReply>(
  report: (rejection: NonRegionRejection) => Partial<Res>,
): RejectionReporter<unknown, Res> {
  return (rejection) =>
    rejection.by === 'region' ? ({ regionError: rejection.error } as Partial<Res>) : report(rejection);
}

/** For commands that can fail only with a region error. */
export const inRegionError = reporter<RegionReply>(() => ({}));

export const inError = reporter<RegionReply & { readonly error: kvrpcpb.KeyError | undefined }>((rejection) => ({
  error: keyErrorOf(rejection),
}));

export const inErrors = reporter<RegionReply & { readonly errors: kvrpcpb.KeyError[] }>((rejection) => ({
  errors: [keyErrorOf(rejection)],
}));

/** Reports the error as a string: a storage error's display text, or a key error's `abort` text. */
export const inText = reporter<RegionReply & { readonly error: string }>((rejection) => ({
  error: rejection.by === 'key' ? rejection.error.abort : rejection.error.display,
}));

export const inPairs = reporter<RegionReply & { readonly pairs: kvrpcpb.KvPair[] }>((rejection) => ({
  pairs: [errorPair(rejection)],
}));

export const inKvs = reporter<RegionReply & { readonly kvs: kvrpcpb.KvPair[] }>((rejection) => ({
  kvs: [errorPair(rejection)],
}));

/** Reports a batch-wide error in `error`, and also in one pair for clients that check only the pairs. */
export const inErrorAndPair = reporter<
  RegionReply & { readonly error: kvrpcpb.KeyError | undefined; readonly pairs: kvrpcpb.KvPair[] }
>((rejection) => ({ error: keyErrorOf(rejection), pairs: [errorPair(rejection)] }));
