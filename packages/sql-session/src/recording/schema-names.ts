/*
 * A run's schemas have names like `th_d01_k3x9q0ab`, whose last part is random. A recording stores `th_d01_~`, and a
 * replay substitutes the current run's names.
 */
const own = /(?<![a-z0-9])th_([a-z0-9]+)_([a-z0-9]{8})(?![a-z0-9])/g;
const neutral = /(?<![a-z0-9])th_([a-z0-9]+)_~/g;
/**
 * Matches the extra temporary schemas that sql-schedule creates for a schedule, such as `schedule_7_1700000000000_1`,
 * without their final number. It uses such names if the caller chose the name of the test's schema.
 */
const standIn = /\bschedule_\d+_\d+(?=_\d+\b)/g;
const neutralStandIn = 'schedule_~';

/** Translates between the names of one run and those of recordings. */
export class SchemaNames {
  readonly #tags = new Map<string, string>();
  #standIn = neutralStandIn;

  /** Converts names to their recorded form, and remembers the originals. */
  toNeutral(text: string): string {
    const neutralized = text.replaceAll(standIn, (name) => {
      this.#standIn = name;
      return neutralStandIn;
    });
    return neutralized.replaceAll(own, (_, test: string, tag: string) => {
      this.#tags.set(test, tag);
      return `th_${test}_~`;
    });
  }

  /** Converts recorded names to those of the current run. */
  toOwn(text: string): string {
    return text.replaceAll(neutralStandIn, this.#standIn).replaceAll(neutral, (name, test: string) => {
      const tag = this.#tags.get(test);
      return tag === undefined ? name : `th_${test}_${tag}`;
    });
  }
}
