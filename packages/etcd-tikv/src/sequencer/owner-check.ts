import type { Clock, Logger } from '@tikv-client/runtime';
import { decodeOwner } from '../format/head.js';
import type { Owner } from '../format/head.js';
import type { Layout } from '../format/layout.js';
import { readLatest } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';
import type { LeaseTime } from './lease-time.js';
import { SharedRounds } from './shared-rounds.js';
import type { Timing } from './timing.js';

export interface OwnerCheckDeps {
  readonly tikv: TikvAccess;
  readonly layout: Layout;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly timing: Timing;
  readonly leaseTime: Pick<LeaseTime, 'confirmed'>;
}

/** Checks that a sequencer still owns its store, and can reach TiKV and PD. */
export class OwnerCheck {
  readonly #deps: OwnerCheckDeps;
  readonly #owner: Owner;
  readonly #signal: AbortSignal;
  readonly #stepDown: (problem: string) => void;
  readonly #confirmations = new SharedRounds(() => this.#readOwner());
  #confirmedAt: number;
  #timestampAt: number;

  /** `stepDown` must abort `signal`. */
  constructor(deps: OwnerCheckDeps, owner: Owner, signal: AbortSignal, stepDown: (problem: string) => void) {
    this.#deps = deps;
    this.#owner = owner;
    this.#signal = signal;
    this.#stepDown = stepDown;
    this.#confirmedAt = this.#timestampAt = deps.clock.monotonic();
    deps.leaseTime.confirmed();
  }

  /** Resolves when TiKV has shown that no other front end had taken over at the time of the call. */
  confirm(): Promise<void> {
    return this.#confirmations.next();
  }

  /** Steps down if TiKV or PD has been silent for too long, and otherwise probes both again. */
  probe(): void {
    const { clock, tikv, timing } = this.#deps;
    const limit = clock.monotonic() - timing.stallMs;
    if (this.#confirmedAt < limit) return this.#stepDown('TiKV does not respond');
    if (this.#timestampAt < limit) return this.#stepDown('PD does not respond');
    this.confirm().catch(() => undefined);
    tikv.snapshot({ timeoutMs: timing.stallMs }).then(
      (snapshot) => {
        snapshot.release();
        this.#timestampAt = clock.monotonic();
      },
      () => undefined,
    );
  }

  async #readOwner(): Promise<void> {
    const { clock, layout, leaseTime, logger, tikv, timing } = this.#deps;
    const signal = this.#signal;
    for (;;) {
      signal.throwIfAborted();
      try {
        const stored = await (await readLatest(tikv)).get(layout.owner, { timeoutMs: timing.stallMs });
        if (stored !== undefined && Buffer.compare(decodeOwner(stored).secret, this.#owner.secret) === 0) break;
        this.#stepDown(stored === undefined ? 'the store has been deleted' : 'another front end has taken over');
      } catch (error) {
        if (!signal.aborted) logger.warn('failed to read the owner of the store', { error: String(error) });
        await clock.sleep(timing.retryMs, signal);
      }
    }
    signal.throwIfAborted();
    this.#confirmedAt = clock.monotonic();
    leaseTime.confirmed();
  }
}
