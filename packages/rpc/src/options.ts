import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';
import { resolveAddressMap } from '@tikv-client/transport';
import type { AddressMap, ChannelOptions } from '@tikv-client/transport';

/** Options of `createStoreRpc`. */
export interface StoreRpcOptions {
  /** Connections per store, opened as needed. 1 to 64. @default 4 */
  readonly connectionsPerStore?: number | undefined;
  /** Pending requests on a connection before the next one is used. 1 to 65,536. @default 512 */
  readonly fillConnectionTo?: number | undefined;
  /** Maximum requests per frame, which is one `BatchCommands` message. 1 to 1,024. @default 128 */
  readonly maxBatchSize?: number | undefined;
  /** Estimated bytes per frame. A larger request is sent alone. 1 KiB to 64 MiB. @default 1 MiB */
  readonly maxBatchBytes?: number | undefined;
  /** How long requests to an overloaded store wait to form a fuller frame. 0 to 1,000. @default 0 */
  readonly maxBatchWaitMs?: number | undefined;
  /**
   * CPU use of a store's gRPC threads, in percent of a core, above which it is overloaded. 0 to 1,000,000.
   * @default 200
   */
  readonly overloadThreshold?: number | undefined;
  /** Number of waiting requests that ends the wait of `maxBatchWaitMs`. 1 to 1,024. @default 8 */
  readonly batchWaitSize?: number | undefined;
  /**
   * Maximum queued and sent requests per connection. Unary calls are counted separately against the same limit. Further
   * requests fail with `StoreLimitError`. 1 to 1,048,576.
   * @default 65,536
   */
  readonly maxPendingPerConnection?: number | undefined;
  /**
   * Maximum sent requests without a response, per connection. Further requests wait, and are sent in order of priority.
   * Requests of priority 10 or more count towards the limit but do not wait. Up to 1,048,576, and 0 means no limit.
   * @default 0
   */
  readonly maxInFlightPerConnection?: number | undefined;
  /**
   * Maximum queued and sent requests across a store's connections. Further requests fail with `StoreLimitError`. Up to
   * 1,048,576, and 0 means no limit.
   * @default 0
   */
  readonly maxPendingPerStore?: number | undefined;
  /** Sends requests in `BatchCommands` streams. `false` sends only unary calls. @default true */
  readonly batch?: boolean | undefined;
  /** Time after which an unused connection pool is closed. At least 1,000. @default 180,000 */
  readonly idleMs?: number | undefined;
  /**
   * Timeout of a health probe, including connecting. Up to 60,000. With 0, every probed store counts as unreachable.
   * @default 1,000
   */
  readonly livenessTimeoutMs?: number | undefined;
  /** TLS, keepalive and limits of every connection. */
  readonly channel?: ChannelOptions | undefined;
  /**
   * Maps store addresses to reachable ones. Only the TCP destination changes: `forwardTo`, `:authority` and the name that TLS verifies
   * remain as advertised. @default no mapping
   */
  readonly addressMap?: AddressMap | undefined;
}

/** `StoreRpcOptions` with the defaults filled in. */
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

/** Validates the options and fills in the defaults. @throws ConfigError for an unknown option or an invalid value */
export function resolveStoreRpcOptions(options: StoreRpcOptions = {}): StoreRpcSettings {
  checkConfigNames(options, known, { prefix: 'rpc.' });
  const settings: Record<string, unknown> = { ...defaults };
  for (const [field, value] of Object.entries(options)) if (value !== undefined) settings[field] = value;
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
