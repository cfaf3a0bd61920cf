import { ConfigError, OptionWarnings, checkConfigNames, describeValue, isRecord } from '@tikv-client/errors';
import type { EtcdServiceOptions, Passwords } from '@tikv-client/etcd-server';
import { resolveServiceOptions } from '@tikv-client/etcd-server/internal';
import type { ClientPortOptions, Retention, SignedTokens } from '@tikv-client/etcd-server/internal';
import { checkPeerUrls } from '@tikv-client/replication/internal';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { Listener, Transport } from '@tikv-client/transport';
import type { Registry } from 'prom-client';
import { parseConnectionUrl } from 'tikv-client';
import type { GarbageCollectorOptions, TikvClientDeps, TikvClientOptions } from 'tikv-client';
import { largestRequestBytes } from '../format/layout.js';
import type { TikvAccess } from '../read/tikv-access.js';
import { timingOf } from '../sequencer/timing.js';
import type { Timing } from '../sequencer/timing.js';

/** The options of a front end. All front ends of a store should use the same limits and retention. */
export interface EtcdFrontEndOptions extends Omit<ClientPortOptions, 'clientAddresses' | 'services'> {
  /** The TiKV cluster, as the options or the connection URL of `createTikvClient`. */
  readonly tikv: TikvClientOptions | string;
  /**
   * The name of the store, of letters, digits, `.`, `_` and `-`. Its data is under the prefix `etcd/NAME/`, and one
   * cluster can hold many stores.
   * @default 'default'
   */
  readonly store?: string | undefined;
  /**
   * Whether a missing store is an `EtcdStoreError`. Otherwise the front end creates an empty one. Set it once the store
   * exists, so that a wrong name or keyspace is not served.
   * @default false
   */
  readonly mustExist?: boolean | undefined;
  /** The front end's name in the member list. @default 'default' */
  readonly name?: string | undefined;
  /** The `host:port` addresses on which to serve clients. Port 0 selects a free port. @default ['127.0.0.1:0'] */
  readonly clientAddresses?: readonly string[] | undefined;
  /** The `host:port` addresses on which to serve the other front ends. @default ['127.0.0.1:0'] */
  readonly peerAddresses?: readonly string[] | undefined;
  /** The URL at which the other front ends reach this one. @default `http://` and the first peer address */
  readonly peerUrl?: string | undefined;
  /**
   * How much history automatic compaction keeps. With `false`, clients must compact, or TiKV can never collect garbage.
   * @default one hour
   */
  readonly retention?: Retention | false | undefined;
  /**
   * The options of the TiKV garbage collector that the front end runs, or `false` for none. It removes old versions in
   * the whole cluster.
   * @default {}
   */
  readonly garbageCollector?: GarbageCollectorOptions | false | undefined;
  /**
   * The memory that one write may fill with the keys that it reads or deletes, up to 128 MiB. Each key counts as its
   * size plus 512 bytes. It also limits the keys of one lease.
   * @default 64 MiB
   */
  readonly maxCommandBytes?: number | undefined;
  /** The memory that the result of one read may take, counted in the same way. @default 256 MiB */
  readonly maxReadBytes?: number | undefined;
  /**
   * The limits of the gRPC services. Here `quotaBytes` defaults to no limit, and `maxRequestBytes` is at most 5 MiB. A
   * takeover waits for three times `electionTimeoutMs`.
   */
  readonly services?: EtcdServiceOptions | undefined;
}

/** Hooks that wrap the parts of a front end. Tests use them to seed bugs. */
export interface EtcdFrontEndSeams {
  /** Returns the transactions and snapshots that the front end uses. @default those of its TiKV client */
  readonly tikv?: ((client: TikvAccess) => TikvAccess) | undefined;
}

/** The resources that a front end uses. */
export interface EtcdFrontEndDeps {
  /** Drives deadlines, leases and takeovers. @default the system's */
  readonly clock?: Clock | undefined;
  /** The source of IDs and secrets. @default the system's */
  readonly random?: Random | undefined;
  /** Receives the log lines of the front end and its TiKV client. @default none */
  readonly logger?: Logger | undefined;
  /** Accepts client connections. @default gRPC over sockets, without TLS */
  readonly clients?: Listener | undefined;
  /** Connects to the other front ends, and accepts their connections. @default gRPC over sockets, without TLS */
  readonly peers?: { readonly transport: Transport; readonly listener: Listener } | undefined;
  /** The dependencies of the TiKV client. @default this clock, random and logger */
  readonly tikv?: TikvClientDeps | undefined;
  /** Signs and verifies auth tokens, such as JWTs. @default tokens signed with a secret in the store */
  readonly signedTokens?: SignedTokens | undefined;
  /** The password hasher. @default bcrypt */
  readonly passwords?: Passwords | undefined;
  /** The registry that `/metrics` serves. The front end adds its metrics to it. @default an empty registry */
  readonly metrics?: Registry | undefined;
  /** Hooks for tests. */
  readonly seams?: EtcdFrontEndSeams | undefined;
}

/** `EtcdFrontEndOptions`, validated and with the defaults filled in. */
export interface FrontEndSettings extends ClientPortOptions {
  readonly tikv: TikvClientOptions & { readonly txn: { readonly maxKeyBytes: number } };
  readonly store: string;
  readonly mustExist: boolean;
  readonly name: string;
  readonly peerAddresses: readonly string[];
  readonly peerUrl: string | undefined;
  readonly retention: Retention | false;
  readonly garbageCollector: GarbageCollectorOptions | false;
  readonly maxCommandBytes: number;
  readonly maxReadBytes: number;
  readonly services: ReturnType<typeof resolveServiceOptions>;
  readonly timing: Timing;
}

