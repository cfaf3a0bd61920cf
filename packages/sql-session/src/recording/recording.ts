import { z } from 'zod';
import type { RecordedValue } from './recorded-value.js';

const value: z.ZodType<RecordedValue> = z.union([
  z.null(),
  z.number(),
  z.string(),
  z.strictObject({ int: z.string() }),
  z.strictObject({ hex: z.string() }),
]);

const responseSchema = z.strictObject({
  ask: z.string(),
  parameters: z.array(value).optional(),
  /**
   * For each masked secret (`***`) in the statement `ask` and its `parameters`, the secret's number. A result refers to
   * the same secret as `***(number)`.
   */
  masks: z.array(z.number()).optional(),
  /** SHA-256 of the bytes that LOAD DATA read, in hex. */
  infile: z.string().optional(),
  columns: z.array(z.string()).optional(),
  rows: z.array(z.array(value)).optional(),
  /** The SQL types of columns whose strings represent numbers, dates or times. */
  kinds: z.record(z.string(), z.enum(['decimal', 'date', 'datetime', 'time'])).optional(),
  affected: z.number().optional(),
  changed: z.number().optional(),
  insertId: z.string().optional(),
  warnings: z.number().optional(),
  info: z.string().optional(),
  /** The number, SQLSTATE and message of an error. */
  error: z.tuple([z.number(), z.string(), z.string()]).optional(),
  /** Another session and a count. This response arrived only after that session had received this many responses. */
  after: z.tuple([z.string(), z.number()]).optional(),
  /** The kind of lock that the server reported the statement waiting for. */
  waits: z.enum(['row', 'table', 'metadata', 'global', 'named', 'unknown']).optional(),
  /** Whether the response arrived only after a call of the server's `kill` for this connection. */
  killed: z.boolean().optional(),
  /** Whether the client gave up before any response, for example at the test's timeout. */
  abandoned: z.boolean().optional(),
});

const headerSchema = z.strictObject({
  format: z.literal('tikv-harness recording 1'),
  product: z.enum(['tidb', 'mysql', 'mariadb']),
  version: z.string(),
  store: z.string().optional(),
  run: z.strictObject({ seed: z.string(), scale: z.number() }).optional(),
});

const sessionSchema = z.strictObject({
  session: z.string(),
  serverId: z.number(),
  answers: z.array(responseSchema),
});

/** One recorded statement with its result or error. */
export type RecordedResponse = z.infer<typeof responseSchema>;
/** The recorded statements of one connection, in order. */
export type RecordedSession = z.infer<typeof sessionSchema>;
/** The first line of a recording file. */
export type RecordingHeader = z.infer<typeof headerSchema>;

/** A server's recorded responses, grouped by session. */
export interface Recording {
  /** The kind of server that was recorded. */
  readonly product: RecordingHeader['product'];
  /** The text of its VERSION(). */
  readonly version: string;
  /** TiDB's storage engine, which decides with the version which tests are skipped. Absent if it was not known. */
  readonly store?: string | undefined;
  /** The seed and scale of the test run. A replay needs the same values to send the same statements. */
  readonly run?: RecordingHeader['run'];
  /** One entry for each connection. */
  readonly sessions: readonly RecordedSession[];
}

/** The error for a file that is not a valid recording. The message names the line. */
export class RecordingError extends Error {
  override readonly name = 'RecordingError';
}

/** Serializes a recording as JSON Lines: a header, then one line for each session, sorted by name. */
export function formatRecording({ sessions, product, version, store, run }: Recording): string {
  const header: RecordingHeader = { format: 'tikv-harness recording 1', product, version, store, run };
  const sorted = sessions.toSorted((a, b) => (a.session < b.session ? -1 : 1));
  return [header, ...sorted].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Parses the output of {@link formatRecording}. Throws RecordingError. */
export function parseRecording(text: string): Recording {
  const [first = { line: '', number: 1 }, ...others] = text
    .split('\n')
    .map((line, at) => ({ line, number: at + 1 }))
    .filter(({ line }) => line.trim() !== '');
  const { product, version, store, run } = parseLine(headerSchema, first.line, first.number);
  const sessions = others.map(({ line, number }) => parseLine(sessionSchema, line, number));
  return { product, version, store, run, sessions };
}

function parseLine<T>(schema: z.ZodType<T>, line: string, number: number): T {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch (cause) {
    throw new RecordingError(`line ${number} of the recording is not valid JSON`, { cause });
  }
  const parsed = schema.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new RecordingError(`line ${number} of the recording: ${issue?.path.join('.')}: ${issue?.message}`);
}
