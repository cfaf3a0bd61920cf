import type { WriteBatch } from '@tikv-client/engine';
import { AsyncEngine } from './async-engine.js';

/** An engine that blocks writes while `holds` is set, until `finish` is called. */
export class HeldWrites extends AsyncEngine {
  holds = false;
  isBlocking = false;
  finish!: () => void;
  readonly #finished = new Promise<void>((resolve) => (this.finish = resolve));

  override async write(batch: WriteBatch): Promise<void> {
    if (this.holds) {
      this.isBlocking = true;
      await this.#finished;
    }
    return super.write(batch);
  }
}
