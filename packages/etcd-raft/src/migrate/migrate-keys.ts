import { kvMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, etcdserverpb, mvccpb } from '@tikv-client/etcd-proto';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { EtcdEnd } from './etcd-end.js';
import { keyPages } from './key-pages.js';
import { quoted } from './quoted-key.js';

export interface KeyDifferences {
  /** The number of keys on the source. */
  readonly keys: number;
  /** Keys that were written because they were missing or had another value or lease. */
  readonly written: number;
  /** The number of keys that were found only on the destination. */
  readonly extra: number;
  /** The first few of those keys. */
  readonly firstExtra: readonly Uint8Array[];
}

/** The maximum length of `firstExtra`. */
const namedKeys = 5;

export interface KeyCopyOptions {
  /** The revision at which the source is read. */
  readonly revision: bigint;
  /** Whether to delete keys that exist only on the destination. */
  readonly removesExtra: boolean;
  /** Called after each page. */
  readonly onProgress: (soFar: KeyDifferences) => void;
}

interface LeasedKey {
  readonly kv: mvccpb.KeyValue;
  /** The key's create revision on the destination, or 0 if it is missing there. */
  readonly createdThere: bigint;
}

interface Operation {
  readonly key: Uint8Array;
  readonly request: NonNullable<DeepPartial<etcdserverpb.RequestOp>['request']>;
}

/** The limits of one transaction. They are safely below a server's default limits. */
const maxOperations = 100;
const maxBytes = 512 * 1024;

/**
 * Copies the keys that `from` had at a revision to `to`, and returns the differences. Keys with leases are written
 * last, one at a time in creation order, because that order ranks the waiters of locks and elections.
 */
export async function copyKeys(from: EtcdEnd, to: EtcdEnd, options: KeyCopyOptions): Promise<KeyDifferences> {
  let [keys, written, extra] = [0, 0, 0];
  const firstExtra: Uint8Array[] = [];
  const leased: LeasedKey[] = [];
  const writer = new KeyWriter(to);
  for await (const page of keyPages(from, options.revision)) {
    const there = new Map<string, mvccpb.KeyValue>();
    for await (const { kvs } of keyPages(to, 0n, page.from, page.to)) for (const kv of kvs) there.set(nameOf(kv), kv);
    for (const kv of page.kvs) {
      const other = there.get(nameOf(kv));
      there.delete(nameOf(kv));
      if (kv.lease !== 0n) leased.push({ kv: withoutValue(kv), createdThere: other?.createRevision ?? 0n });
      if (other === undefined ? kv.lease !== 0n : isEqual(kv, other)) continue;
      written += 1;
      await writer.put(kv);
    }
    for (const { key } of there.values()) {
      if (firstExtra.length < namedKeys) firstExtra.push(key);
      if (options.removesExtra) await writer.delete(key);
    }
    keys += page.kvs.length;
    extra += there.size;
    await writer.flush();
    options.onProgress({ keys, written, extra, firstExtra });
  }
  written += await copyInOrder(from, to, leased, options.revision);
  return { keys, written, extra, firstExtra };
}

/** Rewrites the leased keys, starting at the first that is missing or out of creation order on the destination. */
async function copyInOrder(from: EtcdEnd, to: EtcdEnd, leased: LeasedKey[], revision: bigint): Promise<number> {
  leased.sort((a, b) => Number(a.kv.createRevision - b.kv.createRevision));
  const writer = new KeyWriter(to);
  let newest = 0n;
  let written = 0;
  for (const { kv, createdThere } of leased) {
    if (written === 0 && createdThere > newest) {
      newest = createdThere;
      continue;
    }
    const { kvs } = await from.call(kvMethods.Range, { key: kv.key, revision });
    if (createdThere > 0n) await to.call(kvMethods.DeleteRange, { key: kv.key });
    await writer.put(kvs[0]!);
    await writer.flush();
    written += 1;
  }
  return written;
}

/** Batches writes into transactions. */
class KeyWriter {
  readonly #to: EtcdEnd;
  #operations: Operation[] = [];
  #bytes = 0;

  constructor(to: EtcdEnd) {
    this.#to = to;
  }

  put({ key, value, lease }: mvccpb.KeyValue): Promise<void> {
    const requestPut = { key, value, lease };
    return this.#add({ key, request: { $case: 'requestPut', requestPut } }, key.length + value.length);
  }

  delete(key: Uint8Array): Promise<void> {
    return this.#add({ key, request: { $case: 'requestDeleteRange', requestDeleteRange: { key } } }, key.length);
  }

  async flush(): Promise<void> {
    const operations = this.#operations;
    this.#operations = [];
    this.#bytes = 0;
    if (operations.length > 0) await this.#write(operations);
  }

  /**
   * Writes the operations as one transaction. If that exceeds a limit of the destination, each half is written
   * separately. If a single operation is rejected, the error names its key.
   */
  async #write(operations: readonly Operation[]): Promise<void> {
    try {
      await this.#to.call(kvMethods.Txn, { success: operations.map(({ request }) => ({ request })) });
    } catch (error) {
      if (!(error instanceof StatusError) || error.status.code !== StatusCode.INVALID_ARGUMENT) throw error;
      if (operations.length === 1) {
        const key = quoted(operations[0]!.key);
        throw new Error(`the key ${key} was rejected by the destination: ${error.status.message}`, { cause: error });
      }
      const half = Math.ceil(operations.length / 2);
      await this.#write(operations.slice(0, half));
      await this.#write(operations.slice(half));
    }
  }

  async #add(operation: Operation, bytes: number): Promise<void> {
    if (this.#operations.length >= maxOperations || this.#bytes + bytes > maxBytes) await this.flush();
    this.#operations.push(operation);
    this.#bytes += bytes;
  }
}

function nameOf({ key }: mvccpb.KeyValue): string {
  return Buffer.from(key).toString('latin1');
}

function isEqual(one: mvccpb.KeyValue, other: mvccpb.KeyValue): boolean {
  return one.lease === other.lease && Buffer.compare(one.value, other.value) === 0;
}

function withoutValue(kv: mvccpb.KeyValue): mvccpb.KeyValue {
  return { ...kv, value: new Uint8Array() };
}
