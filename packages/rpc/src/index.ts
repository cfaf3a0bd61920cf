// Requests to TiKV stores over BatchCommands streams and unary calls.
export { createStoreRpc } from './create-store-rpc.js';
export type { StoreRpcDeps } from './create-store-rpc.js';
export { resolveStoreRpcOptions } from './options.js';
export type { StoreRpcOptions } from './options.js';
export { RpcError } from './rpc-error.js';
export type { RpcErrorFields } from './rpc-error.js';
export { largestAnswerBytes } from './store-pool.js';
export type {
  AnswerSize,
  FeedbackListener,
  Liveness,
  MessageBytes,
  SendDone,
  SendOptions,
  StoreConnectionSnapshot,
  StoreFeedback,
  StorePoolSnapshot,
  StoreRpc,
  StoreRpcSnapshot,
} from './store-rpc.js';
export { BodyMissingError, ClosedError, ConfigError, StoreLimitError, TikvError } from '@tikv-client/errors';
