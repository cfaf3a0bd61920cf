import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import type { IsolationLevel } from '@tikv-client/sql-session';
import { schedulesPerTable } from '../generate-schedule.js';
import { pick } from '../pick.js';
import { rankCount } from './column-types.js';
import type { TypeName } from './column-types.js';
import type { FuzzFeature } from './features.js';
import { columnsOf, scanOf } from './test-case.js';
import type {
  Column,
  Condition,
  Control,
  Index,
  Read,
  Row,
  SessionName,
  Step,
  Table,
  TestCase,
  Value,
  Write,
} from './test-case.js';

type Layout = Pick<TestCase, 'design' | 'columns' | 'indexes'>;

const writable = ['id', 'a', 'u', 'k'] as const;
const initialRanks = [1, 3, 5, 7, 9];
const operators = [
  '=',
  '=',
  '<=>',
  '<>',
  '<',
  '<=',
  '>',
  '>=',
  'IN',
  'IN',
  'BETWEEN',
  'IS NULL',
  'IS NOT NULL',
] as const;

/** Generates the case with this number, from 0. The features and levels do not affect the other random choices. */
export function generateCase(
  seed: number | string,
  number: number,
  { features, levels }: { readonly features: readonly FuzzFeature[]; readonly levels: readonly IsolationLevel[] },
): TestCase {
  const layout = generateLayout(new SeededRandom(String(seed)).fork(`table ${Math.floor(number / schedulesPerTable)}`));
  const random = new SeededRandom(String(seed)).fork(`schedule ${number}`);
  return {
    ...layout,
    title: `Seed ${seed}, schedule ${number + 1}`,
    features,
    rows: generateRows(random),
    steps: new StepGenerator(random, layout).steps(),
    level: levels[number % levels.length],
    hasReplay: true,
    isSorted: false,
  };
}

function generateLayout(random: Random): Layout {
  // Servers do not combine partitions with foreign keys, and both restrict the unique keys.
  const kind = pick(random, ['plain', 'partitioned', 'referenced']);
  // Strings are the most frequent type, because collations and prefix keys need them.
  const type = (): TypeName => pick(random, ['string', pick(random, ['int', 'int', 'unsigned', 'decimal', 'date'])]);
  const action = (): string => pick(random, ['CASCADE', 'CASCADE', 'SET NULL', 'RESTRICT']);
  const index = (table: Table, name: string, choices: readonly (readonly Column[])[]): Index[] => {
    const isUnique = name === 'PRIMARY' || name === 'iu';
    const chosen = pick(random, choices);
    if (chosen.length === 0) return [];
    const columns = new Set<Column>(isUnique && kind === 'partitioned' ? [...chosen, 'id'] : chosen);
    const parts = [...columns].map((column) => ({
      column,
      prefix:
        kind !== 'plain' && (column === 'id' || column === 'pid')
          ? undefined
          : pick(random, [undefined, undefined, 1, 2]),
      isDescending: random.below(6) === 0,
    }));
    return [{ table, name, isUnique, parts }];
  };
  const optional = (column: Column): Column[] => pick(random, [[], [column], [column]]);
  return {
    design: {
      types: { id: type(), a: pick(random, ['string', type()]), u: type(), k: type() },
      collation: pick(random, [undefined, 'utf8mb4_general_ci', 'utf8mb4_unicode_ci']),
      generated: { from: pick(random, ['id', 'a', 'k']), storage: pick(random, ['VIRTUAL', 'VIRTUAL', 'STORED']) },
      partitioning: kind === 'partitioned' ? pick(random, ['hash', 'range']) : undefined,
      referentialActions: kind === 'referenced' ? `ON DELETE ${action()} ON UPDATE ${action()}` : undefined,
      hasCheck: random.below(4) === 0,
      isClustered: random.below(2) === 0,
    },
    columns: [
      'a',
      'u',
      'k',
      ...optional('g'),
      ...(kind === 'referenced' || random.below(4) === 0 ? (['pid'] as const) : []),
      ...optional('h'),
    ],
    indexes: [
      ...index('t', 'PRIMARY', kind === 'referenced' ? [['id']] : [[], ['id'], ['a'], ['a', 'id'], ['id', 'a']]),
      ...index('t', 'iu', [[], [], ['u'], ['a'], ['u', 'id'], ['u', 'a']]),
      ...index('t', 'ik', [[], ['k'], ['k', 'a'], ['k', 'v']]),
      ...index('t', 'ia', [[], [], ['a'], ['a', 'k']]),
      ...index('t', 'ig', [['g'], ['g'], ['g', 'u']]),
      ...index('c', 'ip', [['pid']]),
      ...index('c', 'ih', [['h']]),
    ],
  };
}

