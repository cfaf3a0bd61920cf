import { TikvError } from './tikv-error.js';
import type { TikvErrorOptions } from './tikv-error.js';

/**
 * The kind of a `PdError`: a `pdpb.ErrorType` from PD's response header, or a failure that the client detected itself.
 */
export type PdErrorKind =
  | 'unknown'
  | 'notBootstrapped'
  | 'storeTombstone'
  | 'alreadyBootstrapped'
  | 'incompatibleVersion'
  | 'regionNotFound'
  | 'globalConfigNotFound'
  | 'duplicatedEntry'
  | 'entryNotFound'
  | 'invalidValue'
  | 'regionsNotContainAllKeyRange'
  | 'dataCompacted'
  | 'noLeader'
  | 'notLeader'
  | 'unreachable'
  | 'unimplemented'
  | 'malformedResponse';

/** Constructor fields of `PdError`. */
export interface PdErrorFields {
  readonly kind: PdErrorKind;
  readonly message: string;
  /** The PD member that returned the error or was unreachable. */
  readonly endpoint?: string | undefined;
}

/** PD rejected a request or was unreachable. Any call that needs PD can throw it. */
export class PdError extends TikvError {
  static readonly codes = ['PD'] as const;
  static {
    this.prototype.name = 'PdError';
  }
  declare readonly code: 'PD';
  readonly kind: PdErrorKind;
  /** The message without the member's address. */
  readonly text: string;
  readonly endpoint: string | undefined;

  constructor(fields: PdErrorFields, options?: TikvErrorOptions) {
    super('PD', `PD${fields.endpoint === undefined ? '' : ` ${fields.endpoint}`}: ${fields.message}`, options);
    this.kind = fields.kind;
    this.text = fields.message;
    this.endpoint = fields.endpoint;
  }
}

/** A server belongs to an unexpected cluster, or two endpoints belong to different clusters. It is never retried. */
export class ClusterMismatchError extends TikvError {
  static readonly codes = ['CLUSTER_MISMATCH'] as const;
  static {
    this.prototype.name = 'ClusterMismatchError';
  }
  declare readonly code: 'CLUSTER_MISMATCH';
  readonly expected: bigint;
  readonly actual: bigint;
  readonly endpoint: string | undefined;

  constructor(fields: { expected: bigint; actual: bigint; endpoint?: string | undefined }, options?: TikvErrorOptions) {
    const where = fields.endpoint === undefined ? '' : ` at ${fields.endpoint}`;
    super(
      'CLUSTER_MISMATCH',
      `mismatch cluster id${where}: expected ${fields.expected}, got ${fields.actual}`,
      options,
    );
    this.expected = fields.expected;
    this.actual = fields.actual;
    this.endpoint = fields.endpoint;
  }
}

/**
 * PD issued a timestamp that is not above the previous one, which would put data at risk. `PdClient.getTimestamp`
 * throws it.
 */
export class TimestampFallbackError extends TikvError {
  static readonly codes = ['TIMESTAMP_FALLBACK'] as const;
  static {
    this.prototype.name = 'TimestampFallbackError';
  }
  declare readonly code: 'TIMESTAMP_FALLBACK';
  readonly previous: bigint;
  readonly received: bigint;

  constructor(previous: bigint, received: bigint, options?: TikvErrorOptions) {
    super('TIMESTAMP_FALLBACK', `timestamp fallback: ${received} is not above ${previous}`, options);
    this.previous = previous;
    this.received = received;
  }
}

/** A store's response had no body. The request may have been applied. */
export class BodyMissingError extends TikvError {
  static readonly codes = ['BODY_MISSING'] as const;
  static {
    this.prototype.name = 'BodyMissingError';
  }
  declare readonly code: 'BODY_MISSING';
  readonly command: string;
  readonly address: string | undefined;

  constructor(command: string, address?: string, options?: TikvErrorOptions) {
    super(
      'BODY_MISSING',
      `response body is missing: ${command}${address === undefined ? '' : ` from ${address}`}`,
      options,
    );
    this.command = command;
    this.address = address;
  }
}

/** The kind of a TiKV region error, named after the field of `errorpb.Error` that is set. */
export type RegionErrorKind =
  | 'notLeader'
  | 'regionNotFound'
  | 'keyNotInRegion'
  | 'epochNotMatch'
  | 'serverIsBusy'
  | 'staleCommand'
  | 'storeNotMatch'
  | 'raftEntryTooLarge'
  | 'maxTimestampNotSynced'
  | 'readIndexNotReady'
  | 'proposalInMergingMode'
  | 'dataIsNotReady'
  | 'regionNotInitialized'
  | 'diskFull'
  | 'recoveryInProgress'
  | 'flashbackInProgress'
  | 'flashbackNotPrepared'
  | 'isWitness'
  | 'mismatchPeerId'
  | 'bucketVersionNotMatch'
  | 'undeterminedResult'
  | 'deadlineExceeded'
  | 'invalidMaxTsUpdate'
  | 'unknown';

