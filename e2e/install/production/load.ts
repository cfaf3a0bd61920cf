import assert from 'node:assert/strict';
import { systemClock } from '@tikv-client/runtime';

/** One client's view of its own keys. */
export interface Store {
  write(key: string): Promise<unknown>;
  /** Returns all keys, in any order. */
  list(): Promise<string[]>;
  /** Whether the error leaves the outcome of a write open. Any other error fails the run. */
  isUndetermined(error: unknown): boolean;
  /** The keys that a watch has delivered, if there is one. */
  readonly watched?: readonly string[];
  close(): Promise<void>;
}

const pauseMs = 40;

/** Writes new keys, and checks after each that every acknowledged one can be read. A failure ends the process. */
export class Load {
  readonly #store: Store;
  readonly #acknowledged: string[] = [];
  readonly #running: Promise<void>;
  #isStopped = false;

  constructor(store: Store) {
    this.#store = store;
    this.#running = this.#run();
  }

  /** Waits for a few more acknowledged writes. */
  async progress(): Promise<void> {
    const goal = this.#acknowledged.length + 3;
    while (this.#acknowledged.length < goal) await systemClock.sleep(pauseMs);
  }

  /** Stops writing, checks that the watch has delivered each stored key once, and closes the client. */
  async verify(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
    await this.#store.write('last');
    const { watched } = this.#store;
    if (watched !== undefined) {
      while (!watched.includes('last')) await systemClock.sleep(pauseMs);
      assert.deepEqual(watched.toSorted(), (await this.#store.list()).toSorted());
    }
    await this.#store.close();
  }

  async #run(): Promise<void> {
    for (let count = 0; !this.#isStopped; count++) {
      try {
        await this.#store.write(`${count}`);
        this.#acknowledged.push(`${count}`);
      } catch (error) {
        if (!this.#store.isUndetermined(error)) throw error;
      }
      const stored = new Set(await this.#store.list());
      assert.deepEqual(
        this.#acknowledged.filter((key) => !stored.has(key)),
        [],
      );
      await systemClock.sleep(pauseMs);
    }
  }
}
