import { clusterMethods, etcdserverpb as rpc, kvMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import { callMethod } from '@tikv-client/transport';
import type { Channel, Transport } from '@tikv-client/transport';
import type { Method } from '@tikv-client/wire';
import type { Change, PerformRegisterCall } from '@tikv-client/workloads';

export const bytesOf = (text: string): Uint8Array => Buffer.from(text);
export const textOf = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

/** The reason with which a watch ends if its next revision is compacted. */
export const compactedEnd = 'compacted';

/**
 * A minimal client without retries. Each call goes to one member, named by its `host:port`, and returns that member's
 * result.
 */
export class EtcdClient {
  readonly #clock: Clock;
  readonly #transport: Transport;
  readonly #channels = new Map<string, Channel>();

  constructor(transport: Transport, clock: Clock) {
    this.#transport = transport;
    this.#clock = clock;
  }

  /** Makes any unary call. */
  call<Req, Res>(
    member: string,
    method: Method<Req, Res>,
    request: Parameters<Method<Req, Res>['request']['fromPartial']>[0],
    timeoutMs: number,
  ): Promise<Res> {
    return callMethod(this.#channel(member), method, method.request.fromPartial(request), this.#within(timeoutMs));
  }

  /** Returns the function that performs register calls on one member. */
  registers(member: string, timeoutMs: number): PerformRegisterCall {
    const call = <Req, Res>(method: Method<Req, Res>, request: Req): Promise<Res> =>
      callMethod(this.#channel(member), method, request, this.#within(timeoutMs));
    return async ({ kind, key: name, value }, expected) => {
      const key = bytesOf(name);
      switch (kind) {
        case 'get': {
          const { kvs, header } = await call(kvMethods.Range, rpc.RangeRequest.fromPartial({ key }));
          return { revision: Number(header!.revision), found: foundIn(kvs) };
        }
        case 'put': {
          const { header } = await call(kvMethods.Put, rpc.PutRequest.fromPartial({ key, value: bytesOf(value) }));
          return { revision: Number(header!.revision) };
        }
        case 'delete': {
          const { deleted, header } = await call(kvMethods.DeleteRange, rpc.DeleteRangeRequest.fromPartial({ key }));
          return { revision: Number(header!.revision), changed: deleted > 0n };
        }
        case 'compareAndSwap': {
          const { succeeded, responses, header } = await call(kvMethods.Txn, swapRequest(key, expected, value));
          const response = responses[0]?.response;
          const found = response?.$case === 'responseRange' ? foundIn(response.responseRange.kvs) : undefined;
          return { revision: Number(header!.revision), changed: succeeded, found };
        }
      }
    };
  }

  async put(member: string, key: string, value: string, lease: bigint, timeoutMs: number): Promise<void> {
    const request = rpc.PutRequest.fromPartial({ key: bytesOf(key), value: bytesOf(value), lease });
    await callMethod(this.#channel(member), kvMethods.Put, request, this.#within(timeoutMs));
  }

  async revision(member: string, timeoutMs: number): Promise<number> {
    const request = rpc.RangeRequest.fromPartial({ key: bytesOf('a') });
    const { header } = await callMethod(this.#channel(member), kvMethods.Range, request, this.#within(timeoutMs));
    return Number(header!.revision);
  }

  async grant(member: string, seconds: number, timeoutMs: number): Promise<bigint> {
    const request = rpc.LeaseGrantRequest.fromPartial({ TTL: BigInt(seconds) });
    return (await callMethod(this.#channel(member), leaseMethods.LeaseGrant, request, this.#within(timeoutMs))).ID;
  }

  /** Renews a lease. Resolves to false if it no longer exists. */
  renew(member: string, lease: bigint, timeoutMs: number): Promise<boolean> {
    const { path, request, response } = leaseMethods.LeaseKeepAlive;
    return new Promise((resolve, reject) => {
      const stream = this.#channel(member).stream(path, this.#within(timeoutMs), {
        onMessage(message) {
          resolve(response.decode(message).TTL > 0n);
          stream.cancel();
        },
        onEnd: ({ message }) => reject(new Error(message)),
      });
      stream.send(request.encode({ ID: lease }));
    });
  }

  /** Delivers all changes from a revision on. `ended` resolves with the reason why the stream ended. */
  watch(
    member: string,
    from: number,
    onChanges: (changes: readonly Change[], events: readonly mvccpb.Event[]) => void,
    { prevKv = false } = {},
  ): { ended: Promise<string>; stop(): void } {
    const { path, request, response } = watchMethods.Watch;
    let stop = (): void => undefined;
    const ended = new Promise<string>((resolve) => {
      const stream = this.#channel(member).stream(
        path,
        { deadline: Infinity },
        {
          onMessage(message) {
            const { events, canceled, cancelReason, compactRevision } = response.decode(message);
            if (canceled) resolve(compactRevision > 0n ? compactedEnd : `canceled: ${cancelReason}`);
            if (events.length > 0) onChanges(events.map(changeOf), events);
          },
          onEnd: ({ message }) => resolve(message),
        },
      );
      stop = () => stream.cancel();
      const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), startRevision: BigInt(from), prevKv };
      const createRequest = rpc.WatchCreateRequest.fromPartial(all);
      stream.send(request.encode({ requestUnion: { $case: 'createRequest', createRequest } }));
    });
    return { ended, stop: () => stop() };
  }

  /** Returns the member list with a linearizable read or, with `local`, from the member's local state. */
  async members(member: string, timeoutMs: number, { local = false } = {}): Promise<readonly rpc.Member[]> {
    const request = rpc.MemberListRequest.fromPartial({ linearizable: !local });
    return (await callMethod(this.#channel(member), clusterMethods.MemberList, request, this.#within(timeoutMs)))
      .members;
  }

  async addMember(member: string, peerUrl: string, isLearner: boolean, timeoutMs: number): Promise<void> {
    const request = rpc.MemberAddRequest.fromPartial({ peerURLs: [peerUrl], isLearner });
    await callMethod(this.#channel(member), clusterMethods.MemberAdd, request, this.#within(timeoutMs));
  }

  async promoteMember(member: string, id: bigint, timeoutMs: number): Promise<void> {
    const request = rpc.MemberPromoteRequest.fromPartial({ ID: id });
    await callMethod(this.#channel(member), clusterMethods.MemberPromote, request, this.#within(timeoutMs));
  }

  async removeMember(member: string, id: bigint, timeoutMs: number): Promise<void> {
    const request = rpc.MemberRemoveRequest.fromPartial({ ID: id });
    await callMethod(this.#channel(member), clusterMethods.MemberRemove, request, this.#within(timeoutMs));
  }

  close(): void {
    for (const channel of this.#channels.values()) channel.close();
  }

  #within(timeoutMs: number): { readonly deadline: number } {
    return { deadline: this.#clock.monotonic() + timeoutMs };
  }

  #channel(member: string): Channel {
    const channel = this.#channels.get(member) ?? this.#transport.open(member);
    this.#channels.set(member, channel);
    return channel;
  }
}

/** Builds a transaction that puts `value` if the key holds `expected`, and otherwise reads the key. */
function swapRequest(key: Uint8Array, expected: string | null, value: string): rpc.TxnRequest {
  const { CREATE, VALUE } = rpc.Compare_CompareTarget;
  const condition =
    expected === null
      ? { key, target: CREATE, targetUnion: { $case: 'createRevision' as const, createRevision: 0n } }
      : { key, target: VALUE, targetUnion: { $case: 'value' as const, value: bytesOf(expected) } };
  return rpc.TxnRequest.fromPartial({
    compare: [condition],
    success: [{ request: { $case: 'requestPut', requestPut: { key, value: bytesOf(value) } } }],
    failure: [{ request: { $case: 'requestRange', requestRange: { key } } }],
  });
}

function foundIn(kvs: readonly { readonly value: Uint8Array }[]): string | null {
  return kvs[0] === undefined ? null : textOf(kvs[0].value);
}

function changeOf({
  type,
  kv,
}: {
  readonly type: number;
  readonly kv?: { readonly key: Uint8Array; readonly value: Uint8Array; readonly modRevision: bigint } | undefined;
}): Change {
  return { revision: Number(kv!.modRevision), key: textOf(kv!.key), value: type === 0 ? textOf(kv!.value) : null };
}
