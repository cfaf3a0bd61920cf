import type { SqlValue } from '@tikv-client/sql-session';
import type { Interleaved, Move } from '../run/interleave.js';

export type Client = 'T1' | 'T2' | 'T3';

/** The observations from which an anomaly is detected. */
export interface Evidence {
  /**
   * The rows returned by the move (one session's statement) at an index in the test: one value per row, or `id:value`
   * if whole rows were selected.
   */
  readonly read: (place: number) => readonly string[];
  readonly changed: (place: number) => number;
  readonly waited: (place: number) => boolean;
  /** Whether the server did not abort the client's transaction. */
  readonly committed: (client: Client) => boolean;
  /** The final table, as `id:value`. */
  readonly final: readonly string[];
}

/**
 * A schedule that exhibits an anomaly if the isolation level allows it. The table `test` starts with (1, 10) and (2,
 * 20).
 */
export interface HermitageTest {
  readonly title: string;
  readonly moves: readonly Move<Client>[];
  readonly seen: (evidence: Evidence) => boolean;
}

const all = 'SELECT id, value FROM test ORDER BY id';
const read = (id: number): string => `SELECT value FROM test WHERE id = ${id}`;
const write = (id: number, value: number): string => `UPDATE test SET value = ${value} WHERE id = ${id}`;
const where = (predicate: string): string => `SELECT id, value FROM test WHERE ${predicate} ORDER BY id`;

/**
 * Builds the moves of a test: its statements, each with its session. `probeIsolation` begins every session's
 * transaction before the first move.
 */
function moves(...steps: readonly [Client, string][]): Move<Client>[] {
  return steps.map(([session, sql]) => ({ session, sql }));
}

