import { concatBytes, copyBytes } from '@tikv-client/codec';
import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import { followSignals, runWithin } from '@tikv-client/runtime';
import type { CallOptions, Clock, Random } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import { checkCallOptions } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import type { KeyValue } from '../kv/key-value.js';
import { compare } from '../kv/compare.js';
import { operation } from '../kv/txn.js';
import type { Lease } from '../lease/lease.js';
import type { Leases } from '../lease/leases.js';
import { checkLeased, enterLine, waitForTurn } from './claim.js';
import type { Claim, ClaimDeps } from './claim.js';
import type { ClaimOptions, Held, Leadership, Lock } from './lock.js';

export interface ClaimsDeps extends ClaimDeps {
  readonly caller: EtcdCaller;
  readonly leases: Leases;
  readonly clock: Clock;
  readonly random: Random;
}

const defaultTtlSeconds = 10;

type HeldFields = Omit<Held, typeof Symbol.asyncDispose>;

interface Claimed {
  readonly key: Uint8Array;
  readonly held: HeldFields;
  readonly lease: Lease;
  readonly release: (options?: CallOptions) => Promise<void>;
}

/** Locks and elections: lines of keys, each under a lease of its own. */
export class Claims {
  readonly #deps: ClaimsDeps;

  constructor(deps: ClaimsDeps) {
    this.#deps = deps;
  }

  async lock(name: Bytes, options?: ClaimOptions): Promise<Lock> {
    const { held, release, lease } = await this.#claim(name, '', 'lock', options);
    return { ...held, unlock: release, [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose]() };
  }

  async campaign(name: Bytes, value: Bytes, options?: ClaimOptions): Promise<Leadership> {
    const { key, held, release, lease } = await this.#claim(name, value, 'campaign', options);
    const proclaim = async (next: Bytes, limits?: CallOptions): Promise<void> => {
      const txn = { compare: [held.held], success: [operation.put(key, next, { lease: lease.id })] };
      const { succeeded } = await this.#deps.keys.txn(txn, limits);
      if (!succeeded) throw new EtcdError({ kind: 'lockLost', message: 'this client is no longer the leader' });
    };
    return { ...held, proclaim, resign: release, [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose]() };
  }

  /** The leader's key and value; undefined while nobody leads. */
  async leader(name: Bytes, options?: CallOptions): Promise<KeyValue | undefined> {
    const first = { limit: 1, sortBy: 'createRevision' } as const;
    const prefix = prefixOf(name);
    const [leader] = (await this.#deps.keys.range({ prefix }, { ...first, ...options })).kvs;
    if (leader !== undefined) checkLeased(leader, prefix);
    return leader;
  }

  async #claim(
    name: Bytes,
    value: Bytes,
    what: 'lock' | 'campaign',
    options: ClaimOptions | undefined,
  ): Promise<Claimed> {
    checkCallOptions(options, ['ttlSeconds']);
    const prefix = prefixOf(name);
    const { ttlSeconds = defaultTtlSeconds, ...call } = options ?? {};
    let why = 'no member has responded';
    const onWait = (): void => {
      why = 'other clients are ahead in the queue';
    };
    const late = (): Error => new DeadlineExceededError({ what: `${what}: ${why}` });
    // Who waits in line waits as long as it takes, unless told otherwise.
    return this.#deps.caller.within(
      call,
      (limits) =>
        runWithin((signal) => this.#enter(prefix, value, ttlSeconds, signal, onWait), this.#deps.clock, limits, late),
      Infinity,
    );
  }

  async #enter(
    prefix: Uint8Array,
    value: Bytes,
    ttlSeconds: number,
    asked: AbortSignal,
    onWait: () => void,
  ): Promise<Claimed> {
    const lease = await this.#deps.leases.grant(ttlSeconds, { signal: asked });
    const { signal, release: forget } = followSignals(asked, lease.lost);
    try {
      const unique = this.#deps.random.below(2 ** 32).toString(16);
      const key = concatBytes(prefix, new TextEncoder().encode(`${lease.id.toString(16)}-${unique}`));
      const claim = await enterLine(this.#deps, key, value, lease.id, signal);
      await waitForTurn(this.#deps, prefix, claim, signal, onWait);
      return { key, held: heldBy(claim, lease), lease, release: (limits) => lease.revoke(limits) };
    } catch (error) {
      // Out of the line, so that nobody waits for a claim that nobody wants. What fails here ends with the lease.
      void lease.revoke().catch(() => {});
      throw error;
    } finally {
      forget();
    }
  }
}

function heldBy({ key, createRevision }: Claim, { lost }: Lease): HeldFields {
  // The caller may do with its copy what it likes.
  return { key: copyBytes(key), token: createRevision, held: compare.createRevision(key, '=', createRevision), lost };
}

function prefixOf(name: Bytes): Uint8Array {
  const bytes = toBytes(name, 'name');
  // Without a name it would be a line of all keys that begin with a slash.
  if (bytes.length === 0) throw new InvalidArgumentError('name', 'at least 1 byte long');
  return concatBytes(bytes, Uint8Array.of(0x2f));
}
