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

const defaultMaxBytes = 64 * 2 ** 20;
const firstPauseMs = 100;
const maxOutagePauseMs = 2_000;
/** A rejection, such as the size limit, lasts until somebody acts, and each retry can read `maxBytes`. */
const maxRejectionPauseMs = 30_000;
const firstLoadAttempts = 3;

/** Resolves with a mirror once it is current. */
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
  const { limits, release } = deps.caller.begin({ signal }, Infinity);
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
    close();
    throw error;
  }
  return view;
}

/** Whether an error means that the cluster rejects the mirror, so that a retry helps only after somebody has acted. */
export function isRejection(error: unknown): boolean {
  return error instanceof EtcdError && error.kind !== 'unavailable' && !isHistoryLost(error);
}

function isHistoryLost(error: unknown): boolean {
  return error instanceof EtcdError && ['compacted', 'futureRevision', 'clusterChanged'].includes(error.kind);
}

/**
 * Lists a prefix and watches it from there. After any interruption it lists again instead of resuming the watch: a resumed watch does not
 * say when it has caught up, and cannot detect a restore that kept the cluster ID and has passed its revision.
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
        if (!isHistoryLost(error) || attempt === firstLoadAttempts) throw error;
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

  /** Replaces the contents with a listing, and returns a watch of the changes after it. */
  async #load(): Promise<Watch> {
    const { prefix, timeoutMs, closed } = this.#source;
    const listing = new Map<string, KeyValue>();
    let bytes = 0;
    let first: { readonly revision: bigint; readonly clusterId: bigint } | undefined;
    for await (const page of this.#deps.keys.pages({ prefix }, { timeoutMs, signal: closed })) {
      first ??= page;
      for (const kv of page.kvs) {
        listing.set(this.#nameOf(kv), kv);
        bytes += sizeOf(kv);
      }
      this.#contents.checkSize(bytes);
    }
    const { revision, clusterId } = first as NonNullable<typeof first>;
    const watch = await this.#deps.watches.open(
      { prefix },
      { from: revision + 1n, clusterId, progress: true, timeoutMs, signal: closed },
      { resumes: false },
    );
    if (!watch.connected) {
      // It reached another cluster than the listing did, or was interrupted at once.
      watch.close();
      closed.throwIfAborted();
      throw new EtcdError({ kind: 'clusterChanged', message: 'the watch cannot continue from the listing' });
    }
    this.#view.reportChanges(this.#contents.replace(listing, revision));
    // A listener may have closed the mirror.
    if (watch.connected) this.#view.reportStatus(true);
    return watch;
  }

  async #follow(watch: Watch): Promise<void> {
    for await (const { events, revision } of watch) {
      this.#source.closed.throwIfAborted();
      const updates = new Map(events.map(({ type, kv }) => [this.#nameOf(kv), type === 'put' ? kv : undefined]));
      this.#view.reportChanges(this.#contents.update(updates, revision));
    }
  }

  #nameOf({ key }: KeyValue): string {
    return exactText(key.subarray(this.#source.prefix.length));
  }
}
