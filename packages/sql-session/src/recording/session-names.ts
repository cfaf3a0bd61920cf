/** Tells connections of one name apart: `A`, `A#2`, `A#3`, in the order of their opening. */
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

/** The test that a session belongs to: what stands before the last slash. Only sessions of one test wait for each other. */
export function groupOf(session: string): string {
  return session.slice(0, Math.max(0, session.lastIndexOf('/')));
}