const mib = 1024 * 1024;
/** What remains of TiKV's default `storage.max-key-size` after encoding and a keyspace prefix. */
const maxTikvKeyBytes = 7275;
const addressLists = ['clientAddresses', 'peerAddresses', 'httpAddresses', 'statusAddresses', 'keyAddresses'] as const;
const optionNames: readonly (keyof EtcdFrontEndOptions)[] = [
  ...addressLists,
  'tikv',
  'store',
  'mustExist',
  'name',
  'peerUrl',
  'retention',
  'garbageCollector',
  'maxCommandBytes',
  'maxReadBytes',
  'services',
  'clientUrls',
  'clientScheme',
  'callTimes',
  'access',
  'hasGateway',
  'maxConcurrentStreams',
];

/** @throws ConfigError */
export function resolveFrontEndOptions(options: EtcdFrontEndOptions): FrontEndSettings {
  if (!isRecord(options as unknown)) throw invalid('options', 'an object with tikv', options);
  checkConfigNames(options, optionNames);
  const { store = 'default', mustExist = false, name = 'default', peerUrl, garbageCollector = {} } = options;
  const { retention = { mode: 'periodic', ms: 3_600_000 } } = options;
  if (typeof store !== 'string' || !/^[\w.-]{1,128}$/.test(store)) {
    throw invalid('store', "1 to 128 letters, digits, '.', '_' or '-'", store);
  }
  if (typeof mustExist !== 'boolean') throw invalid('mustExist', 'a boolean', mustExist);
  if (typeof name !== 'string') throw invalid('name', 'a string', name);
  for (const list of addressLists) checkAddresses(list, options[list]);
  if (peerUrl !== undefined) checkPeerUrl(peerUrl);
  if (retention !== false) checkRetention(retention);
  const given = resolveServiceOptions(options.services ?? {});
  const readBytes = options.maxReadBytes ?? options.services?.maxReadBytes ?? 256 * mib;
  const maxReadBytes = inRange('maxReadBytes', readBytes, 1024, 2048 * mib);
  // As in etcd, a quota of 0 selects the default.
  const services = { ...given, maxReadBytes, quotaBytes: options.services?.quotaBytes || -1 };
  inRange('services.maxRequestBytes', services.maxRequestBytes, 0, largestRequestBytes);
  const timing = timingOf(services.electionTimeoutMs);
  return {
    ...options,
    tikv: tikvOptions(options.tikv, timing),
    store,
    mustExist,
    name,
    clientAddresses: options.clientAddresses ?? ['127.0.0.1:0'],
    peerAddresses: options.peerAddresses ?? ['127.0.0.1:0'],
    peerUrl,
    retention,
    garbageCollector,
    maxCommandBytes: inRange('maxCommandBytes', options.maxCommandBytes ?? 64 * mib, 1024, 128 * mib),
    maxReadBytes,
    services,
    timing,
  };
}

function tikvOptions(given: TikvClientOptions | string, timing: Timing): FrontEndSettings['tikv'] {
  if (typeof given !== 'string' && !isRecord(given as unknown)) {
    throw invalid('tikv', 'a connection URL, or an object with pd', given);
  }
  const options: TikvClientOptions = typeof given === 'string' ? parseConnectionUrl(given) : given;
  const txn = {
    timeoutMs: timing.requestMs,
    // With these limits, a batch of commands that lies in one region is usually one request, which commits in one
    // phase.
    commitBatchBytes: 2 * mib,
    commitBatchKeys: 4096,
    // Set high, so that `maxCommandBytes` is the effective limit.
    maxTxnBytes: 1024 * mib,
    snapshotCacheBytes: 4 * mib,
  };
  return { ...options, txn: { ...txn, ...options.txn, maxKeyBytes: options.txn?.maxKeyBytes ?? maxTikvKeyBytes } };
}

function checkAddresses(name: (typeof addressLists)[number], list: unknown): void {
  if (list === undefined) return;
  const mayBeEmpty = name !== 'peerAddresses';
  if (!Array.isArray(list) || list.some((one) => typeof one !== 'string') || (list.length === 0 && !mayBeEmpty)) {
    throw invalid(name, 'a list of host:port addresses', list);
  }
}

function checkPeerUrl(url: string): void {
  try {
    checkPeerUrls([url]);
  } catch {
    throw invalid('peerUrl', 'a URL such as http://10.0.0.1:2380', url);
  }
}

function checkRetention(retention: Retention): void {
  const given: { readonly mode?: unknown } = isRecord(retention as unknown) ? retention : {};
  if (given.mode !== 'periodic' && given.mode !== 'revision') {
    throw invalid('retention', "false, { mode: 'periodic', ms } or { mode: 'revision', count }", retention);
  }
  if (retention.mode === 'periodic') inRange('retention.ms', retention.ms, 1, Number.MAX_SAFE_INTEGER);
  else inRange('retention.count', retention.count, 1, Number.MAX_SAFE_INTEGER);
  const names = ['mode', retention.mode === 'periodic' ? 'ms' : 'count'];
  new OptionWarnings('The front end', 'ETCD_UNKNOWN_OPTION').check('retention', retention, names);
}

function inRange(name: string, value: unknown, min: number, max: number): number {
  if (typeof value === 'number' && value >= min && value <= max) return value;
  throw invalid(name, `a number from ${min} to ${max}`, value);
}

function invalid(name: string, wanted: string, value: unknown): ConfigError {
  return new ConfigError(name, `must be ${wanted}, got ${describeValue(value)}`);
}
