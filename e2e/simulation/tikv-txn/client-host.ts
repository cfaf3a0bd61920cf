import type { Machine } from '@tikv-client/simulator';
import type { UndoFault } from '@tikv-client/transport';
import type { TikvClient } from 'tikv-client';

interface Parts {
  /** The host's machine. `ClientHost` simulates crashes itself, and never crashes the machine. */
  readonly machine: Machine;
  readonly open: () => Promise<TikvClient>;
  /** Partitions the host in both directions. Returns a function that heals the partition. */
  readonly cutOff: () => () => void;
  /** Whether PD currently returns correct timestamps. */
  readonly isTimeRight: () => boolean;
}

const startRetryMs = 50;
const startTimeoutMs = 1000;

/**
 * A client process that can be killed. It then sends nothing more, whatever its transactions were doing, and never
 * learns their outcomes. A new process takes its place.
 */
export class ClientHost {
  readonly #parts: Parts;
  #client: TikvClient | undefined;
  #generation = 0;
  #isDown = false;
  #waiting: Array<() => void> = [];

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get machine(): Machine {
    return this.#parts.machine;
  }

  /** A counter that each crash increments. Work from an earlier generation has died. */
  get generation(): number {
    return this.#generation;
  }

  async start(): Promise<void> {
    this.#client = await this.#open();
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const go of waiting) go();
  }

  /** Resolves with the client, once one is running. */
  async client(): Promise<TikvClient> {
    while (this.#client === undefined) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    return this.#client;
  }

  /** Kills the process, and returns a function that starts a new one. Does nothing if the process is already dead. */
  crash(): UndoFault {
    if (this.#isDown) return () => undefined;
    this.#isDown = true;
    const reconnect = this.#parts.cutOff();
    this.#generation += 1;
    void this.#client?.close();
    this.#client = undefined;
    return async () => {
      reconnect();
      await this.start();
      this.#isDown = false;
    };
  }

  /**
   * Opens a client that has received a correct timestamp from PD. Without one, it could not detect stale timestamps.
   */
  async #open(): Promise<TikvClient> {
    for (;;) {
      let client: TikvClient | undefined;
      try {
        client = await this.#parts.open();
        const before = this.#parts.isTimeRight();
        await client.pd.getTimestamp({ timeoutMs: startTimeoutMs });
        if (before && this.#parts.isTimeRight()) return client;
      } catch {
        // PD is unreachable, so retry the start.
      }
      void client?.close();
      await this.#parts.machine.clock.sleep(startRetryMs);
    }
  }
}
