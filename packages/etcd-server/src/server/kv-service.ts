import type { Awaitable } from '@tikv-client/engine';
import { kvMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers } from '@tikv-client/transport';
import type { ReadPermissions } from '../store/served-store.js';
import type { StoredDeletion, StoredResponse, StoredTxn } from '../store/apply/stored-response.js';
import { putCost, txnCost } from '../store/apply/quota-cost.js';
import { isReadOnly, isSerializable } from '../store/apply/txn.js';
import type { Caller } from '../store/auth/auth-table.js';
import { continueWith } from '../store/continue-with.js';
import { hasDefaultOrder, hasRevisionFilters } from '../store/mvcc/range-read.js';
import type { StoredRange } from '../store/mvcc/stored-range.js';
import { Refusal } from '../store/etcd-errors.js';
import type { CallContext } from './call-context.js';
import type { Gate } from './gate.js';
import type { Quota } from './quota.js';
import { encodePutResponse } from './encode-header.js';
import { encodeResponse } from './encode-response.js';
import { RangeStream } from './range-stream.js';
import { ReadMemory } from './read-memory.js';
import { ReadTurns } from './read-turns.js';
import { command } from './served-member.js';
import type { ServedMember } from './served-member.js';
import { checkDeleteRequest, checkPutRequest, checkRangeRequest, checkTxnRequest } from './txn-limits.js';

/** `Put` with a faster encoder for the usual response, which has only a header. */
const putMethod = {
  ...kvMethods.Put,
  response: {
    ...kvMethods.Put.response,
    encode: (response: rpc.PutResponse): Uint8Array =>
      response.header !== undefined && response.prevKv === undefined
        ? encodePutResponse(response.header)
        : kvMethods.Put.response.encode(response),
  },
};

/** The `etcdserverpb.KV` service. The lock and election services are built on it. */
export class KvService {
  readonly #member: ServedMember;
  readonly #quota: Quota;
  readonly #turns: ReadTurns;
  readonly #reads: ReadMemory;

  constructor(member: ServedMember, quota: Quota) {
    this.#member = member;
    this.#quota = quota;
    this.#turns = new ReadTurns(member.clock);
    this.#reads = new ReadMemory(member.options, member.store, this.#turns);
  }

