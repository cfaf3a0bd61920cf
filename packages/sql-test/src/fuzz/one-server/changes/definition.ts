// Writes CREATE TABLE and ALTER TABLE, as far as a case's features allow.
import type { FuzzFeature } from '../features.js';
import { baseColumns, extraDefault, forbidden, partitionSize, types } from './change-case.js';
import type { Alteration, ChangeCase, IndexPart, Part, Partitioning } from './change-case.js';

/** An ALTER TABLE, and what it does if it succeeds. */
export interface Change {
  readonly sql: string;
  /** The names of the parts that it drops or replaces. */
  readonly removed: readonly string[];
  readonly added: readonly Part[];
  readonly emptiesFirstPartition: boolean;
}

/** The feature that an alteration belongs to. */
export function featureOf(alteration: Alteration): FuzzFeature {
  if (!('part' in alteration)) {
    if (alteration.verb === 'repartition') return 'repartitioning';
    return alteration.verb === 'reorganize' ? 'reorganized-partitions' : 'dropped-partitions';
  }
  const { verb, part } = alteration;
  if (part.kind === 'column') return 'modified-columns';
  if (part.kind === 'extra') return verb === 'add' ? 'added-columns' : 'dropped-columns';
  if (part.kind === 'index') return verb === 'add' ? 'added-indexes' : 'dropped-indexes';
  return 'changed-constraints';
}

/** The features of the last change that occurs in the lines that were sent. If none does, those of all changes. */
export function featuresOfLastChange(testCase: ChangeCase, sent: string): FuzzFeature[] {
  const last = new Definition(testCase).changes.findLastIndex((one) => one !== undefined && sent.includes(one.sql));
  return [...new Set(testCase.alterations.filter(({ change }) => last < 0 || change === last).map(featureOf))];
}

export function partsAfter(parts: readonly Part[], { removed, added }: Pick<Change, 'removed' | 'added'>): Part[] {
  return [...parts.filter(({ name }) => !removed.includes(name)), ...added];
}

/** The definition of a case's table. Each change is written as if the earlier ones had succeeded. */
export class Definition {
  readonly initial: readonly Part[];
  readonly create: string;
  /** By their numbers. A change of which no clause is left is undefined. */
  readonly changes: readonly (Change | undefined)[];
  /** The parts that the table has at any time. */
  readonly all: readonly Part[];
  readonly #features: readonly FuzzFeature[];
  #partitioning: Partitioning | undefined;
  #parts: readonly Part[] = [];

  constructor({ features, partitioning, parts, alterations, steps }: ChangeCase) {
    this.#features = features;
    this.#partitioning = this.#has('partitions') ? partitioning : undefined;
    const columns = baseColumns.map(
      (name): Part =>
        parts.find((part) => part.name === name) ?? { kind: 'column', name, type: 'INT', isNotNull: name === 'id' },
    );
    for (const part of [...columns, ...parts.filter(({ kind }) => kind !== 'column')])
      this.#parts = [...this.#parts, ...this.#allowed(part, 'INT')];
    this.initial = this.#parts;
    this.create = `CREATE TABLE t (${this.initial.map(define).join(', ')})${this.#partitioning === undefined ? '' : ` ${partitionBy[this.#partitioning]}`}`;
    const count = Math.max(-1, ...[...alterations, ...steps].map(({ change }) => change)) + 1;
    this.changes = Array.from({ length: count }, (_, number) =>
      this.#change(alterations.filter((one) => one.change === number && this.#has(featureOf(one)))),
    );
    this.all = [...this.initial, ...this.changes.flatMap((change) => change?.added ?? [])];
  }

  #has(feature: FuzzFeature): boolean {
    return this.#features.includes(feature);
  }

  #change(alterations: readonly Alteration[]): Change | undefined {
    const clauses = alterations.flatMap((alteration) => {
      const clause = this.#clause(alteration);
      if (clause === undefined) return [];
      const whole = { removed: [], added: [], emptiesFirstPartition: false, ...clause };
      this.#parts = partsAfter(this.#parts, whole);
      return whole;
    });
    if (clauses.length === 0) return undefined;
    return {
      sql: `ALTER TABLE t ${clauses.map(({ sql }) => sql).join(', ')}`,
      removed: clauses.flatMap(({ removed }) => removed),
      added: clauses.flatMap(({ added }) => added),
      emptiesFirstPartition: clauses.some(({ emptiesFirstPartition }) => emptiesFirstPartition),
    };
  }

