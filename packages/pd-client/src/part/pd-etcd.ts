import { etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import type { Method } from '@tikv-client/kvproto';
import type { PdCaller, PdFields } from '../call/pd-caller.js';
import type { PdCallOptions } from '../pd-client.js';

/** A key in PD's etcd. */
export interface PdEtcdEntry {
  readonly key: string;
  readonly value: string;
  /** The revision of its last change. */
  readonly revision: bigint;
}

/**
 * The etcd that is embedded in PD. Every PD version serves it on its client port, and TiDB and client-go coordinate
 * through it.
 */
export interface PdEtcd {
  get(key: string, options?: PdCallOptions): Promise<PdEtcdEntry | undefined>;
  /** The first key that is at least `start` and below `end`. */
  first(start: string, end: string, options?: PdCallOptions): Promise<PdEtcdEntry | undefined>;
  /** All keys that start with `path` and a slash. */
  below(path: string, options?: PdCallOptions): Promise<PdEtcdEntry[]>;
  /**
   * Writes a key if it is still at `revision`. A revision of `0n` requires the key to be absent. Resolves to whether
   * the key now has `value`.
   */
  swap(key: string, revision: bigint, value: string, options?: PdCallOptions): Promise<boolean>;
}

/** A registered symbol, so that it is the same in every bundle. */
export const etcdOfClient = Symbol.for('@tikv-client/pd-client.etcd');

/** The etcd of a client made by `createPdClient`. Undefined for other implementations of `PdClient`. */
export function pdEtcdOf(pd: object): PdEtcd | undefined {
  return (pd as { readonly [etcdOfClient]?: PdEtcd })[etcdOfClient];
}

export class PdEtcdCalls implements PdEtcd {
  readonly #caller: PdCaller;

  constructor(caller: PdCaller) {
    this.#caller = caller;
  }

  get(key: string, options?: PdCallOptions): Promise<PdEtcdEntry | undefined> {
    return this.first(key, '', options);
  }

  async first(start: string, end: string, options?: PdCallOptions): Promise<PdEtcdEntry | undefined> {
    return (await this.#range(start, end, 1n, options))[0];
  }

  below(path: string, options?: PdCallOptions): Promise<PdEtcdEntry[]> {
    // `0` follows `/` in ASCII, so it gives the end of the prefix range.
    return this.#range(`${path}/`, `${path}0`, 0n, options);
  }

  async swap(name: string, revision: bigint, value: string, options?: PdCallOptions): Promise<boolean> {
    const key = Buffer.from(name);
    const { succeeded, responses } = await this.#call(
      kvMethods.Txn,
      {
        compare: [
          {
            key,
            result: etcdserverpb.Compare_CompareResult.EQUAL,
            target: etcdserverpb.Compare_CompareTarget.MOD,
            targetUnion: { $case: 'modRevision', modRevision: revision },
          },
        ],
        success: [{ request: { $case: 'requestPut', requestPut: { key, value: Buffer.from(value) } } }],
        failure: [{ request: { $case: 'requestRange', requestRange: { key } } }],
      },
      options,
    );
    if (succeeded) return true;
    // An earlier attempt may have been applied, and its response lost.
    const read = responses[0]?.response;
    const found = read?.$case === 'responseRange' ? read.responseRange.kvs[0] : undefined;
    return found !== undefined && textOf(found.value) === value;
  }

  async #range(start: string, end: string, limit: bigint, options?: PdCallOptions): Promise<PdEtcdEntry[]> {
    const request = { key: Buffer.from(start), rangeEnd: Buffer.from(end), limit };
    const { kvs } = await this.#call(kvMethods.Range, request, options);
    return kvs.map(({ key, value, modRevision }) => ({
      key: textOf(key),
      value: textOf(value),
      revision: modRevision,
    }));
  }

  /** Drops etcd's response header, whose cluster id is not PD's. */
  async #call<Req, Res>(method: Method<Req, Res>, fields: PdFields<Req>, options?: PdCallOptions): Promise<Res> {
    const decode = (bytes: Uint8Array) => ({ header: undefined, body: method.response.decode(bytes) });
    const wrapped = { ...method, response: { decode } } as unknown as Method<Req, ReturnType<typeof decode>>;
    return (await this.#caller.call(wrapped, fields, options)).body;
  }
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
