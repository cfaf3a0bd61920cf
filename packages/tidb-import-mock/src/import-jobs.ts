import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '@tikv-client/runtime';
import { readCsv } from './csv-reader.js';
import type { ImportRequest } from './parse-import.js';
import type { ResultSet } from './select.js';
import { invalidSource, ServerError } from './server-error.js';
import { Batch } from './table.js';
import type { Table, Value } from './table.js';

type Status = 'pending' | 'running' | 'finished' | 'failed' | 'cancelled';

interface Job {
  readonly id: number;
  readonly source: string;
  readonly schema: string;
  readonly table: Table;
  readonly sourceBytes: number;
  readonly createTime: number;
  status: Status;
  /** A failed or cancelled job keeps its last phase. */
  phase: '' | 'importing' | 'validating';
  rows: number;
  readBytes: number;
  message: string;
  startTime: number | undefined;
  /** TiDB sets no end time for a cancelled job. */
  endTime: number | undefined;
}

/** The number of rows that a job imports before it yields to the event loop. */
const rowsPerYield = 1000;

/**
 * The running and completed import jobs. An import is atomic, except that duplicate keys fail the job after its rows
 * have been stored.
 */
export class ImportJobs {
  readonly #clock: Clock;
  readonly #jobs = new Map<number, Job>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Throws ServerError 8258 while an import into the table is running. TiDB blocks access to it during that time. */
  checkOpen(table: Table): void {
    if ([...this.#jobs.values()].some((job) => job.table === table && !hasEnded(job)))
      throw new ServerError(8258, `Table ${table.shape.name} is in mode Import`);
  }

  /**
   * Starts an import and returns the job's row in the format of SHOW IMPORT JOB. Waits for completion unless the
   * statement has the `detached` option. Throws ServerError.
   */
  async start(request: ImportRequest, schema: string, table: Table): Promise<ResultSet> {
    const sourceBytes = await sizeOf(request.path);
    // Another import may have started during the await.
    this.checkOpen(table);
    if (sourceBytes === 0)
      throw precheckFailed('No file matched, or the file is empty. Please provide a valid file location.');
    if (table.rows.length > 0) throw precheckFailed('target table is not empty');
    const job: Job = {
      id: this.#jobs.size + 1,
      source: request.path,
      schema,
      table,
      sourceBytes,
      createTime: this.#clock.now(),
      status: 'pending',
      phase: '',
      rows: 0,
      readBytes: 0,
      message: '',
      startTime: undefined,
      endTime: undefined,
    };
    this.#jobs.set(job.id, job);
    const before = this.#describe([job]);
    const running = this.#run(job, request);
    if (request.detached) return before;
    await running;
    if (job.status === 'failed') throw new ServerError(1105, job.message);
    return this.#describe([job]);
  }

  all(): ResultSet {
    return this.#describe([...this.#jobs.values()]);
  }

  /** Returns one job's row in the format of SHOW IMPORT JOB. Throws ServerError if the job does not exist. */
  one(id: number): ResultSet {
    return this.#describe([this.#find(id)]);
  }

  cancel(id: number): void {
    const job = this.#find(id);
    if (hasEnded(job)) throw new ServerError(8171, 'The current job status cannot perform the operation. CANCEL');
    job.status = 'cancelled';
    job.message = 'cancelled by user';
  }

  #find(id: number): Job {
    const job = this.#jobs.get(id);
    if (job === undefined) throw new ServerError(8170, `Job ID ${id} doesn't exist`);
    return job;
  }

  async #run(job: Job, request: ImportRequest): Promise<void> {
    try {
      await new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
      if (hasEnded(job)) return;
      job.status = 'running';
      job.phase = 'importing';
      job.startTime = this.#clock.now();
      const batch = new Batch(job.table, { skipsDuplicates: true });
      const pieces = createReadStream(request.path, { encoding: 'utf8' });
      for await (const fields of readCsv(pieces, request.form)) {
        batch.add(valuesOf(request, job.table, fields));
        job.rows += 1;
        if (job.rows % rowsPerYield !== 0) continue;
        job.readBytes = pieces.bytesRead;
        await new Promise<void>((resolve) => this.#clock.nextTurn(resolve));
        if (hasEnded(job)) return;
      }
      if (hasEnded(job)) return;
      job.readBytes = job.sourceBytes;
      job.table.take(batch);
      job.phase = 'validating';
      // Duplicate keys fail the checksum. The first row of each key is already in the table, and stays there.
      if (request.checksum && batch.rows.length < job.rows)
        throw new Error(
          `[Lighting:Restore:ErrChecksumMismatch]checksum mismatched remote vs local => (total_kvs: ${batch.rows.length} vs ${job.rows})`,
        );
      job.status = 'finished';
      job.phase = '';
    } catch (error) {
      if (hasEnded(job)) return;
      job.status = 'failed';
      job.message = error instanceof Error ? error.message : String(error);
    } finally {
      if (job.status !== 'cancelled') job.endTime = this.#clock.now();
    }
  }

  #describe(jobs: readonly Job[]): ResultSet {
    return { columns, rows: jobs.map((job) => this.#row(job)) };
  }

  #row(job: Job): (string | number | null)[] {
    const time = (at: number | undefined): string | null =>
      at === undefined ? null : new Date(at).toISOString().replace('T', ' ').replace('Z', '000');
    const isRunning = job.status === 'running';
    const seconds = (this.#clock.now() - (job.startTime ?? 0)) / 1000;
    const speed = seconds > 0 ? Math.trunc(job.readBytes / seconds) : 0;
    const left = speed > 0 ? Math.trunc((job.sourceBytes - job.readBytes) / speed) : undefined;
    const progress = [
      'import',
      sizeText(job.readBytes),
      sizeText(job.sourceBytes),
      String(Math.trunc((100 * job.readBytes) / job.sourceBytes)),
      `${sizeText(speed)}/s`,
      left === undefined ? 'N/A' : new Date(left * 1000).toISOString().slice(11, 19),
    ];
    return [
      job.id,
      null,
      job.source,
      `\`${job.schema}\`.\`${job.table.shape.name}\``,
      job.table.id,
      job.phase,
      job.status,
      sizeText(job.sourceBytes),
      isRunning || job.status === 'finished' ? job.rows : null,
      job.message,
      time(job.createTime),
      time(job.startTime),
      time(job.endTime),
      'root@%',
      time(isRunning ? this.#clock.now() : job.endTime),
      ...(isRunning ? progress : progress.map(() => null)),
    ];
  }
}

const columns = (
  [
    ['Job_ID', 'count'],
    ['Group_Key', 'text'],
    ['Data_Source', 'text'],
    ['Target_Table', 'text'],
    ['Table_ID', 'count'],
    ['Phase', 'text'],
    ['Status', 'text'],
    ['Source_File_Size', 'text'],
    ['Imported_Rows', 'count'],
    ['Result_Message', 'text'],
    ['Create_Time', 'text'],
    ['Start_Time', 'text'],
    ['End_Time', 'text'],
    ['Created_By', 'text'],
    ['Last_Update_Time', 'text'],
    ['Cur_Step', 'text'],
    ['Cur_Step_Processed_Size', 'text'],
    ['Cur_Step_Total_Size', 'text'],
    ['Cur_Step_Progress_Pct', 'text'],
    ['Cur_Step_Speed', 'text'],
    ['Cur_Step_ETA', 'text'],
  ] as const
).map(([name, kind]) => ({ name, kind }));

function valuesOf(request: ImportRequest, { shape }: Table, fields: readonly (string | null)[]): Map<string, Value> {
  const targets = request.fields ?? shape.columns.map(({ name }) => ({ column: name }));
  const variables = new Map<string, string | null>();
  const values = new Map<string, Value>();
  for (const [at, target] of targets.entries()) {
    const field = fields[at];
    if ('variable' in target) variables.set(target.variable, field ?? null);
    else if (field !== undefined) values.set(target.column, field);
  }
  for (const { column, variable, value } of request.assignments) {
    values.set(column, variable === undefined ? value : Number(variables.get(variable)) + Number(value));
  }
  return values;
}

function hasEnded({ status }: Job): boolean {
  return status !== 'pending' && status !== 'running';
}

function precheckFailed(why: string): ServerError {
  return new ServerError(8173, `PreCheck failed: ${why}`);
}

/** Returns a file's size in bytes. Throws ServerError if the file or its directory is inaccessible. */
async function sizeOf(path: string): Promise<number> {
  await stat(dirname(path)).catch((cause: unknown) => {
    throw invalidSource(String(cause));
  });
  try {
    return (await stat(path)).size;
  } catch (cause) {
    throw new ServerError(
      8160,
      `Failed to read source files. Reason: ${String(cause)}. Please check the file location is correct`,
    );
  }
}

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Formats a size with at most four significant digits, such as `97.66KiB`. */
function sizeText(bytes: number): string {
  const unit = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${Number((bytes / 1024 ** unit).toPrecision(4))}${units[unit]}`;
}
