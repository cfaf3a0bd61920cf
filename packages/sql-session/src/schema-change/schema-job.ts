import type { SqlResult } from '../sql/connection.js';

/** The states of a schema change, in the order of the numbers under which TiDB stores them. */
export const schemaStates = [
  'none',
  'delete only',
  'write only',
  'write reorganization',
  'delete reorganization',
  'public',
  'replica only',
  'global txn only',
] as const;

/** A state of an online schema change on TiDB, as `ADMIN SHOW DDL JOBS` names it. */
export type SchemaState = (typeof schemaStates)[number];

export interface TableName {
  readonly schema: string | undefined;
  readonly table: string;
}

/** A DDL job that has published a schema version, and waits for the transactions that use an older one. */
export interface WaitingJob {
  readonly id: string;
  readonly version: bigint;
  /** The state of each part, if the statement has several. Otherwise the job's own state. */
  readonly states: readonly SchemaState[];
}

const field = (path: string): string => `JSON_UNQUOTE(JSON_EXTRACT(CAST(CAST(job_meta AS CHAR) AS JSON), '$.${path}'))`;

/** Finds the waiting job of a table. Its parameters are the names of the schema and the table. */
export const waitingJobQuery =
  `SELECT job_id, version, ${field('schema_state')} AS state, ${field('multi_schema_info.sub_jobs[*].schema_state')} AS parts ` +
  'FROM mysql.tidb_mdl_info JOIN mysql.tidb_ddl_job USING (job_id) ' +
  `WHERE LOWER(${field('schema_name')}) = LOWER(?) AND LOWER(${field('table_name')}) = LOWER(?)`;

export function waitingJobOf({ rows: [row] }: SqlResult): WaitingJob | undefined {
  if (row === undefined) return undefined;
  const numbers = String(row['parts'] ?? row['state']).match(/\d+/g) ?? [];
  return {
    id: String(row['job_id']),
    version: BigInt(String(row['version'])),
    states: numbers.map((number) => schemaStates[Number(number)] ?? 'none'),
  };
}

/** The state of the part that has moved since the previous step. Undefined if none has, as during a backfill. */
export function changedState({ states }: WaitingJob, previous: WaitingJob | undefined): SchemaState | undefined {
  return states.find((state, at) => state !== (previous?.states[at] ?? 'none'));
}

const name = '(`(?:[^`]|``)+`|[\\p{L}\\p{N}_$]+)';
const changedTable = new RegExp(
  `^(?:\\s|/\\*.*?\\*/)*(?:ALTER\\s+(?:IGNORE\\s+)?TABLE|(?:CREATE|DROP)\\s+(?:\\w+\\s+)?INDEX\\b.+?\\bON)\\b\\s*${name}(?:\\s*\\.\\s*${name})?`,
  'isu',
);

/** The table of an ALTER TABLE, CREATE INDEX or DROP INDEX statement. Undefined for any other statement. */
export function changedTableOf(statement: string): TableName | undefined {
  const [, first, second] = changedTable.exec(statement) ?? [];
  if (first === undefined) return undefined;
  return second === undefined
    ? { schema: undefined, table: unquote(first) }
    : { schema: unquote(first), table: unquote(second) };
}

function unquote(text: string): string {
  return text.startsWith('`') ? text.slice(1, -1).replaceAll('``', '`') : text;
}

export function quoteName(text: string): string {
  return `\`${text.replaceAll('`', '``')}\``;
}
