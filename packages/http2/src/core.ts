// HTTP/2 as a pure state machine, without sockets or timers.
export { Connection } from './connection/connection.js';
export type { ConnectionEvents, ConnectionOptions } from './connection/connection.js';
export type { Sender } from './connection/sender.js';
export { Stream } from './connection/stream.js';
export type { QueuedData, StreamEnd } from './connection/stream.js';
export { ConnectionError, ErrorCode } from './frames/connection-error.js';
export type { HeaderBlock } from './hpack/header-block.js';
export type { HeaderField } from './hpack/header-field.js';
export { HeaderTemplate } from './hpack/hpack-encoder.js';
export type { HeaderPair } from './hpack/hpack-encoder.js';
