import type { Meter } from '../../measure/meters.js';
import { medianOf } from '../../measure/rounds.js';
import type { TextTable } from '../../measure/tables.js';

/** What one call cost one build in one round. */
export type Cost = Readonly<Record<Meter, number>>;

/**
 * Returns a row of medians for each build. A ratio is to the first build, and is taken within each round, because the
 * host's speed changes between rounds.
 */
export function reportOf(title: string, labels: readonly string[], rounds: readonly (readonly Cost[])[]): TextTable {
  const rows = labels.map((label, build) => {
    const median = (meter: Meter): number => medianOf(rounds.map((costs) => costs[build]![meter]));
    const ratios = rounds.map((costs) => costs[build]!.cpu / costs[0]!.cpu);
    const spread = `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`;
    const compared = build === 0 ? ['-', '-'] : [medianOf(ratios).toFixed(2), spread];
    return [label, median('cpu').toFixed(1), ...compared, median('bytes').toFixed(0), median('promises').toFixed(1)];
  });
  return { head: [title, 'CPU µs', 'CPU ratio', 'min–max', 'bytes', 'promises'], rows };
}
