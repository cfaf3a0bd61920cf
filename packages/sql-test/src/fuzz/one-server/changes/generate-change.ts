import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { pick } from '../../pick.js';
import type { FuzzFeature } from '../features.js';
import { baseColumns, forbidden, partitionSize, types } from './change-case.js';
import type {
  Alteration,
  BaseColumn,
  ChangeCase,
  ChangeStep,
  ColumnPart,
  Condition,
  ExtraPart,
  IndexPart,
  Part,
  Partitioning,
  Read,
  Row,
  TypeName,
  Value,
  Write,
} from './change-case.js';
import { featureOf } from './definition.js';

const initialIds = [1, 3, 4, 6, 8, 11, 13];
const partitionings = ['hash', 'key', 'range', 'range', 'list'] as const;
/** About how many steps TiDB takes for a clause. Statements for further steps run after the change has ended. */
const stepCounts: Readonly<Partial<Record<FuzzFeature, number>>> = {
  'modified-columns': 9,
  'added-columns': 4,
  'dropped-columns': 4,
  'dropped-indexes': 4,
  'changed-constraints': 4,
  'dropped-partitions': 4,
};
const reorganizingSteps = 7;
const maxSteps = 12;

/** Generates the case with this number, from 0. */
export function generateChange(seed: number | string, number: number, features: readonly FuzzFeature[]): ChangeCase {
  const random = new SeededRandom(String(seed)).fork(`change ${number}`);
  return { ...new ChangeGenerator(random, features).generate(), title: `Seed ${seed}, schedule ${number + 1}` };
}

/** Most values satisfy every constraint, so that most changes and writes succeed. */
class ChangeGenerator {
  readonly #random: Random;
  readonly #features: readonly FuzzFeature[];
  /** The parts and the partitioning, if every change so far succeeds. */
  #parts: Part[] = [];
  #partitioning: Partitioning | undefined;
  /** Every index so far. A dropped one is still read, because its change may have failed. */
  readonly #indexes: IndexPart[] = [];
  /** The column that changes, indexes and writes prefer. Bugs tend to need all three on one column. */
  readonly #focus: BaseColumn;
  /** The largest value of `u` so far. Initial rows have 20 plus their id. */
  #lastUnique = 40;

  constructor(random: Random, features: readonly FuzzFeature[]) {
    this.#random = random;
    this.#features = features;
    this.#focus = pick(random, ['a', 'b', 'u']);
  }

