import type { FuzzFeature } from './features.js';

/** The number of values of each type. Initial rows have the odd ranks, and statements also use the gaps. */
export const rankCount = 10;

interface ColumnType {
  readonly sql: string;
  /** Without this feature, the column is an INT. */
  readonly feature?: FuzzFeature;
  /** The literals in ascending order, so that a condition matches the same rows under every type. */
  readonly literals: readonly string[];
  /** Returns an expression that computes another value of the type. */
  readonly derive: (column: string) => string;
}

const numbers = (list: string): string[] => list.split(' ');
const quoted = (list: string): string[] => list.split(' ').map((text) => `'${text}'`);
const plusFive = (column: string): string => `${column} + 5`;

export type TypeName = 'int' | 'unsigned' | 'decimal' | 'date' | 'string';

export const columnTypes: Readonly<Record<TypeName, ColumnType>> = {
  int: { sql: 'INT', literals: numbers('-5 0 5 10 15 20 25 30 35 40'), derive: plusFive },
  unsigned: {
    sql: 'BIGINT UNSIGNED',
    feature: 'unsigned',
    literals: numbers(
      '0 5 10 255 260 4294967296 9223372036854775803 9223372036854775808 9223372036854775813 18446744073709551000',
    ),
    derive: plusFive,
  },
  decimal: {
    sql: 'DECIMAL(12, 2)',
    feature: 'decimals',
    literals: numbers('-10.5 -5.5 -0.5 0 0.01 4.5 5 5.01 10 999999999.99'),
    derive: plusFive,
  },
  date: {
    sql: 'DATE',
    feature: 'dates',
    literals: quoted(
      '1000-01-01 1969-12-31 1970-01-01 1999-12-31 2000-01-01 2000-02-28 2000-02-29 2000-03-01 2038-01-20 9999-01-01',
    ),
    derive: (column) => `${column} + INTERVAL 1 DAY`,
  },
  string: {
    sql: 'VARCHAR(20)',
    feature: 'strings',
    // The odd ranks differ in their first letter, so the initial rows satisfy a unique key on any prefix.
    literals: ["''", ...quoted('aa ab bax bay ca cab dbx dby eé')],
    derive: (column) => `LEFT(${column}, 2)`,
  },
};
