import { concatBytes, copyBytes } from '@tikv-client/codec';
import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import { followSignals, runWithin } from '@tikv-client/runtime';
import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { OptionWarnings, checkCallOptions } from '../arguments/check-options.js';
import { EtcdError } from '../call/etcd-error.js';
import type { KeyValue } from '../kv/key-value.js';
import { compare } from '../kv/compare.js';
import { operation } from '../kv/txn.js';
import { giveUp } from '../lease/lease.js';
import type { Lease } from '../lease/lease.js';
import type { Leases } from '../lease/leases.js';
import type { MirrorDeps } from '../mirror/follower.js';
import { checkLeased, joinEmptyQueue, joinQueue, takeEtcd3Key, waitForTurn } from './claim.js';
import type { Claim } from './claim.js';
import type { ClaimOptions, Held, Leadership, Lock, LockOptions, ObserveLeaderOptions } from './lock.js';
import { observeLeader } from './observe-leader.js';

export interface ClaimsDeps extends MirrorDeps {
  readonly leases: Leases;
}

const defaultTtlSeconds = 10;

type HeldFields = Omit<Held, typeof Symbol.asyncDispose>;

interface Claimed {
  readonly key: Uint8Array;
  readonly held: HeldFields;
  readonly lease: Lease;
  readonly release: (options?: CallOptions) => Promise<void>;
}

/** One attempt to become the holder. */
interface Attempt {
  readonly key: Uint8Array;
  readonly lease: bigint;
  readonly signal: AbortSignal;
  /** Called when the attempt has to wait for another client. */
  readonly onWait: (reason?: string) => void;
}

/** Locks and elections. Each is a queue of keys, and each key has a dedicated lease. */
export class Claims {
  readonly #deps: ClaimsDeps;
  readonly #options = new OptionWarnings();

  constructor(deps: ClaimsDeps) {
    this.#deps = deps;
  }

