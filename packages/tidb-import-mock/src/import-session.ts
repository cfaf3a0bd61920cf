import type { ImportJobs } from './import-jobs.js';
import { parseImport } from './parse-import.js';
import { parseTable, parseValue } from './parse-table.js';
import { select } from './select.js';
import type { ResultSet } from './select.js';
import { unsupported, ServerError } from './server-error.js';
import { Batch, Table } from './table.js';
import { Words } from './words.js';

/** The state that all sessions of a server share. */
export interface ImportData {
  readonly version: string;
  readonly schemas: Map<string, Map<string, Table>>;
  readonly jobs: ImportJobs;
}

/** The result of a statement without rows. */
export interface Done {
  readonly affectedRows: number;
}

/** One client's session. It parses and executes that client's statements. */
export class ImportSession {
  readonly #data: ImportData;
  readonly #id: number;
  #schema: string;

  constructor(data: ImportData, id: number, schema: string) {
    this.#data = data;
    this.#id = id;
    this.#schema = schema;
  }

  /** Executes a statement. Throws ServerError, with number 1105 for a TiDB feature that the mock lacks. */
  async perform(statement: string): Promise<ResultSet | Done> {
    const words = new Words(statement);
    const done = (affectedRows = 0): Done => ({ affectedRows });
    if (words.skip('SELECT', 'VERSION', '(', ')')) return one('VERSION()', this.#data.version);
    if (words.skip('SELECT', 'CONNECTION_ID', '(', ')')) return one('CONNECTION_ID()', this.#id);
    if (/^SELECT @@collation_server$/i.test(statement)) return one('@@collation_server', 'utf8mb4_bin');
    // mysql2 sends this after a reset or SET NAMES, and closes the connection if it fails.
    if (/^SELECT @@character_set_client$/i.test(statement)) return one('@@character_set_client', 'utf8mb4');
    if (words.skip('SELECT')) return select(words, (name) => this.#table(name));
    if (words.skip('IMPORT', 'INTO')) {
      const request = parseImport(words);
      return this.#data.jobs.start(request, this.#schema, this.#table(request.table));
    }
    if (words.skip('SHOW', 'IMPORT', 'JOBS')) return this.#data.jobs.all();
    if (words.skip('SHOW', 'IMPORT', 'JOB')) return this.#data.jobs.one(Number(words.take('number')));
    if (words.skip('CANCEL', 'IMPORT', 'JOB')) {
      this.#data.jobs.cancel(Number(words.take('number')));
      return done();
    }
    if (words.skip('INSERT', 'INTO')) return done(this.#insert(words));
    if (words.skip('CREATE', 'TABLE')) this.#createTable(words);
    else if (words.skip('TRUNCATE', 'TABLE')) this.#table(words.name()).truncate();
    else if (words.skip('CREATE', 'DATABASE')) this.#createSchema(words.name());
    else if (words.skip('DROP', 'DATABASE', 'IF', 'EXISTS')) this.#data.schemas.delete(words.name());
    else if (words.skip('USE')) this.use(words.name());
    // Variables and a schema's options are accepted and ignored.
    else if (!words.skip('SET') && !words.skip('ALTER', 'DATABASE')) throw unsupported(`the statement ${statement}`);
    return done();
  }

  /** Selects the default schema. Throws ServerError if it does not exist. */
  use(schema: string): void {
    if (!this.#data.schemas.has(schema)) throw new ServerError(1049, `Unknown database '${schema}'`);
    this.#schema = schema;
  }

  #tables(): Map<string, Table> {
    const tables = this.#data.schemas.get(this.#schema);
    if (tables === undefined) throw new ServerError(1046, 'No database selected');
    return tables;
  }

  #table(name: string): Table {
    const table = this.#tables().get(name);
    if (table === undefined) throw new ServerError(1146, `Table '${this.#schema}.${name}' doesn't exist`);
    this.#data.jobs.checkOpen(table);
    return table;
  }

  #createSchema(name: string): void {
    if (this.#data.schemas.has(name)) throw new ServerError(1007, `Can't create database '${name}'; database exists`);
    this.#data.schemas.set(name, new Map());
  }

  #createTable(words: Words): void {
    const tables = this.#tables();
    const shape = parseTable(words);
    if (tables.has(shape.name)) throw new ServerError(1050, `Table '${this.#schema}.${shape.name}' already exists`);
    tables.set(shape.name, new Table(tables.size + 1, shape));
  }

  #insert(words: Words): number {
    const table = this.#table(words.name());
    const batch = new Batch(table);
    words.expect('VALUES');
    words.commas(() => {
      const values = words.list(() => parseValue(words));
      if (values.length !== table.shape.columns.length)
        throw new ServerError(1136, "Column count doesn't match value count at row 1");
      batch.add(new Map(table.shape.columns.map(({ name }, at) => [name, values[at] ?? null])));
    });
    words.end();
    table.take(batch);
    return batch.rows.length;
  }
}

function one(name: string, value: string | number): ResultSet {
  return { columns: [{ name, kind: typeof value === 'number' ? 'count' : 'text' }], rows: [[value]] };
}
