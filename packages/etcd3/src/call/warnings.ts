/** The most warnings that `once` emits and remembers. */
const maxWarnings = 100;

/** The destination of this package's warnings. */
export class Warnings {
  readonly #emit: (message: string, code: string) => void;
  readonly #emitted = new Set<string>();

  constructor(emit: (message: string, code: string) => void) {
    this.#emit = emit;
  }

  once(message: string, code: string): void {
    if (this.#emitted.has(message) || this.#emitted.size >= maxWarnings) return;
    this.#emitted.add(message);
    this.#emit(message, code);
  }

  /** Reports a watch that has failed without an `error` listener. The users of a library often cannot add one. */
  deadWatch(key: Buffer | undefined, { message }: Error): void {
    const watch = `The etcd watch of ${JSON.stringify(String(key ?? ''))}`;
    this.#emit(`${watch} delivers no more events, and has no 'error' listener. ${message}`, 'ETCD3_WATCH_FAILED');
  }
}
