import type { FieldPacket, ResultSetHeader, TypeCast } from 'mysql2';
import type { SqlResult, SqlValue } from '../connection.js';

/** Options that make mysql2 return exact values, as text where a number could be rounded. */
export const exactValues = {
  supportBigNumbers: true,
  bigNumberStrings: true,
  dateStrings: true,
  jsonStrings: true,
} as const;

/** Converts a mysql2 field to a SqlValue. */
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

/** Copies the bytes, because the original is a view into a packet. */
function bytesOf(value: Uint8Array | null): Uint8Array | null {
  return value === null ? null : new Uint8Array(value);
}

type Fields = readonly FieldPacket[] | undefined;

/** Converts a mysql2 response with rows as arrays. Of several statuses (CALL), it takes the last. */
export function toResult(answer: unknown, fields: unknown): SqlResult {
  const several = Array.isArray(fields) && fields.some((part) => part === undefined || Array.isArray(part));
  const answers = several ? (answer as unknown[]) : [answer];
  const shapes = (several ? fields : [fields]) as Fields[];
  const end = answers.findLast((_, at) => shapes[at] === undefined) as ResultSetHeader | undefined;
  const [first = { columns: [], rows: [] }, ...moreResults] = shapes.flatMap((shape, at) =>
    shape === undefined ? [] : [toResultSet(shape, answers[at] as readonly SqlValue[][])],
  );
  return {
    ...first,
    ...(moreResults.length > 0 && { moreResults }),
    affectedRows: Number(end?.affectedRows ?? 0),
    changedRows: end?.changedRows ?? 0,
    insertId: BigInt(end?.insertId ?? 0),
    warnings: end?.warningStatus ?? 0,
    // TiDB prefixes the text with its length.
    info: (end?.info ?? '').replace(/^[^A-Z]/, ''),
  };
}

function toResultSet(
  shape: readonly FieldPacket[],
  rows: readonly SqlValue[][],
): Pick<SqlResult, 'columns' | 'rows' | 'kinds'> {
  const columns = uniqueNames(shape.map(({ name }) => name));
  const kinds = Object.fromEntries(columns.flatMap((name, at) => kindOf(name, shape[at])));
  return {
    columns,
    rows: rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, row[at] ?? null]))),
    ...(Object.keys(kinds).length === 0 ? {} : { kinds }),
  };
}

type Kind = NonNullable<SqlResult['kinds']>[string];

/** Kinds by the protocol's column type number. */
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
