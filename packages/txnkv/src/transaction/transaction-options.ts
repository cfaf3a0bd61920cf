import { InvalidArgumentError } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { CommitPolicy } from '../state/commit-policy.js';
import type { LifecycleHooks, TransactionIsolation, TransactionMode } from '../state/transaction-core.js';
import type { RequestSettings } from '../request/request-settings.js';
import { checkRequestSettings, requestSettingNames } from '../request/request-settings.js';

/** Options that `begin` and `runTransaction` share. */
export interface TransactionOptions extends RequestSettings {
  /** `'optimistic'` detects conflicts at commit. `'pessimistic'` can lock keys as it runs. @default 'optimistic' */
  readonly mode?: TransactionMode | undefined;
  /**
   * `'serializable'` makes the transaction behave as if it ran alone at one instant: the commit fails with
   * `ReadConflictError` if a key or range that it read has changed. It needs the optimistic mode. `'snapshot'` allows
   * write skew.
   * @default the client's, or `'snapshot'`
   */
  readonly isolation?: TransactionIsolation | undefined;
  /**
   * Whether `assertExists` and `assertNotExists` are checked. `'fast'` checks them where that is free, and `'strict'`
   * always does.
   * @default 'off'
   */
  readonly assertionLevel?: 'off' | 'fast' | 'strict' | undefined;
  /**
   * `'allowedOnAlmostFull'` lets the writes use the stores' reserved disk space. Use it for transactions that free
   * space. `'allowedOnAlreadyFull'` means the same, because a store that is already full accepts no write.
   * @default 'notAllowedOnFull'
   */
  readonly diskFullOpt?: 'notAllowedOnFull' | 'allowedOnAlmostFull' | 'allowedOnAlreadyFull' | undefined;
  /** Allows async commit, if the transaction is small enough. @default the client's */
  readonly asyncCommit?: boolean | undefined;
  /** Allows one-phase commit, if the transaction fits in one request. @default the client's */
  readonly onePhaseCommit?: boolean | undefined;
  /**
   * Guarantees the order of two transactions only if one has observed the other. By default, all transactions that do
   * not overlap in real time are ordered. The option saves 1PC and async commit a timestamp request.
   * @default false
   */
  readonly causalConsistency?: boolean | undefined;
  /**
   * A pessimistic transaction checks its unlocked writes for conflicts, and its inserts for existence, during the
   * prewrite instead of locking them first. This saves a request and reports conflicts later.
   * @default false
   */
  readonly checkInPrewrite?: boolean | undefined;
  /** `{ pre, post }`, called around each piece of the transaction's background work. @default none */
  readonly lifecycleHooks?: LifecycleHooks | undefined;
}

/** `TransactionOptions`, checked and filled in. */
export interface ResolvedTransactionOptions {
  readonly mode: TransactionMode;
  /** `undefined` takes the client's setting. */
  readonly isolation: TransactionIsolation | undefined;
  readonly assertionLevel: kvrpcpb.AssertionLevel;
  readonly hooks: LifecycleHooks;
  /** An `undefined` field takes the client's setting. */
  readonly policy: { readonly [name in keyof CommitPolicy]: boolean | undefined };
  readonly requests: RequestSettings;
}

const { AssertionLevel, DiskFullOpt } = kvrpcpb;
const modes = { optimistic: 'optimistic', pessimistic: 'pessimistic' } as const;
const isolations = { snapshot: 'snapshot', serializable: 'serializable' } as const;
const assertionLevels = { off: AssertionLevel.Off, fast: AssertionLevel.Fast, strict: AssertionLevel.Strict };
const diskFullOpts = {
  notAllowedOnFull: DiskFullOpt.NotAllowedOnFull,
  allowedOnAlmostFull: DiskFullOpt.AllowedOnAlmostFull,
  // Despite its name, TiKV's `AllowedOnAlreadyFull` allows less: it is rejected once most replicas are almost full.
  allowedOnAlreadyFull: DiskFullOpt.AllowedOnAlmostFull,
};

export const transactionOptionNames: readonly string[] = [
  ...requestSettingNames,
  ...([
    'mode',
    'isolation',
    'assertionLevel',
    'diskFullOpt',
    'lifecycleHooks',
    'asyncCommit',
    'onePhaseCommit',
    'causalConsistency',
    'checkInPrewrite',
  ] satisfies (keyof TransactionOptions)[]),
];

/** Validates the options and fills in the defaults. Most transactions have no options, and share one result. */
export function resolveTransactionOptions(options?: TransactionOptions): ResolvedTransactionOptions {
  return options === undefined ? defaults : resolve(options);
}

function resolve(options: TransactionOptions): ResolvedTransactionOptions {
  checkRequestSettings(options);
  const hooks: unknown = options.lifecycleHooks ?? {};
  if (typeof hooks !== 'object' || hooks === null) {
    throw new InvalidArgumentError('lifecycleHooks', 'an object with pre and post', typeof hooks);
  }
  const diskFullOpt = oneOf('diskFullOpt', options.diskFullOpt ?? 'notAllowedOnFull', diskFullOpts);
  const { priority, resourceGroup, resourceGroupTag, interceptors, context } = options;
  const { asyncCommit, onePhaseCommit, causalConsistency, checkInPrewrite } = options;
  const policy = { asyncCommit, onePhaseCommit, causalConsistency, checkInPrewrite };
  for (const [name, value] of Object.entries(policy) as [string, unknown][]) {
    if (value !== undefined && typeof value !== 'boolean') throw InvalidArgumentError.of(name, 'a boolean', value);
  }
  return {
    mode: oneOf('mode', options.mode ?? 'optimistic', modes),
    isolation: options.isolation === undefined ? undefined : oneOf('isolation', options.isolation, isolations),
    assertionLevel: oneOf('assertionLevel', options.assertionLevel ?? 'off', assertionLevels),
    hooks,
    policy,
    requests: {
      priority,
      resourceGroup,
      resourceGroupTag,
      interceptors,
      context: diskFullOpt === DiskFullOpt.NotAllowedOnFull ? context : { ...context, diskFullOpt },
    },
  };
}

/** Throws for options under which a transaction cannot be serializable. */
export function assertSerializable(mode: TransactionMode, { context }: RequestSettings): void {
  // Its locking reads see later data than its other reads.
  if (mode === 'pessimistic')
    throw InvalidArgumentError.of('isolation', "'snapshot' in a pessimistic transaction", 'serializable');
  // These make reads ignore locks.
  for (const name of ['isolationLevel', 'resolvedLocks', 'committedLocks'] as const) {
    if (context?.[name] !== undefined)
      throw new InvalidArgumentError(`context.${name}`, 'omitted in a serializable transaction');
  }
}

function oneOf<T>(name: string, value: unknown, choices: Readonly<Record<string, T>>): T {
  const found = typeof value === 'string' && Object.hasOwn(choices, value) ? choices[value] : undefined;
  if (found !== undefined) return found;
  throw InvalidArgumentError.of(name, `one of ${Object.keys(choices).join(', ')}`, value);
}

const defaults = Object.freeze(resolve({}));
