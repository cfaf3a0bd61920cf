import type { KeyMode } from '@tikv-client/workloads';
import { minValueBytes } from '@tikv-client/workloads/internal';
import { z } from 'zod';
import { maxTxnOperations } from '../target/etcd/transaction-limit.js';
import { builtInWorkloads, workloadNames } from './registry.js';

const address = z.string().regex(/^(\[[0-9a-fA-F:]+\]|[^\s:,/]+):\d{1,5}$/, 'must be host:port');

const defaultAccounts = 200;

const modeChoices = ['raw', 'txn', 'both'] as const;
/** The key spaces that workloads use: raw, transactional or both. */
export type ModeChoice = (typeof modeChoices)[number];

/**
 * The Zod schema of the demo's options. `parse` applies the defaults, and rejects unknown fields and invalid
 * combinations.
 */
export const demoOptionsSchema = z
  .strictObject({
    /** The key spaces to use. @default 'both', or 'raw' with `data` or API version 1 */
    mode: z.enum(modeChoices).optional(),
    /** The names of workloads in `registry`, `bookings`, `serializable-append` or `feed`. @default a selection that fits in a minute */
    workloads: z
      .array(z.string().refine((name) => workloadNames.includes(name), `must be one of ${workloadNames.join(', ')}`))
      .min(1)
      .optional(),
    /** The number of records loaded before each YCSB workload. */
    records: z.int().min(1).max(10_000_000).default(1000),
    /** The duration of each workload. @default a share of one minute, or no limit if `operations` is set */
    durationMs: z.number().min(100).max(86_400_000).optional(),
    /** The number of operations in each workload. */
    operations: z.int().min(1).max(1_000_000_000).optional(),
    /** The size of each value, in bytes. */
    valueBytes: z.int().min(minValueBytes).max(1_048_576).default(100),
    /** The number of calls in flight at a time. */
    concurrency: z.int().min(1).max(4096).default(64),
    /** The seed for keys, operations and faults. */
    seed: z
      .int()
      .min(0)
      .max(2 ** 32 - 1)
      .default(1),
    /**
     * The names of faults in the target's catalogue. @default a selection on an embedded cluster, none on a real one
     */
    faults: z.array(z.string()).optional(),
    /** The PD addresses of a real cluster. Without them, an embedded cluster is used. */
    pd: z.array(address).min(1).optional(),
    /** The path of the CA certificates (PEM) for a real cluster with TLS. */
    ca: z.string().min(1).optional(),
    /** The path of the client certificate (PEM). */
    cert: z.string().min(1).optional(),
    /** The path of the client certificate's private key (PEM). */
    key: z.string().min(1).optional(),
    /** A shell command that starts the real server, so that faults can kill or pause it. */
    start: z.string().min(1).optional(),
    /** The path of a key-value file to load and read instead of running the workloads. */
    data: z.string().min(1).optional(),
    /** The addresses of etcd members to use instead of TiKV. An empty list starts embedded members. */
    etcd: z.array(address).optional(),
    /** TiKV's API version. @default 2 for an embedded cluster that serves both modes, otherwise 1 */
    apiVersion: z.union([z.literal(1), z.literal(2)], 'must be 1 or 2').optional(),
    /** The keyspace on a real cluster. @default 'DEFAULT' with API version 2 */
    keyspace: z.string().min(1).max(256).optional(),
    /** The number of accounts in the bank workload. */
    accounts: z.int().min(2).max(5000).default(defaultAccounts),
    /** The number of stores or members in an embedded cluster. */
    stores: z.int().min(1).max(9).default(3),
    /** The initial number of regions in an embedded TiKV cluster. */
    regions: z.int().min(1).max(1000).default(4),
    /** The number of attempts kept per workload for the checkers. Beyond it, only part of the history is checked. */
    maxHistory: z.int().min(1000).max(20_000_000).default(1_500_000),
    /** The deadline of one call, including retries, in milliseconds. */
    callTimeoutMs: z.int().min(100).max(600_000).default(15_000),
  })
  .superRefine((options, context) => {
    const reject = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [field], message });
    if ((options.cert === undefined) !== (options.key === undefined))
      reject(
        options.cert === undefined ? 'cert' : 'key',
        'the client certificate (--cert) and its key (--key) must be given together',
      );
    for (const field of ['ca', 'cert'] as const)
      if (options[field] !== undefined && !isReal(options))
        reject(field, 'needs --target with the address of a cluster');
    if (options.start !== undefined && !isReal(options))
      reject('start', 'needs --target with the address that the server will listen on');
    if (options.etcd !== undefined) {
      for (const field of ['pd', 'apiVersion', 'keyspace'] as const)
        if (options[field] !== undefined) reject(field, 'applies only to TiKV, but the target is etcd');
      if (isExplicitSelection(options.workloads) && options.workloads?.includes('feed') === true)
        reject('workloads', "feed needs TiKV's change feed, but the target is etcd");
      for (const { name, needsSerializable } of isExplicitSelection(options.workloads) ? builtInWorkloads : [])
        if (needsSerializable === true && options.workloads?.includes(name) === true)
          reject('workloads', `${name} needs the TiKV client's serializable transactions, but the target is etcd`);
      if (options.accounts > maxTxnOperations - 1 && options.accounts !== defaultAccounts)
        reject('accounts', `must be at most ${maxTxnOperations - 1} on etcd, which limits the size of a transaction`);
    }
    if (options.mode === 'both' && apiVersionOf(options) === 1) {
      reject(
        'mode',
        'both needs API version 2: under version 1, raw and transactional data must not share a cluster; choose raw or txn, or pass --api-version 2',
      );
    }
    if (options.data !== undefined && options.workloads !== undefined)
      reject('workloads', 'cannot be combined with --data');
    const modes = modesOf(options);
    const inOtherMode = (options.workloads ?? []).filter(
      (name) =>
        workloadNames.includes(name) && !builtInWorkloads.some((row) => row.name === name && modes.includes(row.mode)),
    );
    if (inOtherMode.length > 0) {
      reject('workloads', `${inOtherMode.join(', ')}: not available in mode ${modes.join()}; choose another --mode`);
    }
    if (options.keyspace === undefined || options.etcd !== undefined) return;
    if (options.pd === undefined) {
      reject('keyspace', 'needs a real cluster (--target tikv://…); the embedded cluster uses the keyspace DEFAULT');
    } else if (apiVersionOf(options) === 1) {
      reject('keyspace', 'needs --api-version 2');
    }
  });

