import { etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import { randomBytes } from 'node:crypto';
import { forEachIndex } from './etcd-calls.js';
import type { EtcdCalls } from './etcd-calls.js';

export const objectBytes = 2_048;
const objectsPerTxn = 100;
const pageObjects = 500;

/** Stores, updates and lists objects with the requests that Kubernetes' API server sends. */
export class ObjectStore {
  readonly #calls: EtcdCalls;
  readonly #modRevisions = new Map<string, bigint>();
  /** The newest revision that a write returned. */
  revision = 0n;

  constructor(calls: EtcdCalls) {
    this.#calls = calls;
  }

  /** Creates the objects in large transactions, which is faster than creating them one by one as Kubernetes does. */
  async fill(keys: readonly string[]): Promise<void> {
    await forEachIndex(Math.ceil(keys.length / objectsPerTxn), 4, async (index) => {
      const part = keys.slice(index * objectsPerTxn, (index + 1) * objectsPerTxn);
      const success = part.map((key) => putOf(Buffer.from(key), randomBytes(objectBytes)));
      const { header } = await this.#calls.call(kvMethods.Txn, { success });
      for (const key of part) this.#onWritten(key, header!.revision);
    });
  }

  /** Puts the object if its revision is unchanged. Otherwise reads the current revision and retries. */
  async update(name: string, value: Buffer): Promise<void> {
    const key = Buffer.from(name);
    for (let modRevision = this.#modRevisions.get(name)!; ;) {
      const { header, succeeded, responses } = await this.#calls.call(kvMethods.Txn, {
        compare: [
          { key, target: etcdserverpb.Compare_CompareTarget.MOD, targetUnion: { $case: 'modRevision', modRevision } },
        ],
        success: [putOf(key, value)],
        failure: [{ request: { $case: 'requestRange', requestRange: { key } } }],
      });
      if (succeeded) return this.#onWritten(name, header!.revision);
      const { response } = responses[0]!;
      if (response?.$case !== 'responseRange') throw new Error('a failed update did not return the object');
      modRevision = response.responseRange.kvs[0]!.modRevision;
    }
  }

  /** Reads a range in pages, at the revision of the first page. */
  async list(start: string, end: string): Promise<void> {
    const range = { key: Buffer.from(start), rangeEnd: Buffer.from(end), limit: BigInt(pageObjects), revision: 0n };
    for (;;) {
      const { header, kvs, more } = await this.#calls.call(kvMethods.Range, range);
      if (!more) return;
      range.revision ||= header!.revision;
      range.key = Buffer.concat([kvs.at(-1)!.key, Buffer.of(0)]);
    }
  }

  #onWritten(key: string, revision: bigint): void {
    this.#modRevisions.set(key, revision);
    if (revision > this.revision) this.revision = revision;
  }
}

function putOf(key: Buffer, value: Buffer) {
  return { request: { $case: 'requestPut', requestPut: { key, value } } } as const;
}
