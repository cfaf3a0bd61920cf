import { ConfigError, describeValue } from '@tikv-client/errors';
import { resolveAddressMap } from '@tikv-client/transport';
import type { AddressMap, ChannelOptions } from '@tikv-client/transport';

/** Settings of `createStoreRpc`. */
export interface StoreRpcOptions {
  /** Most connections to one address, 1 to 64. They are opened one by one, as the load asks for them. @default 4 */
  readonly connectionsPerStore?: number | undefined;
  /** A connection with this many requests waiting is full for the time being, and the next one is taken. 1 to 65,536. @default 512 */
  readonly fillConnectionTo?: number | undefined;
  /** Most requests in one frame, 1 to 1,024. @default 128 */
  readonly maxBatchSize?: number | undefined;
  /** A frame is cut when its requests take about this many bytes; one larger request travels alone. 1 KiB to 64 MiB. @default 1 MiB */
  readonly maxBatchBytes?: number | undefined;
  /**
   * How long requests to a store that says that it is overloaded wait for others, so that it gets fewer and fuller frames, in milliseconds.
   * 0 to 1,000; 0: they do not wait. @default 0
   */
  readonly maxBatchWaitMs?: number | undefined;
  /** From which load on a store is overloaded: the CPU time of its gRPC threads together, in percent of one core. 0 to 1,000,000. @default 200 */
  readonly overloadThreshold?: number | undefined;
  /** So many requests wait for no more. 1 to 1,024. @default 8 */
  readonly batchWaitSize?: number | undefined;
  /** Most requests that wait on one connection, sent or not; more are refused with RESOURCE_EXHAUSTED. 1 to 1,048,576. @default 65,536 */
  readonly maxPendingPerConnection?: number | undefined;
  /**
   * Most requests that have left on one connection and are not answered; the others wait, and those of a higher priority leave first.
   * Requests of a priority from 10 on are not held back, but counted. 0: no limit. @default 0
   */
  readonly maxInFlightPerConnection?: number | undefined;
  /** Most requests that one store has at a time; more are refused with `StoreLimitError`. 0: no limit. @default 0 */
  readonly maxPendingPerStore?: number | undefined;
  /** False sends everything as unary calls. @default true */
  readonly batch?: boolean | undefined;
  /** Connections of an address that was not used for so long are closed, in milliseconds. 1,000 or more. @default 180,000 */
  readonly idleMs?: number | undefined;
  /** Time for one liveness probe, connecting included, in milliseconds. 0: every store counts as unreachable. @default 1,000 */
  readonly livenessTimeoutMs?: number | undefined;
  /** TLS, keepalive and limits of every connection. */
  readonly channel?: ChannelOptions | undefined;
  /**
   * Maps store addresses to reachable ones. Only the TCP destination changes: `forwardTo`, `:authority` and the name that TLS verifies
   * remain as advertised. @default no mapping
   */
  readonly addressMap?: AddressMap | undefined;
}

export type StoreRpcSettings = {
  readonly [K in Exclude<keyof StoreRpcOptions, 'addressMap'>]-?: Exclude<StoreRpcOptions[K], undefined>;
} & Pick<StoreRpcOptions, 'addressMap'>;

const defaults: StoreRpcSettings = {
  connectionsPerStore: 4,
  fillConnectionTo: 512,
  maxBatchSize: 128,
  maxBatchBytes: 1024 * 1024,
  maxBatchWaitMs: 0,
  overloadThreshold: 200,
  batchWaitSize: 8,
  maxPendingPerConnection: 65_536,
  maxInFlightPerConnection: 0,
  maxPendingPerStore: 0,
  batch: true,
  idleMs: 180_000,
  livenessTimeoutMs: 1_000,
  channel: {},
};

const known = [...Object.keys(defaults), 'addressMap'];

const bounds: ReadonlyArray<readonly [field: keyof StoreRpcSettings, from: number, to: number]> = [
  ['connectionsPerStore', 1, 64],
  ['fillConnectionTo', 1, 65_536],
  ['maxBatchSize', 1, 1_024],
  ['maxBatchBytes', 1_024, 64 * 1024 * 1024],
  ['maxBatchWaitMs', 0, 1_000],
  ['overloadThreshold', 0, 1_000_000],
  ['batchWaitSize', 1, 1_024],
  ['maxPendingPerConnection', 1, 1_048_576],
  ['maxInFlightPerConnection', 0, 1_048_576],
  ['maxPendingPerStore', 0, 1_048_576],
  ['idleMs', 1_000, Number.MAX_SAFE_INTEGER],
  ['livenessTimeoutMs', 0, 60_000],
];

/** Fills in the defaults. Throws `ConfigError` for an unknown field and for a value out of bounds. */
export function resolveStoreRpcOptions(options: StoreRpcOptions = {}): StoreRpcSettings {
  const settings: Record<string, unknown> = { ...defaults };
  for (const [field, value] of Object.entries(options)) {
    if (!known.includes(field)) throw ConfigError.unknown(`rpc.${field}`, known);
    if (value !== undefined) settings[field] = value;
  }
  for (const [field, from, to] of bounds) {
    const value = settings[field];
    if (typeof value !== 'number' || !Number.isInteger(value) || value < from || value > to) {
      throw new ConfigError(`rpc.${field}`, `must be an integer from ${from} to ${to}, got ${describeValue(value)}`);
    }
  }
  if (typeof settings['batch'] !== 'boolean') throw new ConfigError('rpc.batch', 'must be a boolean');
  if (options.addressMap !== undefined) resolveAddressMap(options.addressMap, 'rpc.addressMap');
  return settings as unknown as StoreRpcSettings;
}
