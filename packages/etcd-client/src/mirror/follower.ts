import { ClosedError, InvalidArgumentError } from '@tikv-client/errors';
import { followSignals } from '@tikv-client/runtime';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { checkCallOptions } from '../arguments/check-options.js';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';
import type { EtcdKeys } from '../kv/etcd-keys.js';
import { exactText } from '../kv/exact-text.js';
import type { KeyValue } from '../kv/key-value.js';
import type { Watch } from '../watch/watch.js';
import type { Watches } from '../watch/watches.js';
import { Contents, sizeOf } from './contents.js';
import { MirrorView } from './mirror-view.js';
import type { Mirror, MirrorOptions } from './mirror.js';

export interface MirrorDeps {
  readonly keys: EtcdKeys;
  readonly watches: Watches;
  readonly caller: EtcdCaller;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

interface Source {
  readonly prefix: Uint8Array;
  readonly timeoutMs: number | undefined;
  /** Aborts when the mirror or the client is closed. */
  readonly closed: AbortSignal;
}

interface Listing {
  readonly kvs: ReadonlyMap<string, KeyValue>;
  readonly revision: bigint;
  readonly clusterId: bigint;
}

const defaultMaxBytes = 64 * 2 ** 20;
const firstPauseMs = 100;
const maxOutagePauseMs = 2_000;
/**
 * The longest pause between retries after a rejection, such as exceeding the size limit. It is long because a rejection
 * lasts until an operator intervenes, and each retry can read `maxBytes`.
 */
const maxRejectionPauseMs = 30_000;
const firstLoadAttempts = 3;

/**
 * Opens a mirror (a live in-memory copy of the keys under a prefix), and resolves once it is loaded and receives
 * changes.
 */
export async function openMirror<V>(
  deps: MirrorDeps,
  prefix: Uint8Array,
  decode: (kv: KeyValue) => V,
  options: MirrorOptions = {},
): Promise<Mirror<V>> {
  checkCallOptions(options, ['maxBytes']);
  const { maxBytes = defaultMaxBytes, timeoutMs, signal } = options;
  if (typeof maxBytes !== 'number' || !(maxBytes > 0))
    throw InvalidArgumentError.of('maxBytes', 'a number above 0', maxBytes);
  const { limits, release } = deps.caller.begin({ signal }, { isDrained: false });
  const closing = new AbortController();
  const close = (): void => closing.abort(new ClosedError('mirror'));
  const closed = followSignals(limits.signal, closing.signal).signal;
  const contents = new Contents(decode, maxBytes);
  const view = new MirrorView(contents, close);
  closed.addEventListener('abort', () => {
    release();
    view.reportStatus(false, closed.reason);
  });
  try {
    await new Follower(deps, { prefix, timeoutMs, closed }, contents, view).start();
  } catch (error) {
    // The listener has not run if the signal was aborted from the start.
    release();
    close();
    throw error;
  }
  return view;
}

/**
 * Whether an error is not a transient interruption, but for example a denied permission or an exceeded size limit. A
 * retry then succeeds only after an operator has intervened.
 */
export function isRejection(error: unknown): boolean {
  return error instanceof EtcdError && !isInterruption(error);
}

function isInterruption(error: unknown): boolean {
  const kinds = ['unavailable', 'compacted', 'futureRevision', 'clusterChanged'];
  return error instanceof EtcdError && kinds.includes(error.kind);
}

/**
 * Keeps a mirror up to date: it opens a watch on the prefix, lists (reads) all of its keys, and applies the watch's
 * events. After any interruption it lists the keys again instead of resuming the watch. A resumed watch does not report
 * when it has caught up. It also cannot detect a restored cluster that kept its ID and has since passed the watch's
 * revision.
 */
class Follower<V> {
  readonly #deps: MirrorDeps;
  readonly #source: Source;
  readonly #contents: Contents<V>;
  readonly #view: MirrorView<V>;

