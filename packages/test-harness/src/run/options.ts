import type { KeyMode } from '@tikv-client/workloads';
import { minValueBytes } from '@tikv-client/workloads/internal';
import { z } from 'zod';
import { mostOperations } from '../target/etcd/transaction-limit.js';
import { registry, workloadNames } from './registry.js';

const address = z.string().regex(/^(\[[0-9a-fA-F:]+\]|[^\s:,/]+):\d{1,5}$/, 'must be host:port');

const usualAccounts = 200;

const modeChoices = ['raw', 'txn', 'both'] as const;
/** Which key spaces workloads use. */
export type ModeChoice = (typeof modeChoices)[number];

/** Settings of the main job. Unknown fields are refused. */
export const demoOptionsSchema = z
  .strictObject({
    /** @default both; with `pd` under API version 1, which keeps the two apart, raw */
    mode: z.enum(modeChoices).optional(),
    /** Names from the registry. @default the usual ones */
    workloads: z
      .array(z.string().refine((name) => workloadNames.includes(name), `must be of ${workloadNames.join(', ')}`))
      .min(1)
      .optional(),
    /** Records loaded before each YCSB workload. */
    records: z.int().min(1).max(10_000_000).default(1000),
    /** Length of each workload. @default what the whole has time for, or no limit where `operations` is given */
    durationMs: z.number().min(100).max(86_400_000).optional(),
    /** Operations of each workload. */
    operations: z.int().min(1).max(1_000_000_000).optional(),
    valueBytes: z.int().min(minValueBytes).max(1_048_576).default(100),
    /** Calls under way at the same time. */
    concurrency: z.int().min(1).max(4096).default(64),
    seed: z
      .int()
      .min(0)
      .max(2 ** 32 - 1)
      .default(1),
    /** Names from the target's catalogue. @default the usual ones; on a real cluster none */
    faults: z.array(z.string()).optional(),
    /** PD addresses of a real cluster; absent: an embedded one. */
    pd: z.array(address).min(1).optional(),
    /** PEM files for a real cluster that speaks TLS: its authority, and a certificate of ours with its key. */
    ca: z.string().min(1).optional(),
    cert: z.string().min(1).optional(),
    key: z.string().min(1).optional(),
    /** Line for the shell that starts the real server, so that it can be killed. */
    start: z.string().min(1).optional(),
    /** A file of keys and values, which is loaded and read instead of the workloads. */
    data: z.string().min(1).optional(),
    /** Members of an etcd, which then takes the place of TiKV; an empty list: embedded ones. */
    etcd: z.array(address).optional(),
    /** @default 2 for an embedded cluster that serves both modes, else 1 */
    apiVersion: z.union([z.literal(1), z.literal(2)], 'must be 1 or 2').optional(),
    /** Keyspace of a real cluster. @default DEFAULT with API version 2 */
    keyspace: z.string().min(1).max(256).optional(),
    /** Accounts of the bank. */
    accounts: z.int().min(2).max(5000).default(usualAccounts),
    stores: z.int().min(1).max(9).default(3),
    regions: z.int().min(1).max(1000).default(4),
    /** Attempts kept for the checkers per workload; beyond it a random part of the keys is judged. */
    maxHistory: z.int().min(1000).max(20_000_000).default(1_500_000),
    /** Whole time of one call. */
    callTimeoutMs: z.int().min(100).max(600_000).default(15_000),
  })
  .superRefine((options, context) => {
    const refuse = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [field], message });
    if ((options.cert === undefined) !== (options.key === undefined))
      refuse(options.cert === undefined ? 'cert' : 'key', 'a certificate and its key go together');
    for (const field of ['ca', 'cert'] as const)
      if (options[field] !== undefined && !isReal(options))
        refuse(field, 'needs --target with the address of a cluster');
    if (options.start !== undefined && !isReal(options))
      refuse('start', 'needs --target with the address at which the server will answer');
    if (options.etcd !== undefined) {
      for (const field of ['pd', 'apiVersion', 'keyspace'] as const)
        if (options[field] !== undefined) refuse(field, 'is for TiKV, and etcd was chosen');
      if (options.accounts > mostOperations - 1 && options.accounts !== usualAccounts)
        refuse('accounts', `must be at most ${mostOperations - 1} on etcd, which takes no larger transactions`);
    }
    if (options.mode === 'both' && apiVersionOf(options) === 1) {
      refuse(
        'mode',
        'both needs API version 2: under version 1 raw and transactional data must not meet in one cluster; choose raw or txn, or give --api-version 2',
      );
    }
    if (options.data !== undefined && options.workloads !== undefined)
      refuse('workloads', 'has no meaning with --data, whose records are read');
    const modes = modesOf(options);
    const elsewhere = (options.workloads ?? []).filter(
      (name) => workloadNames.includes(name) && !registry.some((row) => row.name === name && modes.includes(row.mode)),
    );
    if (elsewhere.length > 0) {
      refuse('workloads', `${elsewhere.join(', ')}: not in mode ${modes.join()}; choose another --mode`);
    }
    if (options.keyspace === undefined || options.etcd !== undefined) return;
    if (options.pd === undefined) {
      refuse('keyspace', 'needs --pd: the embedded cluster has the keyspace DEFAULT');
    } else if (apiVersionOf(options) === 1) {
      refuse('keyspace', 'needs --api-version 2');
    }
  });

export type DemoInput = z.input<typeof demoOptionsSchema>;
export type DemoOptions = z.output<typeof demoOptionsSchema>;

type Choices = Pick<DemoOptions, 'mode' | 'apiVersion' | 'pd' | 'etcd' | 'data'>;

/** It runs somewhere else, and belongs to somebody. */
export function isReal({ pd, etcd }: Pick<DemoOptions, 'pd' | 'etcd'>): boolean {
  return pd !== undefined || (etcd?.length ?? 0) > 0;
}

/** Which modes run. */
export function modesOf({ mode, apiVersion, pd, data }: Choices): readonly KeyMode[] {
  const choice =
    mode ??
    (data !== undefined || ((pd !== undefined || apiVersion !== undefined) && apiVersion !== 2) ? 'raw' : 'both');
  return choice === 'both' ? ['raw', 'txn'] : [choice];
}

/** The API version of the cluster. */
export function apiVersionOf(options: Choices): 1 | 2 {
  const byDefault = options.pd === undefined && modesOf(options).length === 2 ? 2 : 1;
  return options.apiVersion ?? byDefault;
}
