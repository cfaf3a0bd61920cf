import type { SqlValue } from '../connection.js';

/** TiDB's 64-bit ids are odd, so an even number this large cannot be a real connection id. */
const firstHandle = 2 ** 52;
const maxRemembered = 10_000;

/**
 * Translates between the server's connection ids and `serverId`, which is a number. An id that a number cannot hold
 * exactly, as in TiDB 6.1 to 7.2, is represented by a handle: a unique number that this class assigns.
 */
export class ConnectionIds {
  readonly #handles = new Map<bigint, number>();
  readonly #ids = new Map<number, bigint>();
  readonly #isOpen: (serverId: number) => boolean;
  #next = firstHandle;

  /** `isOpen` identifies the handles that must not be evicted. */
  constructor(isOpen: (serverId: number) => boolean) {
    this.#isOpen = isOpen;
  }

  /** The `serverId` for a value of CONNECTION_ID() or of a lock view. */
  readonly serverIdOf = (value: SqlValue | undefined): number => {
    if (Number.isSafeInteger(Number(value))) return Number(value);
    const id = BigInt(String(value));
    const known = this.#handles.get(id);
    if (known !== undefined) return known;
    if (this.#ids.size >= maxRemembered) this.#forgetOldest();
    this.#next += 2;
    this.#handles.set(id, this.#next);
    this.#ids.set(this.#next, id);
    return this.#next;
  };

  /** The id that KILL takes. */
  idOf(serverId: number): bigint | number {
    return this.#ids.get(serverId) ?? serverId;
  }

  #forgetOldest(): void {
    for (const [handle, id] of this.#ids) {
      if (this.#isOpen(handle)) continue;
      this.#ids.delete(handle);
      this.#handles.delete(id);
      return;
    }
  }
}
