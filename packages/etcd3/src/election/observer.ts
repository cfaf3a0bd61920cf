import type { KeyValue } from '@tikv-client/etcd-client';
import { fromClientError } from '../call/cast-error.js';
import { Emitter } from '../emitter.js';
import type { KeySpace } from '../key-space.js';
import { ownBuffer } from '../rpc/fields.js';
import { watchContext } from '../watch/watcher.js';

interface ObserverEvents {
  /** The leader's value has changed. It is `undefined` if there is no leader. */
  change: [value: string | undefined];
  /** An outage has begun. The observer resumes by itself. */
  disconnected: [error: Error];
  error: [error: Error];
}

/** An observer of an election's leader, as returned by `Election.observe`. It emits `change`, `disconnected` and `error`. */
export class ElectionObserver extends Emitter<ObserverEvents> {
  readonly #candidates: KeySpace;
  readonly #leaders: AsyncIterableIterator<KeyValue | undefined>;
  #value: Buffer | undefined;

  private constructor(candidates: KeySpace) {
    super();
    this.#candidates = candidates;
    const onConnectionChange = (_connected: boolean, cause: Error | undefined): void => {
      if (cause !== undefined) this.notify('disconnected', fromClientError(cause, 'Watch'));
    };
    // `observeLeader` appends the slash.
    const name = candidates.prefix.subarray(0, -1);
    this.#leaders = candidates.pool.clientForStream(watchContext).observeLeader(name, { onConnectionChange });
  }

  /** Use `Election.observe`. */
  static async open(candidates: KeySpace): Promise<ElectionObserver> {
    const observer = new ElectionObserver(candidates);
    const first = await observer.#leaders.next().catch((error: unknown) => {
      throw fromClientError(error, 'Watch');
    });
    observer.#update(first.value as KeyValue | undefined);
    // The caller adds its listeners after an `await`.
    candidates.pool.clock.nextTurn(() => void observer.#follow());
    return observer;
  }

  /** Whether the election has a leader. */
  get hasLeader(): boolean {
    return this.#value !== undefined;
  }

  /** Returns the leader's value, or `undefined` if there is no leader. */
  leader(encoding?: BufferEncoding): string | undefined;
  /** Returns the leader's value as a Buffer. */
  leader(encoding: 'buffer'): Buffer | undefined;
  leader(encoding: BufferEncoding | 'buffer' = 'utf8'): string | Buffer | undefined {
    return encoding === 'buffer' ? this.#value && ownBuffer(this.#value) : this.#value?.toString(encoding);
  }

  /** Stops observing. */
  async cancel(): Promise<void> {
    await this.#leaders.return?.();
  }

  async #follow(): Promise<void> {
    try {
      for await (const leader of this.#leaders) this.#update(leader);
    } catch (error) {
      const { pool, prefix } = this.#candidates;
      if (pool.isClosed) return;
      const failure = fromClientError(error, 'Watch');
      if (this.listenerCount('error') > 0) this.notify('error', failure);
      else pool.warnings.deadWatch(prefix, failure);
    }
  }

  #update(leader: KeyValue | undefined): void {
    const previous = this.#value;
    this.#value = leader && ownBuffer(leader.value);
    const isSame = previous && this.#value ? previous.equals(this.#value) : previous === this.#value;
    if (!isSame) this.notify('change', this.leader());
  }
}
