import { composeTimestamp, extractLogical, extractPhysical } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { silentLogger } from '@tikv-client/runtime';
import type { ScriptCommand } from '@tikv-client/simulator';
import { createTxnClient } from '../src/index.js';
import type { LockStatement, Transaction, TxnClient, TxnClientOptions } from '../src/index.js';
import { PercolatorModel } from './percolator-model.js';
import type { Answer, Seen } from './scripted-stores.js';
import { ScriptedStores, text } from './scripted-stores.js';

const { Op, PrewriteRequest_PessimisticAction: PessimisticAction } = kvrpcpb;

/**
 * The fault of the next request of a kind. With `fail` it never reaches its store. With `lose` it is applied, and its
 * response is lost.
 */
type Fault = 'fail' | 'lose' | 'regroup';

/**
 * A client and stores that a script drives, one command per line. A command prints the requests that the stores
 * received while it ran, and then its result. Timestamps are shown as `@` and the milliseconds since the script began.
 */
export class TxnScript {
  readonly #on: ScriptedStores;
  readonly #model: PercolatorModel;
  readonly #began: number;
  readonly #transactions = new Map<string, Transaction>();
  readonly #statements = new Map<Transaction, LockStatement>();
  readonly #faults: { readonly command: string; readonly region: bigint | undefined; readonly fault: Fault }[] = [];
  #client: TxnClient;
  /** The events of the lifecycle hooks since the last command. */
  readonly #background: string[] = [];
  /** How many requests have been printed. */
  #printed = 0;

  constructor() {
    this.#on = new ScriptedStores([], (seen) => this.#serve(seen));
    this.#model = new PercolatorModel(() => this.#on.now());
    this.#began = Math.floor(this.#on.clock.now());
    this.#client = this.#connect({});
  }

  async close(): Promise<void> {
    await this.#on.run(this.#client.close());
  }

