import { Counter } from 'prom-client';
import type { Registry } from 'prom-client';

export interface BufferedCounterOptions {
  readonly name: string;
  readonly help: string;
  readonly labelNames?: readonly string[] | undefined;
  readonly registry: Registry;
}

/**
 * A counter for hot paths. prom-client looks up the labels on every increment, so increments are buffered until a
 * scrape.
 */
export class BufferedCounter {
  readonly #counter: Counter;
  readonly #cells: CounterCell[] = [];

  constructor({ name, help, labelNames = [], registry }: BufferedCounterOptions) {
    const collect = (): void => {
      for (const cell of this.#cells) cell.flush();
    };
    this.#counter = new Counter({ name, help, labelNames, registers: [registry], collect });
  }

  /** Returns a new buffer of increments for these labels. Keep it, because every call creates another. */
  of(labels: Readonly<Record<string, string>> = {}): CounterCell {
    // Export the series from the start, because rates need a first value.
    this.#counter.inc(labels, 0);
    const cell = new CounterCell((amount) => this.#counter.inc(labels, amount));
    this.#cells.push(cell);
    return cell;
  }
}

export class CounterCell {
  readonly #commit: (amount: number) => void;
  #amount = 0;

  constructor(commit: (amount: number) => void) {
    this.#commit = commit;
  }

  add(amount = 1): void {
    this.#amount += amount;
  }

  flush(): void {
    if (this.#amount > 0) this.#commit(this.#amount);
    this.#amount = 0;
  }
}
