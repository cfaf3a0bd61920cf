import type { FieldPacket, ResultSetHeader, TypeCast } from 'mysql2';
import type { SqlResult, SqlValue } from '../connection.js';

/** Options under which mysql2 gives every value exactly: text where a number could be rounded. */
export const exactValues = {
  supportBigNumbers: true,
  bigNumberStrings: true,
  dateStrings: true,
  jsonStrings: true,
} as const;

/** Turns what mysql2 reads into values of ours. */
export const toValue: TypeCast = (field, next): SqlValue => {
  if (field.type === 'LONGLONG') return integerOf(next() as string | null);
  if (field.type === 'GEOMETRY') return bytesOf(field.buffer());
  const value = next() as string | number | Buffer | null;
  return value instanceof Uint8Array ? bytesOf(value) : value;
};

function integerOf(text: string | null): number | bigint | null {
  if (text === null) return null;
  const value = Number(text);
  return Number.isSafeInteger(value) ? value : BigInt(text);
}

/** A copy: the original is a view into a packet. */
function bytesOf(value: Uint8Array | null): Uint8Array | null {
  return value === null ? null : new Uint8Array(value);
}

type Fields = readonly FieldPacket[] | undefined;

/** What mysql2 answered, asked for rows as arrays. Of several results (CALL) the first that has rows counts, and the last end. */
export function toResult(answer: unknown, fields: unknown): SqlResult {
  const several = Array.isArray(fields) && fields.some((part) => part === undefined || Array.isArray(part));
  const answers = several ? (answer as unknown[]) : [answer];
  const shapes = (several ? fields : [fields]) as Fields[];
  const place = shapes.findIndex((shape) => shape !== undefined);
  const end = answers.findLast((_, at) => shapes[at] === undefined) as ResultSetHeader | undefined;
  const shape = shapes[place] ?? [];
  const columns = uniqueNames(shape.map(({ name }) => name));
  const kinds = Object.fromEntries(columns.flatMap((name, at) => kindOf(name, shape[at])));
  const rows = place < 0 ? [] : (answers[place] as readonly SqlValue[][]);
  return {
    columns,
    rows: rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, row[at] ?? null]))),
    ...(Object.keys(kinds).length === 0 ? {} : { kinds }),
    affectedRows: Number(end?.affectedRows ?? 0),
    changedRows: end?.changedRows ?? 0,
    insertId: BigInt(end?.insertId ?? 0),
    warnings: end?.warningStatus ?? 0,
    // TiDB puts the length of the text in front of it.
    info: (end?.info ?? '').replace(/^[^A-Z]/, ''),
  };
}

type Kind = NonNullable<SqlResult['kinds']>[string];

/** By the protocol's numbers of column types. */
const kindsByType: Readonly<Record<number, Kind>> = {
  0: 'decimal',
  7: 'datetime',
  10: 'date',
  11: 'time',
  12: 'datetime',
  246: 'decimal',
};

function kindOf(name: string, field: FieldPacket | undefined): [] | [[string, Kind]] {
  const kind = kindsByType[field?.columnType ?? field?.type ?? -1];
  return kind === undefined ? [] : [[name, kind]];
}

function uniqueNames(names: readonly string[]): string[] {
  const seen = new Set<string>();
  return names.map((name, place) => {
    const own = seen.has(name) ? `${name}:${place + 1}` : name;
    seen.add(own);
    return own;
  });
}
