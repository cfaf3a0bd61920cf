/** Numbers connections with the same name in opening order: `A`, `A#2`, `A#3`. */
export class SessionNames {
  readonly #opened = new Map<string, number>();

  next(name = 'connection'): string {
    const count = (this.#opened.get(name) ?? 0) + 1;
    this.#opened.set(name, count);
    return count === 1 ? name : `${name}#${count}`;
  }
}

/** The name that a connection was opened with, without its number. */
export function connectionNameOf(session: string): string {
  return session.replace(/#\d+$/, '');
}

/**
 * The test that a session belongs to: the part of its name before the last slash. A recording preserves the order of
 * responses only among the sessions of one test.
 */
export function groupOf(session: string): string {
  return session.slice(0, Math.max(0, session.lastIndexOf('/')));
}