  constructor(deps: MirrorDeps, source: Source, contents: Contents<V>, view: MirrorView<V>) {
    this.#deps = deps;
    this.#source = source;
    this.#contents = contents;
    this.#view = view;
  }

  async start(): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return void this.#run(await this.#load());
      } catch (error) {
        if (!isInterruption(error) || attempt === firstLoadAttempts) throw error;
      }
    }
  }

  async #run(first: Watch): Promise<void> {
    const { clock, random, logger } = this.#deps;
    const { closed } = this.#source;
    let pauseMs = firstPauseMs;
    for (let loaded: Watch | undefined = first; !closed.aborted; loaded = undefined) {
      try {
        const watch = loaded ?? (await this.#load());
        pauseMs = firstPauseMs;
        await this.#follow(watch);
      } catch (error) {
        if (closed.aborted) return;
        logger.warn('a mirror is not current', { why: String(error) });
        this.#view.reportStatus(false, error);
        // The jitter spreads the listings of all clients that lost the same member.
        await clock.sleep(pauseMs / 2 + random.below(pauseMs / 2), closed).catch(() => undefined);
        pauseMs = Math.min(pauseMs * 2, isRejection(error) ? maxRejectionPauseMs : maxOutagePauseMs);
      }
    }
  }

  /**
   * Replaces the contents with a listing, and returns a watch that covers the changes after it. The watch is opened
   * first, because only an uninterrupted watch stream shows that the cluster was not restored during or after the
   * listing.
   */
  async #load(): Promise<Watch> {
    const { prefix, timeoutMs, closed } = this.#source;
    const options = { progress: true, timeoutMs, signal: closed };
    const watch = await this.#deps.watches.open({ prefix }, options, { resumes: false });
    try {
      const listing = await this.#list();
      closed.throwIfAborted();
      checkContinues(watch, listing);
      this.#view.reportChanges(this.#contents.replace(listing.kvs, listing.revision));
    } catch (error) {
      watch.close();
      throw error;
    }
    // A listener may have closed the mirror.
    if (watch.connected) this.#view.reportStatus(true);
    return watch;
  }

  async #list(): Promise<Listing> {
    const { prefix, timeoutMs, closed } = this.#source;
    const kvs = new Map<string, KeyValue>();
    let bytes = 0;
    let listing: Listing | undefined;
    for await (const page of this.#deps.keys.pages({ prefix }, { timeoutMs, signal: closed })) {
      listing ??= { ...page, kvs };
      for (const kv of page.kvs) {
        kvs.set(this.#nameOf(kv), kv);
        bytes += sizeOf(kv);
      }
      this.#contents.checkSize(bytes);
    }
    return listing as Listing;
  }

  async #follow(watch: Watch): Promise<void> {
    for await (const { events, revision } of watch) {
      this.#source.closed.throwIfAborted();
      // The watch was opened before the listing, so skip the changes that the listing already includes.
      const known = this.#contents.revision;
      if (revision <= known) continue;
      const fresh = events.filter(({ kv }) => kv.modRevision > known);
      const updates = new Map(fresh.map(({ type, kv }) => [this.#nameOf(kv), type === 'put' ? kv : undefined]));
      this.#view.reportChanges(this.#contents.update(updates, revision));
    }
  }

  #nameOf({ key }: KeyValue): string {
    return exactText(key.subarray(this.#source.prefix.length));
  }
}

/** Throws unless the watch continues the history that the listing was read from. A cluster ID of 0 is unknown. */
function checkContinues(watch: Watch, { revision, clusterId }: Listing): void {
  if (!watch.connected) {
    throw new EtcdError({ kind: 'unavailable', message: 'the watch was interrupted during the listing' });
  }
  const isOtherCluster = clusterId !== 0n && watch.clusterId !== 0n && clusterId !== watch.clusterId;
  if (isOtherCluster || watch.position > revision + 1n) {
    throw new EtcdError({ kind: 'clusterChanged', message: 'the watch and the listing reached different clusters' });
  }
}
