import { etcdserverpb } from '@tikv-client/etcd-proto';
import { DeadlineExceededError, InvalidArgumentError } from '@tikv-client/errors';
import { addAbortListener, removeAbortListener, waitWithin } from '@tikv-client/runtime';
import type { CallOptions, Clock } from '@tikv-client/runtime';
import { checkCallOptions, checkInt64 } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import type { EtcdError } from '../call/etcd-error.js';
import { notify } from '../call/notify.js';
import type { KeyPrefix } from '../kv/key-prefix.js';
import type { WatchHub } from './watch-hub.js';
import type { Watch } from './watch.js';

/** Options of `EtcdClient.watch`. */
export interface WatchOptions extends CallOptions {
  /**
   * The first revision to deliver, typically `revision + 1n` of a read or of the last batch.
   * @default only future changes
   */
  readonly from?: bigint | undefined;
  /** The `clusterId` of the watch that `from` was saved from. In any other cluster the watch fails. */
  readonly clusterId?: bigint | undefined;
  /** Whether events include the previous key-value pair. */
  readonly previous?: boolean | undefined;
  /** The only type of event to deliver. @default both types */
  readonly only?: 'put' | 'delete' | undefined;
  /** Whether to deliver periodic empty batches that report the watch's revision while nothing changes. */
  readonly progress?: boolean | undefined;
  /**
   * Called with `false` and the cause when an outage begins, and with `true` when a member serves the watch again. The watch resumes by
   * itself and misses no event. It is not called for the first connection, or when the watch ends.
   */
  readonly onConnectionChange?: ((connected: boolean, cause: EtcdError | undefined) => void) | undefined;
}

const { NOPUT, NODELETE } = etcdserverpb.WatchCreateRequest_FilterType;
const filters = { put: [NODELETE], delete: [NOPUT] } as const;

/** Opens watches in one namespace. */
export class Watches {
  readonly #caller: EtcdCaller;
  readonly #hub: WatchHub;
  readonly #clock: Clock;
  readonly #prefix: KeyPrefix;

  constructor(caller: EtcdCaller, hub: WatchHub, clock: Clock, prefix: KeyPrefix) {
    this.#prefix = prefix;
    this.#caller = caller;
    this.#hub = hub;
    this.#clock = clock;
  }

  /**
   * Resolves once a member has created the watch. `timeoutMs` limits only that wait, and `signal` ends the watch at any
   * time. If `resumes` is false, an outage fails the watch.
   */
  async open(range: KeyOrRange, options: WatchOptions = {}, { resumes = true } = {}): Promise<Watch> {
    checkCallOptions(options, ['from', 'clusterId', 'previous', 'only', 'progress', 'onConnectionChange']);
    const {
      from = 0n,
      clusterId,
      previous = false,
      only,
      progress = false,
      onConnectionChange,
      signal,
      ...call
    } = options;
    if (only !== undefined && !Object.hasOwn(filters, only))
      throw InvalidArgumentError.of('only', "'put' or 'delete'", only);
    if (clusterId !== undefined && typeof clusterId !== 'bigint')
      throw InvalidArgumentError.of('clusterId', 'a bigint', clusterId);
    if (onConnectionChange !== undefined && typeof onConnectionChange !== 'function')
      throw InvalidArgumentError.of('onConnectionChange', 'a function', onConnectionChange);
    const start = checkInt64(from, 'from');
    const subject = {
      range: this.#prefix.addToRange(toRange(range, 'range')),
      prefix: this.#prefix,
      prevKv: previous,
      progress,
      clusterId,
      filters: only === undefined ? [] : [...filters[only]],
    };
    return this.#caller.within({ ...call, signal }, { isDrained: false }, async (limits) => {
      let onCreated = (): void => {};
      let wasInterrupted = false;
      const onChange = (outage: EtcdError | undefined): void => {
        wasInterrupted ||= outage !== undefined;
        if (!wasInterrupted) return;
        if (!resumes) fail(outage);
        else if (onConnectionChange !== undefined) notify(onConnectionChange, outage === undefined, outage);
      };
      const { watch, fail } = this.#hub.open({ ...subject, onConnectionChange: onChange }, start, () => onCreated());
      const onAbort = (): void => fail(signal?.reason);
      const ready = new Promise<void>((resolve, reject) => {
        onCreated = resolve;
        watch.onOver = (reason) => {
          // Do not leak the listener on a signal that outlives the watch.
          removeAbortListener(signal, onAbort);
          reject(reason);
        };
      });
      // Listen from the start, so that an abort between the watch's creation and the end of the wait is not missed.
      addAbortListener(signal, onAbort);
      const late = (): Error => {
        const why = this.#hub.trouble;
        return new DeadlineExceededError({ what: `watch${why === undefined ? '' : `: ${why}`}` });
      };
      try {
        await waitWithin(ready, this.#clock, limits, late);
      } catch (error) {
        watch.close();
        throw error;
      }
      return watch;
    });
  }
}
