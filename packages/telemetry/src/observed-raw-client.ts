import type { Histogram, Meter } from '@opentelemetry/api';
import { RawClient } from '@tikv-client/rawkv';
import type { Bytes, RawClientDeps, RawClientOptions } from '@tikv-client/rawkv';
import { metricPrefix } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import { callSeconds, entryBytes } from './instruments.js';

type Given<Call extends keyof RawClient> = RawClient[Call] extends (...given: infer G) => unknown ? G : never;

/**
 * A raw client that measures its calls, with client-go's names and labels. Iterators are not measured as calls, and
 * appear only in the metrics of their requests.
 */
export class ObservedRawClient extends RawClient {
  readonly #clock: Clock;
  readonly #seconds: Histogram;
  readonly #bytes: Histogram;

  constructor(options: RawClientOptions, deps: RawClientDeps, meter: Meter) {
    super(options, deps);
    this.#clock = deps.clock;
    const seconds = { ...callSeconds, description: 'Duration of raw calls' };
    this.#seconds = meter.createHistogram(`${metricPrefix}rawkv_cmd_seconds`, seconds);
    const bytes = { ...entryBytes, description: 'Sizes of the keys and values of single puts' };
    this.#bytes = meter.createHistogram(`${metricPrefix}rawkv_kv_size_bytes`, bytes);
  }

  override get(...given: Given<'get'>): ReturnType<RawClient['get']> {
    return this.#measure('get', () => super.get(...given));
  }

  override batchGet(...given: Given<'batchGet'>): ReturnType<RawClient['batchGet']> {
    return this.#measure('batch_get', () => super.batchGet(...given));
  }

  override async put(...given: Given<'put'>): Promise<void> {
    await this.#measure('put', () => super.put(...given));
    this.#bytes.record(lengthOf(given[0]), { type: 'key' });
    this.#bytes.record(lengthOf(given[1]), { type: 'value' });
  }

  override batchPut(...given: Given<'batchPut'>): Promise<void> {
    return this.#measure('batch_put', () => super.batchPut(...given));
  }

  override delete(...given: Given<'delete'>): Promise<void> {
    return this.#measure('delete', () => super.delete(...given));
  }

  override batchDelete(...given: Given<'batchDelete'>): Promise<void> {
    return this.#measure('batch_delete', () => super.batchDelete(...given));
  }

  override deleteRange(...given: Given<'deleteRange'>): Promise<void> {
    return this.#measure('delete_range', () => super.deleteRange(...given));
  }

  override scan(...given: Given<'scan'>): ReturnType<RawClient['scan']> {
    return this.#measure('raw_scan', () => super.scan(...given));
  }

  override reverseScan(...given: Given<'reverseScan'>): ReturnType<RawClient['reverseScan']> {
    return this.#measure('raw_reverse_scan', () => super.reverseScan(...given));
  }

  override batchScan(...given: Given<'batchScan'>): ReturnType<RawClient['batchScan']> {
    return this.#measure('raw_batch_scan', () => super.batchScan(...given));
  }

  override getKeyTtl(...given: Given<'getKeyTtl'>): ReturnType<RawClient['getKeyTtl']> {
    return this.#measure('get_key_ttl', () => super.getKeyTtl(...given));
  }

  /** This also covers the swaps of `update` and `increment`. */
  override compareAndSwap(...given: Given<'compareAndSwap'>): ReturnType<RawClient['compareAndSwap']> {
    return this.#measure('compare_and_swap', () => super.compareAndSwap(...given));
  }

  override checksum(...given: Given<'checksum'>): ReturnType<RawClient['checksum']> {
    return this.#measure('raw_checksum', () => super.checksum(...given));
  }

  async #measure<T>(type: string, call: () => Promise<T>): Promise<T> {
    const start = this.#clock.monotonic();
    try {
      return await call();
    } finally {
      this.#seconds.record((this.#clock.monotonic() - start) / 1000, { type });
    }
  }
}

function lengthOf(bytes: Bytes): number {
  return typeof bytes === 'string' ? Buffer.byteLength(bytes) : bytes.length;
}
