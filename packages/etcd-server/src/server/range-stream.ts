import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { etcdserverpb } from '@tikv-client/etcd-proto';
import type { ReadMeter } from '../store/mvcc/read-meter.js';
import type { MessageStream } from './gate.js';
import type { ServedMember } from './served-member.js';

/** The number of keys in the first response. */
const firstKeys = 10n;

/** The memory that one response may take. Its number of keys follows from the one before, whose values may be tiny. */
const maxPartBytes = 64 * 1024 * 1024;

class PartTooLarge extends Error {}

/** Streams a range at one revision, in responses of about the maximum request size. */
export class RangeStream {
  readonly #stream: MessageStream<rpc.RangeStreamResponse>;
  readonly #member: ServedMember;
  readonly #nextTurn: () => Promise<void>;
  #wake: (() => void) | undefined;
  #isClosed = false;

  constructor(stream: MessageStream<rpc.RangeStreamResponse>, member: ServedMember, nextTurn: () => Promise<void>) {
    this.#stream = stream;
    this.#member = member;
    this.#nextTurn = nextTurn;
  }

  drained(): void {
    this.#wake?.();
  }

  close(): void {
    this.#isClosed = true;
    this.#wake?.();
  }

  /**
   * Streams the range. Only the last response has `header`, `more` and `count`. `authorize` is called before and after
   * the read that fixes the revision, because that read may wait for writes.
   * @throws Refusal
   */
  async run(request: rpc.RangeRequest, authorize: () => void): Promise<void> {
    const { store, options } = this.#member;
    authorize();
    if (request.countOnly) {
      const { header, count } = await store.rangeRecords(request, this.#nextTurn);
      authorize();
      this.#send({ header: this.#member.header(header.revision), kvs: [], more: false, count: BigInt(count) });
      this.#stream.raw.end();
      return;
    }
    const wanted = request.limit === 0n ? undefined : request.limit;
    let part = { ...request, limit: wanted === undefined || wanted > firstKeys ? firstKeys : wanted };
    let revision: bigint | undefined;
    let sent = 0n;
    while (!this.#isClosed) {
      const response = await this.#readPart(part);
      if (response === undefined) {
        part = { ...part, limit: part.limit > 8n ? part.limit / 8n : 1n };
        continue;
      }
      if (revision === undefined) authorize();
      revision ??= response.header?.revision;
      if (part.revision === 0n) part.revision = revision ?? 0n;
      sent += BigInt(response.kvs.length);
      const isLast = !response.more || sent === wanted;
      if (isLast) {
        const count = response.more ? await this.#count({ ...request, revision: part.revision }) : sent;
        this.#send({ header: this.#member.header(revision), kvs: response.kvs, more: response.more, count });
        this.#stream.raw.end();
        return;
      }
      const bytes = etcdserverpb.RangeResponse.encode(response).finish().length;
      if (!this.#send({ header: undefined, kvs: response.kvs, more: false, count: 0n })) await this.#drain();
      const last = response.kvs.at(-1)!.key;
      const limit = nextLimit(part.limit, bytes, options.maxRequestBytes);
      const left = wanted === undefined ? limit : wanted - sent;
      part = { ...part, key: Buffer.concat([last, new Uint8Array(1)]), limit: limit < left ? limit : left };
    }
  }

  /** Returns `undefined` if several keys were requested and they take too much memory. */
  async #readPart(part: rpc.RangeRequest): Promise<rpc.RangeResponse | undefined> {
    const maxBytes = Math.min(maxPartBytes, this.#member.options.maxReadBytes / 2);
    let bytes = 0;
    const meter: ReadMeter = {
      charge: (heapBytes, recordBytes) => {
        bytes += heapBytes + recordBytes;
        if (bytes > maxBytes && part.limit !== 1n) throw new PartTooLarge();
      },
      reset: () => (bytes = 0),
    };
    try {
      return await this.#member.store.rangePart(part, meter);
    } catch (error) {
      if (error instanceof PartTooLarge) return undefined;
      throw error;
    }
  }

  async #count(request: rpc.RangeRequest): Promise<bigint> {
    const { count } = await this.#member.store.rangeRecords({ ...request, countOnly: true }, this.#nextTurn);
    return BigInt(count);
  }

  #send(rangeResponse: rpc.RangeResponse): boolean {
    return this.#stream.send({ rangeResponse });
  }

  #drain(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }
}

function nextLimit(limit: bigint, bytes: number, target: number): bigint {
  if (bytes < target / 2) return limit * 2n;
  if (bytes > target * 2) return limit > 1n ? limit / 2n : 1n;
  return limit;
}
