import { TxnAbortedByGcError } from '@tikv-client/errors';
import { retryDelayMs } from '../core/error-verdict.js';
import type { Registration } from '../core/feed-state.js';
import type { FeedDeps } from '../api/feed-deps.js';

export interface VerifierListener {
  onVerified(registrations: readonly Registration[]): void;
  onLookupFailed(error: Error): void;
  fail(error: unknown): void;
}

const lookupTimeoutMs = 10_000;

/**
 * Checks the finished initial scans of a feed's regions against the GC safe point. A store does not check that, and
 * silently omits versions that have been collected. The safe point only rises, so a scan was complete if a lookup that
 * began after the scan ended finds the safe point at or below the scan's checkpoint (the timestamp after which it read
 * changes). Scans that end during one lookup share the next lookup.
 */
export class ScanVerifier {
  readonly #deps: FeedDeps;
  readonly #signal: AbortSignal;
  readonly #listener: VerifierListener;
  readonly #waiting = new Set<Registration>();
  #isRunning = false;

  constructor(deps: FeedDeps, signal: AbortSignal, listener: VerifierListener) {
    this.#deps = deps;
    this.#signal = signal;
    this.#listener = listener;
  }

  add(registration: Registration): void {
    this.#waiting.add(registration);
    if (!this.#isRunning) this.#run().catch((error: unknown) => this.#listener.fail(error));
  }

  remove(registration: Registration): void {
    this.#waiting.delete(registration);
  }

  async #run(): Promise<void> {
    const { gc, clock, random } = this.#deps;
    const signal = this.#signal;
    this.#isRunning = true;
    for (let failures = 0; this.#waiting.size > 0;) {
      const finished = [...this.#waiting];
      let safePoint: bigint;
      try {
        safePoint = await gc.safePoint({ deadline: clock.monotonic() + lookupTimeoutMs, signal });
        failures = 0;
      } catch (error) {
        signal.throwIfAborted();
        this.#listener.onLookupFailed(error as Error);
        failures += 1;
        await clock.sleep(retryDelayMs('lookupFailed', failures, random.next()), signal);
        continue;
      }
      const live = finished.filter((registration) => this.#waiting.delete(registration));
      const late = live.find(({ checkpointTs }) => checkpointTs < safePoint);
      if (late !== undefined) throw new TxnAbortedByGcError(late.checkpointTs, safePoint);
      this.#listener.onVerified(live);
    }
    this.#isRunning = false;
  }
}
