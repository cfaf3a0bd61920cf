import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import { keyRange } from '../store/mvcc/key-range.js';
import { Refusal } from '../store/etcd-errors.js';
import type { WatchHub } from '../store/watch/watch-hub.js';
import { leftBehindError } from './gate.js';
import type { KvService } from './kv-service.js';
import type { LeaseService } from './lease-service.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';

const { Compare_CompareTarget: Target, RangeRequest_SortOrder: SortOrder, RangeRequest_SortTarget: SortTarget } = rpc;
/** The TTL in seconds of the lease that is granted for a request that names no lease. */
const defaultTtl = 60n;
/** The maximum size of `#granted`. */
const maxGranted = 10_000;
const oneKey = new Uint8Array(0);

/** A contender's key under a lock or election name. The claim with the oldest create revision is the holder. */
export interface Claim {
  readonly key: Uint8Array;
  readonly lease: bigint;
  /** The key's create revision, which identifies this claim across writes. */
  readonly revision: bigint;
  /** The header of the transaction that created or found the claim. */
  readonly header: rpc.ResponseHeader | undefined;
  /** Whether it was the oldest claim when it was created or found. */
  readonly isFirst: boolean;
  /** The key's mod revision. While that is unchanged, no other request has taken over the claim. */
  readonly written: bigint;
}

/**
 * The queue behind locks and elections, in which each claim waits for its predecessor (etcd: `client/v3/concurrency`).
 */
export class Claims {
  readonly #member: ServedMember;
  readonly #kv: KvService;
  readonly #leases: LeaseService;
  readonly #hub: WatchHub;
  /** One controller per request that is waiting on this member. */
  readonly #waits = new Set<AbortController>();
  /** The `written` revision of recently granted claims, by key. No request waits for these any more. */
  readonly #granted = new Map<string, bigint>();
  #isStopping = false;

  constructor(member: ServedMember, kv: KvService, leases: LeaseService, hub: WatchHub) {
    this.#member = member;
    this.#kv = kv;
    this.#leases = leases;
    this.#hub = hub;
  }

  /**
   * Creates the lease's claim, or finds its existing one, and sets the claim's value. A lease of 0 grants a new lease.
   *
   * A retrying client may have left an earlier request on a member that is partitioned or has not noticed the
   * disconnect. That member must not release the claim that the client gets now. An existing key is therefore written
   * again: its mod revision changes, which makes the earlier request's `abandon` a no-op. The write is skipped if the
   * value is the same and this member has already granted the claim, because then no earlier request is waiting.
   */
  async claim(name: Uint8Array, lease: bigint, value: Uint8Array, call: CallContext): Promise<Claim> {
    const held = lease === 0n ? (await this.#leases.grant({ TTL: defaultTtl, ID: 0n }, call)).ID : lease;
    // A negative ID keeps its sign, as in the keys of clientv3's `Mutex` and `Election`.
    const key = Buffer.concat([claimPrefix(name), Buffer.from(held.toString(16))]);
    const oldest = {
      $case: 'requestRange',
      requestRange: { ...prefixRange(claimPrefix(name)), ...oldestFirst },
    } as const;
    const response = await this.#kv.txn(
      rpc.TxnRequest.fromPartial({
        compare: [{ key, target: Target.CREATE, targetUnion: { $case: 'createRevision', createRevision: 0n } }],
        success: [{ request: { $case: 'requestPut', requestPut: { key, value, lease: held } } }, { request: oldest }],
        failure: [{ request: { $case: 'requestRange', requestRange: { key } } }, { request: oldest }],
      }),
      call,
    );
    const [found, owner] = response.responses.map(firstOf);
    const revision = found?.createRevision ?? response.header?.revision ?? 0n;
    const claim = { key, lease: held, revision, header: response.header, isFirst: owner?.createRevision === revision };
    if (found === undefined) return { ...claim, written: revision };
    const isKnown = this.#granted.get(nameOf(key)) === found.modRevision;
    if (isKnown && Buffer.compare(found.value, value) === 0) return { ...claim, written: found.modRevision };
    const requestPut = { key, value, lease: held, prevKv: false, ignoreValue: false, ignoreLease: false };
    const { header, succeeded } = await this.ifHeld(claim, { $case: 'requestPut', requestPut }, call);
    // If the put failed, the claim was released in the meantime.
    return succeeded ? { ...claim, written: header?.revision ?? 0n } : this.claim(name, held, value, call);
  }

  /**
   * Waits until no older claim is left, and resolves with the header of the read that showed this. Resolves with
   * `undefined` if the claim itself was deleted, because it can then never be granted.
   */
  async waitForTurn(name: Uint8Array, claim: Claim, call: CallContext): Promise<rpc.ResponseHeader | undefined> {
    // The oldest claim needs no further read. If such a read failed, the claim would be abandoned, and a holder that
    // only repeated its request would lose the lock.
    const header = claim.isFirst ? claim.header : await this.#waitForOlderClaims(name, claim, call);
    if (header !== undefined) this.#remember(claim);
    return header;
  }

