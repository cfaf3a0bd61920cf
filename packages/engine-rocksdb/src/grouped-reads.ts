import type { RocksDbSession } from './binding.js';
import { throwEngineError } from './engine-error.js';

interface PendingRead {
  readonly keys: readonly Uint8Array[];
  readonly resolve: (values: (Uint8Array | undefined)[]) => void;
  readonly reject: (error: unknown) => void;
}

/** Maximum number of concurrent read batches. More would saturate the process's shared thread pool. */
const maxRunning = 2;

/**
 * Reads of the latest state. Reads that arrive while others are in flight are batched, because handing a single key to
 * a worker thread costs ten times as much as reading it.
 */
export class GroupedReads {
  readonly #session: RocksDbSession;
  #pending: PendingRead[] = [];
  #running = 0;

  constructor(session: RocksDbSession) {
    this.#session = session;
  }

  /** Reads the values of these keys from one consistent state. */
  read(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    return new Promise((resolve, reject) => {
      this.#pending.push({ keys, resolve, reject });
      this.#start();
    });
  }

  #start(): void {
    if (this.#pending.length === 0 || this.#running === maxRunning) return;
    const taken = this.#pending;
    this.#pending = [];
    this.#running += 1;
    readKeys(
      this.#session,
      taken.flatMap(({ keys }) => keys),
    )
      .then(
        (values) => {
          let at = 0;
          for (const { keys, resolve } of taken) resolve(values.slice(at, (at += keys.length)));
        },
        (error: unknown) => {
          for (const { reject } of taken) reject(error);
        },
      )
      .finally(() => {
        this.#running -= 1;
        this.#start();
      });
  }
}

/** Reads the values of these keys from one consistent state. */
export async function readKeys(
  session: RocksDbSession,
  keys: readonly Uint8Array[],
): Promise<(Uint8Array | undefined)[]> {
  if (keys.length === 0) return [];
  const batch = session.read({ capacity: keys.length, autoDestroy: true });
  const values = Promise.all(keys.map((key) => batch.get(key)));
  batch.tryFlush();
  return (await values.catch(throwEngineError)).map((value) => value ?? undefined);
}