/** Constructor fields of `RegionError`. */
export interface RegionErrorFields {
  readonly kind: RegionErrorKind;
  readonly message: string;
  readonly regionId?: bigint | undefined;
  readonly storeId?: bigint | undefined;
}

/**
 * A region could not serve a request. Most region errors are retried, and appear only as the reason of a failed
 * attempt. The few kinds that a retry cannot fix are thrown.
 */
export class RegionError extends TikvError {
  static readonly codes = ['REGION'] as const;
  static {
    this.prototype.name = 'RegionError';
  }
  declare readonly code: 'REGION';
  readonly kind: RegionErrorKind;
  readonly regionId: bigint | undefined;
  readonly storeId: bigint | undefined;

  constructor(fields: RegionErrorFields, options?: TikvErrorOptions) {
    const region = fields.regionId === undefined ? '' : ` in region ${fields.regionId}`;
    const store = fields.storeId === undefined ? '' : ` on store ${fields.storeId}`;
    super('REGION', `${fields.kind}${region}${store}: ${fields.message}`, { trace: false, ...options });
    this.kind = fields.kind;
    this.regionId = fields.regionId;
    this.storeId = fields.storeId;
  }
}

/** A store that holds a replica of a region, and the reason why it did not serve a request. */
export interface ReplicaProblem {
  readonly storeId: bigint;
  /** The store's address. Empty if it is not known yet. */
  readonly address: string;
  /** The reason, such as `cannot be reached: connect ECONNREFUSED 10.0.0.5:20160`. */
  readonly problem: string;
}

/**
 * The client could not get any replica of a region to serve a request. The client creates this error itself, before it
 * reloads the region. It appears in `attempts` and as a `cause`.
 */
export class RegionUnavailableError extends TikvError {
  static readonly codes = ['REGION_UNAVAILABLE'] as const;
  static {
    this.prototype.name = 'RegionUnavailableError';
  }
  declare readonly code: 'REGION_UNAVAILABLE';
  readonly regionId: bigint;
  readonly replicas: readonly ReplicaProblem[];

  constructor(regionId: bigint, replicas: readonly ReplicaProblem[], options?: TikvErrorOptions) {
    const problems = replicas.map(({ storeId, address, problem }) => {
      return `store ${storeId}${address === '' ? '' : ` at ${address}`} ${problem}`;
    });
    super('REGION_UNAVAILABLE', `no store serves region ${regionId}: ${problems.join('; ')}`, {
      trace: false,
      ...options,
    });
    this.regionId = regionId;
    this.replicas = replicas;
  }
}

/** The limit of requests in flight to one store was reached. The request was not sent and is not retried. */
export class StoreLimitError extends TikvError {
  static readonly codes = ['STORE_LIMIT'] as const;
  static {
    this.prototype.name = 'StoreLimitError';
  }
  declare readonly code: 'STORE_LIMIT';
  readonly address: string;
  readonly limit: number;

  constructor(address: string, limit: number, options?: TikvErrorOptions) {
    super('STORE_LIMIT', `the limit of ${limit} requests in flight to ${address} is reached`, options);
    this.address = address;
    this.limit = limit;
  }
}

/**
 * A resource group has used up its request units and will not get enough in time. The request was not sent and is not
 * retried.
 */
export class ThrottledError extends TikvError {
  static readonly codes = ['THROTTLED'] as const;
  static {
    this.prototype.name = 'ThrottledError';
  }
  declare readonly code: 'THROTTLED';
  readonly resourceGroup: string;
  /** Request units that are charged before the request is sent. */
  readonly units: number;

  constructor(resourceGroup: string, units: number, options?: TikvErrorOptions) {
    const message = `resource group ${resourceGroup} is out of request units and will not get the ${Math.ceil(units)} needed in time`;
    super('THROTTLED', message, options);
    this.resourceGroup = resourceGroup;
    this.units = units;
  }
}

/** Constructor fields of `ServerError`. */
export interface ServerErrorFields {
  readonly message: string;
  readonly command?: string | undefined;
  readonly address?: string | undefined;
}

/** A store returned an error message that a retry cannot fix. The raw and transactional clients throw it. */
export class ServerError extends TikvError {
  static readonly codes = ['SERVER'] as const;
  static {
    this.prototype.name = 'ServerError';
  }
  declare readonly code: 'SERVER';
  /** The store's message, without added context. */
  readonly text: string;
  readonly command: string | undefined;
  readonly address: string | undefined;

  constructor(fields: ServerErrorFields, options?: TikvErrorOptions) {
    const what = fields.command === undefined ? '' : `${fields.command}: `;
    super('SERVER', `${what}${fields.message}`, options);
    this.text = fields.message;
    this.command = fields.command;
    this.address = fields.address;
  }
}
