import type { Connection } from '../call/connection.js';
import { ClientClosedError } from '../errors.js';
import { withPrefix } from '../kv/keys.js';
import { Range } from '../kv/range.js';
import type { Rangable } from '../kv/range.js';
import { FilterType } from '../rpc/enums.js';
import { toBuffer } from '../rpc/fields.js';
import type { IWatchCreateRequest } from '../rpc/watch-messages.js';
import { Watcher } from './watcher.js';

/** The description of a watch, as returned by `watch`. */
export class WatchBuilder {
  readonly #connection: Connection;
  readonly #namespace: Buffer;
  readonly #request: IWatchCreateRequest = { progress_notify: true };

  constructor(connection: Connection, namespace: Buffer) {
    this.#connection = connection;
    this.#namespace = namespace;
  }

  /** Selects one key. */
  key(key: string | Buffer): this {
    this.#request.key = toBuffer(key);
    return this;
  }

  /** Selects the keys that begin with a prefix. */
  prefix(prefix: string | Buffer): this {
    return this.inRange(Range.prefix(prefix));
  }

  /** Selects a range. */
  inRange(range: Rangable): this {
    ({ start: this.#request.key, end: this.#request.range_end } = Range.from(range));
    return this;
  }

  /** Delivers only these types of event. */
  only(...types: ('put' | 'delete')[]): this {
    const [puts, deletes] = [types.includes('put'), types.includes('delete')];
    this.#request.filters = puts === deletes ? [] : [puts ? FilterType.Nodelete : FilterType.Noput];
    return this;
  }

  /** Does the same as `only`, despite its name, as in `etcd3`. */
  ignore(...types: ('put' | 'delete')[]): this {
    return this.only(...types);
  }

  /** Adds each key's previous state to its events. */
  withPreviousKV(): this {
    this.#request.prev_kv = true;
    return this;
  }

  /** Starts at this revision, inclusive, instead of with the next change. */
  startRevision(revision: string): this {
    this.#request.start_revision = revision;
    return this;
  }

  /** Starts the watch, and returns it before it is connected. */
  watcher(): Watcher {
    return new Watcher(this.#connection, this.#namespace, withPrefix(this.#namespace, this.#request));
  }

  /**
   * Starts the watch, and returns it once it is connected. It waits through an outage. If the client is closed meanwhile,
   * it returns a watcher that has ended.
   */
  create(): Promise<Watcher> {
    if (this.#connection.isClosed) return Promise.reject(new ClientClosedError('Watch'));
    const watcher = this.watcher();
    return new Promise((resolve, reject) => {
      const onEnd = (): void => resolve(watcher);
      watcher.once('end', onEnd).once('error', reject);
      // Remove the listener, so that a later failure of the watch cannot go unnoticed.
      watcher.once('connected', () => resolve(watcher.off('end', onEnd).off('error', reject)));
    });
  }
}