  async lock(name: Bytes, options?: LockOptions): Promise<Lock> {
    const prefix = prefixOf(name);
    const etcd3Key = etcd3KeyOf(name, options);
    const claimed = await this.#claim(prefix, 'lock', options, async (attempt) => {
      const claim = await this.#waitInQueue(prefix, '', attempt);
      const { lease, signal, onWait } = attempt;
      if (etcd3Key !== undefined) await takeEtcd3Key(this.#deps, etcd3Key, claim, lease, signal, onWait);
      return claim;
    });
    return lockOf(claimed as Claimed);
  }

  async tryLock(name: Bytes, options?: LockOptions): Promise<Lock | undefined> {
    const prefix = prefixOf(name);
    const etcd3Key = etcd3KeyOf(name, options);
    const claimed = await this.#claim(prefix, 'tryLock', options, ({ key, lease, signal }) =>
      joinEmptyQueue(this.#deps, prefix, key, etcd3Key, lease, signal),
    );
    return claimed === undefined ? undefined : lockOf(claimed);
  }

  async campaign(name: Bytes, value: Bytes, options?: ClaimOptions): Promise<Leadership> {
    if ((options as LockOptions | undefined)?.etcd3Compatible !== undefined) {
      const advice = "omitted: to share etcd3's election NAME, campaign in 'election/NAME'";
      throw new InvalidArgumentError('options.etcd3Compatible', advice);
    }
    checkCallOptions(options, ['ttlSeconds']);
    const prefix = prefixOf(name);
    const bytes = toBytes(value, 'value');
    const claimed = await this.#claim(prefix, 'campaign', options, (attempt) =>
      this.#waitInQueue(prefix, bytes, attempt),
    );
    const { key, held, release, lease } = claimed as Claimed;
    const proclaim = async (next: Bytes, limits?: CallOptions): Promise<void> => {
      const txn = { compare: [held.held], success: [operation.put(key, next, { lease: lease.id })] };
      const { succeeded } = await this.#deps.keys.txn(txn, limits);
      if (!succeeded) throw new EtcdError({ kind: 'lockLost', message: 'this client is no longer the leader' });
    };
    return { ...held, proclaim, resign: release, [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose]() };
  }

  /** Returns the leader's key and value, or `undefined` if there is no leader. */
  async leader(name: Bytes, options?: CallOptions): Promise<KeyValue | undefined> {
    this.#options.check('leader', options);
    const first = { limit: 1, sortBy: 'createRevision' } as const;
    const prefix = prefixOf(name);
    const [leader] = (await this.#deps.keys.range({ prefix }, { ...first, ...options })).kvs;
    if (leader !== undefined) checkLeased(leader, prefix);
    return leader;
  }

  observeLeader(name: Bytes, options?: ObserveLeaderOptions): AsyncIterableIterator<KeyValue | undefined> {
    checkCallOptions(options, ['onConnectionChange']);
    const listener = options?.onConnectionChange;
    if (listener !== undefined && typeof listener !== 'function')
      throw InvalidArgumentError.of('onConnectionChange', 'a function', listener);
    return observeLeader(this.#deps, prefixOf(name), { ...options });
  }

  async #waitInQueue(prefix: Uint8Array, value: Bytes, { key, lease, signal, onWait }: Attempt): Promise<Claim> {
    const claim = await joinQueue(this.#deps, key, value, lease, signal);
    await waitForTurn(this.#deps, prefix, claim, signal, onWait);
    return claim;
  }

  /** Runs `acquire` with a new lease and key. Resolves to undefined only if `acquire` does. */
  async #claim(
    prefix: Uint8Array,
    what: 'lock' | 'tryLock' | 'campaign',
    options: ClaimOptions | undefined,
    acquire: (attempt: Attempt) => Promise<Claim | undefined>,
  ): Promise<Claimed | undefined> {
    const { ttlSeconds = defaultTtlSeconds, signal, timeoutMs } = options ?? {};
    let why = 'no member has responded';
    const onWait = (reason = 'other clients are ahead in the queue'): void => {
      why = reason;
    };
    const late = (): Error => new DeadlineExceededError({ what: `${what}: ${why}` });
    const enter = (callerSignal: AbortSignal): Promise<Claimed | undefined> =>
      this.#enter(prefix, ttlSeconds, callerSignal, (attempt) => acquire({ ...attempt, onWait }));
    // `lock` and `campaign` wait indefinitely by default.
    const call =
      what === 'tryLock' ? { isDrained: true } : { isDrained: false, isQueued: true, defaultTimeoutMs: Infinity };
    const { caller, clock } = this.#deps;
    return caller.within({ signal, timeoutMs }, call, (limits) => runWithin(enter, clock, limits, late));
  }

  async #enter(
    prefix: Uint8Array,
    ttlSeconds: number,
    callerSignal: AbortSignal,
    acquire: (attempt: Omit<Attempt, 'onWait'>) => Promise<Claim | undefined>,
  ): Promise<Claimed | undefined> {
    const lease = await this.#deps.leases.grant(ttlSeconds, { signal: callerSignal });
    const { signal, release: forget } = followSignals(callerSignal, lease.lost);
    let claim: Claim | undefined;
    try {
      const unique = this.#deps.random.below(2 ** 32).toString(16);
      const key = concatBytes(prefix, new TextEncoder().encode(`${lease.id.toString(16)}-${unique}`));
      claim = await acquire({ key, lease: lease.id, signal });
      if (claim === undefined) return undefined;
      return { key, held: this.#heldBy(claim, lease), lease, release: (limits) => lease.revoke(limits) };
    } finally {
      forget();
      // Leave the queue by revoking the lease, so that the abandoned key blocks no other client.
      if (claim === undefined) await giveUp(lease);
    }
  }

  #heldBy({ key, createRevision }: Claim, { id, lost }: Lease): HeldFields {
    const held = this.#deps.keys.prefix.bind(compare.createRevision(key, '=', createRevision));
    // A copy, because the caller owns the bytes.
    return { key: copyBytes(key), lease: id, token: createRevision, held, lost };
  }
}

function lockOf({ held, release, lease }: Claimed): Lock {
  return { ...held, unlock: release, [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose]() };
}

/** Checks a lock's options. With `etcd3Compatible`, returns the key that `etcd3` would lock. */
function etcd3KeyOf(name: Bytes, options: LockOptions | undefined): Uint8Array | undefined {
  checkCallOptions(options, ['ttlSeconds', 'etcd3Compatible']);
  const { etcd3Compatible = false } = options ?? {};
  if (typeof etcd3Compatible !== 'boolean')
    throw InvalidArgumentError.of('etcd3Compatible', 'a boolean', etcd3Compatible);
  return etcd3Compatible ? toBytes(name, 'name') : undefined;
}

function prefixOf(name: Bytes): Uint8Array {
  const bytes = toBytes(name, 'name');
  // With an empty name, the queue would consist of all keys that begin with a slash.
  if (bytes.length === 0) throw new InvalidArgumentError('name', 'at least 1 byte long');
  return concatBytes(bytes, Uint8Array.of(0x2f));
}