  generate(): Omit<ChangeCase, 'title'> {
    const partitioning = this.#oneIn(2) ? pick(this.#random, partitionings) : undefined;
    this.#partitioning = partitioning;
    if (this.#oneIn(2)) this.#parts.push(this.#column(this.#focus));
    if (this.#oneIn(6) && (partitioning ?? 'key') === 'key') this.#parts.push(this.#column('id'));
    if (this.#oneIn(3)) this.#parts.push(this.#extra());
    if (!this.#oneIn(8)) this.#parts.push(this.#primaryKey(pick(this.#random, ['clustered', 'nonclustered'])));
    this.#parts.push(...this.#repeat(0, 3, () => this.#index()));
    if (this.#oneIn(6)) this.#parts.push(this.#constraint());
    const parts = [...this.#parts];
    const rows = initialIds.map((id) => ({ ...this.#row(id), u: this.#oneIn(20) ? this.#value('u') : 20 + id }));
    const changes = Array.from({ length: this.#oneIn(3) ? 2 : 1 }, (_, change) => {
      const alterations = this.#alterations(change);
      return { alterations, steps: this.#steps(change, alterations) };
    });
    return {
      features: this.#features,
      partitioning,
      parts,
      rows,
      alterations: changes.flatMap(({ alterations }) => alterations),
      steps: changes.flatMap(({ steps }) => steps),
      isReadCommitted: this.#oneIn(4),
      isSorted: false,
    };
  }

  #alterations(change: number): Alteration[] {
    const ofPartitions = this.#oneIn(this.#partitioning === undefined ? 8 : 3)
      ? this.#partitionChange(change)
      : undefined;
    if (ofPartitions !== undefined && this.#features.includes(featureOf(ofPartitions))) {
      if (ofPartitions.verb === 'repartition') this.#partitioning = ofPartitions.to;
      return [ofPartitions];
    }
    const alterations: (Alteration & { readonly part: Part })[] = [];
    const count = pick(this.#random, [1, 1, 2, 3]);
    for (let tries = 0; alterations.length < count && tries < 20; tries++) {
      const one = { ...this.#partChange(), change, isFirst: this.#oneIn(5) };
      const { verb, part } = one;
      const isPossible = verb !== 'add' || !this.#parts.some(({ name }) => name === part.name);
      const isNew = !alterations.some((other) => other.part.name === part.name);
      if (!isPossible || !isNew || !this.#features.includes(featureOf(one))) continue;
      alterations.push(one);
      this.#parts = [...this.#parts.filter(({ name }) => name !== part.name), ...(verb === 'drop' ? [] : [part])];
    }
    return alterations;
  }

  #partChange(): { readonly verb: 'add' | 'drop' | 'modify'; readonly part: Part } {
    const droppable = this.#parts.filter(({ kind }) => kind !== 'column');
    const choice = pick(this.#random, [
      'index',
      'index',
      'modify',
      'modify',
      'modify',
      'extra',
      'other',
      'drop',
      'drop',
    ]);
    if (choice === 'drop' && droppable.length > 0) return { verb: 'drop', part: pick(this.#random, droppable) };
    if (choice === 'modify') return { verb: 'modify', part: this.#column(this.#oneIn(10) ? 'id' : this.#columnName()) };
    if (choice === 'extra') return { verb: 'add', part: this.#extra() };
    if (choice !== 'other') return { verb: 'add', part: this.#index() };
    return { verb: 'add', part: this.#oneIn(3) ? this.#primaryKey('nonclustered') : this.#constraint() };
  }

  #partitionChange(change: number): Alteration {
    const choice = this.#partitioning === undefined ? 0 : this.#random.below(6);
    if (choice === 0)
      return {
        change,
        verb: 'repartition',
        to: pick(this.#random, partitionings),
        isGlobal: pick(this.#random, [undefined, true, false]),
      };
    if (choice === 1) return { change, verb: 'repartition', to: undefined };
    // After an earlier change, the model would not know which ids the first partition has.
    const mayDrop = change === 0 && (this.#partitioning === 'range' || this.#partitioning === 'list');
    if (choice >= 4 && mayDrop) return { change, verb: choice === 4 ? 'drop-partition' : 'truncate-partition' };
    return { change, verb: 'reorganize', variant: this.#random.below(10) };
  }

  #column(name: BaseColumn): ColumnPart {
    const type = pick(this.#random, Object.keys(types) as TypeName[]);
    return { kind: 'column', name, type, isNotNull: this.#oneIn(3) };
  }

  #extra(): ExtraPart {
    const name = pick(this.#random, ['x', 'y']);
    return { kind: 'extra', name, isNotNull: this.#oneIn(2), isGenerated: this.#oneIn(4) };
  }

  #constraint(): Part {
    return this.#oneIn(2) ? { kind: 'check', name: 'ck' } : { kind: 'foreign-key', name: 'fk' };
  }

  #primaryKey(form: IndexPart['form']): IndexPart {
    return { kind: 'index', name: 'PRIMARY', columns: ['id'], isUnique: true, isGlobal: this.#oneIn(4), form };
  }

  #index(): IndexPart {
    const isUnique = this.#oneIn(3);
    const extras = this.#parts.flatMap((part) => (part.kind === 'extra' ? part.name : []));
    const first = isUnique ? 'u' : pick(this.#random, [this.#columnName(), ...extras]);
    const index: IndexPart = {
      kind: 'index',
      name: `i${this.#indexes.length + 1}`,
      columns: [...new Set([first, ...(this.#oneIn(3) ? [pick(this.#random, baseColumns)] : [])])],
      isUnique,
      isGlobal: this.#oneIn(2),
      form: !isUnique && this.#oneIn(4) ? pick(this.#random, ['expression', 'partial']) : undefined,
    };
    this.#indexes.push(index);
    return index;
  }

  #steps(change: number, alterations: readonly Alteration[]): ChangeStep[] {
    const total = alterations.reduce((sum, one) => sum + (stepCounts[featureOf(one)] ?? reorganizingSteps), 0);
    const count = this.#features.includes('schema-states') ? Math.min(total, maxSteps) : 0;
    const cancelledIn = this.#oneIn(4) ? this.#random.below(Math.max(1, count - 2)) : undefined;
    const during = Array.from({ length: count }, (_, state): ChangeStep[] => {
      const previous = [
        ...this.#repeat(0, 1, () => pick(this.#random, this.#reads())),
        ...this.#repeat(0, 2, () => this.#write()),
        ...this.#repeat(0, 1, () => pick(this.#random, this.#reads())),
      ];
      return [
        ...this.#repeat(0, 3, () => this.#write()),
        ...previous.map((step) => ({ ...step, isPrevious: true })),
        ...this.#reads(),
        ...(state === cancelledIn ? [{ kind: 'cancel' as const }] : []),
      ].map((step) => ({ ...step, change, state }));
    });
    const extras = (['x', 'y'] as const).map((name): Read => ({ ...scan, columns: ['id', name] }));
    const after = [
      { kind: 'definition' as const },
      ...this.#reads(),
      ...this.#repeat(2, 6, () => this.#write()),
      ...this.#reads(),
      ...extras,
      { kind: 'table-check' as const },
    ];
    return [...during.flat(), ...after.map((step) => ({ ...step, change, state: undefined }))];
  }

  /** A scan, a read through each index, and a lookup. */
  #reads(): Read[] {
    const throughIndexes = this.#indexes.map(({ name, columns }): Read => {
      const key = baseColumns.filter((column) => column === 'id' || columns.includes(column));
      const first = baseColumns.find((column) => column === columns[0]);
      const where = first !== undefined && this.#oneIn(4) ? [this.#condition(first)] : [];
      return { kind: 'read', path: name, columns: this.#oneIn(2) ? key : baseColumns, where };
    });
    return [
      scan,
      ...throughIndexes,
      { ...scan, path: 'optimizer', where: [this.#condition(pick(this.#random, baseColumns))] },
    ];
  }

  #write(): Write {
    const kind = pick(this.#random, ['insert', 'insert', 'replace', 'upsert', 'update', 'update', 'update', 'delete']);
    if (kind !== 'update' && kind !== 'delete') return { kind, row: this.#row(this.#id()) };
    const where = [this.#condition(this.#oneIn(3) ? this.#columnName() : 'id')];
    if (kind === 'delete') return { kind, where };
    const column = this.#oneIn(4) ? 'id' : this.#columnName();
    return { kind, where, column, to: column === 'id' ? this.#id() : this.#value(column) };
  }

  #condition(column: BaseColumn): Condition {
    const values = this.#repeat(1, this.#oneIn(4) ? 2 : 1, () => {
      if (column === 'id') return this.#oneIn(2) ? pick(this.#random, initialIds) : this.#id();
      return column === 'u' ? this.#usedUnique() : this.#random.below(forbidden);
    });
    return { column, operator: 'IN', values: [...new Set(values)] };
  }

  #row(id: number): Row {
    return { id, a: this.#value('a'), b: this.#value('b'), u: this.#value('u') };
  }

  #value(column: BaseColumn): Value {
    if (this.#oneIn(column === this.#focus ? 12 : 30)) return pick(this.#random, [null, null, -1, 1000, forbidden]);
    if (column !== 'u') return this.#random.below(forbidden);
    return this.#oneIn(8) ? this.#usedUnique() : ++this.#lastUnique % 128;
  }

  #usedUnique(): number {
    return this.#oneIn(2) ? 20 + pick(this.#random, initialIds) : (this.#lastUnique - this.#random.below(4)) % 128;
  }

  #id(): number {
    return this.#random.below(3 * partitionSize);
  }

  #columnName(): BaseColumn {
    return this.#oneIn(2) ? this.#focus : pick(this.#random, ['a', 'b', 'u']);
  }

  #repeat<Item>(min: number, max: number, generate: () => Item): Item[] {
    return Array.from({ length: min + this.#random.below(max - min + 1) }, generate);
  }

  #oneIn(count: number): boolean {
    return this.#random.below(count) === 0;
  }
}

const scan: Read = { kind: 'read', path: 'scan', columns: baseColumns, where: [] };
