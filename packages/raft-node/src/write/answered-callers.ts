/**
 * Tells callers who come back with their next call from those who come for the first time in a while. Two rounds of answers count: who
 * comes late for the message after his answer is in the one after that.
 */
export class AnsweredCallers {
  #latest = new Set<string>();
  #before = new Set<string>();

  /** Calls of nobody in particular do not count. */
  add(caller: string | undefined): void {
    if (caller !== undefined) this.#latest.add(caller);
  }

  /** Ends a round: how many of those who now go together were not answered lately. */
  countOthers(calls: readonly { readonly caller: string | undefined }[]): number {
    let others = 0;
    for (const { caller } of calls) {
      if (caller !== undefined && !this.#latest.has(caller) && !this.#before.has(caller)) others++;
    }
    this.#before = this.#latest;
    this.#latest = new Set();
    return others;
  }
}
