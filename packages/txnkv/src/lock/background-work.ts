import { ClosedError } from '@tikv-client/errors';
import type { Logger } from '@tikv-client/runtime';
import { shareSignal } from '@tikv-client/runtime';

/** A task that no caller waits for. It must stop soon after `signal` is aborted. */
export type BackgroundTask = (signal: AbortSignal) => Promise<void>;

/**
 * Runs work that outlives its call, such as committing secondary keys and cleaning up locks. The number of tasks is
 * bounded. `close` cancels and awaits them.
 */
export class BackgroundWork {
  readonly #limit: number;
  readonly #logger: Logger;
  readonly #abort = new AbortController();
  readonly #running = new Map<Promise<void>, string>();
  /** Running heartbeats, which `close` stops first. */
  readonly heartbeats = new Set<{ stop(): void }>();

  constructor(limit: number, logger: Logger) {
    this.#limit = limit;
    this.#logger = logger;
    shareSignal(this.#abort.signal);
  }

  get size(): number {
    return this.#running.size;
  }

  get closed(): boolean {
    return this.#abort.signal.aborted;
  }

  /** Aborted by `close`. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  /**
   * Starts the task. Returns `false` at the task limit and after `close` has cancelled the tasks. The caller must then
   * do the work itself or skip it. Failures are logged under `name`.
   */
  tryStart(name: string, task: BackgroundTask): boolean {
    if (this.closed || this.#running.size >= this.#limit) return false;
    this.start(name, task);
    return true;
  }

  /** Starts the task even at the task limit. */
  start(name: string, task: BackgroundTask): void {
    const running = this.#run(name, task).finally(() => this.#running.delete(running));
    this.#running.set(running, name);
  }

  /** Resolves when the tasks that are running now have ended. */
  async settled(): Promise<void> {
    await Promise.all(this.#running.keys());
  }

  /** Resolves when no task is running, including tasks started in the meantime. */
  async idle(): Promise<void> {
    while (this.#running.size > 0) await this.settled();
  }

  /**
   * Lets tasks run until `grace` resolves, and then cancels them. Resolves when all have stopped, or when the timeout
   * that `startTimeout` starts has expired. Tasks still running then are logged and abandoned.
   */
  async close(grace?: Promise<void>, startTimeout?: () => Promise<void>): Promise<void> {
    this.#stopHeartbeats();
    if (grace !== undefined) await Promise.race([grace, this.idle()]);
    this.#abort.abort(new ClosedError('client'));
    // Transactions may have taken locks, and so started heartbeats, during the grace period.
    this.#stopHeartbeats();
    if (startTimeout === undefined) {
      await this.idle();
      return;
    }
    await Promise.race([startTimeout(), this.idle()]);
    const abandoned = this.#running.size;
    if (abandoned === 0) return;
    const tasks = [...new Set(this.#running.values())].join(', ');
    this.#logger.warn('close abandoned background work that did not stop', { abandoned, tasks });
  }

  #stopHeartbeats(): void {
    for (const heartbeat of this.heartbeats) heartbeat.stop();
  }

  async #run(name: string, task: BackgroundTask): Promise<void> {
    try {
      await task(this.#abort.signal);
    } catch (error) {
      if (!this.closed) this.#logger.warn(`background ${name} failed`, { error });
    }
  }
}