  async perform({ name, args }: ScriptCommand): Promise<string> {
    const [first = '', ...rest] = args.positional;
    switch (name) {
      case 'regions':
        this.#on.split(...args.positional);
        return 'ok';
      case 'client':
        this.#client = this.#connect(optionsIn(args.positional));
        return 'ok';
      case 'next':
        this.#faults.push({
          command: first,
          region: args.has('region') ? args.uint('region') : undefined,
          fault: args.text('is') as Fault,
        });
        return 'ok';
      case 'begin': {
        const mode = args.flag('pessimistic') ? 'pessimistic' : 'optimistic';
        const assertionLevel = args.flag('assertions') ? 'strict' : 'off';
        const background = this.#background;
        const lifecycleHooks = {
          pre: () => background.push('background work begins'),
          post: () => {
            background.push('background work ends');
            if (args.flag('bad-hooks')) throw new Error('a hook that fails');
          },
        };
        const options = { mode, assertionLevel, causalConsistency: args.flag('causal') } as const;
        const hooked = args.flag('hooks') || args.flag('bad-hooks') ? { ...options, lifecycleHooks } : options;
        this.#transactions.set(first, await this.#on.run(this.#client.begin(hooked)));
        return 'ok';
      }
      case 'pass':
        await this.#on.run(this.#on.clock.sleep(Number(first)));
        return this.#ended('ok');
      case 'after': {
        const [what, name = ''] = rest;
        const txn = this.#transaction(name);
        this.#on.clock.setTimer(Number(first), () => void (what === 'commit' ? txn.commit() : txn.rollback()));
        return 'ok';
      }
      case 'idle':
        await this.#on.run(this.#client.backgroundIdle());
        return this.#ended('ok');
      case 'stores':
        return this.#stores();
      default:
        return this.#ended(await this.#ofTransaction(name, this.#transaction(first), rest, args));
    }
  }

  async #ofTransaction(
    name: string,
    txn: Transaction,
    words: readonly string[],
    args: ScriptCommand['args'],
  ): Promise<string> {
    const [key = '', value = ''] = words;
    switch (name) {
      case 'put':
        return this.#outcome(async () => txn.put(key, value === 'large' ? new Uint8Array(6_000_000) : value));
      case 'insert':
        return this.#outcome(async () => txn.insert(key, value));
      case 'delete':
        return this.#outcome(async () => txn.delete(key));
      case 'assert-exists':
        return this.#outcome(async () => txn.assertExists(key));
      case 'assert-absent':
        return this.#outcome(async () => txn.assertNotExists(key));
      case 'lock': {
        const options = {
          noWait: args.flag('no-wait'),
          returnValues: args.flag('values'),
          checkExistence: args.flag('existence'),
          lockOnlyIfExists: args.flag('if-exists'),
          shared: args.flag('shared'),
          ...(args.has('wait') ? { waitTimeoutMs: Number(args.uint('wait')) } : {}),
          ...(args.has('timeout') ? { timeoutMs: Number(args.uint('timeout')) } : {}),
        };
        return this.#outcome(async () => {
          const found = await txn.lockKeys(words, options);
          return found.map((one) => `${text(one.key)}${one.locked ? '' : ' unlocked'}${existence(one)}`).join(', ');
        });
      }
      case 'statement':
        return this.#outcome(async () => void this.#statements.set(txn, txn.beginStatement()));
      case 'repeat':
      case 'end':
      case 'cancel':
        return this.#outcome(async () => this.#statements.get(txn)?.[name]());
      case 'commit':
        return this.#outcome(async () => {
          const { commitTs } = await txn.commit({
            timeoutMs: args.has('timeout') ? Number(args.uint('timeout')) : undefined,
            waitUntilTs: args.has('after') ? composeTimestamp(this.#began + Number(args.uint('after')), 0) : undefined,
            acceptCommitTs: args.has('accepts') ? () => args.flag('accepts') : undefined,
            checkSchema: args.has('schema') ? () => this.#checkSchema(args.flag('schema')) : undefined,
          });
          return commitTs === undefined ? 'nothing to commit' : `committed at ${this.#at(commitTs)}`;
        });
      case 'rollback':
        return this.#outcome(async () => txn.rollback());
      case 'outcome':
        return this.#outcome(async () => (await txn.outcome()).kind);
      case 'state':
        return `${txn.state}, primary ${text(txn.primaryKey) ?? 'none'}`;
      default:
        throw new Error(`no command ${name}`);
    }
  }

  #checkSchema(isRight: boolean): void {
    if (!isRight) throw new Error('the schema has changed');
  }

  #connect(options: TxnClientOptions): TxnClient {
    const { clock, random, oracle, requester } = this.#on;
    return createTxnClient(
      { warnOnLeak: false, asyncCommit: false, onePhaseCommit: false, fairLocking: false, ...options },
      { requester, oracle, clock, random, logger: silentLogger },
    );
  }

  #transaction(name: string): Transaction {
    const txn = this.#transactions.get(name);
    if (txn === undefined) throw new Error(`no transaction ${name}`);
    return txn;
  }

  async #outcome(work: () => Promise<string | void>): Promise<string> {
    try {
      return (await this.#on.run(work())) ?? 'ok';
    } catch (error) {
      const { name, message } = error as Error;
      return name === 'Error' ? message : name;
    }
  }

  #ended(result: string): string {
    const seen = this.#on.seen.slice(this.#printed);
    this.#printed = this.#on.seen.length;
    return [...seen.map((one) => this.#shown(one)), ...this.#background.splice(0), result].join('\n');
  }

  #serve(seen: Seen): Answer {
    const index = this.#faults.findIndex(
      ({ command, region }) => command === seen.command && (region === undefined || region === seen.region),
    );
    const [fault] = index < 0 ? [] : this.#faults.splice(index, 1);
    if (fault?.fault === 'regroup') return 'regroup';
    if (fault?.fault === 'fail') return new Error(`region ${seen.region} cannot be reached`);
    const answer = this.#model.serve(seen);
    return fault?.fault === 'lose' ? new Error(`region ${seen.region} does not answer`) : answer;
  }

  #shown({ command, region, request, context }: Seen): string {
    return `${command} ${region}: ${this.#detailsOf(command, request)}${context?.isRetryRequest === true ? ', again' : ''}`;
  }

  #detailsOf(command: string, request: Seen['request']): string {
    const list = (keys: readonly Uint8Array[]): string => keys.map((key) => text(key)).join(' ');
    switch (command) {
      case 'KvPessimisticLock': {
        const { mutations, primaryLock, lockTtl, forUpdateTs, isFirstLock, waitTimeout, wakeUpMode, ...asked } =
          request as unknown as kvrpcpb.PessimisticLockRequest;
        const questions = [
          ...(asked.returnValues ? ['values'] : []),
          ...(asked.checkExistence ? ['existence'] : []),
          ...(asked.lockOnlyIfExists ? ['if they exist'] : []),
        ];
        const wanted = questions.length === 0 ? '' : ` (${questions.join(', ')})`;
        const keys = mutations.map(
          ({ key, assertion }) => `${text(key)}${assertion === kvrpcpb.Assertion.NotExist ? ' (absent)' : ''}`,
        );
        const wait = waitTimeout < 0n ? 'no wait' : `wait ${waitTimeout}`;
        const shared = mutations[0]?.op === Op.SharedPessimisticLock ? 'shared ' : '';
        const fair = wakeUpMode === kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock ? ', fair' : '';
        const first = isFirstLock ? ', first' : '';
        return `${shared}${keys.join(', ')}${wanted}; primary ${text(primaryLock)}, for update ${this.#at(forUpdateTs)}, ttl ${lockTtl}, ${wait}${first}${fair}`;
      }
      case 'KVPessimisticRollback': {
        const { keys, forUpdateTs } = request as unknown as kvrpcpb.PessimisticRollbackRequest;
        return `${list(keys)}; for update ${this.#at(forUpdateTs)}`;
      }
      case 'KvPrewrite': {
        const { mutations, primaryLock, lockTtl, txnSize, forUpdateTs, minCommitTs, pessimisticActions, ...rest } =
          request as unknown as kvrpcpb.PrewriteRequest;
        const keys = mutations.map(({ op, key, value }, index) => {
          const isLocked = pessimisticActions[index] === PessimisticAction.DO_PESSIMISTIC_CHECK;
          const shown = value.length > 100 ? `${value.length} bytes` : text(value);
          const written = value.length > 0 ? `=${shown}` : '';
          const time = rest.forUpdateTsConstraints.find((one) => one.index === index)?.expectedForUpdateTs;
          const since = time === undefined ? '' : ` at ${this.#at(time)}`;
          return `${opNames.get(op)} ${text(key)}${written}${isLocked ? ` (locked${since})` : ''}`;
        });
        const update = forUpdateTs === 0n ? '' : `, for update ${this.#at(forUpdateTs)}`;
        const size = txnSize === 2n ** 64n - 1n ? 'unknown' : txnSize;
        return `${keys.join(', ')}; primary ${text(primaryLock)}, ttl ${lockTtl}, size ${size}, min commit ${this.#at(minCommitTs)}${update}${this.#wayOf(rest)}`;
      }
      case 'KvCommit': {
        const { keys, commitVersion, commitRole, primaryKey, useAsyncCommit } =
          request as unknown as kvrpcpb.CommitRequest;
        const role = commitRole === kvrpcpb.CommitRole.Primary ? 'primary' : 'secondary to';
        return `${list(keys)}; at ${this.#at(commitVersion)}, ${role} ${text(primaryKey)}${useAsyncCommit ? ', async' : ''}`;
      }
      case 'KvBatchRollback':
        return list((request as unknown as kvrpcpb.BatchRollbackRequest).keys);
      case 'KvBatchGet': {
        const { keys, version } = request as unknown as kvrpcpb.BatchGetRequest;
        return `${list(keys)}; at ${this.#at(version)}`;
      }
      case 'KvTxnHeartBeat': {
        const { primaryLock, adviseLockTtl } = request as unknown as kvrpcpb.TxnHeartBeatRequest;
        return `${text(primaryLock)}; ttl ${adviseLockTtl}`;
      }
      case 'KvCheckTxnStatus': {
        const { primaryKey, lockTs, rollbackIfNotExist } = request as unknown as kvrpcpb.CheckTxnStatusRequest;
        return `${text(primaryKey)}; of ${this.#at(lockTs)}${rollbackIfNotExist ? ', rolls back' : ''}`;
      }
      case 'KvCheckSecondaryLocks': {
        const { keys, startVersion } = request as unknown as kvrpcpb.CheckSecondaryLocksRequest;
        return `${list(keys)}; of ${this.#at(startVersion)}`;
      }
      case 'KvResolveLock': {
        const { keys, startVersion, commitVersion } = request as unknown as kvrpcpb.ResolveLockRequest;
        const fate = commitVersion === 0n ? 'rolled back' : `committed at ${this.#at(commitVersion)}`;
        return `${keys.length === 0 ? 'all' : list(keys)}; of ${this.#at(startVersion)}, ${fate}`;
      }
      case 'GetLockWaitInfo':
        return 'all waiters';
      default:
        throw new Error(`no words for ${command}`);
    }
  }

  #wayOf({ tryOnePc, useAsyncCommit, maxCommitTs, secondaries }: Partial<kvrpcpb.PrewriteRequest>): string {
    if (tryOnePc !== true && useAsyncCommit !== true) return '';
    const others = secondaries?.length === 0 ? '' : ` with ${secondaries?.map((key) => text(key)).join(' ')}`;
    return `, ${tryOnePc === true ? 'in one phase' : `async${others}`} until ${this.#at(maxCommitTs ?? 0n)}`;
  }

  /** Locks and newest values. */
  #stores(): string {
    const locks = [...this.#model.locks].map(
      ([key, lock]) => `${key} locked${lock.isPessimistic ? ' pessimistically' : ''} by ${this.#at(lock.startTs)}`,
    );
    const values = [...this.#model.versions.keys()].map((key) => `${key}=${this.#model.value(key) ?? ''}`);
    return [...locks.toSorted(), ...values.toSorted()].join('\n') || 'empty';
  }

  #at(timestamp: bigint): string {
    if (timestamp === 0n) return '0';
    const logical = extractLogical(timestamp) - 1;
    return `@${extractPhysical(timestamp) - this.#began}${logical === 0 ? '' : `+${logical}`}`;
  }
}

/** Parses alternating names and values. */
function optionsIn(words: readonly string[]): TxnClientOptions {
  const options: Record<string, boolean | number> = {};
  for (let index = 0; index < words.length; index += 2) {
    const value = words[index + 1] ?? '';
    options[words[index] ?? ''] = value === 'true' || value === 'false' ? value === 'true' : Number(value);
  }
  return options;
}

const opNames: ReadonlyMap<kvrpcpb.Op, string> = new Map([
  [Op.Put, 'put'],
  [Op.Del, 'delete'],
  [Op.Insert, 'insert'],
  [Op.Lock, 'lock'],
  [Op.SharedLock, 'share'],
  [Op.CheckNotExists, 'check absent'],
]);

function existence({
  exists,
  value,
}: {
  readonly exists: boolean | undefined;
  readonly value: Uint8Array | undefined;
}): string {
  if (value !== undefined) return `=${text(value)}`;
  return exists === undefined ? '' : exists ? ' exists' : ' absent';
}
