/** A request that is notified when its signal is aborted. */
export interface Abortable {
  abandon(): void;
}

/**
 * Registers one listener per signal, however many requests share it. Removing a request then takes constant time, even
 * with a thousand concurrent requests on one signal.
 */
export class AbortGroups {
  readonly #groups = new Map<AbortSignal, AbortGroup>();

  add(signal: AbortSignal, member: Abortable): void {
    let group = this.#groups.get(signal);
    if (group === undefined) {
      group = new AbortGroup();
      this.#groups.set(signal, group);
      signal.addEventListener('abort', group);
    }
    group.members.add(member);
  }

  remove(signal: AbortSignal, member: Abortable): void {
    const group = this.#groups.get(signal);
    if (group === undefined || !group.members.delete(member) || group.members.size > 0) return;
    this.#groups.delete(signal);
    signal.removeEventListener('abort', group);
  }
}

class AbortGroup {
  readonly members = new Set<Abortable>();

  handleEvent(): void {
    for (const member of this.members) member.abandon();
  }
}