  async #waitForOlderClaims(
    name: Uint8Array,
    { key, revision }: Claim,
    call: CallContext,
  ): Promise<rpc.ResponseHeader | undefined> {
    for (;;) {
      const before = await this.#range(
        { ...prefixRange(claimPrefix(name)), ...newestFirst, maxCreateRevision: revision - 1n },
        call,
      );
      const [older] = before.kvs;
      if (older === undefined) return this.#headerIfHeld(key, revision, call);
      const since = before.header?.revision ?? 0n;
      const wait = new AbortController();
      this.#waits.add(wait);
      if (this.#isStopping) this.endWaits();
      const signal = AbortSignal.any([call.signal, wait.signal]);
      try {
        await Promise.race([this.#deleted(older.key, since, signal), this.#deleted(key, since, signal)]);
      } finally {
        this.#waits.delete(wait);
        wait.abort();
      }
      if ((await this.#headerIfHeld(key, revision, call)) === undefined) return undefined;
    }
  }

  /** Fails all waiters at shutdown, so that their clients can wait on another member. */
  endWaits(): void {
    this.#isStopping = true;
    this.failWaits(new Refusal('stopped'));
  }

  /** Fails the current waiters. */
  failWaits(reason: Error): void {
    for (const wait of this.#waits) wait.abort(reason);
  }

  /** Reads the oldest claim on a name. */
  async owner(name: Uint8Array, call: CallContext): Promise<rpc.RangeResponse> {
    return this.#range({ ...prefixRange(claimPrefix(name)), ...oldestFirst }, call);
  }

  /** Runs a request only if the claim's key still has the same create revision. */
  async ifHeld(
    { key, revision }: Pick<Claim, 'key' | 'revision'>,
    request: NonNullable<rpc.RequestOp['request']>,
    call: CallContext,
  ): Promise<rpc.TxnResponse> {
    const compare = {
      key,
      target: Target.CREATE,
      targetUnion: { $case: 'createRevision', createRevision: revision },
    } as const;
    return this.#kv.txn(rpc.TxnRequest.fromPartial({ compare: [compare], success: [{ request }] }), call);
  }

  /** Pins the user of a call that may wait longer than its token is valid. */
  lasting(call: CallContext): Promise<CallContext> {
    return this.#member.lasting(call);
  }

  /** Deletes a claim, even if the call was cancelled or its password has changed, unless another request has rewritten it. */
  async abandon({ key, written }: Claim, { metadata, clientName, user }: CallContext): Promise<void> {
    const call: CallContext = { metadata, clientName, user, signal: new AbortController().signal, deadline: Infinity };
    const targetUnion = { $case: 'modRevision', modRevision: written } as const;
    const success = [{ request: { $case: 'requestDeleteRange', requestDeleteRange: { key } } } as const];
    const request = rpc.TxnRequest.fromPartial({ compare: [{ key, target: Target.MOD, targetUnion }], success });
    const deleted = this.#kv.txn(request, call).catch((error: unknown) => {
      // The key will expire with its lease.
      this.#member.logger.debug('failed to release a lock or election key', { error: String(error) });
    });
    // A member that is left behind cannot apply the delete. A late delete is safe, because a retry rewrites the claim.
    if (leftBehindError(this.#member) === undefined) await deleted;
  }

  #remember({ key, written }: Claim): void {
    this.#granted.set(nameOf(key), written);
    const [oldest] = this.#granted.keys();
    if (this.#granted.size > maxGranted) this.#granted.delete(oldest!);
  }

  async #headerIfHeld(key: Uint8Array, revision: bigint, call: CallContext): Promise<rpc.ResponseHeader | undefined> {
    const { header, kvs } = await this.#range({ key }, call);
    return kvs[0]?.createRevision === revision ? header : undefined;
  }

  #range(request: Partial<rpc.RangeRequest>, call: CallContext): Promise<rpc.RangeResponse> {
    return this.#kv.range(rpc.RangeRequest.fromPartial(request), call);
  }

  /** Resolves when a key is deleted at a revision or later. */
  #deleted(key: Uint8Array, since: bigint, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const options = {
        range: keyRange(key, oneKey),
        startRevision: Number(since),
        withoutPuts: true,
        withoutDeletes: false,
      };
      const end = (finish: () => void): void => {
        signal.removeEventListener('abort', abort);
        this.#hub.cancel(watcher);
        finish();
      };
      const abort = (): void => end(() => reject(signal.reason as Error));
      const watcher = this.#hub.watch(
        options,
        {
          isBlocked: false,
          sendEvents: () => end(resolve),
          // The caller reads the key again to find out whether it was deleted.
          sendCompacted: () => end(resolve),
          sendFailure: (_watcher, error) => end(() => reject(error as Error)),
          caughtUp: () => undefined,
        },
        this.#member.store.state.keys.revision,
      );
      if (signal.aborted) abort();
      else signal.addEventListener('abort', abort);
    });
  }
}

function nameOf(key: Uint8Array): string {
  return Buffer.from(key).toString('latin1');
}

/** Returns the first key-value of a transaction's range response. */
function firstOf({ response }: rpc.ResponseOp): mvccpb.KeyValue | undefined {
  return response?.$case === 'responseRange' ? response.responseRange.kvs[0] : undefined;
}

const newestFirst = { limit: 1n, sortOrder: SortOrder.DESCEND, sortTarget: SortTarget.CREATE } as const;
const oldestFirst = { limit: 1n, sortOrder: SortOrder.ASCEND, sortTarget: SortTarget.CREATE } as const;

export function claimPrefix(name: Uint8Array): Uint8Array {
  return Buffer.concat([name, Buffer.from('/')]);
}

/** Returns the range of all keys with a prefix, which must end in `/`. */
export function prefixRange(prefix: Uint8Array): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
  const rangeEnd = Uint8Array.from(prefix);
  rangeEnd[rangeEnd.length - 1]! += 1;
  return { key: prefix, rangeEnd };
}
