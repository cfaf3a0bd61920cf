// Raw key-value client for TiKV.
export type { Bytes } from './arguments/bytes.js';
export type { RawRange } from './arguments/range.js';
export { resolveRawClientOptions } from './options.js';
export type { RawClientOptions, ResolvedRawClientOptions } from './options.js';
export { RawClient, createRawClient } from './raw-client.js';
export type { RawPrefix } from './raw-prefix.js';
export type { RawClientDeps } from './raw-client.js';
export type {
  RawCallOptions,
  RawChecksum,
  RawCompareAndSwap,
  RawCompareAndSwapResult,
  RawIterateOptions,
  RawPair,
  RawPutOptions,
  RawPutPair,
  RawReadOptions,
  RawScanOptions,
} from './arguments/raw-types.js';
export { openRawClient } from './open-raw-client.js';
export type { RawConnection } from './open-raw-client.js';
export { bigint, DecodeError, decodeTuple, encodeTuple, json, text, tuple } from '@tikv-client/codec';
export type { EntryRange, OwnedBytes, PrefixEntry, TupleCodec, TupleKey, ValueCodec } from '@tikv-client/codec';
export {
  BodyMissingError,
  ClosedError,
  ClusterMismatchError,
  ConfigError,
  DeadlineExceededError,
  FutureTimestampError,
  InterruptedError,
  InvalidArgumentError,
  PdError,
  RegionError,
  RegionUnavailableError,
  RetriesExhaustedError,
  ServerError,
  StoreLimitError,
  ThrottledError,
  TikvError,
  TimestampFallbackError,
  TooLargeError,
  TxnAbortedByGcError,
  UndeterminedError,
} from '@tikv-client/errors';
