import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import { keyRange } from '../store/mvcc/key-range.js';
import { Refusal } from '../store/etcd-errors.js';
import type { WatchHub } from '../store/watch/watch-hub.js';
import type { KvService } from './kv-service.js';
import type { LeaseService } from './lease-service.js';
import type { CallContext, ServedMember } from './served-member.js';

const { Compare_CompareTarget: Target, RangeRequest_SortOrder: SortOrder, RangeRequest_SortTarget: SortTarget } = rpc;
/** Seconds that a claim without a lease of its own lives. */
const defaultTtl = 60n;
/** Claims that a member remembers to have granted. */
const mostRemembered = 10_000;
const oneKey = new Uint8Array(0);

/** A key under a name that says who wants it. The oldest one has it. */
export interface Claim {
  readonly key: Uint8Array;
  readonly lease: bigint;
  /** Revision that created the key: with it a holder proves that the claim is still the same. */
  readonly revision: bigint;
  /** Header of the write that made the claim, or found it. */
  readonly header: rpc.ResponseHeader | undefined;
  /** No claim on the name was older when this one was made, or found. */
  readonly isFirst: boolean;
  /** Revision of the newest write of the key: while it is that, nobody else has asked for the claim. */
  readonly written: bigint;
}

/** What locks and elections share: claims in a row, each waiting for the one before it (etcd: `client/v3/concurrency`). */
export class Claims {
  readonly #member: ServedMember;
  readonly #kv: KvService;
  readonly #leases: LeaseService;
  readonly #hub: WatchHub;
  /** Of those that stand in line here. */
  readonly #waits = new Set<AbortController>();
  /** By key, `written` of those that were granted here: nobody waits for them any more. */
  readonly #granted = new Map<string, bigint>();
  #isStopping = false;

  constructor(member: ServedMember, kv: KvService, leases: LeaseService, hub: WatchHub) {
    this.#member = member;
    this.#kv = kv;
    this.#leases = leases;
    this.#hub = hub;
  }

  /**
   * Stands in line, or finds out that the lease does already. A lease of 0 stands for a new one. The value is the claim's from now on.
   *
   * Who asks again may have left a question behind, at a member that is cut off or does not know yet that he has gone. What he gets now must
   * not be given up there: the key is written once more, unless it is known that nobody waits for it.
   */
  async claim(name: Uint8Array, lease: bigint, value: Uint8Array, call: CallContext): Promise<Claim> {
    const held = lease === 0n ? (await this.#leases.grant({ TTL: defaultTtl, ID: 0n }, call)).ID : lease;
    const key = Buffer.concat([claimPrefix(name), Buffer.from(BigInt.asUintN(64, held).toString(16))]);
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
    // Otherwise it has just been given up.
    return succeeded ? { ...claim, written: header?.revision ?? 0n } : this.claim(name, held, value, call);
  }

  /**
   * Resolves when no older claim is left, with the header of the read that showed it. Undefined when the claim itself was lost
   * meanwhile: nobody should wait for what can no longer be had.
   */
  async waitForTurn(name: Uint8Array, claim: Claim, call: CallContext): Promise<rpc.ResponseHeader | undefined> {
    // Nothing may fail any more: whoever asks again for what he has would lose it.
    const header = claim.isFirst ? claim.header : await this.#waitBehind(name, claim, call);
    if (header !== undefined) this.#remember(claim);
    return header;
  }

  async #waitBehind(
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
      const gone = new AbortController();
      this.#waits.add(gone);
      if (this.#isStopping) this.endWaits();
      const signal = AbortSignal.any([call.signal, gone.signal]);
      try {
        await Promise.race([this.#deleted(older.key, since, signal), this.#deleted(key, since, signal)]);
      } finally {
        this.#waits.delete(gone);
        gone.abort();
      }
      if ((await this.#headerIfHeld(key, revision, call)) === undefined) return undefined;
    }
  }

  /** The member stops: whoever waits here gives up, and may wait at another one. */
  endWaits(): void {
    this.#isStopping = true;
    for (const wait of this.#waits) wait.abort(new Refusal('stopped'));
  }

  /** The oldest claim on a name. */
  async owner(name: Uint8Array, call: CallContext): Promise<rpc.RangeResponse> {
    return this.#range({ ...prefixRange(claimPrefix(name)), ...oldestFirst }, call);
  }

  /** Does something to a claim only while it is the same one. */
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

  /** The call of somebody who will wait, maybe longer than a token lasts. */
  lasting(call: CallContext): Promise<CallContext> {
    return this.#member.lasting(call);
  }

  /** Gives a claim up although its caller may be gone, unless somebody else has asked for it. */
  async abandon({ key, written }: Claim, { metadata, clientName, user }: CallContext): Promise<void> {
    const call: CallContext = { metadata, clientName, user, signal: new AbortController().signal, deadline: Infinity };
    const targetUnion = { $case: 'modRevision', modRevision: written } as const;
    const success = [{ request: { $case: 'requestDeleteRange', requestDeleteRange: { key } } } as const];
    const request = rpc.TxnRequest.fromPartial({ compare: [{ key, target: Target.MOD, targetUnion }], success });
    await this.#kv.txn(request, call).catch((error: unknown) => {
      // Its lease ends it.
      this.#member.logger.debug('failed to release a lock or election key', { error: String(error) });
    });
  }

  #remember({ key, written }: Claim): void {
    this.#granted.set(nameOf(key), written);
    const [oldest] = this.#granted.keys();
    if (this.#granted.size > mostRemembered) this.#granted.delete(oldest!);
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
          // Whether it was deleted shows by looking again.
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

/** The key that a range within a transaction has found, if it was one. */
function firstOf({ response }: rpc.ResponseOp): mvccpb.KeyValue | undefined {
  return response?.$case === 'responseRange' ? response.responseRange.kvs[0] : undefined;
}

const newestFirst = { limit: 1n, sortOrder: SortOrder.DESCEND, sortTarget: SortTarget.CREATE } as const;
const oldestFirst = { limit: 1n, sortOrder: SortOrder.ASCEND, sortTarget: SortTarget.CREATE } as const;

export function claimPrefix(name: Uint8Array): Uint8Array {
  return Buffer.concat([name, Buffer.from('/')]);
}

/** All keys that begin with a prefix that ends in `/`. */
export function prefixRange(prefix: Uint8Array): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
  const rangeEnd = Uint8Array.from(prefix);
  rangeEnd[rangeEnd.length - 1]! += 1;
  return { key: prefix, rangeEnd };
}
