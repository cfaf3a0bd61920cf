import type { CallOptions } from '@tikv-client/runtime';
import type { Bytes } from '../arguments/bytes.js';
import type { ObserveWork } from '../request/observed-work.js';
import type { ReadComponents } from './components.js';
import type { SnapshotOptions } from './snapshot-options.js';
import { Snapshot } from './snapshot.js';

/** A snapshot that reports its reads to metrics and tracing. */
export class ObservedSnapshot extends Snapshot {
  readonly #observe: ObserveWork;

  constructor(components: ReadComponents, timestamp: bigint, options: SnapshotOptions, observe: ObserveWork) {
    super(components, timestamp, options);
    this.#observe = observe;
  }

  override get(key: Bytes, options?: CallOptions): Promise<Uint8Array | undefined> {
    return this.#observe({ name: 'get', startTs: this.timestamp }, () => super.get(key, options));
  }

  override batchGet(keys: readonly Bytes[], options?: CallOptions): Promise<(Uint8Array | undefined)[]> {
    return this.#observe({ name: 'batchGet', startTs: this.timestamp }, () => super.batchGet(keys, options));
  }
}
