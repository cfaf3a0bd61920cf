import type { Access, Fault } from './fault.js';

/** A request, as a fault names it. */
interface LoggedRequest extends Pick<Fault, 'access' | 'nth'> {
  readonly outcome: { readonly ok: boolean };
}

/** Later requests are only counted. */
const maxLogged = 1_000;

/** The requests of one process that faults could have struck. */
export class RequestLog {
  readonly counts: Record<Access, number> = { read: 0, write: 0 };
  readonly #requests: LoggedRequest[] = [];

  /** Adds a request, and returns its number among the reads or the writes. The caller fills in `outcome` later. */
  add(access: Access, outcome: LoggedRequest['outcome']): number {
    const nth = (this.counts[access] += 1);
    if (this.#requests.length < maxLogged) this.#requests.push({ access, nth, outcome });
    return nth;
  }

  /**
   * Returns the moments at which the process probably relied on something that can expire. A write after a read acts on
   * what was read, a write before a read may have acquired a claim, and two reads may be assumed to agree.
   */
  turningPoints(): Pick<Fault, 'phase' | 'access' | 'nth'>[] {
    return this.#requests.flatMap(({ access, nth, outcome }, at, all) => {
      if (!outcome.ok) return [];
      const neighbours = { before: access === 'write' ? all[at - 1] : undefined, after: all[at + 1] };
      const phases = (['before', 'after'] as const).filter((phase) => neighbours[phase]?.access === 'read');
      return phases.map((phase) => ({ phase, access, nth }));
    });
  }
}