/** The isolation tests by anomaly, after Martin Kleppmann's Hermitage, which uses Adya's names. */
export const hermitage = {
  G0: {
    title: 'write cycles: two transactions mix their writes',
    moves: moves(
      ['T1', write(1, 11)],
      ['T2', write(1, 12)],
      ['T1', write(2, 21)],
      ['T1', 'COMMIT'],
      ['T2', write(2, 22)],
      ['T2', 'COMMIT'],
    ),
    seen: ({ final }) => !['1:11 2:21', '1:12 2:22'].includes(final.join(' ')),
  },
  G1a: {
    title: 'aborted reads: a value that was rolled back is read',
    moves: moves(['T1', write(1, 101)], ['T2', all], ['T1', 'ROLLBACK'], ['T2', all], ['T2', 'COMMIT']),
    seen: ({ read: got }) => [...got(1), ...got(3)].includes('1:101'),
  },
  G1b: {
    title: 'intermediate reads: a value that was overwritten before COMMIT is read',
    moves: moves(
      ['T1', write(1, 101)],
      ['T2', all],
      ['T1', write(1, 11)],
      ['T1', 'COMMIT'],
      ['T2', all],
      ['T2', 'COMMIT'],
    ),
    seen: ({ read: got }) => [...got(1), ...got(4)].includes('1:101'),
  },
  G1c: {
    title: 'circular information flow: each reads what the other has not committed',
    moves: moves(
      ['T1', write(1, 11)],
      ['T2', write(2, 22)],
      ['T1', read(2)],
      ['T2', read(1)],
      ['T1', 'COMMIT'],
      ['T2', 'COMMIT'],
    ),
    seen: ({ read: got }) => got(2).includes('22') && got(3).includes('11'),
  },
  OTV: {
    title: 'observed transaction vanishes: a reader sees one half of it, then the other',
    moves: moves(
      ['T1', write(1, 11)],
      ['T1', write(2, 19)],
      ['T2', write(1, 12)],
      ['T1', 'COMMIT'],
      ['T3', all],
      ['T2', write(2, 18)],
      ['T3', all],
      ['T2', 'COMMIT'],
      ['T3', all],
      ['T3', 'COMMIT'],
    ),
    seen: ({ read: got, waited }) =>
      [4, 6, 8].some((place) => got(place).join(' ') === '1:12 2:19') ||
      (!waited(4) && !waited(6) && got(6).includes('2:18')),
  },
  PMP: {
    title: 'predicate-many-preceders: a row appears between two reads by predicate',
    moves: moves(
      ['T1', where('value = 30')],
      ['T2', 'INSERT INTO test VALUES (3, 30)'],
      ['T2', 'COMMIT'],
      ['T1', where('value % 3 = 0')],
      ['T1', 'COMMIT'],
    ),
    seen: ({ read: got }) => got(3).includes('3:30'),
  },
  'PMP write': {
    title: 'the same with a write: what is deleted is not what was read',
    moves: moves(
      ['T1', 'UPDATE test SET value = value + 10'],
      ['T2', where('value = 20')],
      ['T2', 'DELETE FROM test WHERE value = 20'],
      ['T1', 'COMMIT'],
      ['T2', all],
      ['T2', 'COMMIT'],
    ),
    // T2 read row 2 as the row with value 20. The anomaly is that it deleted row 1, which T1 has since changed to 20.
    seen: ({ waited, committed, final }) => !waited(1) && committed('T2') && !final.some((row) => row.startsWith('1:')),
  },
  P4: {
    title: 'lost update: both read, both write, both commit',
    moves: moves(
      ['T1', read(1)],
      ['T2', read(1)],
      ['T1', write(1, 11)],
      ['T2', write(1, 11)],
      ['T1', 'COMMIT'],
      ['T2', 'COMMIT'],
    ),
    seen: ({ committed }) => committed('T1') && committed('T2'),
  },
  'G-single': {
    title: 'read skew: one row from before a transaction, another from after it',
    moves: moves(
      ['T1', read(1)],
      ['T2', read(1)],
      ['T2', read(2)],
      ['T2', write(1, 12)],
      ['T2', write(2, 18)],
      ['T2', 'COMMIT'],
      ['T1', read(2)],
      ['T1', 'COMMIT'],
    ),
    seen: ({ read: got }) => got(0).includes('10') && got(6).includes('18'),
  },
  'G-single predicate': {
    title: 'read skew by predicates',
    moves: moves(
      ['T1', where('value % 5 = 0')],
      ['T2', 'UPDATE test SET value = 12 WHERE value = 10'],
      ['T2', 'COMMIT'],
      ['T1', where('value % 3 = 0')],
      ['T1', 'COMMIT'],
    ),
    seen: ({ read: got }) => got(0).includes('1:10') && got(3).includes('1:12'),
  },
  'G-single write': {
    title: 'read skew with a write: read before a transaction, deleted after it',
    moves: moves(
      ['T1', read(1)],
      ['T2', all],
      ['T2', write(1, 12)],
      ['T2', write(2, 18)],
      ['T2', 'COMMIT'],
      ['T1', 'DELETE FROM test WHERE value = 20'],
      ['T1', read(2)],
      ['T1', 'COMMIT'],
    ),
    seen: ({ read: got, changed, committed }) => got(0).includes('10') && changed(5) === 0 && committed('T1'),
  },
  'G2-item': {
    title: 'write skew: both read both rows, each writes one',
    moves: moves(
      ['T1', all],
      ['T2', all],
      ['T1', write(1, 11)],
      ['T2', write(2, 21)],
      ['T1', 'COMMIT'],
      ['T2', 'COMMIT'],
    ),
    seen: ({ committed }) => committed('T1') && committed('T2'),
  },
  G2: {
    title: 'write skew by predicate: both look for what both then insert',
    moves: moves(
      ['T1', where('value % 3 = 0')],
      ['T2', where('value % 3 = 0')],
      ['T1', 'INSERT INTO test VALUES (3, 30)'],
      ['T2', 'INSERT INTO test VALUES (4, 42)'],
      ['T1', 'COMMIT'],
      ['T2', 'COMMIT'],
    ),
    seen: ({ committed }) => committed('T1') && committed('T2'),
  },
  'G2 two edges': {
    title: 'write skew seen by a reader: no order of the three explains it',
    moves: moves(
      ['T1', all],
      ['T2', 'UPDATE test SET value = value + 5 WHERE id = 2'],
      ['T2', 'COMMIT'],
      ['T3', all],
      ['T3', 'COMMIT'],
      ['T1', write(1, 0)],
      ['T1', 'COMMIT'],
    ),
    seen: ({ read: got, committed }) =>
      committed('T1') && committed('T3') && got(0).includes('2:20') && got(3).join(' ') === '1:10 2:25',
  },
} as const satisfies Record<string, HermitageTest>;

/** The name of an anomaly in {@link hermitage}. */
export type Anomaly = keyof typeof hermitage;

export function evidenceOf({ made, aborted }: Interleaved, final: readonly string[]): Evidence {
  return {
    read: (place) => {
      const outcome = made[place]?.outcome;
      return outcome?.ok === true ? outcome.result.rows.map(rowText) : [];
    },
    changed: (place) => {
      const outcome = made[place]?.outcome;
      return outcome?.ok === true ? outcome.result.affectedRows : -1;
    },
    waited: (place) => made[place]?.waited === true,
    committed: (client) => !aborted.has(client),
    final,
  };
}

export function rowText(row: Readonly<Record<string, SqlValue>>): string {
  return Object.values(row).join(':');
}