  #clause(alteration: Alteration): (Partial<Change> & Pick<Change, 'sql'>) | undefined {
    if (!('part' in alteration)) return this.#has('partitions') ? this.#partitionClause(alteration) : undefined;
    const { verb, part: wanted, isFirst = false } = alteration;
    const { name } = wanted;
    const exists = this.#parts.some((one) => one.name === name);
    if (exists === (verb === 'add')) return undefined;
    if (verb === 'drop') return { sql: `DROP ${dropTarget(wanted)}`, removed: [name] };
    const [part] = this.#allowed(wanted, 'SMALLINT');
    if (part === undefined) return undefined;
    const isColumn = part.kind === 'column' || part.kind === 'extra';
    const sql = `${verb.toUpperCase()} ${isColumn ? 'COLUMN ' : ''}${define(part)}${isColumn && isFirst ? ' FIRST' : ''}`;
    return { sql, removed: [name], added: [part] };
  }

  #partitionClause(
    alteration: Exclude<Alteration, { part: Part }>,
  ): (Partial<Change> & Pick<Change, 'sql'>) | undefined {
    const from = this.#partitioning;
    if (alteration.verb === 'repartition') {
      const { to, isGlobal } = alteration;
      this.#partitioning = to;
      if (to !== undefined) return { sql: `${partitionBy[to]}${this.#updateIndexes(isGlobal)}` };
      return from && { sql: 'REMOVE PARTITIONING' };
    }
    if (from === undefined) return undefined;
    if (alteration.verb === 'reorganize') {
      const variants = reorganizations[from];
      return { sql: variants[alteration.variant % variants.length]! };
    }
    // Without the first list partition, its ids could no longer be written.
    const verb = alteration.verb === 'drop-partition' && from === 'range' ? 'DROP' : 'TRUNCATE';
    return from === 'range' || from === 'list'
      ? { sql: `${verb} PARTITION p0`, emptiesFirstPartition: true }
      : undefined;
  }

  /** A unique index without the partitioning column must be global. */
  #updateIndexes(isGlobal: boolean | undefined): string {
    const updates = this.#parts.flatMap((part) => {
      if (part.kind !== 'index' || part.name === 'PRIMARY' || !this.#has('global-indexes')) return [];
      const wanted = part.isUnique && !part.columns.includes('id') ? true : isGlobal;
      return wanted === undefined ? [] : `${part.name} ${wanted ? 'GLOBAL' : 'LOCAL'}`;
    });
    return updates.length === 0 ? '' : ` UPDATE INDEXES (${updates.join(', ')})`;
  }

  /** The part in a form that the features allow, if there is one. */
  #allowed(part: Part, plainType: 'INT' | 'SMALLINT'): Part[] {
    switch (part.kind) {
      case 'column': {
        const { feature }: { feature?: FuzzFeature; max?: number } = types[part.type];
        const type = feature === undefined || this.#has(feature) ? part.type : plainType;
        return [{ ...part, type, isNotNull: part.name === 'id' || (part.isNotNull && this.#has('not-null')) }];
      }
      case 'extra':
        return [
          {
            ...part,
            isGenerated: part.isGenerated && this.#has('generated-columns'),
            isNotNull: part.isNotNull && this.#has('not-null'),
          },
        ];
      case 'index':
        return part.columns.every((name) => this.#parts.some((one) => one.name === name)) ? [this.#index(part)] : [];
      case 'check':
        return this.#has('check-constraints') ? [part] : [];
      case 'foreign-key':
        return this.#has('foreign-keys') && this.#partitioning === undefined && this.#isInt('a') ? [part] : [];
    }
  }

  #isInt(column: string): boolean {
    return this.#parts.some((part) => part.kind === 'column' && part.name === column && part.type === 'INT');
  }

  #index(index: IndexPart): IndexPart {
    const isPartitioned = this.#partitioning !== undefined;
    const isPrimary = index.name === 'PRIMARY';
    const isUnique = index.isUnique && (isPrimary || this.#has('unique-keys'));
    const form = this.#formOf(index, isPartitioned);
    const isGlobal = index.isGlobal && isPartitioned && form !== 'clustered' && this.#has('global-indexes');
    const columns = this.#has('composite-keys') ? index.columns : index.columns.slice(0, 1);
    const needsId = isUnique && isPartitioned && !isGlobal && !columns.includes('id');
    const key = !needsId ? columns : this.#has('composite-keys') ? [...columns, 'id' as const] : ['id' as const];
    return { ...index, isUnique, isGlobal, form, columns: key };
  }

  #formOf({ form }: IndexPart, isPartitioned: boolean): IndexPart['form'] {
    if (form === 'expression') return this.#has('expression-indexes') ? form : undefined;
    if (form === 'partial')
      return this.#has('partial-indexes') && !isPartitioned && this.#isInt('b') ? form : undefined;
    if (form === undefined) return undefined;
    // Excluding one kind selects the other, because the server's default may be the excluded kind.
    if (this.#has('clustered-keys') && (form === 'clustered' || !this.#has('nonclustered-keys'))) return 'clustered';
    return this.#has('nonclustered-keys') ? 'nonclustered' : undefined;
  }
}

function define(part: Part): string {
  switch (part.kind) {
    case 'column':
      return `${part.name} ${part.type}${part.isNotNull ? ' NOT NULL' : ''}`;
    case 'extra':
      return `${part.name} INT ${part.isGenerated ? 'AS (a + 1) VIRTUAL' : `${part.isNotNull ? 'NOT NULL ' : ''}DEFAULT ${extraDefault}`}`;
    case 'index': {
      const { name, columns, isUnique, isGlobal, form } = part;
      const key = columns.map((column, at) => (at === 0 && form === 'expression' ? `(${column} + 1)` : column));
      const head = name === 'PRIMARY' ? 'PRIMARY KEY' : `${isUnique ? 'UNIQUE ' : ''}KEY ${name}`;
      const kind = form === 'clustered' || form === 'nonclustered' ? ` ${form.toUpperCase()}` : '';
      return `${head} (${key.join(', ')})${kind}${isGlobal ? ' GLOBAL' : ''}${form === 'partial' ? ' WHERE b > 1' : ''}`;
    }
    case 'check':
      return `CONSTRAINT ${part.name} CHECK (b <> ${forbidden})`;
    case 'foreign-key':
      return `CONSTRAINT ${part.name} FOREIGN KEY (a) REFERENCES p (id)`;
  }
}

function dropTarget({ kind, name }: Part): string {
  if (name === 'PRIMARY') return 'PRIMARY KEY';
  return `${{ column: 'COLUMN', extra: 'COLUMN', index: 'KEY', check: 'CONSTRAINT', 'foreign-key': 'FOREIGN KEY' }[kind]} ${name}`;
}

const below = (name: string, limit: number): string => `PARTITION ${name} VALUES LESS THAN (${limit})`;
const listing = (name: string, from: number, to: number): string =>
  `PARTITION ${name} VALUES IN (${Array.from({ length: to - from }, (_, at) => from + at).join(', ')})`;
const [first, second, third] = [partitionSize, 2 * partitionSize, 3 * partitionSize];

const partitionBy: Readonly<Record<Partitioning, string>> = {
  hash: 'PARTITION BY HASH (id) PARTITIONS 3',
  key: 'PARTITION BY KEY (id) PARTITIONS 2',
  range: `PARTITION BY RANGE (id) (${below('p0', first)}, ${below('p1', second)}, ${below('p2', third)})`,
  list: `PARTITION BY LIST (id) (${listing('p0', 0, first)}, ${listing('p1', first, second)}, ${listing('p2', second, third)})`,
};

const rehashings = ['ADD PARTITION PARTITIONS 1', 'COALESCE PARTITION 1'];
/** The clauses that keep every row, and leave a partition for every id. */
const reorganizations: Readonly<Record<Partitioning, readonly string[]>> = {
  hash: rehashings,
  key: rehashings,
  range: [
    `REORGANIZE PARTITION p0 INTO (${below('q0', 2)}, ${below('p0', first)})`,
    `REORGANIZE PARTITION p1 INTO (${below('q1', first + 2)}, ${below('p1', second)})`,
    `REORGANIZE PARTITION p0, p1 INTO (${below('p0', first - 2)}, ${below('p1', second)})`,
    `REORGANIZE PARTITION p1, p2 INTO (${below('p2', third)})`,
    `ADD PARTITION (${below('p3', 100)})`,
  ],
  list: [
    `REORGANIZE PARTITION p0 INTO (${listing('q0', 0, 2)}, ${listing('p0', 2, first)})`,
    `REORGANIZE PARTITION p1, p2 INTO (${listing('p2', first, third)})`,
  ],
};
