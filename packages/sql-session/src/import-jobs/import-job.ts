import type { SqlConnection, SqlValue } from '../sql/connection.js';

/** A row of TiDB's SHOW IMPORT JOBS. Times are the server's text. */
export interface ImportJob {
  /** The job id. */
  readonly id: number;
  /** The path or URI of the source files. */
  readonly source: string;
  /** The target table, quoted and with its schema. */
  readonly table: string;
  /**
   * The current phase: `preparing`, `global-sorting`, `importing`, `resolving-conflicts` or `validating`. It is empty
   * before the job starts and after it finishes. A failed or cancelled job keeps the phase that it reached.
   */
  readonly phase: string;
  /**
   * The job's status. `awaiting-resolution` means that it hit an error and waits for an operator (`manual_recovery`).
   */
  readonly status: 'pending' | 'running' | 'awaiting-resolution' | 'finished' | 'failed' | 'cancelled';
  /** The source size as the server formats it, such as `11.2GiB`, or `N/A` until it is known. */
  readonly sourceSize: string;
  /** The number of rows imported. Undefined before the job runs, and after it fails or is cancelled. */
  readonly importedRows: number | undefined;
  /** The reason for a failure or the number of conflicting rows. Otherwise empty. */
  readonly message: string;
  /** When the job started, or undefined if it has not. */
  readonly startTime: string | undefined;
  /** When the job finished or failed. Undefined for a running or cancelled job. */
  readonly endTime: string | undefined;
}

type Queryable = Pick<SqlConnection, 'query'>;
type Row = Readonly<Record<string, SqlValue>>;

export async function listImportJobs(connection: Queryable, signal?: AbortSignal): Promise<ImportJob[]> {
  const { rows } = await connection.query('SHOW IMPORT JOBS', { signal });
  return rows.map(importJobOf);
}

/** Rejects with SqlError 8170 when there is no such job. */
export async function showImportJob(connection: Queryable, id: number, signal?: AbortSignal): Promise<ImportJob> {
  const { rows } = await connection.query(`SHOW IMPORT JOB ${id}`, { signal });
  return importJobOf(rows[0] ?? {});
}

/** Parses the row that IMPORT INTO and SHOW IMPORT JOB return. */
export function importJobOf(row: Row): ImportJob {
  const text = (name: string): string => String(row[name] ?? '');
  const time = (name: string): string | undefined => (text(name) === '' ? undefined : text(name));
  // TiDB versions use both spellings.
  const status = text('Status').replace(/^canceled$/, 'cancelled') as ImportJob['status'];
  return {
    id: Number(row.Job_ID),
    source: text('Data_Source'),
    table: text('Target_Table'),
    phase: text('Phase'),
    status,
    sourceSize: text('Source_File_Size'),
    importedRows: row.Imported_Rows === null || row.Imported_Rows === undefined ? undefined : Number(row.Imported_Rows),
    message: text('Result_Message'),
    startTime: time('Start_Time'),
    endTime: time('End_Time'),
  };
}

export function hasEnded({ status }: ImportJob): boolean {
  return status === 'finished' || status === 'failed' || status === 'cancelled';
}
