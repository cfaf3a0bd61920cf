import { createHash } from 'node:crypto';
import type { Row } from '../coverage-map.js';

/** The key by which `removals.ts` refers to a case of the coverage map. */
export const caseOf = ({ file, test }: Row): string => `${file} ${test}`;

/**
 * Samples `count` of the rows that have tests, by seed. Adding or removing a row changes at most one of the sampled
 * rows.
 */
export function draw(rows: readonly Row[], seed: number, count: number): Row[] {
  const rankOf = (row: Row): string =>
    createHash('sha256')
      .update(`${seed} ${caseOf(row)}`)
      .digest('hex');
  return rows
    .filter(({ ids = [] }) => ids.length > 0)
    .map((row) => ({ row, rank: rankOf(row) }))
    .toSorted((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, count)
    .map(({ row }) => row);
}
