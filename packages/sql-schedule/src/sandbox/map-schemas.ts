import type { AnalyzedLine } from './analyze-lines.js';
import { isSystemSchema } from './effects.js';
import type { SchemaUse } from './effects.js';

/** A schema that a schedule names and that is replaced by a temporary one. */
export interface MappedSchema {
  /** The name as the schedule first spells it. */
  readonly name: string;
  /** The number of the first line that names the schema. */
  readonly line: number;
  /**
   * What replaces the schema. `home`: the test's own schema. `existing`: another temporary schema, which is created
   * before the run. `new`: a temporary name under which the schedule itself may create a schema.
   */
  readonly role: 'home' | 'existing' | 'new';
}

/** The mapping from a schedule's schema names to temporary schemas. */
export interface SchemaMapping {
  /** The schemas that are replaced by temporary ones. */
  readonly schemas: readonly MappedSchema[];
  /** Real schemas that are only read, apart from the system schemas. */
  readonly readSchemas: readonly { readonly name: string; readonly line: number }[];
  /** The mapped schema in which sessions start, if it is not the test's own. */
  readonly startSchema: string | undefined;
}

interface Use extends SchemaUse {
  readonly line: AnalyzedLine;
}

/** The error numbers for an unknown database, and for dropping one that does not exist. */
const missingSchemaErrors: ReadonlySet<number | string> = new Set([1049, 1008]);

/** Maps every schema that the lines select or could change. `database` is the real name of the test's schema, if it is known. */
export function mapSchemas(lines: readonly AnalyzedLine[], database: string | undefined): SchemaMapping {
  const usesByName = new Map<string, [Use, ...Use[]]>();
  /** Tables that are created without a qualifier before any USE, and so in the test's own schema. */
  const homeTables = new Set<string>();
  const hasSwitched = new Set<string | undefined>();
  let setupSchema: string | undefined;
  for (const line of lines)
    for (const { schemas, created } of line.effects) {
      for (const use of schemas) {
        const name = use.token.value.toLowerCase();
        if (use.access === 'mention' || isSystemSchema(name) || use.token.value === database) continue;
        const uses = usesByName.get(name);
        if (uses === undefined) usesByName.set(name, [{ ...use, line }]);
        else uses.push({ ...use, line });
        if (use.access === 'use') hasSwitched.add(line.session);
        if (use.access === 'use' && line.isSetup) setupSchema = name;
      }
      const isAtHome = !hasSwitched.has(line.session) && setupSchema === undefined;
      for (const { schema, name } of created) if (schema === undefined && isAtHome) homeTables.add(name);
    }

  const creates = (schema: string | undefined, name: string | undefined, line: AnalyzedLine): boolean =>
    line.effects.some(({ created }) => created.some((one) => one.schema === schema && one.name === name));
  /**
   * Whether these uses of a schema refer to a table in the test's own schema. After `CREATE TABLE t`, `test.t` is taken
   * to mean that table, unless the schedule copies data from `test.t`.
   */
  const namesHomeTable = (uses: readonly Use[]): boolean => {
    const shared = uses.filter(({ object }) => object !== undefined && homeTables.has(object));
    return shared.length > 0 && !shared.some(({ line, access }) => access === 'read' && isCopy(line));
  };
  const named = [...usesByName].map(([key, uses]) => {
    const [{ token, line, access }] = uses;
    const isNew =
      access === 'create' || access === 'drop-if-exists' || line.errors.some((one) => missingSchemaErrors.has(one));
    const isChanged = uses.some((use) => use.access !== 'read');
    const collides = uses.some((use) => homeTables.has(use.object ?? '') && creates(key, use.object, use.line));
    const rank = namesHomeTable(uses) ? 0 : uses.some((use) => use.access === 'use') ? 1 : 2;
    return { key, name: token.value, line: line.number, isNew, isChanged, collides, rank };
  });
  const [home] = named
    .filter(({ isNew, isChanged, collides, rank }) => !isNew && !collides && (isChanged || rank === 0))
    .toSorted((a, b) => a.rank - b.rank);
  const mapped = named.filter((one) => one.isChanged || one === home);
  const start = homeTables.size > 0 ? undefined : mapped.find(({ key }) => key === setupSchema);
  return {
    schemas: mapped.map((one) => ({
      name: one.name,
      line: one.line,
      role: one === home ? 'home' : one.isNew ? 'new' : 'existing',
    })),
    readSchemas: named.filter((one) => !mapped.includes(one)).map(({ name, line }) => ({ name, line })),
    startSchema: start === home ? undefined : start?.name,
  };
}

function isCopy({ isSetup, effects }: AnalyzedLine): boolean {
  return isSetup && effects.some(({ writes }) => writes);
}
