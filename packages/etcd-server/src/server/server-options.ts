import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';

/** Options of a member's etcd services. All members of a cluster should use the same values. */
export interface EtcdServiceOptions {
  /**
   * The member's election timeout in milliseconds. The minimum lease TTL is 1.5 times this, in whole seconds.
   * @default 1000
   */
  readonly electionTimeoutMs?: number | undefined;
  /** The maximum number of operations in one branch of a transaction. @default 128 */
  readonly maxTxnOps?: number | undefined;
  /** The maximum size of one write as proposed, in bytes. @default 1.5 MiB */
  readonly maxRequestBytes?: number | undefined;
  /** The maximum size of the keys and values that one request reads, in bytes. @default 512 MiB */
  readonly maxReadBytes?: number | undefined;
  /**
   * The space quota in bytes, above which puts and lease grants are rejected. A negative value means no limit.
   * @default 2 GiB
   */
  readonly quotaBytes?: number | undefined;
  /**
   * The bytes of V8's old generation that this member may use. It raises NOSPACE before its data needs more. The
   * commands set this from `--max-old-space-size`.
   * @default no limit
   */
  readonly heapLimitBytes?: number | undefined;
  /**
   * Like `heapLimitBytes`, for all memory, including the values of the memory engine. The commands set this to the
   * limit of their control group, or to the machine's memory.
   * @default no limit
   */
  readonly memoryLimitBytes?: number | undefined;
  /** The interval of progress notifications on idle watches that request them, in milliseconds. @default 600000 */
  readonly watchProgressNotifyIntervalMs?: number | undefined;
  /** The milliseconds after which an unused simple token expires. @default 300000 */
  readonly authTokenTtlMs?: number | undefined;
  /**
   * The interval at which the leader replicates the remaining TTL of leases, in milliseconds. Without checkpoints, a
   * leader change restarts every TTL. 0 disables them, as in etcd without the `LeaseCheckpoint` feature gate.
   * @default 0
   */
  readonly leaseCheckpointIntervalMs?: number | undefined;
  /**
   * Whether a call without a token is authenticated by its client certificate, as with etcd's `--client-cert-auth`.
   * @default false
   */
  readonly certificateUsers?: boolean | undefined;
  /** The bcrypt cost, from 4 to 31. The number of rounds is 2 to that power. @default 10 */
  readonly bcryptCost?: number | undefined;
}

export type ResolvedServiceOptions = {
  readonly [Name in keyof EtcdServiceOptions]-?: NonNullable<EtcdServiceOptions[Name]>;
};

/** The etcd release that this server reports, and is tested against. */
export const etcdVersion = '3.7.1';

/** The gRPC overhead that is allowed on top of the maximum request size. */
export const requestOverheadBytes = 512 * 1024;

const gib = 1024 * 1024 * 1024;

/** The range of each numeric option. `undefined` marks a boolean. */
const allowed: Readonly<Record<keyof EtcdServiceOptions, readonly [min: number, max?: number] | undefined>> = {
  electionTimeoutMs: [1],
  maxTxnOps: [0],
  maxRequestBytes: [0],
  maxReadBytes: [1024, 2 * gib],
  quotaBytes: [-Infinity],
  heapLimitBytes: [1],
  memoryLimitBytes: [1],
  watchProgressNotifyIntervalMs: [0],
  authTokenTtlMs: [0],
  leaseCheckpointIntervalMs: [0],
  certificateUsers: undefined,
  bcryptCost: [4, 31],
};

/** Validates the options and fills in the defaults. @throws ConfigError that names the option as `services.NAME` */
export function resolveServiceOptions(options: EtcdServiceOptions): ResolvedServiceOptions {
  checkServiceOptions(options);
  return {
    electionTimeoutMs: options.electionTimeoutMs ?? 1000,
    maxTxnOps: options.maxTxnOps ?? 128,
    maxRequestBytes: options.maxRequestBytes ?? 1.5 * 1024 * 1024,
    maxReadBytes: options.maxReadBytes ?? gib / 2,
    quotaBytes: options.quotaBytes === undefined || options.quotaBytes === 0 ? 2 * gib : options.quotaBytes,
    heapLimitBytes: options.heapLimitBytes ?? Infinity,
    memoryLimitBytes: options.memoryLimitBytes ?? Infinity,
    watchProgressNotifyIntervalMs: Math.max(100, options.watchProgressNotifyIntervalMs ?? 600_000),
    authTokenTtlMs: options.authTokenTtlMs ?? 300_000,
    leaseCheckpointIntervalMs: options.leaseCheckpointIntervalMs ?? 0,
    certificateUsers: options.certificateUsers ?? false,
    bcryptCost: options.bcryptCost ?? 10,
  };
}

function checkServiceOptions(options: unknown): void {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigError('services', `must be an object, got ${describeValue(options)}`);
  }
  checkConfigNames(options, allowed, { prefix: 'services.' });
  for (const [name, value] of Object.entries(options)) {
    const field = `services.${name}`;
    if (value === undefined) continue;
    const range = allowed[name as keyof EtcdServiceOptions];
    if (range === undefined) {
      if (typeof value !== 'boolean')
        throw new ConfigError(field, `must be true or false, got ${describeValue(value)}`);
      continue;
    }
    const [min, max = Infinity] = range;
    if (typeof value !== 'number' || !(value >= min && value <= max)) {
      const limits = `${min === -Infinity ? '' : ` from ${min}`}${max === Infinity ? '' : ` to ${max}`}`;
      throw new ConfigError(field, `must be a number${limits}, got ${describeValue(value)}`);
    }
  }
}