  handlers(gate: Gate): Required<Pick<Handlers, 'unary' | 'stream'>> {
    return {
      unary: {
        ...gate.encoded(kvMethods.Range, (request, call) => this.#rangeBytes(request, call), {
          onLearner: ({ serializable }) => serializable,
        }),
        ...gate.unary(putMethod, (request, call) => this.put(request, call)),
        ...gate.encoded(kvMethods.DeleteRange, (request, call) => this.#deleteBytes(request, call)),
        ...gate.encoded(kvMethods.Txn, (request, call) => this.#txnBytes(request, call)),
        ...gate.unary(kvMethods.Compact, (request, call) => this.compact(request, call)),
      },
      stream: gate.stream(kvMethods.RangeStream, (stream, call) => {
        const ranges = new RangeStream(stream, this.#member, () => this.#turns.next());
        return {
          onMessage: (request) => {
            void this.#startStream(request, call, ranges).catch((error: unknown) => stream.fail(error));
          },
          onDrain: () => ranges.drained(),
          onClose: () => ranges.close(),
        };
      }),
    };
  }

  async range(request: rpc.RangeRequest, call: CallContext): Promise<rpc.RangeResponse> {
    return decodeCopy(kvMethods.Range.response, await this.#rangeBytes(request, call));
  }

  async #rangeBytes(request: rpc.RangeRequest, call: CallContext): Promise<Uint8Array> {
    checkRangeRequest(request);
    if (!request.serializable) await this.#member.linearize(call);
    return this.#reads.run(call, (scope) => {
      let hasWaited = false;
      const read = (): Awaitable<StoredRange> => {
        if (hasWaited) call.signal.throwIfAborted();
        return this.#member.store.rangeRecords(request, scope.nextTurn, scope);
      };
      const found = this.#read(call, (caller, permission) => {
        permission.range(caller, request);
        const reading = this.#turns.run(read, bytesOf);
        hasWaited = true;
        return reading;
      });
      return continueWith(found, (response) => {
        this.#member.completeHeader(response);
        return encodeResponse({ kind: 'range', response }, scope.nextTurn);
      });
    });
  }

  async put(request: rpc.PutRequest, call: CallContext): Promise<rpc.PutResponse> {
    const admission = this.#quota.admit(putCost(request), call);
    if (admission !== undefined) await admission;
    checkPutRequest(request);
    return await this.#member.propose(command('put', request), call);
  }

  async deleteRange(request: rpc.DeleteRangeRequest, call: CallContext): Promise<rpc.DeleteRangeResponse> {
    return decodeCopy(kvMethods.DeleteRange.response, await this.#deleteBytes(request, call));
  }

  async #deleteBytes(request: rpc.DeleteRangeRequest, call: CallContext): Promise<Uint8Array> {
    checkDeleteRequest(request);
    const success = [{ request: { $case: 'requestDeleteRange', requestDeleteRange: request } } as const];
    const checking = this.#checkSize({ compare: [], success, failure: [] }, call);
    if (checking !== undefined) await checking;
    const response = await this.#member.propose<StoredDeletion>(command('deleteRange', request), call);
    return this.#encode({ kind: 'deleteRange', response }, call);
  }

  async txn(request: rpc.TxnRequest, call: CallContext): Promise<rpc.TxnResponse> {
    return decodeCopy(kvMethods.Txn.response, await this.#txnBytes(request, call));
  }

  async #txnBytes(request: rpc.TxnRequest, call: CallContext): Promise<Uint8Array> {
    const admission = this.#quota.admit(txnCost(request), call);
    if (admission !== undefined) await admission;
    checkTxnRequest(request, this.#member.options.maxTxnOps);
    if (!isReadOnly(request)) {
      const checking = this.#checkSize(request, call);
      if (checking !== undefined) await checking;
      const response = await this.#member.propose<StoredTxn>(command('txn', request), call);
      return this.#encode({ kind: 'txn', response }, call);
    }
    if (!isSerializable(request)) await this.#member.linearize(call);
    return this.#reads.run(call, (scope) => {
      const found = this.#read(call, (caller, permission) => {
        permission.txn(caller, request);
        return this.#member.store.readTxn(request, scope.nextTurn, scope);
      });
      return continueWith(found, (response) => {
        this.#member.completeHeader(response);
        return encodeResponse({ kind: 'txn', response }, scope.nextTurn);
      });
    });
  }

  /** Rejects a write that would read or delete too much at once. */
  #checkSize(request: rpc.TxnRequest, call: CallContext): Awaitable<void> {
    const size = this.#member.store.writeSize?.(request, () => {
      call.signal.throwIfAborted();
      return this.#turns.next();
    });
    return size && continueWith(size, ({ heapBytes, recordBytes }) => this.#reads.check(heapBytes, recordBytes));
  }

  /** Encodes the response to a write. */
  #encode(stored: StoredResponse, call: CallContext): Promise<Uint8Array> {
    return this.#reads.run(call, ({ nextTurn }) => encodeResponse(stored, nextTurn));
  }

  async compact(request: rpc.CompactionRequest, call: CallContext): Promise<rpc.CompactionResponse> {
    await this.#member.requireAdmin(call);
    const response = await this.#member.propose<rpc.CompactionResponse>(command('compact', request), call);
    if (request.physical) await this.#member.store.compacted();
    return response;
  }

  /** Reads this member's state, synchronously if possible. Fails if the permissions change during the read. */
  #read<Response>(
    call: CallContext,
    read: (caller: Caller, permission: ReadPermissions) => Awaitable<Response>,
  ): Awaitable<Response> {
    const { auth, permission } = this.#member.store.state;
    const wasOpen = !auth.enabled;
    return continueWith(this.#member.callerOrAnonymous(call), (caller) =>
      continueWith(read(caller, permission), (response) => {
        if (caller.authRevision !== 0 && caller.authRevision !== auth.revision) throw new Refusal('old-auth-revision');
        // A read that had to wait can contain writes from after authentication was enabled.
        if (wasOpen && auth.enabled) throw new Refusal('user-empty');
        return response;
      }),
    );
  }

  async #startStream(request: rpc.RangeRequest, call: CallContext, ranges: RangeStream): Promise<void> {
    checkRangeRequest(request);
    if (!hasDefaultOrder(request)) {
      throw new StatusError(StatusCode.UNIMPLEMENTED, 'RangeStream does not support custom sort orders');
    }
    if (hasRevisionFilters(request)) {
      throw new StatusError(StatusCode.UNIMPLEMENTED, 'RangeStream does not support revision filters');
    }
    if (!request.serializable) await this.#member.linearize(call);
    const caller = await this.#member.callerOrAnonymous(call);
    await ranges.run(request, () => this.#member.store.state.permission.range(caller, request));
  }
}

function bytesOf({ records }: StoredRange): number {
  let bytes = 0;
  for (const record of records) bytes += record.length;
  return bytes;
}

/**
 * Decodes a response for the lock and election services. It copies the bytes, because a lock waiter keeps the result
 * for long, and a view would retain the response's whole buffer.
 */
function decodeCopy<Message>(codec: { decode(bytes: Uint8Array): Message }, bytes: Uint8Array): Message {
  return codec.decode(Uint8Array.from(bytes));
}
