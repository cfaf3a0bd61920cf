import { kvrpcpb } from '@tikv-client/kvproto';
import type { errorpb } from '@tikv-client/kvproto';

/** An error of the storage layer in TiKV's two forms: display text for `error` fields, debug text for `KeyError.abort`. */
export interface StorageError {
  readonly display: string;
  readonly debug: string;
}

/**
 * Why a request is not carried out: the region cannot (now, or here), a key of a transaction is in the way, or the store does not take
 * such a request. Every check of a command returns one of these or nothing; how a reply says it is in the table of commands.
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

/** A storage error whose text has no kind of its own. */
export function otherRefusal(text: string): Refusal {
  return byStorage({ display: text, debug: `Error(Other("${text}"))` });
}

/** The request would end a real store's process. The table of commands records it, and fails it with an error that is not retried. */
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

/** What stands in the place of a pair that could not be read. */
export function errorPair(refusal: Refusal): kvrpcpb.KvPair {
  return { error: keyErrorOf(refusal), key: new Uint8Array(), value: new Uint8Array(), commitTs: 0n };
}

/** Where a reply says why the request was refused: the fields that it sets. */
export type Telling<Req, Res> = (refusal: Refusal, request: Req) => Partial<Res>;

interface RegionReply {
  readonly regionError: errorpb.Error | undefined;
}

function telling<Res extends RegionReply>(tell: (refusal: Told) => Partial<Res>): Telling<unknown, Res> {
  return (refusal) => (refusal.by === 'region' ? ({ regionError: refusal.error } as Partial<Res>) : tell(refusal));
}

/** For commands that nothing but a region refuses. */
export const inRegionError = telling<RegionReply>(() => ({}));

export const inError = telling<RegionReply & { readonly error: kvrpcpb.KeyError | undefined }>((refusal) => ({
  error: keyErrorOf(refusal),
}));

export const inErrors = telling<RegionReply & { readonly errors: kvrpcpb.KeyError[] }>((refusal) => ({
  errors: [keyErrorOf(refusal)],
}));

/** In words: the display text of the storage layer, the debug text of a key error. */
export const inText = telling<RegionReply & { readonly error: string }>((refusal) => ({
  error: refusal.by === 'key' ? refusal.error.abort : refusal.error.display,
}));

export const inPairs = telling<RegionReply & { readonly pairs: kvrpcpb.KvPair[] }>((refusal) => ({
  pairs: [errorPair(refusal)],
}));

export const inKvs = telling<RegionReply & { readonly kvs: kvrpcpb.KvPair[] }>((refusal) => ({
  kvs: [errorPair(refusal)],
}));

/** What fails a whole batch is in its error, and in one pair for those who only look there. */
export const inErrorAndPair = telling<
  RegionReply & { readonly error: kvrpcpb.KeyError | undefined; readonly pairs: kvrpcpb.KvPair[] }
>((refusal) => ({ error: keyErrorOf(refusal), pairs: [errorPair(refusal)] }));
