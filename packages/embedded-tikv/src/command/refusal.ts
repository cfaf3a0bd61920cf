import { kvrpcpb } from '@tikv-client/kvproto';
import type { errorpb } from '@tikv-client/kvproto';

/** An error of the storage layer in TiKV's two forms: display text for `error` fields, debug text for `KeyError.abort`. */
export interface StorageError {
  readonly display: string;
  readonly debug: string;
}

/**
 * Why a request is not executed: a region error, a transactional key error, or a storage error for an invalid request.
 * Every check of a command returns one of these or undefined. The command table decides which response field carries
 * it.
 */
export type Refusal =
  | { readonly by: 'region'; readonly error: errorpb.Error }
  | { readonly by: 'key'; readonly error: kvrpcpb.KeyError }
  | { readonly by: 'storage'; readonly error: StorageError; readonly isPanic?: true };

export type Refuse = (refusal: Refusal) => void;

export function byRegion(error: errorpb.Error): Refusal;
export function byRegion(error: errorpb.Error | undefined): Refusal | undefined;
export function byRegion(error: errorpb.Error | undefined): Refusal | undefined {
  return error === undefined ? undefined : { by: 'region', error };
}

export function byKey(error: kvrpcpb.KeyError): Refusal;
export function byKey(error: kvrpcpb.KeyError | undefined): Refusal | undefined;
export function byKey(error: kvrpcpb.KeyError | undefined): Refusal | undefined {
  return error === undefined ? undefined : { by: 'key', error };
}

export function byStorage(error: StorageError): Refusal {
  return { by: 'storage', error };
}

/** A storage error of TiKV's catch-all kind, `Other`. */
export function otherRefusal(text: string): Refusal {
  return byStorage({ display: text, debug: `Error(Other("${text}"))` });
}

/** The request would crash a real store. The command table records a violation and returns a non-retryable error. */
export function byPanic(cause: string): Refusal;
export function byPanic(cause: string | undefined): Refusal | undefined;
export function byPanic(cause: string | undefined): Refusal | undefined {
  return cause === undefined ? undefined : { by: 'storage', error: { display: cause, debug: cause }, isPanic: true };
}

type Told = Exclude<Refusal, { readonly by: 'region' }>;

function keyErrorOf(refusal: Refusal): kvrpcpb.KeyError {
  if (refusal.by === 'key') return refusal.error;
  const abort =
    refusal.by === 'storage'
      ? refusal.error.debug
      : `Error(Engine(Error(Request(message: "${refusal.error.message}"))))`;
  return kvrpcpb.KeyError.fromPartial({ abort });
}

/** The placeholder for a pair that could not be read. */
export function errorPair(refusal: Refusal): kvrpcpb.KvPair {
  return { error: keyErrorOf(refusal), key: new Uint8Array(), value: new Uint8Array(), commitTs: 0n };
}

/** Maps a rejection to the response fields that report it. */
export type Telling<Req, Res> = (refusal: Refusal, request: Req) => Partial<Res>;

interface RegionReply {
  readonly regionError: errorpb.Error | undefined;
}

function telling<Res extends RegionReply>(tell: (refusal: Told) => Partial<Res>): Telling<unknown, Res> {
  return (refusal) => (refusal.by === 'region' ? ({ regionError: refusal.error } as Partial<Res>) : tell(refusal));
}

/** For commands that can fail only with a region error. */
export const inRegionError = telling<RegionReply>(() => ({}));

export const inError = telling<RegionReply & { readonly error: kvrpcpb.KeyError | undefined }>((refusal) => ({
  error: keyErrorOf(refusal),
}));

export const inErrors = telling<RegionReply & { readonly errors: kvrpcpb.KeyError[] }>((refusal) => ({
  errors: [keyErrorOf(refusal)],
}));

/** Reports the error as a string: a storage error's display text, or a key error's `abort` text. */
export const inText = telling<RegionReply & { readonly error: string }>((refusal) => ({
  error: refusal.by === 'key' ? refusal.error.abort : refusal.error.display,
}));

export const inPairs = telling<RegionReply & { readonly pairs: kvrpcpb.KvPair[] }>((refusal) => ({
  pairs: [errorPair(refusal)],
}));

export const inKvs = telling<RegionReply & { readonly kvs: kvrpcpb.KvPair[] }>((refusal) => ({
  kvs: [errorPair(refusal)],
}));

/** Reports a batch-wide error in `error`, and also in one pair for clients that check only the pairs. */
export const inErrorAndPair = telling<
  RegionReply & { readonly error: kvrpcpb.KeyError | undefined; readonly pairs: kvrpcpb.KvPair[] }
>((refusal) => ({ error: keyErrorOf(refusal), pairs: [errorPair(refusal)] }));