function generateRows(random: Random): Row[] {
  const ranks = initialRanks.filter((rank) => rank === 5 || random.below(4) > 0);
  return [
    ...ranks.map((rank): Row => {
      const k = { rank: pick(random, initialRanks), variant: pick(random, [undefined, undefined, 'null', 'upper']) };
      return { table: 't', values: { id: { rank }, a: { rank }, u: { rank }, k }, tag: 0 };
    }),
    ...[1, 2, 3].map((tag): Row => ({ table: 'c', values: { pid: { rank: pick(random, ranks) } }, tag })),
  ];
}

/**
 * Generates statements whose results do not depend on the order in which a server visits rows. There is no LIMIT, and
 * every assignment to a column of a unique key is idempotent.
 */
class StepGenerator {
  readonly #random: Random;
  readonly #tables: readonly Table[];
  readonly #indexes: readonly Index[];
  /** Half of the statements use this column. Bugs tend to need several operations on the same index entries. */
  readonly #focus: Column;
  /** The value that was last written to each column. Conditions often look for it. */
  readonly #written = new Map<Column, Value>();
  #lastTag = 100;

  constructor(random: Random, { columns, indexes }: Layout) {
    this.#random = random;
    this.#focus = pick(random, writable);
    this.#tables = columns.includes('pid') ? ['t', 'c'] : ['t'];
    this.#indexes = indexes.filter(
      ({ table, parts }) => this.#tables.includes(table) && ['id', ...columns].includes(parts[0]!.column),
    );
  }

  steps(): Step[] {
    const throughEveryIndex = (session: SessionName): Step[] => [
      ...this.#scans(session),
      ...this.#indexes.map((path) => ({ ...scanOf(session, path.table), columns: keyColumns(path), path })),
    ];
    return [
      { kind: 'snapshot' },
      scanOf('reader', 'c'),
      ...this.#repeat(1, 2, () => this.#transaction()),
      ...throughEveryIndex('reader'),
      ...throughEveryIndex('writer'),
      { kind: 'constraints' },
      { kind: 'table-check' },
    ];
  }

  #transaction(): Step[] {
    const control = (sql: Control): Step => ({ kind: 'control', sql });
    const work = (max: number): Step[] => this.#repeat(1, max, () => this.#statements());
    const undone = (start: Control, steps: readonly Step[], end: Control): Step[] =>
      this.#betweenScans([control(start), ...steps, control(end)]);
    const body = [
      ...work(5),
      ...(this.#oneIn(3) ? undone('SAVEPOINT p', work(3), 'ROLLBACK TO SAVEPOINT p') : []),
      ...work(5),
    ];
    if (this.#oneIn(8)) return body;
    return this.#oneIn(5) ? undone('BEGIN', body, 'ROLLBACK') : [control('BEGIN'), ...body, control('COMMIT')];
  }

  #statements(): Step[] {
    if (this.#oneIn(5)) return [this.#read([...this.#indexes, 'optimizer'])];
    const write = this.#write();
    // If the write fails, the scans show whether it left a trace. An insert of two rows often fails halfway.
    const mayFailHalfway = write.kind === 'insert' && write.onDuplicate === 'fail' && write.rows.length > 1;
    if (mayFailHalfway || this.#oneIn(12)) return this.#betweenScans([write]);
    const changed = write.kind === 'update' ? write.change?.column : undefined;
    const affected = this.#indexes.filter((index) => changed === undefined || keyColumns(index).includes(changed));
    return affected.length > 0 && this.#oneIn(3) ? [write, this.#read(affected)] : [write];
  }

  #read(paths: readonly (Index | 'optimizer')[]): Read {
    const session = this.#oneIn(4) ? 'reader' : 'writer';
    const path = pick(this.#random, paths);
    const [table, key] = path === 'optimizer' ? (['t', [this.#column('t')]] as const) : [path.table, keyColumns(path)];
    return {
      kind: 'read',
      session,
      table,
      path,
      columns: this.#oneIn(2) ? key : [...new Set([...key, ...columnsOf[table]])],
      where: this.#where(table, key[0]),
      shape: pick(this.#random, ['rows', 'rows', 'rows', 'descending', 'aggregate']),
      joins: this.#oneIn(5),
      locks: session === 'writer' && this.#oneIn(5),
    };
  }

  #write(): Write {
    const table = this.#oneIn(3) ? pick(this.#random, this.#tables) : 't';
    const column = this.#column(table);
    const kind = pick(this.#random, ['insert', 'insert', 'update', 'update', 'update', 'update', 'delete']);
    if (kind === 'insert') {
      const onDuplicate = pick(this.#random, ['fail', 'ignore', 'replace', { update: column }]);
      return { kind, table, onDuplicate, rows: this.#repeat(1, 2, () => [this.#row(table)]) };
    }
    const selection = { table, where: this.#where(table), joins: table === 't' && this.#oneIn(6) };
    if (kind === 'delete') return { kind, ...selection };
    const to: Value | 'upper' | 'derived' = this.#oneIn(3)
      ? pick(this.#random, ['upper', column === 'k' ? 'derived' : 'upper'])
      : this.#valueFor(column);
    return {
      kind,
      ...selection,
      change: selection.joins || this.#oneIn(6) ? undefined : { column, to },
      tag: ++this.#lastTag,
    };
  }

  #row(table: Table): Row {
    const columns = table === 't' ? writable : (['pid'] as const);
    return {
      table,
      values: Object.fromEntries(columns.map((one) => [one, this.#valueFor(one)])),
      tag: ++this.#lastTag,
    };
  }

  #where(table: Table, first: Column = this.#column(table)): Condition[] {
    if (this.#oneIn(5)) return [];
    return [first, ...(this.#oneIn(4) ? [this.#column(table)] : [])].map((column) => ({
      connective: pick(this.#random, ['AND', 'OR']),
      column,
      operator: pick(this.#random, operators),
      values: [pick(this.#random, [this.#written.get(column), undefined]) ?? this.#value(), this.#value()],
    }));
  }

  #column(table: Table): Column {
    return table === 'c' ? 'pid' : this.#oneIn(2) ? this.#focus : pick(this.#random, writable);
  }

  #valueFor(column: Column): Value {
    const value = this.#value();
    this.#written.set(column, value);
    return value;
  }

  #value(): Value {
    return {
      rank: this.#oneIn(3) ? pick(this.#random, initialRanks) : this.#random.below(rankCount),
      variant: this.#oneIn(3) ? pick(this.#random, ['null', 'upper', 'padded']) : undefined,
    };
  }

  #betweenScans(steps: readonly Step[]): Step[] {
    return [...this.#scans('writer'), ...steps, ...this.#scans('writer')];
  }

  #scans(session: SessionName): Step[] {
    return this.#tables.map((table) => scanOf(session, table));
  }

  #repeat<Item>(min: number, max: number, generate: () => Item[]): Item[] {
    return Array.from({ length: min + this.#random.below(max - min + 1) }, generate).flat();
  }

  #oneIn(count: number): boolean {
    return this.#random.below(count) === 0;
  }
}

function keyColumns({ parts }: Index): Column[] {
  return parts.map(({ column }) => column);
}
