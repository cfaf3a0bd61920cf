import type { SqlConnection, SqlValue } from '../sql/connection.js';

/** A row of TiDB's SHOW IMPORT JOBS. Times are the server's text. */
export interface ImportJob {
  readonly id: number;
  readonly source: string;
  /** Quoted, with its schema. */
  readonly table: string;
  /**
   * `preparing`, `global-sorting`, `importing`, `resolving-conflicts` or `validating`; empty before and after. A job that failed or was cancelled
   * stays in the one that it had reached.
   */
  readonly phase: string;
  /** `awaiting-resolution`: it has met an error, and waits for somebody to decide (`manual_recovery`). */
  readonly status: 'pending' | 'running' | 'awaiting-resolution' | 'finished' | 'failed' | 'cancelled';
  /** As the server writes it: `11.2GiB`, or `N/A` as long as it has not looked. */
  readonly sourceSize: string;
  /** Undefined before it runs, and when it failed or was cancelled. */
  readonly importedRows: number | undefined;
  /** Why it failed, or how many rows were in conflict; else empty. */
  readonly message: string;
  readonly startTime: string | undefined;
  /** Undefined for a job that was cancelled, too. */
  readonly endTime: string | undefined;
}

type Asking = Pick<SqlConnection, 'query'>;
type Row = Readonly<Record<string, SqlValue>>;

export async function listImportJobs(connection: Asking, signal?: AbortSignal): Promise<ImportJob[]> {
  const { rows } = await connection.query('SHOW IMPORT JOBS', { signal });
  return rows.map(importJobOf);
}

/** Rejects with SqlError 8170 when there is no such job. */
export async function showImportJob(connection: Asking, id: number, signal?: AbortSignal): Promise<ImportJob> {
  const { rows } = await connection.query(`SHOW IMPORT JOB ${id}`, { signal });
  return importJobOf(rows[0] ?? {});
}

/** Reads the row that IMPORT INTO and SHOW IMPORT JOB answer with. */
export function importJobOf(row: Row): ImportJob {
  const text = (name: string): string => String(row[name] ?? '');
  const time = (name: string): string | undefined => (text(name) === '' ? undefined : text(name));
  // TiDB has written it both ways.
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