/** The demo's options as a caller writes them, before `demoOptionsSchema` applies defaults. */
export type DemoInput = z.input<typeof demoOptionsSchema>;
/** The demo's validated options, with defaults applied. */
export type DemoOptions = z.output<typeof demoOptionsSchema>;

type Choices = Pick<DemoOptions, 'mode' | 'apiVersion' | 'pd' | 'etcd' | 'data'>;

/** Whether the options name a real cluster rather than an embedded one. */
export function isReal({ pd, etcd }: Pick<DemoOptions, 'pd' | 'etcd'>): boolean {
  return pd !== undefined || (etcd?.length ?? 0) > 0;
}

/** Returns the key spaces that the options select. */
export function modesOf({ mode, apiVersion, pd, data }: Choices): readonly KeyMode[] {
  const choice =
    mode ??
    (data !== undefined || ((pd !== undefined || apiVersion !== undefined) && apiVersion !== 2) ? 'raw' : 'both');
  return choice === 'both' ? ['raw', 'txn'] : [choice];
}

/** Returns the TiKV API version that the options specify or imply. */
export function apiVersionOf(options: Choices): 1 | 2 {
  const byDefault = options.pd === undefined && modesOf(options).length === 2 ? 2 : 1;
  return options.apiVersion ?? byDefault;
}

/** Whether workloads were chosen by name, and not by default or with `all`. */
export function isExplicitSelection(workloads: readonly string[] | undefined): boolean {
  return workloads !== undefined && workloadNames.some((name) => !workloads.includes(name));
}
